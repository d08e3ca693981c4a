package io.ngrid.storage.log;

import static io.ngrid.storage.Refusals.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Durability;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.FileLayout;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

public class SegmentedLogTest {
    private MemoryDisk disk = new MemoryDisk(1);
    private LogModel model;

    @BeforeEach
    void create() throws IOException {
        model = LogModel.create(disk, 42);
    }

    @Test
    void stagedEntriesAreReadableImmediatelyAndDurableAfterFlush() throws IOException {
        model.append(10, 20, 30);
        model.check();
        assertThat(model.log.flushedIndex()).isZero();
        assertThat(model.log.hasStaged()).isTrue();
        model.flush();
        model.append(40);
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.expected.remove(3);
        model.check();
    }

    @Test
    void reopensLogWithManySegments() throws IOException {
        for (int i = 0; i < 200; i++) {
            model.append(i, 2 * i);
            model.flush();
        }
        model.check();
        assertThat(disk.list("log").size()).isGreaterThan(5);
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
    }

    @Test
    void storesEntryLargerThanSegment() throws IOException {
        model.append(10, 50_000, 10);
        model.flush();
        model.append(70_000);
        model.flush();
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
    }

    @Test
    void truncationIsDurableAndNewEntriesFollow() throws IOException {
        for (int i = 0; i < 60; i++) {
            model.append(300);
            model.flush();
        }
        model.truncate(7);
        model.append(500, 20);
        model.check();
        model.flush();
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
        model.truncate(1);
        model.flush();
        model.check();
        model.append(1);
        model.flush();
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
    }

