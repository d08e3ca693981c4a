package io.ngrid.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Durability;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Checkpoints.Loaded;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.node.NodeStorage;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** [C1] Installing a peer's snapshot is atomic: after any crash the node has either the old state or the new one. */
class SnapshotTest {
    private static final StorageId SOURCE = new StorageId(new UUID(4, 4));

    private final Random random = new Random(21);
    private int resumed;
    private final GroupModel sender = new GroupModel(new MemoryDisk(1), new Random(5));

    private void fill(int entries) {
        sender.append(entries);
        sender.flush();
        sender.applyAll();
    }

    /** Returns a copy of the sender's current disk, for use as a follower that will fall behind. */
    private MemoryDisk laggingDisk() {
        fill(60);
        sender.checkpoint(true);
        fill(20);
        return sender.disk.copyAfterPowerCut();
    }

    private Snapshot pinned() {
        Snapshot snapshot = sender.group.checkpoints().pin();
        assertThat(snapshot).isNotNull();
        return snapshot;
    }

    private static IncomingSnapshot receive(Group group, Snapshot snapshot) {
        return group.checkpoints().receive(snapshot.index(), snapshot.epoch(), snapshot.checkpointLength(), SOURCE);
    }

    private void transfer(Snapshot from, IncomingSnapshot to, UnaryOperator<byte[]> network) {
        boolean complete = false;
        while (!complete) {
            int max = 1 + random.nextInt(3_000);
            complete = to.write(network.apply(from.read(to.position(), max)));
        }
    }

    private void transfer(Snapshot from, IncomingSnapshot to) {
        transfer(from, to, bytes -> bytes);
    }

    private static Storage open(MemoryDisk disk) {
        return NodeStorage.open(disk, GroupModel.options(Durability.FSYNC), new Random(3));
    }

    private static Group install(Storage storage, Group group, IncomingSnapshot snapshot) {
        group.install(snapshot);
        group.close();
        return storage.openGroup();
    }

    private static void assertHasSnapshotState(Group group, Snapshot snapshot, GroupModel sender) {
        Loaded loaded = group.checkpoints().load();
        Loaded original = sender.group.checkpoints().load();
        assertThat(loaded).isNotNull();
        assertThat(original).isNotNull();
        assertThat(loaded.index()).isEqualTo(snapshot.index());
        assertThat(loaded.epoch()).isEqualTo(snapshot.epoch());
        var live = GroupModel.liveAt(original);
        assertThat(GroupModel.liveAt(loaded)).isEqualTo(live);
        live.forEach((queue, sequences) -> sequences.forEach(sequence ->
                assertThat(group.bodies().read(queue, sequence)).isEqualTo(GroupModel.body(queue, sequence))));
    }

    @Test
    void snapshotBeyondLogRestartsLog() {
        MemoryDisk disk = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Storage storage = open(disk);
        Group group = storage.openGroup();
        Snapshot snapshot = pinned();
        IncomingSnapshot incoming = receive(group, snapshot);
        transfer(snapshot, incoming);
        group = install(storage, group, incoming);
        assertHasSnapshotState(group, snapshot, sender);
        assertThat(group.log().last()).isEqualTo(new LogPosition(snapshot.epoch(), snapshot.index()));
        assertThat(group.log().firstIndex()).isEqualTo(snapshot.index() + 1);
        assertThat(group.log().flushedIndex()).isEqualTo(snapshot.index());
        group.log().append(1, List.of(new LogEntry(snapshot.index() + 1, 7, 0, EntryKind.COMMAND, new byte[30])));
        group.log().flush(1);
        group.close();
        group = storage.openGroup();
        assertHasSnapshotState(group, snapshot, sender);
        assertThat(group.log().last()).isEqualTo(new LogPosition(7, snapshot.index() + 1));
        assertThat(disk.files()).noneMatch(file -> file.startsWith("group-0/gen-1"));
        storage.close();
    }

    @Test
    void keepsLogThatContainsSnapshotEntry() {
        laggingDisk();
        fill(100);
        MemoryDisk disk = sender.disk.copyAfterPowerCut(); // the whole log, but an older checkpoint
        sender.checkpoint(false);
        Storage storage = open(disk);
        Group group = storage.openGroup();
        LogPosition last = group.log().last();
        Snapshot snapshot = pinned();
        assertThat(group.checkpoints().index()).isLessThan(snapshot.index());
        IncomingSnapshot incoming = receive(group, snapshot);
        transfer(snapshot, incoming);
        group = install(storage, group, incoming);
        assertHasSnapshotState(group, snapshot, sender);
        assertThat(group.log().last()).isEqualTo(last);
        assertThat(group.log().firstIndex()).isEqualTo(1);
        storage.close();
    }

