package io.ngrid.storage.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a body store with more queues and segments than there are file descriptors. */
class ManyQueuesTest {
    private static final int DESCRIPTORS = 80;
    private static final int QUEUES = 3 * DESCRIPTORS;
    private static final int SEGMENT_BYTES = 1_000;

    private MemoryDisk disk = new MemoryDisk(1);
    private BodyStore store;
    private long index;

    @BeforeEach
    void create() throws IOException {
        disk.createDirectory("bodies");
        disk.forceDirectory("");
        open(disk, Map.of());
    }

    private void open(MemoryDisk newDisk, Map<Long, List<ListedSegment>> listed) throws IOException {
        disk = newDisk;
        disk.descriptors(DESCRIPTORS);
        store = new BodyStore(disk, "bodies", 7, SEGMENT_BYTES, new PinnedFiles());
        store.restore(listed);
    }

    private static byte[] body(long queue, long sequence) {
        return ByteBuffer.allocate(200).putLong(queue).putLong(sequence).array();
    }

    private void put(int queues, long first, long last) {
        for (long queue = 1; queue <= queues; queue++) {
            for (long sequence = first; sequence <= last; sequence++) {
                store.put(queue, sequence, body(queue, sequence));
            }
        }
    }

    private void assertContains(int queues, long first, long last) {
        for (long queue = 1; queue <= queues; queue++) {
            for (long sequence = first; sequence <= last; sequence++) {
                assertThat(store.read(queue, sequence)).isEqualTo(body(queue, sequence));
            }
        }
    }

    private FrozenBounds freeze() {
        return (FrozenBounds) store.freeze(++index, 1, index);
    }

    private Map<Long, List<ListedSegment>> checkpoint() throws IOException {
        FrozenBounds frozen = freeze();
        Map<Long, List<ListedSegment>> listed = store.write(frozen, queue -> sequence -> true, () -> {});
        store.onPublished(frozen, listed);
        return listed;
    }

    @Test
    void manyQueuesAreWrittenReadRecoveredAndDeleted() throws IOException {
        put(QUEUES, 1, 1);
        checkpoint();
        put(QUEUES, 2, 5);
        Map<Long, List<ListedSegment>> listed = checkpoint();
        assertContains(QUEUES, 1, 5);

        open(disk.crash(Loss.ALL), listed);
        assertContains(QUEUES, 1, 5);
        for (long queue = 1; queue <= QUEUES; queue++) {
            store.release(queue, 1, 5);
        }
        checkpoint();

        assertThat(disk.list("bodies")).isEmpty();
        assertThat(disk.openDescriptors()).isZero();
    }

    @Test
    void aNewQueueTakesTwoFsyncsAndAnExistingOneTakesOne() throws IOException {
        put(QUEUES, 1, 1);
        assertThat(fsyncsOfCheckpoint()).isEqualTo(2 * QUEUES + 1);
        put(QUEUES, 2, 2);
        assertThat(fsyncsOfCheckpoint()).isEqualTo(QUEUES);
        put(1, 3, 3);
        assertThat(fsyncsOfCheckpoint()).as("idle queues take none").isEqualTo(1);
    }

    private long fsyncsOfCheckpoint() throws IOException {
        MemoryDisk.Counters before = disk.counters();
        checkpoint();
        MemoryDisk.Counters after = disk.counters();
        return after.forces() - before.forces() + after.directoryForces() - before.directoryForces();
    }

    @Test
    void reportsTheDiskSpaceOfEachQueueFromTheLargest() throws IOException {
        put(3, 1, 1);
        store.put(2, 2, new byte[5_000]);
        store.release(3, 1, 1);
        Map<Long, List<ListedSegment>> listed = checkpoint();

        Map<Long, Long> bytes = store.diskBytesByQueue();
        assertThat(bytes.keySet()).containsExactly(2L, 1L);
        assertThat(bytes.get(2L)).isBetween(5_200L, 6_000L);
        assertThat(store.diskBytesByQueue()).isSameAs(bytes);
        open(disk.crash(Loss.ALL), listed);
        assertThat(store.diskBytesByQueue()).isEqualTo(bytes);
    }

