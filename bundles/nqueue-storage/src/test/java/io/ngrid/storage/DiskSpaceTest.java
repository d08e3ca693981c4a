package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongToIntFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once traffic stops, queue files and snapshots take at most eight times the live bytes plus two segments. */
class DiskSpaceTest {
    private static final int SEGMENT = 32 << 10;
    private static final StorageOptions COPYING =
            new StorageOptions(new NodeId("node-1"), Durability.FSYNC, 4 * SEGMENT, SEGMENT, SEGMENT);

    private static GroupModel model(long seed, boolean sharesBodies, LongToIntFunction sizeOfSequence) {
        GroupModel model = new GroupModel(
                new MemoryDisk(seed), new Random(seed), sharesBodies ? COPYING.withLargeBodyBytes(64) : COPYING);
        model.bodies = (queue, sequence) -> {
            byte[] body = new byte[sizeOfSequence.applyAsInt(sequence)];
            new SplittableRandom(queue << 32 | sequence).nextBytes(body);
            return body;
        };
        return model;
    }

    /** Includes each shared log segment once. */
    private static long queueFileBytes(MemoryDisk disk) {
        Set<ByteBuffer> logHeaders = new HashSet<>();
        long bytes = 0;
        for (String file : queueFiles(disk)) {
            byte[] content = disk.content(file);
            if (!file.endsWith(".body")
                    || logHeaders.add(ByteBuffer.wrap(Arrays.copyOf(content, SegmentHeader.BYTES)))) {
                bytes += content.length;
            }
        }
        return bytes;
    }

    private static List<String> queueFiles(MemoryDisk disk) {
        return disk.files().stream().filter(file -> file.contains("/queues/")).toList();
    }