    /** The epochs differ at the snapshot's index, so the log's entries from there on were never committed. */
    @Test
    void discardsLogThatConflictsWithSnapshot() {
        MemoryDisk disk = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Storage storage = open(disk);
        Group group = storage.openGroup();
        long ticket = 0;
        for (long index = group.log().last().index() + 1; index <= sender.applied() + 5; index++) {
            group.log().append(++ticket, List.of(new LogEntry(index, 9, 0, EntryKind.COMMAND, new byte[3])));
        }
        group.log().flush(1);
        Snapshot snapshot = pinned();
        IncomingSnapshot incoming = receive(group, snapshot);
        transfer(snapshot, incoming);
        group = install(storage, group, incoming);
        assertHasSnapshotState(group, snapshot, sender);
        assertThat(group.log().last()).isEqualTo(new LogPosition(snapshot.epoch(), snapshot.index()));
        storage.close();
    }

    @Test
    void pinnedFilesSurviveLaterCheckpoints() {
        MemoryDisk disk = laggingDisk();
        fill(200);
        sender.checkpoint(false);
        GroupModel then = sender;
        Snapshot snapshot = pinned();
        Loaded original = sender.group.checkpoints().load();
        assertThat(original).isNotNull();
        var live = GroupModel.liveAt(original);
        for (int i = 0; i < 4; i++) {
            fill(200);
            sender.checkpoint(true);
        }
        Storage storage = open(disk);
        Group group = storage.openGroup();
        IncomingSnapshot incoming = receive(group, snapshot);
        transfer(snapshot, incoming);
        group = install(storage, group, incoming);
        Loaded loaded = group.checkpoints().load();
        assertThat(loaded).isNotNull();
        assertThat(GroupModel.liveAt(loaded)).isEqualTo(live);
        storage.close();
        long files = sender.disk.files().size();
        snapshot.close();
        fill(10);
        sender.checkpoint(false);
        assertThat(sender.disk.files()).hasSizeLessThan((int) files);
        assertThat(sender.disk.files())
                .noneMatch(file -> file.endsWith(String.format("checkpoint-%012d", snapshot.index())));
        then.check();
    }

    @Test
    void H16_H17_installIsAtomicAcrossCrashAtAnyFsync() throws IOException {
        MemoryDisk before = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        boolean crashed = true;
        int old = 0;
        int installed = 0;
        for (int nth = 0; crashed; nth++) {
            for (Loss loss : Loss.values()) {
                MemoryDisk after = crashAtForce(before.copyAfterPowerCut(), snapshot, nth, loss);
                crashed = after != null;
                if (after == null) {
                    continue;
                }
                boolean isNew = isInstalled(after, snapshot, 81 + extra(before));
                installed += isNew ? 1 : 0;
                old += isNew ? 0 : 1;
            }
        }
        assertThat(old).isGreaterThan(30);
        assertThat(installed).isGreaterThan(5);
        assertThat(resumed).as("resumed transfers").isGreaterThan(15);
    }

    /**
     * Returns whether the disk has the new state. If not, checks that it has the old one and can still install the new.
     */
    private boolean isInstalled(MemoryDisk after, Snapshot snapshot, long lastIndex) {
        Storage storage = open(after);
        Group group = storage.openGroup();
        boolean installed = group.checkpoints().index() == snapshot.index();
        if (installed) {
            assertHasSnapshotState(group, snapshot, sender);
        } else {
            assertThat(group.log().last().index()).isEqualTo(lastIndex);
            IncomingSnapshot again = receive(group, snapshot);
            resumed += again.position() > 0 ? 1 : 0;
            transfer(snapshot, again);
            assertHasSnapshotState(install(storage, group, again), snapshot, sender);
            assertThat(after.files()).noneMatch(file -> file.startsWith("group-0/gen-1"));
        }
        storage.close();
        return installed;
    }

