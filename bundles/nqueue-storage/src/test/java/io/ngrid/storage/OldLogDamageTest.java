package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Durability;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.storage.node.SavedFiles;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage to the log is harmless up to the checkpoint, and corruption after it [D2]. */
class OldLogDamageTest {
    private static final long CHECKPOINT = 451;

    private record Stored(String path, int offset, long index, int kind) {
        boolean isEntry() {
            return kind < Records.START;
        }
    }

    private final GroupModel model = new GroupModel(new MemoryDisk(1), new Random(5));

    /** The log keeps all its segments, as it does for a follower. */
    private void fill(int laterEntries) {
        model.append((int) CHECKPOINT - 1);
        model.flush();
        model.applyAll();
        model.seal();
        model.publishCheckpoint(false);
        if (laterEntries > 0) {
            model.append(laterEntries);
            model.flush();
        }
    }

    private MemoryDisk closed(int laterEntries) {
        fill(laterEntries);
        model.storage.close();
        return model.disk;
    }

    private static List<String> segments(MemoryDisk disk) {
        return disk.files().stream()
                .filter(path -> path.endsWith(".log"))
                .sorted()
                .toList();
    }

    private static List<Stored> records(MemoryDisk disk) {
        List<Stored> records = new ArrayList<>();
        for (String path : segments(disk)) {
            ByteBuffer file = ByteBuffer.wrap(disk.content(path));
            for (int at = SegmentHeader.BYTES;
                    at + Records.HEADER <= file.limit() && file.getLong(at + 8) != 0;
                    at += (int) Records.size(file.getInt(at + 4))) {
                records.add(new Stored(path, at, file.getLong(at + 32), file.getInt(at + 52)));
            }
        }
        return records;
    }

    private static Stored entry(MemoryDisk disk, long index) {
        return records(disk).stream()
                .filter(record -> record.isEntry() && record.index == index)
                .findAny()
                .orElseThrow();
    }

    private static void flip(MemoryDisk disk, Stored record) {
        disk.flipBit(record.path, record.offset + record.index % Records.HEADER, 3);
    }

    private static Storage open(MemoryDisk disk) {
        return NodeStorage.open(disk, GroupModel.options(Durability.FSYNC), new Random(1));
    }

    private static StorageReport verify(MemoryDisk disk) throws IOException {
        return new DirectoryCheck(disk, path -> {}).verifyOffline().report();
    }

    /** The tools, a start and a second start all reach the same entry. */
    private static void assertComplete(MemoryDisk disk, long lastIndex) throws IOException {
        assertThat(verify(disk).corrupt()).isZero();
        try (SavedFiles saved = SavedFiles.salvage(disk.copy(), path -> {})) {
            List<LogEntry> entries = new ArrayList<>();
            saved.log(entries::add);
            assertThat(entries).hasSize((int) (lastIndex - CHECKPOINT));
            assertThat(saved.damage()).isEmpty();
        }
        for (int start = 0; start < 2; start++) {
            try (Storage storage = open(disk)) {
                var group = storage.openGroup();
                assertThat(group.log().last().index()).isEqualTo(lastIndex);
                for (long index = group.log().firstIndex(); index <= lastIndex; ) {
                    index += group.log().entries(index, 1 << 20).size();
                }
                assertThat(group.verify(path -> {}).corrupt()).isZero();
            }
        }
    }

