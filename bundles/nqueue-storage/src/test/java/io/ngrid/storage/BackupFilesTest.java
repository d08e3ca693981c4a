package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Checkpoints.Loaded;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.backup.BackupWriter;
import io.ngrid.storage.backup.Manifest;
import io.ngrid.storage.checkpoint.PinnedSnapshot;
import io.ngrid.storage.node.NewDirectory;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.storage.node.SavedFiles;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups, and data directories created from them, are either complete or rejected. */
class BackupFilesTest {
    private static final String PARTIAL_REMOVED = "the partial backup was removed";
    private static final long QUEUE = 1;
    private static final long HEAD = 11;
    private static final long TAIL = 61;
    private static final Identity OWNER =
            new Identity(new NodeId("node-7"), new StorageId(new UUID(7, 7)), GroupModel.CLUSTER, 3, 1);

    private final GroupModel node = new GroupModel(new MemoryDisk(1), new Random(5));
    private final MemoryDisk target = new MemoryDisk(2);

    @BeforeEach
    void createPartlyConsumedQueue() {
        node.offer((int) TAIL - 1);
        node.poll(1, (int) HEAD - 1);
        node.checkpoint(false);
    }

    private Backup write(MemoryDisk disk, long spareBytes, BackupRequest.ProgressListener listener) {
        try (PinnedSnapshot snapshot =
                (PinnedSnapshot) Objects.requireNonNull(node.group.checkpoints().pin())) {
            BackupRequest order = new BackupRequest(
                    Path.of("not", "used"),
                    spareBytes,
                    "ngrid",
                    Instant.EPOCH,
                    0,
                    (state, gaps) -> List.of("queue q = 50"),
                    listener);
            return BackupWriter.write(disk, snapshot, OWNER, order);
        }
    }

    private static void assertContainsElements(SavedFiles saved) {
        List<Long> found = new ArrayList<>();
        saved.bodies(QUEUE, new TreeMap<>(Map.of(HEAD, TAIL - 1)), (sequence, body) -> {
            assertThat(body).isEqualTo(GroupModel.body(QUEUE, sequence));
            found.add(sequence);
        });
        assertThat(found).hasSize((int) (TAIL - HEAD)).startsWith(HEAD).endsWith(TAIL - 1);
        saved.log(entry -> {
            throw new AssertionError("a backup has no log");
        });
    }

    @Test
    void backupContainsTheCheckpoint() {
        List<Long> steps = new ArrayList<>();
        Backup backup = write(target, 0, (bytes, all) -> steps.add(bytes));
        assertThat(backup.position().index()).isEqualTo(node.applied());
        assertThat(steps).isSorted().endsWith(backup.bytes());
        try (SavedFiles saved = SavedFiles.open(target, file -> {})) {
            assertThat(saved.identity().node()).isEqualTo(OWNER.node());
            assertThat(saved.identity().level()).isEqualTo(1);
            assertThat(GroupModel.liveAt(Objects.requireNonNull(saved.checkpoint())))
                    .isEqualTo(node.live());
            assertContainsElements(saved);
            assertThatThrownBy(() -> saved.bodies(QUEUE, new TreeMap<>(Map.of(HEAD, TAIL)), (sequence, body) -> {}))
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageContaining("element 61 is missing");
        }
    }

    @Test
    void readsManyRangesInOnePass() {
        write(target, 0, (bytes, all) -> {});
        try (SavedFiles saved = SavedFiles.open(target, file -> {})) {
            long start = target.counters().bytesRead();
            assertContainsElements(saved);
            long onePass = target.counters().bytesRead() - start;

            TreeMap<Long, Long> odd = new TreeMap<>();
            LongStream.range(HEAD, TAIL)
                    .filter(sequence -> sequence % 2 == 1)
                    .forEach(sequence -> odd.put(sequence, sequence));
            List<Long> found = new ArrayList<>();
            saved.bodies(QUEUE, odd, (sequence, body) -> {
                assertThat(body).isEqualTo(GroupModel.body(QUEUE, sequence));
                found.add(sequence);
            });
            assertThat(found).containsExactlyElementsOf(odd.keySet());
            assertThat(target.counters().bytesRead() - start).isLessThanOrEqualTo(2 * onePass);
        }
    }

    @Test
    void reportsMissingTruncatedOrModifiedFile() throws IOException {
        write(target, 0, (bytes, all) -> {});
        for (String file : target.files()) {
            int length = target.content(file).length;
            MemoryDisk missing = target.copy();
            missing.delete(file);
            MemoryDisk shorter = target.copy();
            try (DiskFile cut = shorter.open(file, false)) {
                cut.truncate(length - 1);
            }
            MemoryDisk changed = target.copy();
            changed.flipBit(file, length / 2, 3);
            for (MemoryDisk disk : List.of(missing, shorter, changed)) {
                assertThatThrownBy(() -> SavedFiles.open(disk, reading -> {}))
                        .isInstanceOf(CorruptionException.class)
                        .hasMessageContaining("/" + file + " ");
            }
        }
    }

