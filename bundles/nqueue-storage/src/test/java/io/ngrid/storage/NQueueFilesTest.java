package io.ngrid.storage;

import static io.ngrid.storage.QueueCommits.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.NQueueOptions.Durability;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the creation, compaction, recovery and deletion of a queue's files. */
class NQueueFilesTest {
    private static final String WAS_SYNCED = "had been synced";
    private static final byte[] BODY = new byte[100];
    private static final int SEGMENT = 4000;

    private final MemoryDisk disk = new MemoryDisk(7);

    private static NQueueOptions options(Durability durability) {
        return NQueueOptions.defaults().with(durability).withSizes(SEGMENT, 2000);
    }

    private static QueueCore open(MemoryDisk disk, Durability durability) throws IOException {
        return QueueCore.open(disk, options(durability), 1);
    }

    private static List<String> segments(MemoryDisk disk) {
        return disk.files().stream().filter(f -> f.endsWith(".seg")).toList();
    }

    private static long bytes(MemoryDisk disk) {
        return segments(disk).stream().mapToLong(f -> disk.content(f).length).sum();
    }

    private static List<Long> sequences(QueueCore core) throws IOException {
        List<Long> found = new ArrayList<>();
        for (List<Element> page = core.page(1); !page.isEmpty(); page = core.page(found.get(found.size() - 1) + 1)) {
            page.forEach(e -> found.add(e.sequence()));
        }
        return found;
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void H38_steadyAppendsAndPollsUseBoundedSpace(Durability durability) throws IOException {
        QueueCore core = open(disk, durability);
        for (int i = 1; i <= 2000; i++) {
            core.append(i, BODY);
            commit(core, i * 1_000_000L);
            assertThat(core.poll().sequence()).isEqualTo(i);
            commit(core, i * 1_000_000L);
        }
        commit(core, 1L << 60); // after the sync interval
        assertThat(segments(disk)).hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void H40_oldElementsDoNotRetainWholeSegments(Durability durability) throws IOException {
        QueueCore core = open(disk, durability);
        List<Long> kept = new ArrayList<>();
        for (long i = 1; i <= 4000; i++) {
            long sequence = core.append(i, BODY);
            commit(core, i * 1_000_000L);
            if (i % 200 == 7) {
                kept.add(sequence);
            } else if (i > 10) {
                assertThat(core.release(sequence)).isTrue();
                commit(core, i * 1_000_000L);
            }
        }
        commit(core, 1L << 60);
        List<Long> expected = new ArrayList<>(List.of(1L, 2L, 3L, 4L, 5L, 6L, 8L, 9L, 10L));
        expected.addAll(kept);
        expected.sort(null);
        assertThat(sequences(core)).isEqualTo(expected);
        assertThat(core.size()).isEqualTo(expected.size());
        assertThat(bytes(disk)).isLessThan(6 * SEGMENT);
        core.sync();
        MemoryDisk after = disk.crash(Loss.ALL);
        assertThat(NQueue.verify(after).problems()).isEmpty();
        QueueCore reopened = open(after, durability);
        assertThat(sequences(reopened)).isEqualTo(expected);
        assertThat(reopened.bytes()).isEqualTo(100L * expected.size());
    }

    @Test
    void H40_compactionSurvivesCrashAtAnyFsync() throws IOException {
        int crashes = 0;
        for (int at = 0; ; at++) {
            MemoryDisk original = new MemoryDisk(at);
            QueueCore core = open(original, Durability.FSYNC);
            for (int i = 1; i <= 100; i++) {
                core.append(i, BODY);
            }
            commit(core, 0);
            MemoryDisk[] after = new MemoryDisk[1];
            int[] countdown = {at};
            original.onForce(path -> {
                if (countdown[0]-- == 0) {
                    after[0] = original.crash(Loss.RANDOM);
                }
            });
            TreeMap<Long, Boolean> released = new TreeMap<>();
            try {
                for (long i = 2; i <= 80; i++) {
                    if (i % 30 != 0) {
                        released.put(i, true);
                        core.release(i);
                    }
                }
                commit(core, 1);
            } catch (IOException | io.ngrid.spi.storage.StorageException e) {
                assertThat(after[0]).isNotNull();
            }
            if (after[0] == null) {
                assertThat(segments(original)).hasSizeLessThan(4);
                break;
            }
            crashes++;
            assertThat(NQueue.verify(after[0]).problems()).isEmpty();
            List<Long> found = sequences(open(after[0], Durability.FSYNC));
            for (long i = 1; i <= 100; i++) {
                if (!released.containsKey(i)) {
                    assertThat(found).contains(i);
                }
            }
            assertThat(found).isSorted().doesNotHaveDuplicates();
        }
        assertThat(crashes).isGreaterThanOrEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void H40_compactsOneSparseSegmentPerSync(Durability durability) throws IOException {
        QueueCore core = open(disk, durability);
        for (int i = 1; i <= 1200; i++) {
            core.append(i, BODY);
        }
        core.sync();
        List<Long> firsts = segments(disk).stream()
                .map(file -> Long.parseLong(file.replaceAll(".*/|[.]seg", "")))
                .toList();
        int sparse = 0;
        for (int n = 0; n + 1 < firsts.size(); n += 2) {
            for (long sequence = firsts.get(n) + 1; sequence < firsts.get(n + 1); sequence++) {
                core.release(sequence);
            }
            sparse++;
        }
        assertThat(sparse).isGreaterThan(10);
        for (int i = 0; i <= sparse; i++) {
            core.sync();
        }
        assertThat(segments(disk).stream().filter(file -> disk.content(file).length < SEGMENT / 4))
                .hasSizeGreaterThanOrEqualTo(sparse);
        long forces = disk.counters().forces();
        core.sync();
        assertThat(disk.counters().forces()).isEqualTo(forces);
        assertThat(open(disk.crash(Loss.ALL), durability).size()).isEqualTo(core.size());
    }

    @Test
    void H40_compactionKeepsElementReleasedDuringCursorSync() throws IOException {
        QueueCore core = open(disk, Durability.FSYNC);
        for (int i = 1; i <= 100; i++) {
            core.append(i, BODY);
        }
        commit(core, 0);
        for (long i = 2; i <= 80; i++) {
            if (i != 30) {
                core.release(i);
            }
        }
        Committer.Sync sync = core.committer().start(1);
        sync.perform();
        core.release(30); // by another caller; not yet acknowledged
        core.committer().finish(sync);
        assertThat(segments(disk)).hasSizeLessThan(4);
        List<Long> after = sequences(open(disk.copyAfterPowerCut(), Durability.FSYNC));
        assertThat(after).hasSize(22).contains(1L, 30L, 81L);
        commit(core, 2);
        assertThat(sequences(open(disk.crash(Loss.ALL), Durability.FSYNC)))
                .hasSize(21)
                .doesNotContain(30L);
    }

    @Test
    void D2_corruptSparseSegmentDoesNotFailOtherCalls() throws IOException {
        QueueCore core = open(disk, Durability.FSYNC);
        for (int i = 1; i <= 200; i++) {
            core.append(i, BODY);
        }
        commit(core, 0);
        List<String> files = segments(disk);
        List<Long> firsts = files.stream()
                .map(file -> Long.parseLong(file.replaceAll(".*/|[.]seg", "")))
                .toList();
        String corrupted = files.get(1);
        for (int sparse : new int[] {1, 3}) {
            for (long sequence = firsts.get(sparse); sequence < firsts.get(sparse + 1) - 1; sequence++) {
                assertThat(core.release(sequence)).isTrue();
            }
        }
        long original = disk.content(corrupted).length;
        long elements = firsts.get(2) - firsts.get(1);
        disk.flipBit(
                corrupted, SegmentHeader.BYTES + elements * Records.size(BODY.length) - 20, 1); // in the last element
        for (int i = 1; i <= 4; i++) {
            commit(core, i);
            core.append(i, BODY);
        }
        assertThat(disk.content(corrupted)).hasSize((int) original);
        assertThat(disk.content(files.get(3)).length).isLessThan(SEGMENT / 4); // the other sparse segment is compacted
        assertThat(disk.files()).noneMatch(file -> file.endsWith(QueueSegment.TEMP_SUFFIX));
        assertThat(core.read(firsts.get(4) - 1)).isEqualTo(BODY);
        assertThatThrownBy(() -> core.read(firsts.get(2) - 1))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(corrupted);
        core.close();
    }

    @Test
    void H42_recordsAfterTornRecordNeverReappear() throws IOException {
        QueueCore core = open(disk, Durability.OS);
        core.append(1, BODY);
        commit(core, 0);
        commit(core, 1L << 60); // writes a seal
        core.append(2, BODY);
        core.append(3, BODY);
        commit(core, 1L << 60);
        String segment = segments(disk).get(0);
        disk.flipBit(segment, disk.content(segment).length - Records.size(100) - 20, 1); // tears the second element
        MemoryDisk next = disk.crash(Loss.NONE);
        QueueCore reopened = open(next, Durability.OS);
        assertThat(sequences(reopened)).containsExactly(1L);
        reopened.append(2, BODY); // identical to the record that the third element was chained to
        commit(reopened, 0);
        assertThat(sequences(open(next.crash(Loss.NONE), Durability.OS))).containsExactly(1L, 2L);
    }

    /** A later record proves how far the segment was synced, and nothing before that position can be torn. */
    @Test
    void H37_damageInSyncedPartOfUnsyncedSegmentIsCorruption() throws IOException {
        QueueCore core = open(disk, Durability.OS);
        for (int i = 1; i <= 5; i++) {
            core.append(i, BODY);
        }
        commit(core, 5);
        long forced = disk.content(segments(disk).get(0)).length;
        Committer.Sync sync = core.committer().startSync();
        // appended during the fsync, so the only proof is in the second segment
        for (int i = 6; segments(disk).size() < 2; i++) {
            core.append(i, BODY);
            commit(core, i);
        }
        sync.perform();
        core.committer().finish(sync);
        core.append(0, BODY);
        commit(core, 100);
        String rolled = segments(disk).get(0);
        MemoryDisk corrupted = disk.copy();
        corrupted.flipBit(rolled, forced - 20, 1);
        Throwable thrown = catchThrowable(() -> open(corrupted, Durability.OS));
        assertThat(thrown).hasMessageContaining(WAS_SYNCED);
        FileLayout.assertCorruptionAt(thrown, rolled, disk.content(rolled), forced - 20);
        MemoryDisk torn = disk.copy();
        torn.flipBit(rolled, forced + 20, 1);
        assertThat(sequences(open(torn, Durability.OS))).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    /** The new segment's header is the proof, even while the segment is empty. */
    @Test
    void H37_damageBeforeSegmentCreatedAfterFullSyncIsCorruption() throws IOException {
        QueueCore core = open(disk, Durability.INTERVAL);
        long forces;
        do {
            core.append(0, BODY);
            commit(core, 1);
            forces = disk.counters().forces();
            core.roll();
        } while (disk.counters().forces() - forces < 5); // until a roll syncs the whole backlog
        List<String> segments = segments(disk);
        String rolled = segments.get(segments.size() - 2);
        byte[] intact = disk.content(rolled);
        disk.flipBit(rolled, 150, 1);
        FileLayout.assertCorruptionAt(
                catchThrowable(() -> sequences(open(disk, Durability.INTERVAL))), rolled, intact, 150);
    }

    /** The truncation is visible but not durable. Startup must repeat it, or the old tail could reappear. */
    @Test
    void H42_startupRepeatsTruncationAfterFailedFsync() throws IOException {
        QueueCore core = open(disk, Durability.INTERVAL);
        for (int i = 0; i < 4; i++) {
            core.append(0, new byte[100]);
            core.sync();
        }
        disk.failForce(path -> path.endsWith(".seg"), 1);
        assertThat(catchThrowable(() -> core.truncateTail(3))).hasMessageContaining("planned fault");
        MemoryDisk next = disk.crash(Loss.NONE);
        QueueCore reopened = open(next, Durability.INTERVAL);
        assertThat(sequences(reopened)).containsExactly(1L, 2L);
        reopened.append(0, new byte[1]);
        reopened.sync();
        assertThat(sequences(open(next.crash(Loss.ALL), Durability.INTERVAL))).containsExactly(1L, 2L, 3L);
    }

    /**
     * Syncing each segment immediately would halve the throughput. The backlog is limited because startup must scan it.
     */
    @Test
    void osDurabilitySyncsExcessSegmentsOldestFirst() throws IOException {
        QueueCore core = open(disk, Durability.OS);
        List<String> forced = new ArrayList<>();
        for (int full = 0; full < 64; full++) {
            core.append(0, BODY);
            core.roll();
            assertThat(core.committer().startWriteBack()).isNull();
        }
        core.append(0, BODY);
        core.roll();
        disk.onForce(forced::add);
        Committer.Sync oldest = core.committer().startWriteBack();
        oldest.perform();
        core.committer().finish(oldest);
        assertThat(forced).containsExactly("segments/0000000000000001.seg");
        assertThat(core.committer().startWriteBack()).isNull();
        for (int full = 0; full < 9; full++) { // without a background fsync, the ninth extra roll syncs inline
            core.append(0, BODY);
            commit(core, 1);
            core.roll();
        }
        disk.onForce(null);
        assertThat(forced.stream().filter(path -> path.endsWith(".seg")).toList())
                .containsExactlyElementsOf(segments(disk).subList(0, 10));
        assertThat(sequences(open(disk.copy().crash(Loss.ALL), Durability.OS)))
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 10).boxed().toList());
        assertThat(sequences(open(disk.crash(Loss.NONE), Durability.OS))).hasSize(74);
    }

    @Test
    void segmentEmptiedByTruncationIsNotOverwritten() throws IOException {
        QueueCore core = open(disk, Durability.OS);
        core.append(0, new byte[5000]); // fills a segment
        core.append(4, 0, BODY); // in a segment that starts at sequence 2
        commit(core, 0);
        core.truncateTail(4);
        commit(core, 1L << 60); // writes a seal in its place
        core.append(0, new byte[5000]);
        core.close();
        assertThat(sequences(open(disk, Durability.OS))).containsExactly(1L, 4L);
    }

    @Test
    void verifyReportsEveryCorruptFileWithoutWriting() throws IOException {
        QueueCore core = open(disk, Durability.FSYNC);
        for (int i = 1; i <= 200; i++) {
            core.append(i, BODY);
        }
        core.release(3);
        core.poll();
        core.close();
        QueueReport intact = NQueue.verify(disk);
        assertThat(intact).isEqualTo(new QueueReport(segments(disk).size(), 198, 19_800, 0, List.of()));
        String second = segments(disk).get(1);
        String last = segments(disk).get(segments(disk).size() - 1);
        long offset = FileLayout.start(second, disk.content(second), 500);
        disk.flipBit(second, 500, 3);
        disk.flipBit(last, 80, 3);
        long writes = disk.counters().writes();
        QueueReport report = NQueue.verify(disk);
        assertThat(report.isSound()).isFalse();
        assertThat(report.problems()).extracting(p -> p.file()).containsExactly(second, last);
        assertThat(report.problems()).extracting(p -> p.offset()).containsExactly(offset, (long) SegmentHeader.BYTES);
        assertThat(report.problems().get(1)).hasMessageContaining(WAS_SYNCED);
        assertThat(disk.counters().writes()).isEqualTo(writes);
        disk.delete("cursor");
        assertThat(NQueue.verify(disk).problems()).extracting(p -> p.file()).startsWith("cursor");
    }

    @Test
    void D2_reportsInvalidSegmentName() throws IOException {
        QueueCore core = open(disk, Durability.FSYNC);
        core.append(1, BODY);
        core.close();
        String misnamed = "segments/1795746000000000000.seg";
        disk.rename(segments(disk).get(0), misnamed);
        assertThat(NQueue.verify(disk).problems()).extracting(p -> p.file()).containsExactly(misnamed);
        assertThatThrownBy(() -> open(disk, Durability.FSYNC))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(misnamed);
    }

    @Test
    void verifyCountsTornBytes() throws IOException {
        QueueCore core = open(disk, Durability.OS);
        core.append(1, BODY);
        core.sync();
        core.append(2, BODY);
        commit(core, 1);
        String segment = segments(disk).get(0);
        disk.flipBit(segment, disk.content(segment).length - 20, 1);
        QueueReport report = NQueue.verify(disk.copy());
        assertThat(report.problems()).isEmpty();
        assertThat(report.elements()).isEqualTo(1);
        assertThat(report.tornBytes()).isEqualTo(Records.size(100));
        assertThat(sequences(open(disk.copy(), Durability.OS))).containsExactly(1L);
    }

    @Test
    void verifyRejectsOpenOrMissingQueue(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("queue");
        assertThatThrownBy(() -> NQueue.verify(path)).isInstanceOf(NoSuchFileException.class);
        try (NQueue queue = NQueue.open(path, NQueueOptions.defaults())) {
            queue.append(BODY);
            assertThatThrownBy(() -> NQueue.verify(path))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("is open");
        }
        assertThat(NQueue.verify(path).elements()).isEqualTo(1);
    }
}
