package io.ngrid.node.loop.snapshot;

import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotAck.Outcome;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the leader's checkpoint on a follower that needs entries the leader has already compacted [C1]. Nothing
 * depends on the snapshot until it is complete; it is then installed. Runs on the event loop, and writes files on the
 * checkpoint lane.
 */
public final class SnapshotReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    /** The number of chunks that can be in flight. */
    private static final int MAX_BUFFERED_CHUNKS = SnapshotSender.WINDOW_BYTES / SnapshotSender.CHUNK_BYTES;

    /** Callbacks to the group. */
    public interface Host {
        void send(Member to, SnapshotAck ack);

        long commitIndex();

        /** The snapshot is complete, verified and durable. */
        void completed(IncomingSnapshot snapshot);
    }

    /** An incoming transfer. */
    private static final class Transfer {
        final Member from;
        final LogPosition snapshot;
        final long checkpointLength;
        long epoch;
        /** End of the data submitted to the checkpoint lane. */
        long submitted;
        /** End of the data written to disk. */
        long written;
        /** Total length of the files; 0 until it is known. */
        long length;

        @Nullable
        ProgressEstimate estimate;

        boolean complete;

        /** Chunks received before the resume position is known; null afterwards. */
        @Nullable
        List<SnapshotChunk> buffered = new ArrayList<>();

        /** Checkpoint lane only. */
        @Nullable
        IncomingSnapshot files;

        Transfer(Member from, SnapshotChunk first) {
            this.from = from;
            this.snapshot = first.snapshot();
            this.checkpointLength = first.checkpointLength();
        }

        /** Checkpoint lane only. */
        void discardFiles() {
            IncomingSnapshot open = files;
            files = null;
            if (open != null) {
                open.discard();
            }
        }

        boolean matches(Member sender, SnapshotChunk chunk) {
            return from.equals(sender)
                    && snapshot.equals(chunk.snapshot())
                    && checkpointLength == chunk.checkpointLength();
        }
    }

    private final Checkpoints checkpoints;
    private final GroupLanes lanes;
    private final Host host;
    private @Nullable Transfer transfer;
    private String failure = ""; // of the last attempt
    private long failedIndex;
    private @Nullable Shortage shortage;
    private boolean stopped; // checkpoint lane only

    public SnapshotReceiver(Checkpoints checkpoints, GroupLanes lanes, Host host) {
        this.checkpoints = checkpoints;
        this.lanes = lanes;
        this.host = host;
    }

    /** Handles a chunk from the leader of the current epoch. */
    public void received(Member from, SnapshotChunk chunk) {
        if (chunk.snapshot().index() <= host.commitIndex()) {
            return; // stale
        }
        Transfer active = transfer;
        if (active != null && active.complete) {
            return; // about to be installed or discarded
        }
        if (active == null || !active.matches(from, chunk)) {
            active = begin(from, chunk);
        }
        active.epoch = chunk.epoch();
        if (active.buffered == null) {
            accept(active, chunk);
        } else if (active.buffered.size() < MAX_BUFFERED_CHUNKS) { // the leader resends the rest
            active.buffered.add(chunk);
        }
    }

    private void accept(Transfer current, SnapshotChunk chunk) {
        if (chunk.position() != current.submitted) { // a chunk was lost or duplicated
            acknowledge(current, Outcome.WANTED);
            return;
        }
        current.submitted += chunk.bytes().length;
        onFiles(current, files -> {
            boolean complete = files.write(chunk.bytes());
            long position = files.position();
            long length = files.length();
            lanes.loop().execute(() -> written(current, position, length, complete, files));
        });
    }

    private Transfer begin(Member from, SnapshotChunk chunk) {
        discard();
        Transfer started = new Transfer(from, chunk);
        transfer = started;
        LOG.info(
                "state=receiving_snapshot from={} index={}",
                from,
                chunk.snapshot().index());
        lanes.checkpoint()
                .execute(() -> attempt(started, () -> {
                    IncomingSnapshot files = checkpoints.receive(
                            started.snapshot.index(),
                            started.snapshot.epoch(),
                            started.checkpointLength,
                            from.storage());
                    started.files = files;
                    long position = files.position();
                    long length = files.length();
                    lanes.loop().execute(() -> started(started, position, length));
                }));
        return started;
    }

    /** Resumes at the position already on disk, which may date from before a restart. */
    private void started(Transfer current, long position, long length) {
        List<SnapshotChunk> buffered = current.buffered;
        if (transfer != current || buffered == null) {
            return;
        }
        current.buffered = null;
        current.length = length;
        current.submitted = position;
        current.written = position;
        current.estimate = new ProgressEstimate(position, lanes.nanoTime());
        buffered.forEach(chunk -> accept(current, chunk));
    }

    private void onFiles(Transfer current, Consumer<IncomingSnapshot> step) {
        lanes.checkpoint().execute(() -> {
            IncomingSnapshot files = current.files;
            if (files != null) { // null after a failure
                attempt(current, () -> step.accept(files));
            }
        });
    }

    /** Runs on the checkpoint lane. A failed fsync is not recoverable, and degrades the node [D1]. */
    private void attempt(Transfer current, Runnable step) {
        if (stopped) {
            return;
        }
        try {
            step.run();
        } catch (UnfinishedException | CorruptionException | IllegalArgumentException e) {
            current.discardFiles();
            lanes.loop().execute(() -> failed(current, e));
        } catch (RuntimeException e) {
            stopped = true; // more steps may be queued, and a failed file must not be retried
            throw e;
        }
    }

    private void written(Transfer current, long position, long length, boolean complete, IncomingSnapshot files) {
        if (transfer != current) {
            return;
        }
        current.written = position;
        current.length = length;
        acknowledge(current, Outcome.WANTED);
        if (complete) {
            current.complete = true;
            host.completed(files);
        }
    }

    private void failed(Transfer current, RuntimeException e) {
        if (transfer == current) {
            transfer = null;
            failure = String.valueOf(e.getMessage());
            failedIndex = current.snapshot.index();
            shortage = Shortage.of(e);
            LOG.warn(
                    "state=snapshot_failed from={} index={} reason=\"{}\"; it will be sent again",
                    current.from,
                    current.snapshot.index(),
                    e.getMessage());
            current.written = 0;
            acknowledge(current, e instanceof UnfinishedException ? Outcome.FAILED : Outcome.DAMAGED);
        }
    }

    /**
     * Describes the current transfer, and the last failure until the node has caught up past it; empty if there is
     * neither.
     */
    public String describe() {
        Transfer active = transfer;
        String receiving = active == null
                ? ""
                : "receiving a snapshot at " + active.snapshot + " from " + active.from.node() + ", "
                        + progress(active);
        if (failure.isEmpty() || host.commitIndex() >= failedIndex) {
            return receiving;
        }
        return receiving.isEmpty() ? failure : receiving + "; previous attempt: " + failure;
    }

    /** Whether the last snapshot did not fit on the disk, and is still needed. */
    public boolean lacksSpace() {
        return shortage != null && shortage.isDiskFull() && host.commitIndex() < failedIndex;
    }

    private String progress(Transfer active) {
        ProgressEstimate estimate = active.estimate;
        if (estimate == null || active.length == 0) {
            return (active.written >> 20) + " MiB so far";
        }
        return estimate.describeBytes(active.written, active.length, lanes.nanoTime());
    }

    /** Discards the current snapshot, which is no longer needed. */
    public void discard() {
        Transfer previous = transfer;
        transfer = null;
        if (previous != null) {
            lanes.checkpoint().execute(previous::discardFiles);
        }
    }

    private void acknowledge(Transfer current, Outcome outcome) {
        host.send(current.from, new SnapshotAck(current.epoch, current.snapshot, current.written, outcome));
    }
}
