package io.ngrid.storage;

import static io.ngrid.storage.Refusals.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Durability;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CheckpointTest {
    private final MemoryDisk disk = new MemoryDisk(1);
    private final GroupModel model = new GroupModel(disk, new Random(5));

    private void fill(int entries) {
        model.append(entries);
        model.flush();
        model.applyAll();
    }

    private void reopen() throws IOException {
        model.storage.close();
        model.recover(disk);
    }

    @Test
    void rejectsCheckpointAheadOfFlushedLog() {
        fill(10);
        model.append(5);
        model.applyAll();
        FrozenBodies frozen = model.freeze();
        model.group.checkpoints().write(frozen, out -> out.writeInt(0), model.liveBodies());
        assertThatThrownBy(() -> model.group.checkpoints().publish())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("ahead of the log");
        model.flush();
        model.group.checkpoints().publish();
        assertThat(model.group.checkpoints().index()).isEqualTo(16);
    }

    /** Otherwise the next startup would report the checkpoint as corrupt. */
    @Test
    void H42_checkpointIsNotAheadOfLogAfterPowerFailureWithOsDurability() throws IOException {
        GroupModel osModel = new GroupModel(new MemoryDisk(2), new Random(6), Durability.OS);
        for (int i = 0; i < 5; i++) {
            osModel.append(70);
            osModel.flush();
            osModel.applyAll();
            osModel.checkpoint(i % 2 == 0);
            osModel.recover(osModel.disk.crash(Loss.ALL));
        }
    }

    @Test
    void H42_logStopsWhenCheckpointFailsToSyncIt() {
        MemoryDisk failing = new MemoryDisk(2);
        GroupModel osModel = new GroupModel(failing, new Random(6), Durability.OS);
        osModel.append(70);
        osModel.flush();
        osModel.applyAll();
        failing.failForce(path -> path.endsWith(".log"), 1);
        assertThatThrownBy(() -> osModel.checkpoint(false)).isInstanceOf(StorageException.class);
        osModel.append(1);
        assertThatThrownBy(osModel::flush).hasMessageContaining(STOPPED);
    }

    @Test
    void deletesNothingBeforeCurrentIsSynced() {
        fill(100);
        model.checkpoint(false);
        fill(100);
        var before = disk.files();
        FrozenBodies frozen = model.freeze();
        model.group.checkpoints().write(frozen, out -> out.writeInt(0), model.liveBodies());
        assertThat(disk.files()).containsAll(before);
        disk.failForce(path -> path.equals("group-0/CURRENT.tmp"), 1);
        assertThatThrownBy(() -> model.group.checkpoints().publish()).isInstanceOf(StorageException.class);
        assertThat(disk.files()).containsAll(before);
    }

    /** Another thread may compact the log up to the checkpoint index at any time. */
    @Test
    void doesNotReleaseLogBeforeCurrentIsSynced() {
        fill(100);
        model.checkpoint(false);
        long before = model.group.checkpoints().index();
        fill(100);
        model.group.checkpoints().write(model.freeze(), out -> out.writeInt(0), model.liveBodies());
        List<Long> indexesDuringSync = new ArrayList<>();
        disk.onForce(path -> {
            if (path.equals("group-0/CURRENT.tmp") || path.equals("group-0")) {
                indexesDuringSync.add(model.group.checkpoints().index());
            }
        });
        model.group.checkpoints().publish();
        assertThat(indexesDuringSync).containsExactly(before, before);
        assertThat(model.group.checkpoints().index()).isGreaterThan(before);
    }

    /** Both files share a directory, whose next fsync may succeed although the rename of CURRENT is lost. */
    @Test
    void H42_stopsPublishingAfterFailedFsyncOfHistories() {
        fill(100);
        model.group.checkpoints().write(model.freeze(), out -> out.writeInt(0), model.liveBodies());
        disk.failForce(path -> path.equals("group-0"), 1);
        assertThatThrownBy(() -> model.group.saveHistories(List.of())).isInstanceOf(StorageException.class);
        // The fault is over, so a second fsync of the directory would succeed.
        assertThatThrownBy(() -> model.group.saveHistories(List.of())).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> model.group.saveClock(SavedClock.NONE)).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> model.group.checkpoints().publish()).hasMessageContaining(STOPPED);
    }

    @Test
    void H42_stopsCheckpointingAfterFailedFsync() {
        fill(100);
        disk.failForce(path -> path.contains("gen-1/checkpoint-"), 1);
        assertThatThrownBy(() -> model.checkpoint(false)).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> model.checkpoint(false)).hasMessageContaining(STOPPED);
    }

    /** Regression from a simulation: deleting old segments failed, and the next checkpoint reused their directory. */
    @Test
    void stopsCheckpointingAfterFailedSegmentDeletion() {
        fill(300);
        model.checkpoint(false);
        model.pollMost();
        fill(10);
        model.group.checkpoints().write(model.freeze(), out -> out.writeInt(0), model.liveBodies());
        disk.failForce(path -> path.matches("group-0/gen-1/queues/[0-9]+"), 1);
        assertThatThrownBy(() -> model.group.checkpoints().publish()).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> model.checkpoint(false)).hasMessageContaining(STOPPED);
    }

    @Test
    void writesBodiesReleasedAfterFreeze() throws IOException {
        fill(50);
        FrozenBodies frozen = model.freeze();
        var firstQueue = model.live().firstEntry();
        long queue = firstQueue.getKey();
        long sequence = firstQueue.getValue().first();
        model.group.bodies().release(queue, sequence, sequence);
        assertThat(model.group.bodies().read(queue, sequence)).isEqualTo(GroupModel.body(queue, sequence));
        model.group.checkpoints().write(frozen, out -> out.writeInt(0), model.liveBodies());
        assertThat(model.group.bodies().inMemory(queue, sequence)).isTrue();
        model.group.checkpoints().publish();
        model.group.close();
        assertThat(model.storage.openGroup().bodies().read(queue, sequence))
                .isEqualTo(GroupModel.body(queue, sequence));
    }

    @Test
    void nextCheckpointDeletesReleasedSegments() {
        fill(400);
        model.checkpoint(false);
        long bodies = disk.files().stream().filter(f -> f.contains("/queues/")).count();
        assertThat(bodies).isGreaterThan(5);
        assertThat(model.group.bodies().memoryBytes()).isZero();
        model.live()
                .forEach((queue, sequences) ->
                        sequences.forEach(s -> model.group.bodies().release(queue, s, s)));
        assertThat(disk.files().stream().filter(f -> f.contains("/queues/")).count())
                .isEqualTo(bodies);
        model.live().clear();
        fill(1);
        model.checkpoint(false);
        assertThat(disk.files().stream().filter(f -> f.contains("/queues/")).count())
                .isLessThanOrEqualTo(1);
    }

    @Test
    void startupDeletesUnpublishedCheckpoint() throws IOException {
        fill(100);
        model.checkpoint(false);
        fill(50);
        model.group.checkpoints().write(model.freeze(), out -> out.writeInt(0), model.liveBodies()); // never published
        assertThat(disk.files().stream().filter(f -> f.contains("/checkpoint-")).count())
                .isEqualTo(2);
        reopen();
        assertThat(disk.files().stream().filter(f -> f.contains("/checkpoint-")).count())
                .isEqualTo(1);
        fill(50);
        model.checkpoint(true);
        reopen();
    }

    @Test
    @Tag("slow")
    void H37_detectsBitFlipInCheckpointCurrentAndBodies() throws IOException {
        fill(120); // enough to seal some body segments
        model.checkpoint(false);
        model.storage.close();
        for (String path : disk.files()) {
            boolean body = path.contains("/queues/");
            if (!body && !path.contains("checkpoint-") && !path.endsWith("CURRENT")) {
                continue;
            }
            int length = disk.content(path).length;
            for (int at = 0; at < length; at += body ? 5 : 1) {
                MemoryDisk corrupted = disk.copy();
                corrupted.flipBit(path, at, at % 8);
                FileLayout.assertCorruptionAt(
                        catchThrowable(() -> openAndReadAll(corrupted)), path, disk.content(path), at);
            }
        }
    }

    @Test
    void H37_missingCheckpointOrSegmentIsCorruption() throws IOException {
        fill(30);
        model.checkpoint(false);
        model.storage.close();
        for (String path : disk.files()) {
            if (path.contains("/queues/") || path.contains("checkpoint-")) {
                MemoryDisk without = disk.copy();
                without.delete(path);
                assertThatThrownBy(() -> openAndReadAll(without)).as(path).isInstanceOf(CorruptionException.class);
            }
        }
    }

    @Test
    void H37_missingCurrentIsCorruptionOnceLogIsCompacted() throws IOException {
        fill(30);
        model.checkpoint(false);
        model.storage.close();
        MemoryDisk intact = disk.copy();
        intact.delete("group-0/CURRENT");
        model.recover(intact); // the log is still complete
        for (int i = 0; i < 30; i++) {
            fill(30);
        }
        model.checkpoint(false);
        assertThat(model.group.log().firstIndex()).isGreaterThan(1);
        model.storage.close();
        intact.delete("group-0/CURRENT");
        assertThatThrownBy(() -> openAndReadAll(intact))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("CURRENT");
    }

    @Test
    void logEndingBeforeCheckpointIsCorruption() throws IOException {
        MemoryDisk early = null;
        fill(10);
        early = disk.copy();
        fill(30);
        model.checkpoint(false);
        model.storage.close();
        disk.overwrite("group-0/log/0000000000000001.log", 0, early.content("group-0/log/0000000000000001.log"));
        assertThatThrownBy(() -> openAndReadAll(disk))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("but the checkpoint is at 41");
    }

    @Test
    void theBodiesOfAPublishedCheckpointSurviveAPowerFailure() {
        fill(50);
        model.checkpoint(false);
        model.storage.close();
        var storage = NodeStorage.open(disk.crash(Loss.ALL), GroupModel.options(Durability.FSYNC), new Random(1));
        assertThat(storage.openGroup().verify(path -> {}).corrupt()).isZero();
    }

    @Test
    void restoresStateLargerThanOneBlock() throws IOException {
        fill(1);
        byte[] state = new byte[300_000];
        new Random(3).nextBytes(state);
        model.group.checkpoints().write(model.freeze(), out -> out.write(state), model.liveBodies());
        model.group.checkpoints().publish();
        model.storage.close();
        byte[] found = new byte[state.length];
        var storage = NodeStorage.open(disk.crash(Loss.ALL), GroupModel.options(Durability.FSYNC), new Random(1));
        storage.openGroup().checkpoints().load().state().readFully(found);
        assertThat(found).isEqualTo(state);
    }

    private void openAndReadAll(MemoryDisk corrupted) {
        var storage = NodeStorage.open(corrupted, GroupModel.options(Durability.FSYNC), new Random(1));
        var group = storage.openGroup();
        var loaded = group.checkpoints().load();
        assertThat(loaded).isNotNull();
        group.repairs().opened(model.liveBodies());
        try {
            model.live()
                    .forEach((queue, sequences) -> sequences.forEach(
                            sequence -> assertThat(group.bodies().read(queue, sequence))
                                    .isEqualTo(GroupModel.body(queue, sequence))));
        } catch (CorruptionException e) {
            assertThat(group.repairs().files()).extracting(file -> file.path()).containsExactly(e.file());
        }
        // Damage outside the live elements fails no read, but must still be reported [D6].
        if (!group.repairs().files().isEmpty()) {
            var file = group.repairs().files().get(0);
            throw new CorruptionException(
                    file.path(),
                    Long.parseLong(file.damage().replaceAll(".* at offset (\\d+):.*", "$1")),
                    file.damage());
        }
    }
}
