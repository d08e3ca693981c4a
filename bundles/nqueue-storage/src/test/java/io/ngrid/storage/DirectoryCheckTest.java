package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Durability;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.FileCheck.Verdict;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verification finds at least every problem that startup would find, and modifies nothing. */
class DirectoryCheckTest {
    private final GroupModel model = new GroupModel(new MemoryDisk(1), new Random(5));

    private void fill(int entries) {
        model.append(entries);
        model.flush();
        model.applyAll();
    }

    /** Returns a closed directory with a checkpoint, several log and queue segments, and a sealed log. */
    private MemoryDisk closedDirectory() {
        fill(120);
        model.checkpoint(false);
        fill(90);
        model.seal();
        model.storage.close();
        return model.disk;
    }

    private static StorageReport verify(MemoryDisk disk) throws IOException {
        return new DirectoryCheck(disk, path -> {}).verifyOffline().report();
    }

    private static List<String> files(StorageReport report, Verdict verdict) {
        return report.files().stream()
                .filter(file -> file.verdict() == verdict)
                .map(FileCheck::file)
                .toList();
    }

    /** Opens the directory and loads its checkpoint, as a starting node does. */
    private void start(MemoryDisk disk) {
        var storage = NodeStorage.open(disk, GroupModel.options(Durability.FSYNC), new Random(1));
        var group = storage.openGroup();
        group.checkpoints().load();
        storage.close();
    }

    @Test
    void acceptsIntactDirectoryWithoutModifyingIt() throws IOException {
        MemoryDisk disk = closedDirectory();
        MemoryDisk.Counters before = disk.counters();
        StorageReport report = verify(disk);
        assertThat(report.files()).allMatch(file -> file.verdict() == Verdict.OK);
        assertThat(report.summary())
                .startsWith("verify: OK files=" + report.files().size());
        assertThat(report.files().stream().map(FileCheck::file))
                .containsAll(disk.files().stream()
                        .filter(file -> !file.equals("lock"))
                        .toList());
        assertThat(report.files().stream()
                        .filter(file -> file.content().equals("log"))
                        .mapToLong(FileCheck::records)
                        .sum())
                .isEqualTo(211);
        MemoryDisk.Counters after = disk.counters();
        assertThat(after.writes()).isEqualTo(before.writes());
        assertThat(after.forces()).isEqualTo(before.forces());
        assertThat(after.directoryForces()).isEqualTo(before.directoryForces());
    }

    @Test
    void shortageIsNotReportedAsCorruption() throws IOException {
        MemoryDisk disk = closedDirectory();
        for (int nth = 1; ; nth++) {
            long before = disk.shortages();
            disk.planShortage(Shortage.PROCESS_FILES, nth, 1);
            Throwable failure = catchThrowable(() -> verify(disk));
            if (disk.shortages() == before) {
                assertThat(failure).isNull();
                assertThat(nth).isGreaterThan(20);
                return;
            }
            assertThat(Shortage.of(failure)).as("operation " + nth).isEqualTo(Shortage.PROCESS_FILES);
        }
    }

    @Test
    void reportsSegmentsAfterCorruptOneAsUnread() throws IOException {
        MemoryDisk disk = closedDirectory();
        List<String> log = disk.files().stream()
                .filter(file -> file.endsWith(".log"))
                .sorted()
                .toList();
        disk.overwrite(log.get(0), 0, new byte[64]);

        assertThat(files(verify(disk), Verdict.UNREAD)).isNotEmpty().isEqualTo(log.subList(1, log.size()));
    }

    @Test
    @Tag("slow")
    void H37_locatesBitFlipInAnyFile() throws IOException {
        MemoryDisk disk = closedDirectory();
        List<FileCheck> intact = verify(disk).files();
        List<String> log = intact.stream()
                .filter(file -> file.content().equals("log"))
                .map(FileCheck::file)
                .toList();
        assertThat(log).hasSizeGreaterThan(1);
        for (FileCheck file : intact) {
            String path = file.file();
            boolean inLog = log.contains(path);
            boolean isLogsEnd = path.equals(log.get(log.size() - 1));
            long seal = isLogsEnd ? Records.HEADER : 0; // no record proves that the final seal was synced
            int step = file.bytes() < 1_000 ? 1 : inLog ? 13 : 5;
            boolean isWritten = !file.content().equals("log, preallocated");
            for (int at = 0; isWritten && at < file.bytes() - seal; at += step) {
                MemoryDisk corrupted = disk.copy();
                corrupted.flipBit(path, at, at % 8);
                StorageReport report = verify(corrupted);
                if (path.endsWith("vote")) {
                    boolean inUsedPart = at % 4096 < 32; // the rest of the slot is unused
                    assertThat(files(report, Verdict.TORN))
                            .as("%s byte %s", path, at)
                            .hasSize(inUsedPart ? 1 : 0);
                } else if (inLog && isCovered(path, disk.content(path), at)) {
                    String damage =
                            path + " is corrupt at offset " + FileLayout.start(path, disk.content(path), at) + ": ";
                    assertThat(report.files())
                            .as("%s byte %s", path, at)
                            .anyMatch(found -> found.note().contains(damage));
                    assertThat(report.corrupt()).isZero();
                } else {
                    long offset = FileLayout.start(path, disk.content(path), at);
                    assertThat(report.files())
                            .as("%s byte %s", path, at)
                            .anyMatch(found -> found.verdict() == Verdict.CORRUPT
                                    && found.file().equals(path)
                                    && found.note().startsWith("at offset " + offset + ": "));
                    assertThat(report.summary()).startsWith("verify: CORRUPT");
                }
            }
        }
    }