    @Test
    void compactionDropsWholeSegmentsAndKeepsPrecedingEpoch() throws IOException {
        for (int i = 0; i < 100; i++) {
            model.epoch = 1 + i / 10;
            model.append(300);
            model.flush();
        }
        model.log.compact(77, 0);
        long first = model.log.firstIndex();
        assertThat(first).isBetween(40L, 78L);
        assertThat(model.log.epochAt(first - 1)).isEqualTo(1 + (first - 2) / 10);
        model.flush();
        model.check();
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        assertThat(model.log.firstIndex()).isEqualTo(first);
        assertThat(model.log.epochAt(first - 1)).isEqualTo(1 + (first - 2) / 10);
        model.check();
        assertThatThrownBy(() -> model.log.entries(first - 1, 100)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void D3_lowSpaceModeRetainsNothingAndPreallocatesLess() throws IOException {
        while (model.log.diskBytes() < 4 * LogModel.SEGMENT) { // until a spare segment exists
            model.append(300);
            model.flush();
        }
        long all = 100 * LogModel.SEGMENT;
        model.log.compact(model.lastIndex(), all);
        model.log.flush(model.now);
        assertThat(model.log.firstIndex()).isEqualTo(1);

        model.log.setLowSpace(true);
        model.log.compact(model.lastIndex(), all);
        model.log.flush(model.now);
        assertThat(model.log.diskBytes()).isEqualTo(LogModel.SEGMENT);
        model.check();
        for (int i = 0; i < 200; i++) {
            model.append(300);
            model.flush();
            model.log.compact(model.lastIndex(), all);
        }
        model.flush();
        assertThat(model.log.diskBytes()).isLessThanOrEqualTo(3 * model.log.nextSegmentBytes());
        model.append(20_000);
        model.flush();
        model.log.setLowSpace(false);
        model.append(300);
        model.flush();
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void recyclesCompactedSegmentsWithoutZeroFill(int entriesBetweenCompactions) throws IOException {
        long before = 0;
        long entries = 0;
        for (int i = 1; i <= 600; i++) {
            model.append(300);
            model.flush();
            if (i % entriesBetweenCompactions == 0) { // may release several segments together
                model.log.compact(model.lastIndex(), 0);
            }
            MemoryDisk after = disk.copyAfterPowerCut();
            LogModel reopened = new LogModel();
            reopened.open(after);
            assertThat(reopened.log.last()).isEqualTo(model.log.last());
            if (i == 200) { // by now enough segments are being recycled
                before = disk.counters().bytesWritten();
            }
            entries += i > 200 ? 300 : 0;
        }
        assertThat(disk.counters().bytesWritten() - before).isLessThan(entries * 3 / 2);
        model.check();
    }

    @Test
    void rejectsCompactionBeyondCheckpoint() {
        model.checkpoint = 5;
        assertThatThrownBy(() -> model.log.compact(6, 0)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void flushWaitsForFsync() throws Exception {
        model.append(10);
        disk.holdForces(path -> path.endsWith(".log"));
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try {
            CompletableFuture<Long> flush = CompletableFuture.supplyAsync(() -> model.log.flush(1), writer);
            await().until(() -> disk.heldForces() == 1);
            assertThat(flush).isNotDone();
            assertThat(model.log.flushedIndex()).isZero();
            disk.releaseForces();
            assertThat(flush.get()).isEqualTo(1);
        } finally {
            writer.shutdownNow();
        }
    }

    @Test
    void osDurabilityFlushDoesNotFsync() throws IOException {
        model.open(disk, Durability.OS);
        long before = disk.counters().forces();
        model.append(10);
        model.flush();
        assertThat(disk.counters().forces()).isEqualTo(before);
        model.open(disk.crash(Loss.NONE));
        model.check();
    }

    @Test
    void H42_compactionSurvivesPowerFailureWithOsDurability() throws IOException {
        model.open(disk, Durability.OS);
        for (int i = 0; i < 200; i++) {
            model.append(500);
            model.flush();
            model.log.compact(model.lastIndex(), 0);
            model.log.flush(model.now);
            long first = model.log.firstIndex();
            MemoryDisk after = disk.copyAfterPowerCut();
            LogModel reopened = new LogModel();
            reopened.open(after);
            assertThat(reopened.log.firstIndex()).isEqualTo(first);
        }
        assertThat(model.log.firstIndex()).as("some segments were compacted").isGreaterThan(100);
    }

    @Test
    void oneFsyncCoversAllStagedEntries() {
        long before = disk.counters().forces();
        for (int i = 0; i < 10; i++) {
            model.append(10);
        }
        model.flush();
        assertThat(disk.counters().forces()).isEqualTo(before + 1);
        assertThat(model.log.flushStats().entries()).isEqualTo(10);
    }

    @Test
    void sealsIdleLogOnlyOnce() {
        model.append(10);
        model.flush();
        assertThat(model.log.nextFlushNanos()).isEqualTo(model.now + 1_000_000_000L);
        model.seal();
        long writes = disk.counters().writes();
        model.log.flush(model.now + 10_000_000_000L);
        assertThat(disk.counters().writes()).isEqualTo(writes);
    }

    @Test
    void H42_failedFsyncStopsLogPermanently() throws IOException {
        model.append(10);
        model.flush();
        disk.failForce(path -> path.endsWith(".log"), 1);
        model.append(10);
        assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(StorageException.class);
        assertThat(model.log.flushedIndex()).isEqualTo(1);
        long forces = disk.counters().forces();
        model.append(10);
        assertThatThrownBy(() -> model.log.flush(2))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(STOPPED);
        assertThat(disk.counters().forces()).isEqualTo(forces);
    }

    /** The staged entries are lost, so no later flush may report them as flushed. */
    @Test
    void H42_errorDuringFlushStopsLog() {
        model.append(10);
        model.flush();
        disk.onForce(path -> {
            throw new OutOfMemoryError("planned");
        });
        model.append(10);
        assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(OutOfMemoryError.class);
        disk.onForce(null);
        assertThatThrownBy(() -> model.log.flush(2)).hasMessageContaining(STOPPED);
        assertThat(model.log.flushedIndex()).isEqualTo(1);
    }

    @Test
    void H42_errorDuringCheckpointFsyncStopsLog() throws IOException {
        model.open(disk, Durability.OS);
        model.append(10);
        model.flush();
        disk.onForce(path -> {
            throw new OutOfMemoryError("planned");
        });
        assertThatThrownBy(() -> model.log.forceUpTo(1)).isInstanceOf(OutOfMemoryError.class);
        disk.onForce(null);
        assertThatThrownBy(() -> model.log.flush(1)).hasMessageContaining(STOPPED);
    }

    /**
     * With durability os, a checkpoint syncs the log from its own lane, possibly before the failure has been reported.
     */
    @Test
    void H42_checkpointDoesNotRetryFailedSealFsync() throws IOException {
        model.open(disk, Durability.OS);
        model.append(40);
        model.flush();
        disk.failForce(path -> path.startsWith("log/"), 1);
        assertThatThrownBy(() -> model.log.flush(model.now + 2_000_000_000L)).isInstanceOf(StorageException.class);
        long forces = disk.counters().forces();
        assertThatThrownBy(() -> model.log.forceUpTo(1)).isInstanceOf(StorageException.class);
        assertThat(disk.counters().forces()).isEqualTo(forces);
    }

    /** Regression from simulation seed 307980: written entries counted as flushed although compaction had failed. */
    @Test
    void H42_failedFlushMarksNothingAsFlushed() {
        model.append(500, 500, 500);
        model.flush();
        for (int i = 0; i < 200; i++) {
            model.append(500);
            model.flush();
        }
        long flushed = model.log.flushedIndex();
        disk.failForce(path -> !path.endsWith(".log"), 1);
        model.append(10);
        model.log.compact(flushed, 0);
        assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(StorageException.class);
        assertThat(model.log.flushedIndex()).isEqualTo(flushed);
    }

    /** After a failed fsync and a process exit, the kernel considers the unwritten pages clean. */
    @Test
    void H42_recoveryRewritesDataCachedAfterFailedFsync() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            disk = new MemoryDisk(seed);
            model = LogModel.create(disk, 42);
            model.append(10, 700);
            model.flush();
            disk.failForce(path -> path.endsWith(".log"), 1);
            model.append(300, 20, 1_000);
            assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(StorageException.class);

            disk = disk.crash(Loss.NONE);
            model.open(disk);
            model.check();
            long recovered = model.log.flushedIndex();
            assertThat(recovered).as("seed " + seed).isEqualTo(5);

            disk = disk.crash(Loss.RANDOM);
            model.open(disk);
            assertThat(model.log.last().index()).as("seed " + seed).isEqualTo(recovered);
            model.check();
        }
    }

    /** Regression from simulation seed 906746: the node could not restart once the short segment was full. */
    @Test
    void H42_recoversSegmentWhoseLengthWasLostByFailedFsync() throws IOException {
        model.append(300, 300, 300, 300);
        model.flush();
        model.truncate(3);
        disk.failForce(
                // the first fsync is for the truncation, the second for the zero fill
                path -> path.endsWith(".log"),
                2);
        assertThatThrownBy(model::flush).isInstanceOf(StorageException.class);
        disk = disk.crash(Loss.NONE);
        model.open(disk);
        int shortSegments = 0;
        for (int i = 0; i < 40; i++) {
            model.append(500);
            model.flush();
            MemoryDisk found = disk.copyAfterPowerCut();
            shortSegments += found.content("log/" + found.list("log").get(0)).length < LogModel.SEGMENT ? 1 : 0;
            LogModel after = new LogModel();
            after.open(found);
            after.assertMatches(model.expected);
        }
        assertThat(shortSegments).isPositive();
    }

    /** If the segment already had its final name, a restart would append after a header that is not on disk. */
    @Test
    void H42_recreatesSegmentAfterFailedFsyncDuringCreation() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            disk = new MemoryDisk(seed);
            model = LogModel.create(disk, 42);
            disk.failForce(path -> path.contains(Segments.name(2, "")), 1);
            assertThatThrownBy(() -> fill(model)).as("seed " + seed).isInstanceOf(StorageException.class);
            disk = disk.crash(Loss.NONE);
            model.open(disk);
            model.expected.removeIf(entry -> entry.index() > model.log.last().index());
            fill(model);
            disk = disk.crash(Loss.ALL);
            model.open(disk);
            model.check();
        }
    }

    private static void fill(LogModel model) {
        for (int bytes = 0; bytes < 2 * LogModel.SEGMENT; bytes += 500) {
            model.append(500);
            model.flush();
        }
    }

    @Test
    void failedWriteStopsLogPermanently() {
        disk.failWrite(path -> path.endsWith(".log"), 1);
        model.append(10);
        assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> model.log.flush(2)).hasMessageContaining(STOPPED);
    }

