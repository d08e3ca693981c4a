package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.SegmentedLog;
import io.ngrid.storage.segment.QueueStore.Listed;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checkpoints of a group, and the file {@code CURRENT} that names the one that counts. */
public final class CheckpointStore implements Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);

    private record Written(FrozenBounds instant, Map<Long, List<Listed>> queues, long bytes) {}

    private final Disk disk;
    private final String group;
    private final int generation;

    /** Whether there is something of a snapshot from before the start, of which nothing has come since. Checkpoint thread. */
    private boolean unfinished;

    private final SegmentedLog log;
    private final BodyStore bodies;
    private final Pins pins;
    private final AtomicLong index;
    private final List<String> leftovers = new ArrayList<>();
    private @Nullable CheckpointFile current;
    private @Nullable Written written;
    private @Nullable DataInputStream loading;
    private @Nullable ReceivedSnapshot receiving;
    private @Nullable StorageException failure;
    private volatile long bytes;

    private CheckpointStore(
            Disk disk, String group, int generation, SegmentedLog log, BodyStore bodies, Pins pins, AtomicLong index) {
        this.disk = disk;
        this.group = group;
        this.generation = generation;
        this.log = log;
        this.bodies = bodies;
        this.pins = pins;
        this.index = index;
    }

    public static void createDirectories(Disk disk, String group, int generation) throws IOException {
        disk.createDirectory(Current.bodies(group, generation));
        StorageFailures.forceDirectory(disk, group);
        StorageFailures.forceDirectory(disk, Segments.path(group, Current.directory(generation)));
    }

    /**
     * Opens the checkpoint that {@code CURRENT} names, restores the bodies that it lists, and deletes the rest.
     *
     * @param current what {@code CURRENT} says, or null if there is none
     * @param index is set to the checkpoint's index, now and at every publication
     */
    public static CheckpointStore open(
            Disk disk,
            String group,
            @Nullable Current current,
            SegmentedLog log,
            BodyStore bodies,
            Pins pins,
            AtomicLong index)
            throws IOException {
        int generation = current == null ? 1 : current.generation();
        CheckpointStore store = new CheckpointStore(disk, group, generation, log, bodies, pins, index);
        if (current == null) {
            Current.mayBeMissing(group, log.firstIndex());
            bodies.restore(Map.of());
        } else {
            CheckpointFile file = CheckpointFile.open(disk, current.path(group));
            file.checkLog(group + "/log", log.firstIndex(), log.last().index(), log::epochAt);
            bodies.restore(file.queues());
            store.current = file;
            store.bytes = file.size();
            index.set(file.index);
        }
        store.deleteOthers(current);
        return store;
    }

    private void deleteOthers(@Nullable Current named) throws IOException {
        boolean deleted = false;
        for (String found : disk.list(directory())) {
            boolean old = found.startsWith(Current.CHECKPOINT)
                    && Segments.isNumbered(found)
                    && (named == null || !found.equals(Current.name(named.index())));
            if (old || found.equals(ReceivedSnapshot.SOURCE)) {
                disk.delete(Segments.path(directory(), found));
                deleted = true;
            }
        }
        if (deleted) {
            StorageFailures.forceDirectory(disk, directory());
        }
        for (String found : disk.list(group)) {
            if (found.equals(Current.directory(generation + 1))) {
                unfinished = true; // a snapshot that a peer may send the rest of
            } else if (found.startsWith(Current.GENERATION)
                    && Segments.isNumbered(found)
                    && !found.equals(Current.directory(generation))) {
                Segments.deleteTree(disk, Segments.path(group, found));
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
    public long write(FrozenBodies instant, StateWriter state, LiveBodies live) {
        checkFailure();
        FrozenBounds at = (FrozenBounds) instant;
        if (at.index() < index.get()) {
            throw new IllegalStateException("checkpoint at " + at.index() + " behind that at " + index.get());
        }
        written = null;
        if (at.index() == index.get()) { // nothing has changed; never touch the file that CURRENT names
            return 0;
        }
        try {
            long before = bodies.diskBytes();
            Map<Long, List<Listed>> queues = bodies.write(at, live);
            long size = writeFile(at, queues, state);
            StorageFailures.forceDirectory(disk, directory());
            written = new Written(at, queues, size);
            return size + bodies.diskBytes() - before;
        } catch (IOException e) { // [D3]: nothing is released; the next attempt begins anew
            throw StorageFailures.unfinished(disk, "write checkpoint " + at.index(), e);
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
    }

    private long writeFile(FrozenBounds at, Map<Long, List<Listed>> queues, StateWriter state) throws IOException {
        String path = Segments.path(directory(), Current.name(at.index()));
        boolean done = false;
        try {
            long size = CheckpointFile.write(disk, path, at, queues, state);
            done = true;
            return size;
        } finally {
            if (!done) {
                disk.delete(path);
            }
        }
    }

    @Override
    public void publish() {
        checkFailure();
        Written next = written;
        if (next == null) {
            return; // the published one is this one
        }
        FrozenBounds at = next.instant;
        if (log.flushedIndex() < at.index() || log.epochAt(at.index()) != at.epoch()) {
            throw new IllegalStateException("checkpoint " + at.epoch() + ":" + at.index()
                    + " is ahead of the log, flushed to " + log.flushedIndex());
        }
        CheckpointFile old = current;
        CheckpointFile verified;
        try {
            log.forceUpTo(at.index());
            Current named = new Current(generation, at.index(), false);
            verified = CheckpointFile.open(disk, named.path(group));
            named.write(disk, group);
        } catch (IOException e) { // [D3]: it may be tried again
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
        } catch (StorageException e) {
            failure = e; // [D1]
            throw e;
        }
        dropUnfinished();
    }

    /** Whoever pins now has the old one pinned before it goes, or gets the new one. */
    private synchronized void release(
            FrozenBounds at, Written next, @Nullable CheckpointFile old, CheckpointFile verified) {
        current = verified;
        bodies.published(at, next.queues);
        if (old != null) {
            leftovers.add(old.path);
        }
        leftovers.removeIf(this::delete);
    }

    /** It was not needed: the node has got on without it. */
    private void dropUnfinished() {
        if (unfinished) {
            unfinished = false;
            try {
                Segments.deleteTree(disk, Segments.path(group, Current.directory(generation + 1)));
            } catch (IOException e) { // the next start has it again
                LOG.warn("event=cleanup_failed directory={} reason=\"{}\"", group, Printable.message(e.getMessage()));
            }
        }
    }

    /** Returns false if it has to stay for now. */
    private boolean delete(String path) {
        if (pins.contains(path)) {
            return false;
        }
        try {
            disk.delete(path);
        } catch (IOException e) { // the next start deletes it
            LOG.warn("event=cleanup_failed file={} reason=\"{}\"", path, Printable.message(e.getMessage()));
        }
        return true;
    }

    @Override
    public synchronized @Nullable Snapshot pin() {
        CheckpointFile file = current;
        try {
            return file == null ? null : PinnedSnapshot.of(disk, pins, file, Current.bodies(group, generation));
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read " + file.path, e);
        }
    }

    @Override
    public IncomingSnapshot receive(long snapshotIndex, long epoch, long length, StorageId source) {
        checkFailure();
        try {
            unfinished = false;
            ReceivedSnapshot begun =
                    ReceivedSnapshot.begin(disk, group, generation + 1, snapshotIndex, epoch, length, source);
            receiving = begun;
            return begun;
        } catch (IOException e) {
            throw StorageFailures.unfinished(disk, "begin to receive snapshot " + snapshotIndex, e);
        }
    }

    @Override
    public long index() {
        return index.get();
    }

    public int generation() {
        return generation;
    }

    public long diskBytes() {
        return bytes;
    }

    /**
     * Publishes no more: a file beside could not be made durable, and after a failed fsync the next one of their directory may
     * succeed although changes are lost [D1].
     */
    public void stop(StorageException cause) {
        failure = cause;
    }

    /** Closes what an interrupted load or transfer has left open. */
    public void closeFiles() throws IOException {
        if (loading != null) {
            loading.close();
        }
        if (receiving != null) {
            receiving.closeFile();
        }
    }

    private void checkFailure() {
        if (failure != null) {
            throw StorageFailures.stopped("checkpointing", failure);
        }
    }

    private String directory() {
        return Segments.path(group, Current.directory(generation));
    }
}