    /** Whether a byte of the log precedes the entries after the checkpoint. A segment's header belongs to its first record. */
    private static boolean isCovered(String path, byte[] segment, int at) {
        int record = (int) FileLayout.start(path, segment, Math.max(at, SegmentHeader.BYTES));
        return ByteBuffer.wrap(segment).getLong(record + 32) <= 121;
    }

    @Test
    void noFileIsLeftOverIfTheCheckpointThatListsThemIsDamaged() throws IOException {
        MemoryDisk disk = closedDirectory();
        String checkpoint = verify(disk).files().stream()
                .filter(file -> file.content().equals("checkpoint"))
                .findAny()
                .orElseThrow()
                .file();
        disk.flipBit(checkpoint, disk.content(checkpoint).length / 2, 0);

        assertThat(files(verify(disk), Verdict.LEFT_OVER)).isEmpty();
        assertThat(files(verify(disk), Verdict.UNREAD)).anyMatch(file -> file.endsWith(".seg"));
    }

    @Test
    void H37_detectsMissingFile() throws IOException {
        MemoryDisk disk = closedDirectory();
        List<String> log = verify(disk).files().stream()
                .map(FileCheck::file)
                .filter(file -> file.endsWith(".log"))
                .toList();
        for (String path : disk.files()) {
            boolean isNeeded = !path.equals("lock")
                    && !path.endsWith("reserve")
                    && !path.endsWith("CURRENT") // the log is still complete
                    && log.indexOf(path) < log.size() - 2; // indistinguishable from a log that has just rolled
            MemoryDisk without = disk.copy();
            without.delete(path);
            if (isNeeded) {
                assertThat(files(verify(without), Verdict.CORRUPT)).as(path).isNotEmpty();
                if (path.contains("/queues/")) {
                    start(without); // the node repairs it [D6]
                } else {
                    assertThatThrownBy(() -> start(without)).as(path).isInstanceOf(CorruptionException.class);
                }
            }
        }
    }

    @Test
    void H37_detectsLogEndingBeforeCheckpoint() throws IOException {
        fill(20);
        MemoryDisk early = model.disk.copy();
        fill(100);
        model.checkpoint(false);
        MemoryDisk disk = model.disk.copy();
        model.storage.close();
        String log = "group-0/log/0000000000000001.log";
        disk.overwrite(log, 0, early.content(log));
        assertThat(verify(disk).files().stream().map(FileCheck::note))
                .anyMatch(note -> note.contains("the checkpoint is at 121"));
        disk.delete("group-0/CURRENT");
        assertThat(verify(disk).corrupt()).isZero();
    }