    @Test
    void toleratesFailedPreallocationUntilSegmentIsNeeded() throws IOException {
        disk.capacity(LogModel.SEGMENT + 100);
        model.append(3000, 3000);
        model.flush();
        assertThat(disk.list("log")).hasSize(1);
        disk.clearFaults();
        for (int i = 0; i < 20; i++) {
            model.append(700);
            model.flush();
        }
        model.check();
    }

    private static void useUpFreeSpace(MemoryDisk disk) {
        disk.capacity(disk.files().stream()
                .mapToLong(path -> disk.content(path).length)
                .sum());
    }

    @Test
    void D3_truncationThatLosesItsBlocksStopsLogUntilSpaceIsFree() throws IOException {
        for (int i = 0; i < 10; i++) {
            model.append(300);
            model.flush();
        }
        disk.onForce(path -> useUpFreeSpace(disk));
        model.truncate(5);
        assertThatThrownBy(() -> model.log.flush(1)).isInstanceOf(StorageException.class);
        disk = disk.crash(Loss.ALL);
        model.open(disk);
        model.check();
    }

    @Test
    void H07_positionsAreNeverReusedAfterRestart() throws IOException {
        for (int round = 0; round < 20; round++) {
            model.append(50, 60);
            model.flush();
            disk = disk.crash(Loss.ALL);
            model.open(disk);
            assertThat(model.log.last().index()).isEqualTo(2L * (round + 1));
        }
        model.check();
    }

