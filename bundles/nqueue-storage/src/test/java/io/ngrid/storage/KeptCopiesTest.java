package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A refill moves the node's files aside [D2]. */
class KeptCopiesTest {
    private static final StorageOptions OPTIONS =
            new StorageOptions(new NodeId("node-1"), Durability.FSYNC, 16 << 10, 16 << 10, 16 << 10);
    private static final ClusterId CLUSTER = new ClusterId(new UUID(7, 8));
    private static final String LOG = "group-0/log/0000000000000001.log";

    private final Random random = new Random(1);
    private MemoryDisk disk = new MemoryDisk(1);

    private Storage open() {
        return NodeStorage.open(disk, OPTIONS, random);
    }

    private static Storage filled(Storage storage) {
        try (Group group = storage.form(new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, new byte[100]), CLUSTER)) {
            group.log().append(1, List.of(new LogEntry(2, 1, 0, EntryKind.CONFIGURATION, new byte[100])));
            group.log().flush(0);
        }
        return storage;
    }

    /** Fails one disk operation of a step, cuts the power, and returns whether the step had that many operations. */
    private boolean interrupt(Runnable step, int operation, Loss loss) {
        disk.failOperation(operation);
        try {
            step.run();
        } catch (StorageException e) {
            assertThat(disk.hasPlannedFaults()).isFalse();
        }
        boolean interrupted = !disk.hasPlannedFaults();
        disk = disk.crash(loss);
        return interrupted;
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void interruptedMoveLosesNothingAndCanBeRepeated(Loss loss) {
        boolean interrupted = true;
        for (int operation = 1; interrupted; operation++) {
            disk = new MemoryDisk(operation).imitateWindows();
            filled(open());
            disk = disk.crash(Loss.ALL); // the log's last seal is not synced
            Storage storage = open();
            StorageId old = storage.identity().storage();
            byte[] log = disk.content(LOG);

            interrupted = interrupt(storage::moveAside, operation, loss);
            Storage reopened = open();
            if (reopened.identity().cluster() != null) {
                reopened.moveAside();
            }

            assertThat(reopened.identity().storage()).isNotEqualTo(old);
            assertThat(reopened.keptCopies()).map(KeptCopy::cluster).containsExactly(CLUSTER);
            assertThat(disk.content(reopened.keptCopies().get(0).directory() + "/" + LOG))
                    .isEqualTo(log);
        }
    }

    @ParameterizedTest
    @EnumSource(Loss.class)
    void interruptedDeletionCanBeRepeated(Loss loss) {
        boolean interrupted = true;
        for (int operation = 1; interrupted; operation++) {
            disk = new MemoryDisk(operation);
            Storage storage = filled(open());
            storage.moveAside();
            String name = storage.keptCopies().get(0).directory();

            interrupted = interrupt(() -> storage.deleteKeptCopy(name, file -> {}), operation, loss);
            Storage reopened = open();
            for (KeptCopy copy : reopened.keptCopies()) {
                assertThat(copy.cluster()).isEqualTo(CLUSTER);
                reopened.deleteKeptCopy(name, file -> {});
            }

            assertThat(disk.files()).noneMatch(path -> path.contains("group-0"));
        }
    }

    @Test
    void secondRefillOfTheSameStorageKeepsBothCopies() {
        Storage storage = filled(open());
        byte[] identity = disk.content("identity");
        storage.moveAside();
        filled(storage).close();
        disk.overwrite("identity", 0, identity);

        Storage rolledBack = open();
        rolledBack.moveAside();

        assertThat(rolledBack.keptCopies()).hasSize(2);
    }

    @Test
    void groupWithDataIsKeptEvenIfTheIdentityHasNoCluster() throws IOException {
        Storage storage = filled(open());
        storage.moveAside();
        disk.rename(storage.keptCopies().get(0).directory() + "/group-0", "group-0");
        storage.close();

        assertThat(open().keptCopies()).map(KeptCopy::cluster).hasSize(1).doesNotContain(CLUSTER);
    }

    @Test
    void deletesOnlyKeptCopies() {
        Storage storage = filled(open());
        for (String name : List.of("", "group-0", "kept-00000000")) {
            assertThatThrownBy(() -> storage.deleteKeptCopy(name, file -> {}))
                    .hasMessageStartingWith("nothing was deleted");
        }
        assertThat(disk.files()).contains(LOG);
    }

    @Test
    void keptCopyCanBeReadWhileTheNodeRuns(@TempDir Path directory) throws IOException {
        StorageFactory factory = new NqueueStorageFactory();
        try (Storage storage = filled(factory.open(factory.disk(directory), OPTIONS, random))) {
            storage.moveAside();
            String name = storage.keptCopies().get(0).directory();
            List<LogEntry> entries = new ArrayList<>();
            try (SavedState saved = factory.saved(directory.resolve(name), file -> {})) {
                saved.log(entries::add);
            }
            assertThat(entries).hasSize(2);
            assertThat(storage.verify(file -> {}).files()).map(FileCheck::file).containsExactly("identity", name);

            storage.deleteKeptCopy(name, file -> {});
            assertThat(directory.resolve(name)).doesNotExist();
        }
    }
}