    @Test
    @Tag("slow")
    void H42_installIsAtomicAcrossFaultInAnyOperation() throws IOException {
        MemoryDisk before = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        int old = 0;
        int installed = 0;
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            MemoryDisk disk = before.copyAfterPowerCut();
            Storage storage = open(disk);
            Group group = storage.openGroup();
            disk.failOperation(nth);
            boolean failed = false;
            try {
                IncomingSnapshot incoming = receive(group, snapshot);
                transfer(snapshot, incoming);
                install(storage, group, incoming);
            } catch (StorageException e) {
                assertThat(e).as("operation %s", nth).isNotInstanceOf(CorruptionException.class);
                failed = true;
            }
            faultInjected = !disk.hasPlannedFaults();
            assertThat(failed).as("operation %s", nth).isIn(false, faultInjected);
            boolean isNew = isInstalled(disk.crash(Loss.values()[nth % 3]), snapshot, 81 + extra(before));
            assertThat(isNew || failed).as("operation %s", nth).isTrue();
            installed += isNew ? 1 : 0;
            old += isNew ? 0 : 1;
        }
        assertThat(old).isGreaterThan(100);
        assertThat(installed).isGreaterThan(10);
    }

    private static long extra(MemoryDisk before) {
        Storage storage = open(before.copyAfterPowerCut());
        try {
            return storage.openGroup().log().last().index() - 81;
        } finally {
            storage.close();
        }
    }

    private @Nullable MemoryDisk crashAtForce(MemoryDisk disk, Snapshot snapshot, int nth, Loss loss) {
        MemoryDisk[] after = new MemoryDisk[1];
        Storage storage = open(disk);
        Group group = storage.openGroup();
        int[] countdown = {nth};
        disk.onForce(path -> {
            if (after[0] == null && countdown[0]-- == 0) {
                after[0] = disk.crash(loss);
            }
        });
        try {
            IncomingSnapshot incoming = receive(group, snapshot);
            transfer(snapshot, incoming);
            install(storage, group, incoming);
        } catch (StorageException e) {
            assertThat(after[0]).isNotNull();
        }
        return after[0];
    }

    /** The receiver is killed repeatedly, a few kilobytes further into the transfer each time. */
    @Test
    void H16_resumesTransferAfterRestart() {
        MemoryDisk disk = laggingDisk();
        fill(900);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        long sent = 0;
        long position = 0;
        boolean complete = false;
        for (int restarts = 0; !complete; restarts++) {
            assertThat(restarts).as("restarts").isLessThan(100);
            disk = disk.crash(Loss.values()[restarts % Loss.values().length]);
            Storage storage = open(disk);
            Group group = storage.openGroup();
            IncomingSnapshot incoming = receive(group, snapshot);
            assertThat(incoming.position()).as("resume position").isGreaterThanOrEqualTo(position);
            for (int chunk = 0; chunk < 12 && !complete; chunk++) {
                byte[] bytes = snapshot.read(incoming.position(), 1_500);
                complete = incoming.write(bytes);
                sent += bytes.length;
            }
            position = Math.max(
                    position,
                    incoming.position() - GroupModel.options(Durability.FSYNC).queueSegmentBytes() * 2);
            if (complete) {
                assertHasSnapshotState(install(storage, group, incoming), snapshot, sender);
            }
        }
        assertThat(sent).as("bytes sent for a snapshot of " + snapshot.length()).isLessThan(3 * snapshot.length());
    }

    /** [D1] The file may look complete in the page cache although it is not on disk. */
    @Test
    void H42_resendsFileAfterFailedFsync() {
        MemoryDisk disk = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        Storage storage = open(disk);
        Group group = storage.openGroup();
        IncomingSnapshot incoming = receive(group, snapshot);
        disk.failForce(path -> path.endsWith(QueueSegment.SUFFIX) && path.contains("gen-2"), 2);
        assertThatThrownBy(() -> transfer(snapshot, incoming)).isInstanceOf(StorageException.class);
        MemoryDisk killed = disk.crash(Loss.NONE);
        killed.clearFaults();
        Storage next = open(killed);
        Group again = next.openGroup();
        IncomingSnapshot rest = receive(again, snapshot);
        assertThat(rest.position()).isPositive().isLessThan(incoming.position());
        transfer(snapshot, rest);
        again.install(rest);
        again.close();
        MemoryDisk afterPowerFailure = killed.crash(Loss.ALL);
        assertHasSnapshotState(open(afterPowerFailure).openGroup(), snapshot, sender);
    }

    @Test
    void discardsDamagedOrUnrelatedPartialSnapshot() {
        MemoryDisk disk = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        Group group = open(disk).openGroup();
        IncomingSnapshot incoming = receive(group, snapshot);
        while (incoming.position() < snapshot.length() * 3 / 4) {
            incoming.write(snapshot.read(incoming.position(), 1_500));
        }
        assertThat(receive(group, snapshot).position()).as("same snapshot").isPositive();
        IncomingSnapshot other = group.checkpoints()
                .receive(
                        snapshot.index(), snapshot.epoch(), snapshot.checkpointLength(), new StorageId(new UUID(5, 5)));
        assertThat(other.position()).as("snapshot from another node").isZero();
        assertThat(receive(group, snapshot).position())
                .as("first snapshot after it was discarded")
                .isZero();

        IncomingSnapshot again = receive(group, snapshot);
        while (again.position() < snapshot.length() * 3 / 4) {
            again.write(snapshot.read(again.position(), 1_500));
        }
        MemoryDisk damaged = disk.crash(Loss.NONE);
        String segment = damaged.files().stream()
                .filter(file -> file.startsWith("group-0/gen-2/queues"))
                .findFirst()
                .orElseThrow();
        damaged.flipBit(segment, 300, 2);
        assertThat(receive(open(damaged).openGroup(), snapshot).position())
                .as("damaged")
                .isZero();
    }

    /** A node that catches up without the snapshot deletes the partial transfer. */
    @Test
    void nextCheckpointDeletesPartialSnapshot() throws IOException {
        laggingDisk();
        fill(100);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        IncomingSnapshot incoming = receive(sender.group, snapshot);
        incoming.write(snapshot.read(0, 100));
        sender.recover(sender.disk.copyAfterPowerCut());
        assertThat(sender.disk.files()).anyMatch(file -> file.startsWith("group-0/gen-2"));
        fill(10);
        sender.checkpoint(false);
        assertThat(sender.disk.files()).noneMatch(file -> file.startsWith("group-0/gen-2"));
    }

    /** [D1] Regression from simulation seed 312672: the failure was mistaken for a full disk and retried. */
    @Test
    void H42_failedDirectoryFsyncIsFatal() {
        MemoryDisk disk = laggingDisk();
        fill(100);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        Group group = open(disk).openGroup();
        disk.failForce(path -> path.equals("group-0/gen-2"), 1);
        assertThatThrownBy(() -> receive(group, snapshot))
                .isInstanceOf(StorageException.class)
                .isNotInstanceOf(UnfinishedException.class);
    }

    @Test
    void detectsBitFlipInTransit() {
        MemoryDisk disk = laggingDisk();
        fill(200);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        Storage storage = open(disk);
        Group group = storage.openGroup();
        long bytes = snapshot.length();
        for (long bad = 0; bad < bytes; bad += 1 + random.nextInt(400)) {
            IncomingSnapshot incoming = receive(group, snapshot);
            long[] countdown = {bad};
            assertThatThrownBy(() -> transfer(snapshot, incoming, chunk -> {
                        if (countdown[0] >= 0 && countdown[0] < chunk.length) {
                            chunk[(int) countdown[0]] ^= 8;
                        }
                        countdown[0] -= chunk.length;
                        return chunk;
                    }))
                    .isInstanceOf(CorruptionException.class);
            incoming.discard();
        }
        assertThat(disk.files()).noneMatch(file -> file.startsWith("group-0/gen-2"));
        storage.close();
    }

    @Test
    void transferCanBeRetriedAfterFullDisk() {
        MemoryDisk disk = laggingDisk();
        fill(300);
        sender.checkpoint(false);
        Snapshot snapshot = pinned();
        Storage storage = open(disk);
        Group group = storage.openGroup();
        for (int nth = 1; nth < 12; nth++) {
            disk.failWrite(path -> path.contains("gen-2"), nth);
            IncomingSnapshot[] incoming = new IncomingSnapshot[1];
            Group current = group;
            assertThatThrownBy(() -> {
                        incoming[0] = receive(current, snapshot);
                        transfer(snapshot, incoming[0]);
                    })
                    .isInstanceOf(UnfinishedException.class);
            if (incoming[0] != null) {
                incoming[0].discard();
            }
            disk.clearFaults();
        }
        IncomingSnapshot incoming = receive(group, snapshot);
        transfer(snapshot, incoming);
        disk.failWrite(path -> path.contains("CURRENT"), 1);
        Group current = group;
        assertThatThrownBy(() -> current.install(incoming)).isInstanceOf(UnfinishedException.class);
        group = install(storage, group, incoming);
        assertHasSnapshotState(group, snapshot, sender);
        storage.close();
    }

    @Test
    void rejectsChunkPastEndOfFile() {
        laggingDisk();
        Snapshot snapshot = pinned();
        Group group = open(sender.disk.copyAfterPowerCut()).openGroup();
        IncomingSnapshot incoming = receive(group, snapshot);
        byte[] chunk = new byte[(int) (snapshot.checkpointLength() + 1)];
        assertThatThrownBy(() -> incoming.write(chunk)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rejectsOlderSnapshot() {
        laggingDisk();
        Snapshot old = pinned();
        fill(200);
        sender.checkpoint(false);
        IncomingSnapshot incoming = receive(sender.group, old);
        transfer(old, incoming);
        assertThatThrownBy(() -> sender.group.install(incoming)).isInstanceOf(IllegalStateException.class);
    }
}