    private static void assertCorrupt(MemoryDisk disk) throws IOException {
        assertThat(verify(disk).corrupt()).isPositive();
        try (Storage storage = open(disk)) {
            assertThatThrownBy(storage::openGroup).isInstanceOf(CorruptionException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 250})
    void eachRecordUpToTheCheckpointMayBeDamaged(int laterEntries) throws IOException {
        MemoryDisk intact = closed(laterEntries);
        assertThat(entry(intact, CHECKPOINT).path).isNotIn(segments(intact).subList(0, 2));
        for (Stored record : records(intact)) {
            if (record.index <= CHECKPOINT
                    && (!record.isEntry() || record.index % 25 == 1 || record.index > CHECKPOINT - 3)) {
                MemoryDisk disk = intact.copy();
                flip(disk, record);
                assertComplete(disk, CHECKPOINT + laterEntries);
            }
        }
    }

    @Test
    void oldDamageHidesNoLaterDamage() throws IOException {
        MemoryDisk intact = closed(250);
        List<Stored> records = records(intact);
        for (Stored record : records.subList(0, records.size() - 1)) { // nothing proves the closing seal
            if (record.index > CHECKPOINT
                    && (!record.isEntry() || record.index % 25 == 1 || record.index < CHECKPOINT + 3)) {
                for (long old : List.of(5L, CHECKPOINT)) {
                    MemoryDisk disk = intact.copy();
                    flip(disk, entry(intact, old));
                    flip(disk, record);
                    assertCorrupt(disk);
                }
            }
        }
    }

    @Test
    void onlyFilesBeforeTheCheckpointMayBeMissingOrDestroyed() throws IOException {
        MemoryDisk intact = closed(500);
        String needed = entry(intact, CHECKPOINT).path;
        String last = entry(intact, CHECKPOINT + 500).path;
        for (String path : segments(intact).subList(0, segments(intact).indexOf(last))) {
            MemoryDisk missing = intact.copy();
            missing.delete(path);
            MemoryDisk destroyed = intact.copy();
            destroyed.overwrite(path, 0, new byte[4096]);
            for (MemoryDisk disk : List.of(missing, destroyed)) {
                if (path.compareTo(needed) < 0) {
                    assertComplete(disk, CHECKPOINT + 500);
                } else {
                    flip(disk, entry(intact, 5));
                    assertCorrupt(disk);
                }
            }
        }
    }

    @Test
    void flippedBitInTheHeaderOfTheCheckpointsSegmentIsHarmless() throws IOException {
        MemoryDisk disk = closed(250);
        String needed = entry(disk, CHECKPOINT).path;
        disk.flipBit(needed, 20, 1);

        assertThat(verify(disk).files()).map(FileCheck::note).anyMatch(note -> note.contains(needed + " is corrupt"));
        assertComplete(disk, CHECKPOINT + 250);
        assertThat(segments(disk)).first().isEqualTo(needed);
    }

    @Test
    void logThatEndsBeforeTheCheckpointIsCorrupt() throws IOException {
        MemoryDisk disk = closed(10);
        Stored first = entry(disk, CHECKPOINT - 1);
        disk.overwrite(first.path, first.offset, new byte[disk.content(first.path).length - first.offset]);

        assertCorrupt(disk);
    }

    @Test
    void damagedCheckpointExcusesNothing() throws IOException {
        MemoryDisk intact = closed(10);
        flip(intact, entry(intact, 5));
        MemoryDisk unnamed = intact.copy();
        unnamed.delete("group-0/CURRENT");
        intact.files().stream()
                .filter(path -> path.contains("/checkpoint-"))
                .forEach(path -> intact.flipBit(path, 90, 0));

        assertCorrupt(unnamed);
        assertCorrupt(intact);
    }

    @Test
    void powerCutAtAnyStepOfTheRecoveryLosesNoEntry() throws IOException {
        fill(30);
        MemoryDisk damaged = model.disk.crash(Loss.NONE);
        Stored torn = entry(damaged, CHECKPOINT + 30);
        flip(damaged, entry(damaged, 5));
        flip(damaged, torn);
        for (int step = 0; ; step++) {
            MemoryDisk disk = damaged.copy();
            List<MemoryDisk> after = new ArrayList<>();
            int[] forces = {step};
            disk.onForce(path -> {
                if (forces[0]-- == 0) {
                    after.add(disk.crash(Loss.RANDOM));
                }
            });
            try {
                var _ = open(disk).openGroup();
            } catch (StorageException e) {
                assertThat(after).as(e.toString()).isNotEmpty();
            }
            if (after.isEmpty()) {
                assertThat(step).isGreaterThan(5);
                return;
            }
            try (Storage storage = open(after.get(0))) {
                assertThat(storage.openGroup().log().last().index()).isEqualTo(CHECKPOINT + 29);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void entriesAfterTheDamageCanBeTruncatedAndReplaced(boolean restarts) throws IOException {
        fill(10);
        records(model.disk).stream()
                .filter(record -> record.index == CHECKPOINT)
                .forEach(record -> flip(model.disk, record));
        Storage storage = model.storage;
        ChangeLog log = model.group.log();
        if (restarts) {
            storage.close();
            storage = open(model.disk);
            log = storage.openGroup().log();
            assertThat(log.firstIndex()).isEqualTo(CHECKPOINT + 1);
        }
        log.truncate(1_000, CHECKPOINT + 1);
        assertThat(log.flush(10_000_000_000L)).isEqualTo(1_000);
        assertThat(log.flush(20_000_000_000L)).isEqualTo(1_000); // seals it
        assertComplete(model.disk.copy(), CHECKPOINT);

        log.append(1_001, List.of(new LogEntry(CHECKPOINT + 1, 2, 0, EntryKind.COMMAND, new byte[8])));
        assertThat(log.flush(30_000_000_000L)).isEqualTo(1_001);
        storage.close();
        assertComplete(model.disk, CHECKPOINT + 1);
    }

    @Test
    void runningLogIsVerifiedLikeAStartingOne() {
        fill(30);
        flip(model.disk, entry(model.disk, 5));
        assertThat(model.group.verify(path -> {}).corrupt()).isZero();
        assertThat(model.group.log().entriesUnlessDamaged(5, 1)).isEmpty();
        assertThat(model.group.metadataDamage()).isNull();

        flip(model.disk, entry(model.disk, CHECKPOINT - 1));
        flip(model.disk, entry(model.disk, CHECKPOINT + 30));
        assertThat(model.group.verify(path -> {}).corrupt()).isOne();
        assertThat(model.group.metadataDamage()).isNotNull();
    }
}
