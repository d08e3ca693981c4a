package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.SavedFiles;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests compaction of a replicated queue's segments when a few elements are long-lived. */
class SparseSegmentsTest {
    private GroupModel model = model(1);

    private static GroupModel model(int seed) {
        return new GroupModel(new MemoryDisk(seed), new Random(5), GroupModel.withLargeQueueSegments());
    }

    private static List<String> segments(MemoryDisk disk) {
        return disk.files().stream().filter(file -> file.endsWith(".seg")).toList();
    }

    private static long bytes(MemoryDisk disk) {
        return segments(disk).stream()
                .mapToLong(file -> disk.content(file).length)
                .sum();
    }

    @Test
    void H40_oldElementRetainsLittleOfItsSegment() throws IOException {
        long elements = 0;
        for (int i = 0; i < 60; i++) {
            fillAndDrainExceptFirst(model, 60);
            model.checkpoint(false);
            elements++;
        }
        assertThat(model.live().get(1L)).hasSize((int) elements);
        assertThat(bytes(model.disk)).as("%s elements", elements).isLessThan(elements * 1_000 + 4 * (16 << 10));
        assertThat(segments(model.disk)).hasSizeLessThan(14);
        model.check();
        model.storage.close();
        assertThat(new DirectoryCheck(model.disk, path -> {})
                        .verifyOffline()
                        .report()
                        .corrupt())
                .isZero();
        model.recover(model.disk.crash(Loss.ALL));
        fillAndDrainExceptFirst(model, 60);
        model.checkpoint(true);
        model.check();
    }

    /** Offers elements, checkpoints them to disk, and then consumes all but the first. */
    private static void fillAndDrainExceptFirst(GroupModel node, int count) {
        long first = node.offer(count);
        node.checkpoint(false);
        node.poll(first + 1, count - 1);
    }

    @Test
    void H40_doesNotCompactSegmentConsumedInOrder() {
        long first = model.offer(60);
        model.checkpoint(false);
        List<String> before = segments(model.disk);
        assertThat(before).hasSize(2);
        long second = Long.parseLong(before.get(1).replaceAll(".*/|[.]seg", ""));
        model.poll(first, (int) (second - first - 2));
        model.checkpoint(false);
        assertThat(segments(model.disk)).isEqualTo(before);
    }

    @Test
    void H40_keepsPinnedSegmentUntilSent() {
        fillAndDrainExceptFirst(model, 60);
        model.checkpoint(false);
        fillAndDrainExceptFirst(model, 60);
        Snapshot snapshot = model.group.checkpoints().pin();
        assertThat(snapshot).isNotNull();
        List<String> pinned = segments(model.disk);
        model.checkpoint(false);
        assertThat(segments(model.disk)).containsAll(pinned).hasSizeGreaterThan(pinned.size());
        snapshot.close();
        model.offer(1);
        model.checkpoint(false);
        assertThat(segments(model.disk)).doesNotContainAnyElementsOf(pinned.subList(1, pinned.size() - 1));
        model.check();
    }

    @Test
    void H40_crashAtAnyFsyncLeavesOriginalsOrCopy() throws IOException {
        int crashes = 0;
        boolean crashed = true;
        for (int nth = 0; crashed; nth++) {
            for (Loss loss : Loss.values()) {
                GroupModel node = model(nth);
                fillAndDrainExceptFirst(node, 60);
                node.checkpoint(false);
                fillAndDrainExceptFirst(node, 120);
                MemoryDisk[] after = new MemoryDisk[1];
                int[] countdown = {nth};
                node.disk.onForce(path -> {
                    if (after[0] == null && countdown[0]-- == 0) {
                        after[0] = node.disk.crash(loss);
                    }
                });
                try {
                    node.checkpoint(false);
                } catch (StorageException e) {
                    assertThat(after[0]).isNotNull();
                }
                crashed = after[0] != null;
                if (crashed) {
                    crashes++;
                    node.recover(after[0]);
                    fillAndDrainExceptFirst(node, 60);
                    node.checkpoint(false);
                    node.check();
                    node.recover(node.disk.crash(Loss.ALL));
                }
            }
        }
        assertThat(crashes).isGreaterThan(10);
    }

    @Test
    void transfersSnapshotWithCompactedSegments() throws IOException {
        for (int i = 0; i < 5; i++) {
            fillAndDrainExceptFirst(model, 60);
            model.checkpoint(false);
        }
        Snapshot snapshot = model.group.checkpoints().pin();
        assertThat(snapshot).isNotNull();
        GroupModel other = model(2);
        IncomingSnapshot incoming = other.group
                .checkpoints()
                .receive(
                        snapshot.index(), snapshot.epoch(), snapshot.checkpointLength(), new StorageId(new UUID(4, 4)));
        boolean complete = false;
        while (!complete) {
            complete = incoming.write(snapshot.read(incoming.position(), 1_000));
        }
        other.group.install(incoming);
        other.group.close();
        Group group = other.storage.openGroup();
        for (long sequence : model.live().get(1L)) {
            assertThat(group.bodies().read(1, sequence)).isEqualTo(GroupModel.body(1, sequence));
        }
        assertThat(segments(other.disk)).anyMatch(file -> file.endsWith("-1.seg"));
    }

    @Test
    void savedFilesReadCompactedSegments() {
        for (int i = 0; i < 5; i++) {
            fillAndDrainExceptFirst(model, 60);
            model.checkpoint(false);
        }
        model.storage.close();
        TreeMap<Long, Long> ranges = new TreeMap<>();
        model.live().get(1L).forEach(sequence -> ranges.put(sequence, sequence));
        List<Long> found = new ArrayList<>();
        try (SavedFiles files = SavedFiles.open(model.disk, path -> {})) {
            files.bodies(1, ranges, (sequence, body) -> {
                assertThat(body).isEqualTo(GroupModel.body(1, sequence));
                found.add(sequence);
            });
        }
        assertThat(found).hasSize(5).containsExactlyElementsOf(ranges.keySet());
        assertThat(segments(model.disk)).anyMatch(file -> file.endsWith("-1.seg"));
    }

    @Test
    void H40_keepsOriginalsWithoutSpaceForCopy() throws IOException {
        for (int nth = 1; nth < 6; nth++) {
            GroupModel node = model(nth);
            fillAndDrainExceptFirst(node, 60);
            node.disk.failWrite(path -> path.endsWith(".new") && path.contains("/queues/"), nth);
            node.checkpoint(false);
            node.disk.clearFaults();
            node.check();
            node.offer(1);
            node.checkpoint(false);
            assertThat(bytes(node.disk)).isLessThan(8_000);
            node.recover(node.disk.crash(Loss.ALL));
        }
    }
}
