package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.SegmentedLog;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the checkpoints of a group and the {@code CURRENT} file that points to the active one. */
public final class CheckpointStore implements Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);

    private record Written(FrozenBounds frozen, Map<Long, List<ListedSegment>> queues, long bytes) {}

    private final Disk disk;
    private final String group;
    private final int generation;

    /** Whether a partial snapshot from before this startup exists and has not been resumed. Checkpoint thread only. */
    private boolean hasPartialSnapshot;

    private final SegmentedLog log;
    private final BodyStore bodies;
    private final PinnedFiles pins;
    private final AtomicLong index;
    private final List<String> obsoleteFiles = new ArrayList<>();
    private final Leftovers leftovers;
    private @Nullable CheckpointFile current;
    private @Nullable Written written;
    private @Nullable DataInputStream loading;
    private @Nullable ReceivedSnapshot receiving;
    private @Nullable StorageException failure;
    private volatile long bytes;

    private CheckpointStore(
            Disk disk,
            String group,
            int generation,
            SegmentedLog log,
            BodyStore bodies,
            PinnedFiles pins,
            AtomicLong index) {
        this.disk = disk;
        this.leftovers = new Leftovers(disk);
        this.group = group;
        this.generation = generation;
        this.log = log;
        this.bodies = bodies;
        this.pins = pins;
        this.index = index;
    }

    public static void createDirectories(Disk disk, String group, int generation) throws IOException {
        disk.createDirectory(CurrentFile.bodies(group, generation));
        StorageFailures.forceDirectory(disk, group);
        StorageFailures.forceDirectory(disk, Segments.path(group, CurrentFile.directory(generation)));
    }

    /**
     * Opens the checkpoint that {@code CURRENT} points to, restores its bodies and deletes all other files.
     *
     * @param current the content of {@code CURRENT}, or null if the file does not exist
     * @param file the checkpoint that it names, or null
     * @param index receives the checkpoint index, now and on every publication
     */
    public static CheckpointStore open(
            Disk disk,
            String group,
            @Nullable CurrentFile current,
            @Nullable CheckpointFile file,
            SegmentedLog log,
            BodyStore bodies,
            PinnedFiles pins,
            AtomicLong index)
            throws IOException {
        int generation = current == null ? 1 : current.generation();
        CheckpointStore store = new CheckpointStore(disk, group, generation, log, bodies, pins, index);
        if (file == null) {
            CurrentFile.checkMayBeMissing(group, log.firstIndex());
            bodies.restore(Map.of());
        } else {
            file.checkLog(group + "/log", log.firstIndex(), log.last().index(), log::epochAt);
            bodies.restore(file.queues());
            store.current = file;
            store.bytes = file.size();
            index.set(file.index);
        }
        store.deleteOthers(current);
        return store;
    }

    private void deleteOthers(@Nullable CurrentFile named) throws IOException {
        boolean deleted = false;
        for (String found : disk.list(directory())) {
            boolean old = found.startsWith(CurrentFile.CHECKPOINT)
                    && Segments.isNumbered(found)
                    && (named == null || !found.equals(CurrentFile.name(named.index())));
            if (old || found.equals(ReceivedSnapshot.SOURCE)) {
                leftovers.delete(Segments.path(directory(), found));
                deleted = true;
            }
        }
        if (deleted) {
            StorageFailures.forceDirectory(disk, directory());
        }
        for (String found : disk.list(group)) {
            if (found.equals(CurrentFile.directory(generation + 1))) {
                hasPartialSnapshot = true; // a peer may resume this snapshot transfer
            } else if (found.startsWith(CurrentFile.GENERATION)
                    && Segments.isNumbered(found)
                    && !found.equals(CurrentFile.directory(generation))) {
                String path = Segments.path(group, found);
                leftovers.delete(path, () -> Segments.deleteTree(disk, path));
            }
        }
    }

    @Override
    public @Nullable Loaded load() {
        CheckpointFile file = current;
        if (file == null) {
            return null;
        }
        try {
            DataInputStream state = file.state();
            loading = state;
            return new Loaded(file.index, file.epoch, file.time, state);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + file.path, e);
        }
    }

    @Override
    public long write(FrozenBodies frozen, StateWriter state, LiveBodies live) {
        checkFailure();
        FrozenBounds at = (FrozenBounds) frozen;
        if (at.index() < index.get()) {
            throw new IllegalStateException(
                    "checkpoint at " + at.index() + " is older than the current one at " + index.get());
        }
        written = null;
        try {
            if (at.index() == index.get()) { // nothing has changed; never overwrite the file that CURRENT points to
                return current != null && bodies.repairs().needsCheckpoint() ? relist(current, at, live) : 0;
            }
            long before = bodies.diskBytes();
            Map<Long, List<ListedSegment>> queues = bodies.write(at, live, state::checkDeadline);
            long size = writeFile(at, queues, state);
            StorageFailures.forceDirectory(disk, directory());
            written = new Written(at, queues, size);
            return size + bodies.diskBytes() - before;
        } catch (IOException e) { // [D3] nothing was released; the next attempt starts from scratch
            throw StorageFailures.unfinished(disk, "write checkpoint " + at.index(), e);
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
    }

    /**
     * Atomically replaces the current checkpoint with one that lists repaired segments [D6]. The repair cannot wait for another entry,
     * because the quorum for that entry may need a snapshot first. It does wait for the readers of the checkpoint.
     */
    private long relist(CheckpointFile old, FrozenBounds at, LiveBodies live) throws IOException {
        boolean isPinned = pins.isPinned(old.path);
        try {
            if (!isPinned) { // otherwise each retry during a long snapshot would read the whole file
                CheckpointFile.open(disk, old.path);
            }
        } catch (IOException | CorruptionException e) {
            throw new IOException(
                    bodies.repairs().checkpointUnreadable(old.path, e).getMessage(), e);
        }
        Map<Long, List<ListedSegment>> queues = bodies.writeRepairs(at, live);
        if (queues.equals(old.queues())) {
            bodies.onPublished(at, queues);
        } else if (!isPinned) {
            String temporary = old.path + QueueSegment.TEMP_SUFFIX;
            leftovers.forget(temporary);
            try {
                old.writeRelisted(temporary, at, queues);
                CheckpointFile verified = CheckpointFile.open(disk, temporary).at(old.path);
                synchronized (this) {
                    if (!pins.isPinned(old.path)) {
                        StorageFailures.rename(disk, directory(), temporary, old.path);
                        bytes = verified.size();
                        release(at, new Written(at, queues, bytes), null, verified);
                    }
                }
            } finally {
                leftovers.delete(temporary);
            }
        }
        return bytes;
    }

    private long writeFile(FrozenBounds at, Map<Long, List<ListedSegment>> queues, StateWriter state)
            throws IOException {
        String path = Segments.path(directory(), CurrentFile.name(at.index()));
        leftovers.forget(path);
        boolean done = false;
        try {
            long size = CheckpointFile.write(disk, path, at, queues, state);
            done = true;
            return size;
        } finally {
            if (!done) {
                leftovers.delete(path);
            }
        }
    }

    @Override
    public void publish() {
        checkFailure();
        Written next = written;
        if (next == null) {
            return; // already published
        }
        FrozenBounds at = next.frozen;
        if (log.flushedIndex() < at.index() || log.epochAt(at.index()) != at.epoch()) {
            throw new IllegalStateException("checkpoint " + at.epoch() + ":" + at.index()
                    + " is ahead of the log, flushed to " + log.flushedIndex());
        }
        CheckpointFile old = current;
        CheckpointFile verified;
        try {
            log.forceUpTo(at.index());
            CurrentFile named = new CurrentFile(generation, at.index(), false);
            verified = CheckpointFile.open(disk, named.path(group));
            named.write(disk, group);
        } catch (IOException e) { // [D3] can be retried
            throw StorageFailures.unfinished(disk, "publish checkpoint " + at.index(), e);
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
        written = null;
        index.set(at.index());
        bytes = next.bytes;
        try {
            release(at, next, old, verified);
            leftovers.retry();
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
        deletePartialSnapshot();
    }

    /** Synchronized with {@link #pin}, which either pins the old checkpoint before its deletion or sees the new one. */
    private synchronized void release(
            FrozenBounds at, Written next, @Nullable CheckpointFile old, CheckpointFile verified) {
        current = verified;
        bodies.onPublished(at, next.queues);
        if (old != null) {
            obsoleteFiles.add(old.path);
            bodies.repairs().metadata().forget(SegmentRepairs::isOfCheckpoint);
        }
        obsoleteFiles.removeIf(this::delete);
    }

    /** Deletes the partial snapshot, because the node has caught up without it. */
    private void deletePartialSnapshot() {
        if (hasPartialSnapshot) {
            hasPartialSnapshot = false;
            try {
                Segments.deleteTree(disk, Segments.path(group, CurrentFile.directory(generation + 1)));
            } catch (IOException e) { // retried after the next checkpoint
                hasPartialSnapshot = true;
                LOG.warn("event=cleanup_failed directory={} reason=\"{}\"", group, Printable.message(e.getMessage()));
            }
        }
    }

    /** Returns false if the file is pinned. */
    private boolean delete(String path) {
        if (pins.retains(path)) {
            return false;
        }
        try {
            leftovers.delete(path);
        } catch (IOException e) { // deleted at the next startup
            LOG.warn("event=cleanup_failed file={} reason=\"{}\"", path, Printable.message(e.getMessage()));
        }
        return true;
    }

    @Override
    public synchronized @Nullable Snapshot pin() {
        CheckpointFile file = current;
        try {
            return file == null
                    ? null
                    : new PinnedSnapshot(disk, pins, file, bodies.repairs(), CurrentFile.bodies(group, generation));
        } catch (IOException | CorruptionException e) {
            throw bodies.repairs().checkpointUnreadable(file.path, e);
        }
    }

    @Override
    public boolean pollUnpinnedFiles() {
        return pins.pollUnpinned();
    }

    @Override
    public void deleteObsoleteFiles() {
        if (failure != null) { // it is unknown which checkpoint a restart would find [D1]
            return;
        }
        try {
            bodies.deleteObsoleteSegments();
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
        obsoleteFiles.removeIf(this::delete);
    }

    @Override
    public IncomingSnapshot receive(long snapshotIndex, long epoch, long length, StorageId source) {
        checkFailure();
        try {
            hasPartialSnapshot = false;
            ReceivedSnapshot incoming =
                    ReceivedSnapshot.begin(disk, group, generation + 1, snapshotIndex, epoch, length, source);
            receiving = incoming;
            return incoming;
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "start receiving snapshot " + snapshotIndex, e);
        }
    }

    @Override
    public long index() {
        return index.get();
    }

    public int generation() {
        return generation;
    }

    @Override
    public long diskBytes() {
        return bytes;
    }

    /**
     * Stops publishing because a file in the same directory could not be synced. After a failed fsync, the next one may
     * succeed although changes were lost [D1].
     */
    public void stop(StorageException cause) {
        failure = cause;
    }

    /** Closes files left open by an interrupted load or snapshot transfer. */
    public void closeFiles() throws IOException {
        if (loading != null) {
            loading.close();
        }
        if (receiving != null) {
            receiving.closeFile();
        }
    }

    /** Throws after a failed fsync of a checkpoint, or of a file in the same directory, which must not be synced again [D1]. */
    public void checkFailure() {
        if (failure != null) {
            throw StorageFailures.stopped("checkpointing", failure);
        }
    }

    private String directory() {
        return Segments.path(group, CurrentFile.directory(generation));
    }
}