    @Test
    void longBacklogIsWrittenReadAndRecovered() throws IOException {
        put(1, 1, 1_000);
        Map<Long, List<ListedSegment>> listed = checkpoint();
        assertThat(disk.files()).hasSizeGreaterThan(QUEUES);

        open(disk.crash(Loss.ALL), listed);
        assertContains(1, 1, 1_000);
        store.closeFiles();
        assertThat(disk.openDescriptors()).isZero();
    }

    @Test
    void recoveryTruncatesQueuesExtendedByUnpublishedCheckpoint() throws IOException {
        put(QUEUES, 1, 1);
        Map<Long, List<ListedSegment>> listed = checkpoint();
        long used = disk.usedBytes();
        put(QUEUES, 2, 2);
        checkpoint();

        open(disk.crash(Loss.NONE), listed);

        assertThat(disk.usedBytes()).isEqualTo(used).isLessThan(QUEUES * 400);
        assertContains(QUEUES, 1, 1);
    }

    @Test
    void readReportsDescriptorShortageAndSucceedsLater() throws IOException {
        put(QUEUES, 1, 1);
        checkpoint();
        disk.descriptors(0);

        assertThatThrownBy(() -> store.read(1, 1))
                .isInstanceOf(UnfinishedException.class)
                .hasMessageContaining("Too many open files");

        disk.descriptors(DESCRIPTORS);
        assertContains(QUEUES, 1, 1);
    }

    /** The shortage persists, so it also hits the rollback. */
    @Test
    void checkpointCanBeRetriedAfterShortageAtAnyOperation() throws IOException {
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            disk = new MemoryDisk(nth);
            create();
            put(3, 1, 2);
            Map<Long, List<ListedSegment>> before = checkpoint();
            put(3, 3, 9);
            disk.planShortage(Shortage.SYSTEM_FILES, nth, Integer.MAX_VALUE);
            try {
                store.write(freeze(), queue -> sequence -> true, () -> {});
                faultInjected = false;
            } catch (ShortageException e) {
                assertThat(e.shortage()).isEqualTo(Shortage.SYSTEM_FILES);
            }
            disk.clearFaults();
            MemoryDisk interrupted = disk.copy();
            store.release(1, 1, 7);
            put(3, 10, 10);
            Map<Long, List<ListedSegment>> after = checkpoint();
            assertThat(after.get(1L).stream().mapToLong(ListedSegment::live).sum())
                    .isEqualTo(3);
            store.closeFiles();
            assertThat(disk.openDescriptors()).as("operation %s", nth).isZero();

            open(disk.crash(), after);
            assertContains(3, 8, 10);
            open(interrupted.crash(), before);
            assertContains(3, 1, 2);
        }
    }

    @Test
    void checkpointThatDoesNotFitFreesItsSpace() throws IOException {
        put(QUEUES, 1, 1);
        checkpoint();
        long used = disk.usedBytes();
        put(QUEUES, 2, 5);
        disk.capacity(2 * used);

        assertThatThrownBy(this::checkpoint).hasMessageContaining("No space left");

        assertThat(disk.usedBytes()).isEqualTo(used);
        assertContains(QUEUES, 1, 5);
    }

    @Test
    void failedFsyncIsFatal() throws IOException {
        put(QUEUES, 1, 1);
        checkpoint();
        put(QUEUES, 2, 2);
        disk.failForce(path -> path.endsWith(".seg"), 1);

        assertThatThrownBy(this::checkpoint).isExactlyInstanceOf(StorageException.class);
    }

    @Test
    void failedRecoveryLeavesNoFileOpen() throws IOException {
        put(2, 1, 5);
        Map<Long, List<ListedSegment>> listed = checkpoint();
        store.closeFiles();
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            disk.planShortage(Shortage.MEMORY, nth, 1);
            try {
                open(disk, listed);
                faultInjected = false;
            } catch (ShortageException e) {
                assertThat(e.shortage()).isEqualTo(Shortage.MEMORY);
            }
            store.closeFiles();
            assertThat(disk.openDescriptors()).as("operation %s", nth).isZero();
        }
    }
}