    @Test
    void H37_bitFlipBeforeLastProofIsCorruption() throws IOException {
        for (int i = 0; i < 12; i++) {
            model.append(40);
            model.flush();
        }
        model.seal();
        model.log.close();
        String file = "log/0000000000000001.log";
        long end = SegmentHeader.BYTES + Records.HEADER + 12 * Records.size(40);
        for (long at = 0; at < end; at++) {
            MemoryDisk corrupted = disk.copy();
            corrupted.flipBit(file, at, (int) (at % 8));
            FileLayout.assertCorruptionAt(catchThrowable(() -> model.open(corrupted)), file, disk.content(file), at);
        }
    }

    /** A clean shutdown must seal the log itself, because no idle period precedes it. */
    @ParameterizedTest
    @EnumSource(Durability.class)
    void H37_detectsCorruptLastBatchAfterCleanShutdown(Durability durability) throws IOException {
        model.log.close();
        model.open(disk, durability);
        for (int batch = 0; batch < 80; batch++) { // at some point, a segment has space only for its final record
            MemoryDisk before = disk.copy();
            model.append(20, 40 + 8 * (batch % 5));
            model.flush();
            model.log.close();
            for (String file : disk.files()) {
                byte[] intact = disk.content(file);
                byte[] old = before.files().contains(file) ? before.content(file) : new byte[intact.length];
                long first = Arrays.mismatch(old, intact);
                if (first >= SegmentHeader.BYTES) {
                    MemoryDisk corrupted = disk.copy();
                    corrupted.flipBit(file, first + 9, batch % 8);
                    FileLayout.assertCorruptionAt(
                            catchThrowable(() -> model.open(corrupted, durability)), file, intact, first + 9);
                }
            }
            model.open(disk.copyAfterPowerCut(), durability);
            model.check();
            model.open(disk, durability);
        }
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void failedSealOnShutdownLeavesLogIntact(Durability durability) throws IOException {
        model.log.close();
        for (int operation = 1; operation < 4; operation++) {
            model.open(disk, durability);
            model.append(40, 50);
            model.flush();
            disk.failOperation(operation);
            Throwable failure = catchThrowable(model.log::close);
            if (operation == 1 || failure != null) { // a suspended node would otherwise reopen the log [D1]
                assertThat(failure)
                        .isInstanceOf(StorageException.class)
                        .hasMessageFindingMatch("^(fsync failed|cannot seal)");
            }
            disk.clearFaults();
            disk = disk.crash(Loss.NONE);
            model.open(disk, durability);
            model.check();
            model.log.close();
        }
    }

    @Test
    void H37_missingSegmentIsCorruption() throws IOException {
        for (int i = 0; i < 100; i++) {
            model.append(400);
            model.flush();
        }
        List<String> segments = disk.list("log");
        for (String name : segments.subList(1, segments.size() - 2)) {
            MemoryDisk without = disk.copy();
            without.delete("log/" + name);
            assertThatThrownBy(() -> model.open(without))
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageContaining("is missing although later segments exist");
        }
    }

    @Test
    void truncatesLastWriteTornAtAnyByte() throws IOException {
        model.append(40);
        model.flush();
        MemoryDisk before = disk.copy();
        byte[] old = before.content("log/0000000000000001.log");
        model.append(10, 20);
        model.flush();
        byte[] now = disk.content("log/0000000000000001.log");
        int from = 0;
        while (old[from] == now[from]) {
            from++;
        }
        for (int kept = 0; kept < 2 * Records.HEADER + 40; kept++) {
            MemoryDisk torn = before.copy();
            byte[] part = java.util.Arrays.copyOfRange(now, from, from + kept);
            torn.overwrite("log/0000000000000001.log", from, part);
            model.open(torn);
            assertThat(model.log.last().index()).isBetween(1L, 3L);
            model.assertMatches(model.expected.subList(0, (int) model.log.last().index()));
            model.log.append(1, List.of(LogModel.entry(model.log.last().index() + 1, 1, 100)));
            model.log.flush(0);
            model.open(torn.crash(Loss.ALL));
        }
    }

    @Test
    void unsyncedBadRecordBeforeGoodOneIsTornTail() throws IOException {
        model.append(40);
        model.flush();
        model.append(50, 60); // one write, whose pages reach the disk in any order
        model.flush();
        String file = "log/0000000000000001.log";
        long second = SegmentHeader.BYTES + Records.HEADER + Records.size(40);
        disk.flipBit(file, second + Records.HEADER + 5, 3);
        model.open(disk);
        model.assertMatches(model.expected.subList(0, 1));
    }
}
