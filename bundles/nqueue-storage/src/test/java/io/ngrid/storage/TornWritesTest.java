package io.ngrid.storage;

import static io.ngrid.storage.QueueCommits.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.storage.node.VoteFile;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tears the last write to each kind of file at every byte. Either a prefix or a suffix reaches the disk, because pages
 * are written back in any order. {@code SegmentedLogTest} covers the log.
 */
class TornWritesTest {
    private static final NQueueOptions QUEUE = NQueueOptions.defaults().withSizes(3_000, 2_000);

    private interface TornCheck {
        void check(MemoryDisk torn, boolean isComplete) throws IOException;
    }

    /** Checks every prefix and suffix of the difference between two versions of a file. */
    private static void tear(MemoryDisk before, String path, byte[] updated, TornCheck found) throws IOException {
        byte[] old = before.content(path);
        assertThat(updated).hasSameSizeAs(old);
        int from = Arrays.mismatch(old, updated);
        int to = updated.length;
        while (old[to - 1] == updated[to - 1]) {
            to--;
        }
        for (int at = from; at <= to; at++) {
            MemoryDisk first = before.copy();
            first.overwrite(path, from, Arrays.copyOfRange(updated, from, at));
            found.check(first, at == to);
            MemoryDisk last = before.copy();
            last.overwrite(path, at, Arrays.copyOfRange(updated, at, to));
            found.check(last, at == from);
        }
    }

    private static List<Long> sequences(QueueCore core) throws IOException {
        List<Long> found = new ArrayList<>();
        core.page(1).forEach(element -> found.add(element.sequence()));
        return found;
    }

    @Test
    void tornElementIsCompleteOrAbsent() throws IOException {
        MemoryDisk disk = new MemoryDisk(1);
        QueueCore core = QueueCore.open(disk, QUEUE, 3);
        core.append(1, new byte[30]);
        core.append(2, new byte[30]);
        commit(core, 1);
        MemoryDisk before = disk.copy();
        core.append(3, new byte[] {1, 2, 3});
        core.append(4, new byte[] {4, 5, 6});
        commit(core, 2);
        String path = "segments/0000000000000001.seg";
        tear(before, path, disk.content(path), (torn, isComplete) -> {
            assertThat(NQueue.verify(torn).problems()).isEmpty();
            QueueCore reopened = QueueCore.open(torn, QUEUE, 3);
            List<Long> present = sequences(reopened);
            assertThat(present).isEqualTo(List.of(1L, 2L, 3L, 4L).subList(0, present.size()));
            assertThat(present).hasSizeGreaterThanOrEqualTo(isComplete ? 4 : 2);
            long next = reopened.append(5, new byte[7]);
            commit(reopened, 3);
            assertThat(next).isEqualTo(present.size() + 1L);
            reopened.close();
            assertThat(sequences(QueueCore.open(torn.copyAfterPowerCut(), QUEUE, 3)))
                    .hasSize(present.size() + 1);
        });
    }

    @Test
    void tornCursorIsOldOrNew() throws IOException {
        MemoryDisk disk = new MemoryDisk(1);
        QueueCore core = QueueCore.open(disk, QUEUE, 3);
        for (int i = 0; i < 9; i++) {
            core.append(i, new byte[30]);
        }
        commit(core, 1);
        assertThat(core.release(3)).isTrue();
        commit(core, 2);
        MemoryDisk before = disk.copy();
        assertThat(core.release(1)).isTrue();
        assertThat(core.release(5)).isTrue();
        byte[] old = before.content("cursor");
        commit(core, 3);
        byte[] updated = disk.content("cursor");
        List<Long> oldContent = List.of(1L, 2L, 4L, 5L, 6L, 7L, 8L, 9L);
        List<Long> newContent = List.of(2L, 4L, 6L, 7L, 8L, 9L);
        tearSlots(
                before,
                "cursor",
                old,
                updated,
                Cursor.SLOT_BYTES,
                torn -> assertThat(sequences(QueueCore.open(torn, QUEUE, 3))).isIn(oldContent, newContent));
    }

    @Test
    void tornVoteIsOldOrNew() throws IOException {
        GroupModel model = new GroupModel(new MemoryDisk(1), new Random(5));
        Vote first = new Vote(7, new NodeId("node-2"));
        Vote second = new Vote(900, new NodeId("node-3"));
        model.group.votes().write(first);
        model.group.votes().writeCopy();
        MemoryDisk before = model.disk.copy();
        model.group.votes().write(second);
        model.group.votes().writeCopy();
        String path = "group-0/vote";
        tearSlots(before, path, before.content(path), model.disk.content(path), 4096, torn -> {
            VoteFile votes = VoteFile.open(torn, "group-0");
            assertThat(votes.read()).isIn(first, second);
            votes.write(new Vote(901, null));
            assertThat(VoteFile.open(torn.copyAfterPowerCut(), "group-0").read().epoch())
                    .isEqualTo(901);
        });
    }

    private interface SlotCheck {
        void check(MemoryDisk torn) throws IOException;
    }

    /** Tears the first slot while the second has the old value, then the second while the first has the new value. */
    private static void tearSlots(
            MemoryDisk before, String path, byte[] old, byte[] updated, int slot, SlotCheck checker)
            throws IOException {
        byte[] firstWritten = old.clone();
        System.arraycopy(updated, 0, firstWritten, 0, slot);
        tear(before, path, firstWritten, (torn, isComplete) -> checker.check(torn));
        MemoryDisk between = before.copy();
        between.overwrite(path, 0, firstWritten);
        tear(between, path, updated, (torn, isComplete) -> checker.check(torn));
    }

    @Test
    void ignoresIncompleteCheckpointOrCurrent() throws IOException {
        GroupModel model = new GroupModel(new MemoryDisk(1), new Random(5));
        model.append(30);
        model.flush();
        model.applyAll();
        model.checkpoint(false);
        model.append(10);
        model.flush();
        model.applyAll();
        MemoryDisk before = model.disk.copy();
        model.checkpoint(false);
        MemoryDisk after = model.disk.copy();
        String checkpoint = "group-0/gen-1/checkpoint-000000000041";
        tearNewFile(before, checkpoint, after.content(checkpoint));
        tearNewFile(before, "group-0/CURRENT.tmp", after.content("group-0/CURRENT"));
    }

    private static void tearNewFile(MemoryDisk before, String path, byte[] content) throws IOException {
        for (int kept = 0; kept <= content.length; kept++) {
            MemoryDisk torn = before.copy();
            try (DiskFile file = torn.open(path, true)) {
                file.write(new ByteBuffer[] {ByteBuffer.wrap(content, 0, kept)}, 0);
            }
            assertThat(new DirectoryCheck(torn, p -> {})
                            .verifyOffline()
                            .report()
                            .corrupt())
                    .isZero();
            var storage = NodeStorage.open(torn, GroupModel.options(Durability.FSYNC), new Random(1));
            var group = storage.openGroup();
            assertThat(group.checkpoints().index()).isEqualTo(31);
            assertThat(group.log().last().index()).isEqualTo(41);
            storage.close();
        }
    }
}