    /** Power failures leave torn log tails, unreferenced files and bodies written after the last checkpoint. */
    @Test
    void crashLeftoversAreNeverReportedAsCorrupt() throws IOException {
        int torn = 0;
        int left = 0;
        int longer = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            GroupModel node = new GroupModel(new MemoryDisk(seed), random);
            MemoryDisk after = crashAtRandomFsync(node, random);
            StorageReport report = verify(after);
            assertThat(report.corrupt()).as("seed %s: %s", seed, report).isZero();
            torn += files(report, Verdict.TORN).isEmpty() ? 0 : 1;
            left += files(report, Verdict.LEFT_OVER).isEmpty() ? 0 : 1;
            node.recover(after);
            node.storage.close();
            assertThat(verify(after).files())
                    .as("seed %s", seed)
                    .allMatch(
                            file -> file.verdict() == Verdict.OK || file.file().endsWith(".tmp"))
                    .noneMatch(DirectoryCheckTest::isLongerThanListed); // truncated by startup
            longer += report.files().stream().anyMatch(DirectoryCheckTest::isLongerThanListed) ? 1 : 0;
        }
        assertThat(longer).isGreaterThan(5);
        assertThat(torn).isGreaterThan(5);
        assertThat(left).isGreaterThan(20);
    }

    private static boolean isLongerThanListed(FileCheck file) {
        return file.note().contains("written after the checkpoint");
    }

    private static MemoryDisk crashAtRandomFsync(GroupModel node, Random random) {
        MemoryDisk[] after = new MemoryDisk[1];
        int[] forces = {random.nextInt(30)};
        node.disk.onForce(path -> {
            if (after[0] == null && forces[0]-- == 0) {
                after[0] = node.disk.crash(random.nextInt(4) == 0 ? Loss.ALL : Loss.RANDOM);
            }
        });
        try {
            for (int round = 0; round < 20; round++) {
                node.append(1 + random.nextInt(40));
                node.flush();
                node.applyAll();
                node.checkpoint(random.nextBoolean());
            }
        } catch (StorageException e) {
            assertThat(after[0]).isNotNull();
        }
        return after[0];
    }

    /** A directory that passes verification must never fail startup as corrupt. */
    @Test
    void verifiedDirectoryCanBeStarted() throws IOException {
        MemoryDisk disk = closedDirectory();
        Random random = new Random(3);
        List<String> files =
                disk.files().stream().filter(file -> !file.equals("lock")).toList();
        int intact = 0;
        for (int i = 0; i < 400; i++) {
            MemoryDisk damaged = disk.copy();
            String path = files.get(random.nextInt(files.size()));
            byte[] garbage = new byte[1 + random.nextInt(300)];
            random.nextBytes(garbage);
            int at = random.nextInt(damaged.content(path).length);
            garbage = Arrays.copyOf(garbage, Math.min(garbage.length, damaged.content(path).length - at));
            damaged.overwrite(path, at, garbage);
            if (verify(damaged).corrupt() == 0) {
                intact++;
                start(damaged);
            }
        }
        assertThat(intact).isBetween(10, 390);
    }

    @Test
    void acceptsInstalledSnapshotBeforeAndAfterRestart() throws IOException {
        GroupModel sender = new GroupModel(new MemoryDisk(2), new Random(6));
        sender.append(200);
        sender.flush();
        sender.applyAll();
        sender.checkpoint(false);
        fill(10);
        var snapshot = sender.group.checkpoints().pin();
        assertThat(snapshot).isNotNull();
        var incoming = model.group
                .checkpoints()
                .receive(
                        snapshot.index(), snapshot.epoch(), snapshot.checkpointLength(), new StorageId(new UUID(4, 4)));
        boolean complete = false;
        while (!complete) {
            complete = incoming.write(snapshot.read(incoming.position(), 1 << 16));
        }
        model.group.install(incoming);
        model.storage.close();
        StorageReport report = verify(model.disk);
        assertThat(report.corrupt()).isZero();
        assertThat(report.files().stream().map(FileCheck::note))
                .anyMatch(note -> note.contains("the log will restart"));
        assertThat(files(report, Verdict.LEFT_OVER)).contains("group-0/log/0000000000000001.log");
        start(model.disk);
        assertThat(verify(model.disk).files()).allMatch(file -> file.verdict() == Verdict.OK);
    }

    @Test
    void verifiesOpenGroupUpToWrittenPosition() throws IOException {
        fill(120);
        model.checkpoint(false);
        fill(30);
        StorageReport report = model.group.verify(path -> {});
        assertThat(report.files()).allMatch(file -> file.verdict() == Verdict.OK);
        assertThat(report.files().stream().map(FileCheck::content))
                .contains("identity", "epoch and vote", "checkpoint", "elements", "log");
        String log = report.files().get(report.files().size() - 1).file();
        model.disk.flipBit(log, report.files().get(report.files().size() - 1).bytes() - 8, 1);
        assertThat(files(model.group.verify(path -> {}), Verdict.CORRUPT)).containsExactly(log);
    }

    @Test
    void concurrentCloseIsNotReportedAsCorruption() {
        fill(50);
        model.checkpoint(false);
        assertThatThrownBy(() -> model.group.verify(path -> model.group.close()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("were closed during verification");
    }

    /** Truncates and replaces entries, publishes a checkpoint and compacts the log before each file in turn. */
    @Test
    void concurrentChangesAreNotReportedAsCorruption() {
        List<String> changedAt = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            int nth = i / 2;
            boolean checkpointsAfterwards = i % 2 == 0;
            GroupModel node =
                    new GroupModel(new MemoryDisk(0), new Random(0)); // the same files, so that each has its turn
            node.append(300);
            node.flush();
            node.applyAll();
            node.checkpoint(false);
            node.append(60);
            node.flush();
            int[] left = {nth};
            StorageReport report = node.group.verify(path -> {
                if (left[0]-- == 0) {
                    changedAt.add(path);
                    node.truncate(10);
                }
                if (left[0] == -1 && checkpointsAfterwards) {
                    node.append(150);
                    node.flush();
                    node.applyAll();
                    node.checkpoint(false);
                }
            });
            assertThat(report.files()).as("before file %s", nth).allMatch(file -> file.verdict() == Verdict.OK);
        }
        assertThat(changedAt).hasSizeBetween(20, 59).anyMatch(path -> path.endsWith(".log"));
    }
}