    @Test
    void rejectsNewerFormatOrFeatureLevel() throws IOException {
        write(target, 0, (bytes, all) -> {});
        byte[] first = "# NGrid backup, format 1".getBytes(StandardCharsets.US_ASCII);
        MemoryDisk later = target.copy();
        later.overwrite(Manifest.NAME, first.length - 1, (byte) '2');
        assertThatThrownBy(() -> SavedFiles.open(later, file -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("has format 2, and this version of NGrid reads 1: use a newer version");

        Manifest manifest = Manifest.read(target);
        Identity identity = new Identity(OWNER.node(), OWNER.storage(), OWNER.cluster(), 1, 99);
        target.delete(Manifest.NAME);
        new Manifest(identity, "ngrid", manifest.position(), "", 0, List.of(), manifest.files()).write(target);
        assertThatThrownBy(() -> SavedFiles.open(target, file -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("needs feature level 99");
    }

    @Test
    void removesPartialBackupWhenDiskFillsOrFails() {
        target.capacity(8 << 10);
        assertThatThrownBy(() -> write(target, 0, (bytes, all) -> {}))
                .isInstanceOf(UnfinishedException.class)
                .hasMessageContainingAll("are free", PARTIAL_REMOVED);
        assertThat(target.files()).isEmpty();
        target.capacity(1 << 20);
        assertThatThrownBy(() -> write(target, 1 << 20, (bytes, all) -> {}))
                .isInstanceOf(UnfinishedException.class)
                .hasMessageContaining("must stay free for the node on the same disk");

        boolean faultInjected = true;
        int failures = 0;
        for (int nth = 1; faultInjected; nth++) {
            MemoryDisk disk = new MemoryDisk(nth);
            disk.failOperation(nth);
            try {
                write(disk, 0, (bytes, all) -> {});
            } catch (StorageException e) {
                failures++;
                assertThat(disk.files()).as("after %s", e.getMessage()).doesNotContain(Manifest.NAME);
            }
            faultInjected = !disk.hasPlannedFaults();
        }
        assertThat(failures).isGreaterThan(20);
    }

    @Test
    void removesPartialBackupWhenOthersTakeTheSpareSpaceMeanwhile() {
        node.offer(5_000);
        node.checkpoint(false);
        target.capacity(64 << 20);

        assertThatThrownBy(() -> write(target, 8 << 20, (bytes, all) -> target.capacity(8 << 20)))
                .hasMessageContainingAll("it needs another", "must stay free", PARTIAL_REMOVED);
        assertThat(target.files()).isEmpty();
    }

    @Test
    void rejectsBackupInterruptedByCrash() {
        List<MemoryDisk> crashed = new ArrayList<>();
        write(target, 0, (bytes, all) -> {
            crashed.add(target.copyAfterPowerCut());
            crashed.add(target.copy());
        });
        assertThat(crashed).hasSizeGreaterThan(10);
        for (MemoryDisk disk : crashed) {
            assertThatThrownBy(() -> SavedFiles.open(disk, file -> {}))
                    .isInstanceOfAny(CorruptionException.class, IllegalArgumentException.class);
        }
        assertContainsElements(SavedFiles.open(target.copyAfterPowerCut(), file -> {}));
    }

    /** Creates a data directory with the elements that were live at the node's checkpoint. */
    private void create(MemoryDisk disk) {
        Seed seed =
                new Seed(new LogPosition(4, node.applied() + 1), 9, out -> out.writeLong(42), Map.of(QUEUE, sink -> {
                    for (long sequence = HEAD; sequence < TAIL; sequence++) {
                        sink.body(sequence, GroupModel.body(QUEUE, sequence));
                    }
                }));
        NewDirectory.create(disk, OWNER, seed, 4 << 10, new Random(8));
    }

    private void assertStarts(MemoryDisk disk) throws IOException {
        try (Storage storage =
                NodeStorage.open(disk, GroupModel.options(io.ngrid.api.Durability.FSYNC), new Random(3))) {
            assertThat(storage.identity().node()).isEqualTo(OWNER.node());
            Group group = storage.openGroup();
            assertThat(group.votes().read().epoch()).isEqualTo(4);
            assertThat(group.log().last()).isEqualTo(new LogPosition(4, node.applied() + 1));
            assertThat(group.log().firstIndex()).isEqualTo(node.applied() + 2);
            Loaded loaded = Objects.requireNonNull(group.checkpoints().load());
            assertThat(loaded.state().readLong()).isEqualTo(42);
            for (long sequence = HEAD; sequence < TAIL; sequence++) {
                assertThat(group.bodies().read(QUEUE, sequence)).isEqualTo(GroupModel.body(QUEUE, sequence));
                group.bodies().release(QUEUE, sequence, sequence); // checks that the live count matches the checkpoint
            }
        }
    }

    @Test
    void newDirectorySurvivesPowerFailure() throws IOException {
        create(target);
        MemoryDisk after = target.copyAfterPowerCut();
        assertStarts(target);
        assertStarts(after);
        assertThatThrownBy(() -> create(target))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not empty, it contains [group-0, identity, lock]");
    }

    @Test
    void incompleteNewDirectoryHasNoIdentity() throws IOException {
        boolean faultInjected = true;
        int failures = 0;
        for (int nth = 1; faultInjected; nth++) {
            MemoryDisk disk = new MemoryDisk(nth);
            disk.failOperation(nth);
            try {
                create(disk);
                assertStarts(disk.copyAfterPowerCut());
            } catch (StorageException e) {
                failures++;
                assertThat(disk.files()).as("after %s", e.getMessage()).doesNotContain("identity");
            }
            faultInjected = !disk.hasPlannedFaults();
        }
        assertThat(failures).isGreaterThan(20);
    }

    @Test
    void manifestIsReadableAndSha256sumCompatible() {
        write(target, 0, (bytes, all) -> {});
        String text = new String(target.content(Manifest.NAME), StandardCharsets.UTF_8);
        assertThat(text.lines())
                .startsWith("# NGrid backup, format 1")
                .contains("# cluster = ngrid", "# level = 1", "# node = node-7", "# queue q = 50")
                .allMatch(line -> line.matches("# .+|[0-9a-f]{64} {2}\\S+"));
        assertThat(ByteBuffer.wrap(target.content(Manifest.NAME)).get(text.length() - 1))
                .isEqualTo((byte) '\n');
    }
}
