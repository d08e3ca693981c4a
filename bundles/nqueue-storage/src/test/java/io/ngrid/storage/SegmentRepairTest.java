package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The storage's part of a repair [D6]. The test takes the place of the peers. */
class SegmentRepairTest {

    private static final long DAMAGED = 55;

    private static GroupModel filled(boolean shared) {
        MemoryDisk disk = shared ? new MemoryDisk(1) : new MemoryDisk(1).imitateWindows();
        GroupModel model = new GroupModel(
                disk,
                new Random(1),
                shared ? GroupModel.withSharedBodies(Durability.FSYNC) : GroupModel.options(Durability.FSYNC));
        for (int i = 0; i < 10; i++) {
            model.offer(25);
        }
        model.checkpoint(false);
        return model;
    }

    private static String flip(GroupModel model, long sequence) {
        String body = new String(GroupModel.body(1, sequence), StandardCharsets.ISO_8859_1);
        for (String path : model.disk.files()) {
            int offset = new String(model.disk.content(path), StandardCharsets.ISO_8859_1).indexOf(body);
            if (path.contains("/queues/") && offset >= 0) {
                model.disk.flipBit(path, offset, 0);
                return path;
            }
        }
        throw new AssertionError("no file holds element " + sequence);
    }

    /** Finds all damage, and schedules its repair with the bodies that the peers have. */
    private static void schedule(GroupModel model, boolean peersHaveIt) {
        var _ = model.group.verify(file -> {});
        Repairs repairs = model.group.repairs();
        for (Repairs.DamagedFile file : repairs.files()) {
            List<Long> missing = repairs.missing(file, model.liveBodies());
            if (peersHaveIt) {
                missing.forEach(sequence -> repairs.supply(1, sequence, GroupModel.body(1, sequence)));
            }
            repairs.scheduleRewrite(file, peersHaveIt ? 0 : missing.size());
        }
    }

    private static void repair(GroupModel model, boolean peersHaveIt) {
        schedule(model, peersHaveIt);
        model.checkpoint(false);
    }

    private static void assertReadable(GroupModel model, LongPredicate expected) {
        model.live().get(1L).stream()
                .filter(expected::test)
                .forEach(sequence ->
                        assertThat(model.group.bodies().read(1, sequence)).isEqualTo(GroupModel.body(1, sequence)));
    }

    private static void assertIntact(GroupModel model) {
        assertReadable(model, any -> true);
        assertThat(model.group.verify(file -> {}).corrupt()).isZero();
        assertThat(model.group.repairs().files()).isEmpty();
        assertThat(model.group.repairs().pendingFiles()).isZero();
    }

    @Test
    void repairNeverWritesThroughAHardLink() throws IOException {
        GroupModel model = filled(true);
        String link = flip(model, DAMAGED);
        assertThat(link).endsWith(".body");
        model.disk.hardLink(link, "witness");
        byte[] before = model.disk.content(link);
        repair(model, true);
        assertIntact(model);
        assertThat(model.disk.files()).doesNotContain(link);
        assertThat(model.disk.content("witness")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void powerCutAtEveryStepOfARepairLosesNothing(boolean shared) {
        GroupModel model = filled(shared);
        flip(model, DAMAGED);
        List<MemoryDisk> images = new ArrayList<>();
        MemoryDisk disk = model.disk;
        disk.onForce(path -> images.add(disk.copyAfterPowerCut()));
        repair(model, false);
        repair(model, true);
        assertThat(images).hasSizeGreaterThan(6);
        for (MemoryDisk image : List.copyOf(images)) {
            model.reopen(image);
            assertReadable(model, sequence -> sequence != DAMAGED);
            repair(model, true);
            assertIntact(model);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void originalIsKeptUntilItsElementIsRecovered(boolean shared) {
        GroupModel model = filled(shared);
        MemoryDisk intact = model.disk.copy();
        String original = flip(model, DAMAGED);
        repair(model, false);
        model.reopen(model.disk.crash(Loss.ALL));
        assertThat(model.group.repairs().lacks(1, DAMAGED)).isTrue();
        assertThat(model.group.repairs().pendingFiles()).isZero();

        model.disk.overwrite(original, 0, intact.content(original));
        repair(model, false);
        assertIntact(model);
        assertThat(model.disk.files()).doesNotContain(original);
    }

    @Test
    void sharedBodyThatIsStillInTheLogIsRepairedAfterAStart() {
        GroupModel model =
                new GroupModel(new MemoryDisk(1), new Random(1), GroupModel.withSharedBodies(Durability.FSYNC));
        for (int i = 0; i < 10; i++) {
            model.offer(25);
        }
        var _ = model.publishCheckpoint(false);
        assertThat(flip(model, DAMAGED)).endsWith(".body");
        assertThat(model.group.verify(file -> {}).files())
                .anyMatch(file -> file.note().contains("harmless damage"));
        assertThat(model.group.metadataDamage()).isNull();

        model.reopen(model.disk.crash(Loss.ALL));
        repair(model, true);

        assertIntact(model);
    }

    @Test
    void damageThatPeersWereNotAskedAboutLeavesNoGap() {
        GroupModel model = filled(false);
        String file = flip(model, DAMAGED);
        schedule(model, true);
        model.disk.overwrite(file, 64, new byte[model.disk.content(file).length - 64]);
        model.checkpoint(false);
        assertThat(model.group.repairs().files())
                .extracting(Repairs.DamagedFile::path)
                .containsExactly(file);
        repair(model, true);
        assertIntact(model);
    }

    @Test
    void checkpointWithoutNewEntriesWaitsForItsReadersAndChangesItsLength() {
        GroupModel model = filled(false);
        flip(model, DAMAGED);
        long length;
        try (Snapshot pinned = model.group.checkpoints().pin()) {
            length = pinned.checkpointLength();
            repair(model, true);
            assertThat(model.group.checkpoints().diskBytes()).isEqualTo(length);
            assertThat(model.group.repairs().needsCheckpoint()).isTrue();
        }
        model.checkpoint(false);
        assertThat(model.group.checkpoints().diskBytes()).isGreaterThan(length);
        assertIntact(model);
    }

    @Test
    void fullDiskPostponesTheRewriteButNotTheReads() {
        GroupModel model = filled(false);
        flip(model, DAMAGED);
        model.disk.capacity(model.disk.usedBytes());
        repair(model, true);
        assertThat(model.group.repairs().pendingFiles()).isOne();
        assertReadable(model, any -> true);
        model.disk.capacity(Long.MAX_VALUE);
        repair(model, true);
        assertIntact(model);
    }

    @Test
    void checkContinuesAfterARestartAndReadsEachFileOnce() {
        GroupModel model = filled(false);
        String damaged = flip(model, DAMAGED);
        CheckProgress.Position position = model.group.repairs().checkBefore(CheckProgress.Position.START);
        model.group.saveCheckProgress(new CheckProgress(2, 1, position));
        model.reopen(model.disk.crash(Loss.ALL));
        int files = 0;
        for (position = model.group.checkProgress().position();
                position != null;
                position = model.group.repairs().checkBefore(position)) {
            files++;
        }
        assertThat(model.disk.files()).filteredOn(path -> path.endsWith(".seg")).hasSize(files);
        assertThat(model.group.repairs().files())
                .extracting(Repairs.DamagedFile::path)
                .containsExactly(damaged);
    }
}