    private static void assertWithinBound(GroupModel model) {
        long live = model.live().entrySet().stream()
                .flatMap(queue -> queue.getValue().stream().map(each -> model.bodies.apply(queue.getKey(), each)))
                .mapToLong(body -> Records.size(body.length))
                .sum();
        long bound = 8 * live + 2 * SEGMENT;
        assertThat(queueFileBytes(model.disk))
                .as("files for %s live bytes", live)
                .isLessThanOrEqualTo(bound);
        try (Snapshot snapshot = model.group.checkpoints().pin()) {
            assertThat(snapshot.length() - snapshot.checkpointLength())
                    .as("snapshot of %s live bytes", live)
                    .isLessThanOrEqualTo(bound);
        }
        model.check();
    }

    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    void H40_boundHoldsForAnyMixtureOfSizes(@ForAll long seed, @ForAll boolean sharesBodies) throws IOException {
        Random random = new Random(seed);
        int[] sizes = random.ints(2 + random.nextInt(12), 0, 16)
                .map(bits -> random.nextInt(1 << bits))
                .toArray();
        LongToIntFunction size = sequence -> sizes[new SplittableRandom(seed + sequence).nextInt(sizes.length)];
        GroupModel model = model(seed, sharesBodies, size);
        int queues = 1 << random.nextInt(5);
        for (int round = 0; round < 6; round++) {
            for (int batch = random.nextInt(12); batch >= 0; batch--) {
                model.offer(1 + random.nextInt(queues), 1 + random.nextInt(30));
            }
            model.checkpoint(false);
            for (int removals = 1 + random.nextInt(2); removals > 0; removals--) {
                int keptSize = sizes[random.nextInt(sizes.length)];
                int keptOneIn = 1 + random.nextInt(20);
                long head = random.nextInt(200);
                switch (random.nextInt(4)) {
                    case 0 -> model.removeIf((queue, sequence) -> sequence < head);
                    case 1 -> model.removeIf((queue, sequence) -> random.nextInt(keptOneIn) > 0);
                    default -> model.removeIf((queue, sequence) -> size.applyAsInt(sequence) >= keptSize);
                }
                if (random.nextInt(3) == 0) {
                    model.recover(model.disk.crash());
                }
            }
            model.checkpoint(false);
            assertWithinBound(model);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void H40_smallElementsDoNotRetainTheLargeOnesBetweenThem(boolean sharesBodies) {
        GroupModel model = everyFifthIsSmall(sharesBodies);
        model.removeIf((queue, sequence) -> sequence % 5 != 0);
        model.checkpoint(false);

        assertWithinBound(model);
    }

    /** A checkpoint lists only the number of live elements in each segment. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void H40_compactsSegmentsThatWereSparseBeforeARestart(boolean sharesBodies) throws IOException {
        GroupModel model = everyFifthIsSmall(sharesBodies);
        model.removeIf((queue, sequence) -> sequence % 5 != 0);
        model.disk.failWrite(path -> path.contains("/queues/"), 1);
        model.checkpoint(false);
        assertThat(queueFileBytes(model.disk)).isGreaterThan(20 * SEGMENT);

        model.recover(model.disk.crash(Loss.ALL));
        model.offer(2, 1);
        model.checkpoint(false);

        assertWithinBound(model);
    }

    private static GroupModel everyFifthIsSmall(boolean sharesBodies) {
        GroupModel model = model(1, sharesBodies, sequence -> sequence % 5 == 0 ? 10 : 4_000);
        for (int i = 0; i < 20; i++) {
            model.offer(20);
        }
        model.checkpoint(false);
        assertThat(model.disk.files().stream().anyMatch(file -> file.endsWith(".body")))
                .isEqualTo(sharesBodies);
        return model;
    }

    @Test
    void H40_theConstantDoesNotGrowWithTheNumberOfQueues() throws IOException {
        GroupModel model = model(1, false, sequence -> sequence == 2 ? 10 : SEGMENT / 2);
        for (long queue = 1; queue <= 50; queue++) {
            model.offer(queue, 2);
        }
        model.checkpoint(false);
        model.removeIf((queue, sequence) -> sequence == 1);
        model.checkpoint(false);
        assertWithinBound(model);

        for (long queue = 1; queue <= 50; queue++) {
            model.offer(queue, 1);
        }
        model.checkpoint(false);
        model.recover(model.disk.crash(Loss.ALL));
    }

    @Test
    void readsNoSegmentOfABacklogThatIsConsumedInOrder() {
        GroupModel model = everyFifthIsSmall(false);
        model.disk.failRead(path -> path.contains("/queues/"), 1);
        for (long first = 1; first < 400; first += 3) {
            model.poll(first, 3);
            model.checkpoint(false);
        }
        assertThat(model.disk.hasPlannedFaults()).as("no read occurred").isTrue();
    }

    @Test
    void readsASegmentThatIsNotSparseOnlyOnce() {
        GroupModel model = model(1, false, sequence -> sequence % 20 == 0 ? SEGMENT / 3 : 10);
        model.offer(200);
        model.checkpoint(false);
        List<String> files = queueFiles(model.disk);
        model.removeIf((queue, sequence) -> sequence % 2 == 1);
        model.checkpoint(false);

        model.disk.failRead(path -> path.contains("/queues/"), 1);
        for (long sequence = 2; sequence < 20; sequence += 2) {
            model.poll(sequence, 1);
            model.checkpoint(false);
        }
        assertThat(model.disk.hasPlannedFaults()).as("no read occurred").isTrue();
        assertThat(queueFiles(model.disk)).isEqualTo(files);
    }

    @Test
    void C2_postponesCompactionWhileNewBodiesFillTheMemory() {
        GroupModel model = everyFifthIsSmall(false);
        model.removeIf((queue, sequence) -> sequence % 5 != 0);
        Checkpoints.LiveBodies live = model.liveBodies();
        var frozen = model.freeze();
        model.offer(2, 20);
        model.group.checkpoints().write(frozen, out -> {}, live);
        model.group.checkpoints().publish();
        assertThat(queueFileBytes(model.disk)).isGreaterThan(20 * SEGMENT);

        model.checkpoint(false);
        assertWithinBound(model);
    }

    @Test
    void H40_closingASnapshotFreesItsFilesWithoutAnotherCheckpoint() {
        GroupModel model = everyFifthIsSmall(true);
        Checkpoints checkpoints = model.group.checkpoints();
        Snapshot snapshot = checkpoints.pin();
        model.removeIf((queue, sequence) -> sequence % 5 != 0);
        model.checkpoint(false);
        assertThat(checkpoints.pollUnpinnedFiles()).isFalse();

        snapshot.close();
        assertThat(checkpoints.pollUnpinnedFiles()).isTrue();
        checkpoints.deleteObsoleteFiles();

        assertWithinBound(model);
        assertThat(checkpoints.pollUnpinnedFiles()).isFalse();
        assertThat(model.disk.files())
                .filteredOn(file -> file.contains("checkpoint-"))
                .hasSize(1);
    }

    @Test
    void closingASnapshotKeepsWhatThePublishedCheckpointLists() throws IOException {
        GroupModel model = everyFifthIsSmall(false);
        model.removeIf((queue, sequence) -> sequence < 100 || sequence % 5 != 0);
        model.group.checkpoints().write(model.freeze(), out -> {}, model.liveBodies());

        model.group.checkpoints().deleteObsoleteFiles();

        model.recover(model.disk.crash(Loss.NONE));
    }

    @Test
    void H40_standaloneQueueCompactsByBytes() throws IOException {
        MemoryDisk disk = new MemoryDisk(1);
        QueueCore core = QueueCore.open(disk, NQueueOptions.defaults().withSizes(SEGMENT, 4096), 7);
        for (int sequence = 1; sequence <= 400; sequence++) {
            core.append(0, new byte[sequence % 5 == 1 ? 10 : 4_000]);
        }
        for (int sequence = 1; sequence <= 400; sequence++) {
            if (sequence % 5 != 1) {
                core.release(sequence);
            }
        }
        for (int segment = 0; segment < 50; segment++) { // each sync compacts one
            core.sync();
        }

        assertThat(core.size()).isEqualTo(80);
        long bytes = disk.files().stream()
                .filter(file -> file.endsWith(".seg"))
                .mapToLong(file -> disk.content(file).length)
                .sum();
        assertThat(bytes).isLessThan(8 * 80 * Records.size(10) + 2 * SEGMENT);
    }
}
