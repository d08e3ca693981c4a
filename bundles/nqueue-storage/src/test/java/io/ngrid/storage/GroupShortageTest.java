package io.ngrid.storage;

import static io.ngrid.storage.Refusals.FSYNC_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Durability;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that was interrupted by a resource shortage can be closed and reopened in the same process [D3]. */
class GroupShortageTest {
    private static final String RESERVE = "group-0/reserve";

    private final MemoryDisk disk = new MemoryDisk(1);

    private static void runWorkload(GroupModel model) throws IOException {
        model.group.votes().write(new Vote(2, null));
        model.offer(50);
        model.append(250);
        model.flush();
        model.applyAll();
        model.checkpoint(false);
        model.truncate(model.append(5));
        model.group.close();
        model.group = model.storage.openGroup();
        model.group.checkpoints().load();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void reportsShortageAtAnyOperationWithoutLeakingFiles(boolean sharesBodies) throws IOException {
        int interrupted = 0;
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            GroupModel model = new GroupModel(
                    new MemoryDisk(nth),
                    new Random(7),
                    sharesBodies ? GroupModel.withSharedBodies(Durability.FSYNC) : GroupModel.withLargeQueueSegments());
            model.disk.planShortage(Shortage.SYSTEM_FILES, nth, 1);
            try {
                runWorkload(model);
            } catch (UnfinishedException e) {
                assertThat(Shortage.of(e)).as("operation %s", nth).isEqualTo(Shortage.SYSTEM_FILES);
                interrupted++;
            }
            faultInjected = model.disk.shortages() > 0;
            model.disk.clearFaults();
            model.group.close();
            assertThat(model.disk.openDescriptors()).as("operation %s", nth).isZero();
            model.storage.close();
            model.recover(model.disk);
        }
        assertThat(interrupted).isGreaterThan(100);
    }

    /** Otherwise the node would reopen the log and trust a second fsync [D1]. */
    @Test
    void closeReportsFailedFsync() {
        GroupModel model = new GroupModel(disk, new Random(7), Durability.OS);
        model.offer(1);
        disk.failForce(path -> path.endsWith(".log"), 1);

        assertThatThrownBy(model.group::close)
                .isExactlyInstanceOf(StorageException.class)
                .hasMessageContaining(FSYNC_FAILED);
        assertThat(disk.openDescriptors()).isZero();
    }

    private GroupModel withReserve() {
        GroupModel model = new GroupModel(disk, new Random(7));
        assertThat(model.group.reserve()).isTrue();
        return model;
    }

    @Test
    void releasesReserveToWriteIdentity() {
        GroupModel model = withReserve();
        disk.capacity(disk.usedBytes());

        model.storage.raise(2);

        assertThat(model.storage.identity().level()).isEqualTo(2);
    }

    @Test
    void releasesReserveForRecovery() {
        GroupModel model = withReserve();
        model.group.close();
        disk.planShortage(Shortage.SPACE, 1, 1);

        model.storage.openGroup();

        assertThat(disk.files()).doesNotContain(RESERVE);
    }

    @Test
    void keepsReserveDuringDescriptorShortage() {
        GroupModel model = withReserve();
        model.group.close();
        model.group = model.storage.openGroup();
        disk.descriptors(0);

        assertThatThrownBy(model.group::reserve).isInstanceOf(UnfinishedException.class);
        assertThatThrownBy(() -> model.storage.raise(2)).isInstanceOf(UnfinishedException.class);

        assertThat(disk.files()).contains(RESERVE);
    }
}
