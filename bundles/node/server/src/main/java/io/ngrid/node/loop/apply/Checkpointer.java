package io.ngrid.node.loop.apply;

import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.RetryTimer;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.ReferencedBodies;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.UnfinishedException;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the checkpoints that are due or requested. The state is frozen on the apply lane between two entries, written on
 * the checkpoint lane, and published there once the local log is durable up to its index. A checkpoint ahead of the log
 * would be treated as corruption at the next start.
 */
public final class Checkpointer {
    /** Leaves most of the 30 s that container runtimes allow for a stop to the rest of the process. */
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Checkpointer.class);
    private static final long PUBLISH_RETRY_NANOS = 1_000_000_000L;

    /** The minimum time between checkpoints that only rewrite damaged files [D6]. */
    private static final long REPAIR_INTERVAL_NANOS = 1_000_000_000L;

    private final Group store;
    private final LongConsumer published;
    private Applier applier;
    private GroupLanes lanes;

    // Event loop only.
    private final CheckpointSchedule schedule;
    private final RetryTimer backoff = new RetryTimer();
    private boolean running;
    private long startedNanos;
    private long compactedIndex;
    private boolean compactedForSpace;
    private boolean paused;
    private final List<Request> requests = new ArrayList<>();

    // Checkpoint lane only, except that any lane may read the volatile fields.
    private boolean publishingPaused;
    private volatile Applier.@Nullable Frozen written;
    private boolean publishFailed;
    private long publishNotBeforeNanos;
    private volatile long lastBytes;
    private volatile @Nullable String shortage;

    @SuppressWarnings("NullAway.Init") // set by bind
    public Checkpointer(Group store, GridState saved, LongConsumer published) {
        this.schedule = new CheckpointSchedule(store, saved);
        this.store = store;
        this.published = published;
    }

    /** A pending request for a checkpoint. */
    private record Request(long index, CompletableFuture<Void> reached) {}

    /**
     * Requests a checkpoint as soon as the index is applied, unless an existing one covers it. Event loop only.
     *
     * @param reached completed when the checkpoint is published; cancel it to withdraw the request
     */
    public void request(long index, CompletableFuture<Void> reached) {
        requests.add(new Request(index, reached));
    }

    /** Completes satisfied requests, and returns whether any remaining request is for an applied index. */
    private boolean isRequested(long index, long appliedIndex) {
        if (requests.isEmpty()) { // on every turn, the lambdas would be allocated
            return false;
        }
        requests.removeIf(
                pending -> pending.reached.isDone() || pending.index <= index && pending.reached.complete(null));
        return requests.stream().anyMatch(pending -> pending.index <= appliedIndex);
    }

    /**
     * The shortage that failed the last attempt, unless it was disk space, which {@link DiskSpaceMonitor} reports. Any
     * thread.
     */
    public Optional<String> shortage() {
        return Optional.ofNullable(shortage);
    }

    private void recordShortage(UnfinishedException failure) {
        Shortage cause = Shortage.of(failure);
        shortage = cause == null || cause == Shortage.SPACE ? null : String.valueOf(failure.getMessage());
    }

    /** Completes construction. The lanes cannot be created first, because one of them runs {@link #publishIfDurable}. */
    public void bind(Applier applier, GroupLanes lanes) {
        this.applier = applier;
        this.lanes = lanes;
        startedNanos = lanes.nanoTime() - REPAIR_INTERVAL_NANOS;
    }

    /** Starts a checkpoint if one is due, and continues compaction as the voters catch up. Event loop only. */
    public void tick(GridState state, long releaseIndex, boolean spaceNeeded, long nowNanos) {
        long index = store.checkpoints().index();
        boolean dirty = schedule.update(state, nowNanos);
        boolean due = isRequested(index, state.appliedIndex())
                || schedule.isDue(state, spaceNeeded, nowNanos)
                || store.repairs().isCheckpointDamaged();
        boolean repairs = store.repairs().needsCheckpoint() && nowNanos - startedNanos >= REPAIR_INTERVAL_NANOS;
        if (!running && !paused && backoff.isDue(nowNanos) && ((dirty && due) || repairs)) {
            startedNanos = nowNanos;
            start();
        }
        if (!paused && store.checkpoints().pollUnpinnedFiles()) {
            lanes.checkpoint().execute(store.checkpoints()::deleteObsoleteFiles);
        }
        long releasable = Math.min(index, releaseIndex);
        // When the disk fills up, compaction also deletes the entries that the log retains as a margin.
        boolean compactForSpace = spaceNeeded && !compactedForSpace;
        compactedForSpace = spaceNeeded;
        if (releasable > compactedIndex || compactForSpace) {
            compactedIndex = releasable;
            published.accept(index);
        }
    }

    /**
     * Stops starting and publishing checkpoints, and runs the callback on the event loop once none is being frozen,
     * written or published. A written checkpoint no longer waits for the log's flush, because the flush may be waiting
     * for disk space that only installing a snapshot would free [D3]. Event loop only.
     */
    public void pause(Runnable whenIdle) {
        paused = true;

        Runnable barrier = () -> {
            publishingPaused = true;
            lanes.loop().execute(whenIdle);
        };
        lanes.apply().execute(() -> lanes.checkpoint().execute(barrier)); // queues after any checkpoint in progress
    }

    /** Undoes {@link #pause}, after its callback has run. Event loop only. */
    public void resume() {
        paused = false;
        lanes.checkpoint().execute(() -> publishingPaused = false);
    }

    private void start() {
        running = true;
        schedule.started();

        lanes.apply().execute(() -> {
            Applier.Frozen frozen = applier.freeze();
            lanes.checkpoint().execute(() -> write(frozen));
        });
    }

    private void write(Applier.Frozen frozen) {
        try {
            lastBytes = store.checkpoints()
                    .write(
                            frozen.bodies(),
                            out -> StateCodec.write(frozen.state(), out),
                            new ReferencedBodies(frozen.state()));
            written = frozen;
        } catch (UnfinishedException e) {
            recordShortage(e);
            lanes.loop().execute(() -> failed(e));
        }
    }

    /**
     * Called on the event loop after a log flush. Wakes the checkpoint lane only if a checkpoint was waiting for the
     * flush.
     */
    public void flushed() {
        Applier.Frozen waiting = written;
        if (waiting != null && store.log().flushedIndex() >= waiting.bodies().index()) {
            lanes.checkpoint().wake();
        }
    }

    /** Called on the checkpoint lane after its tasks, and after a log flush. */
    public long publishIfDurable(long nowNanos) {
        Applier.Frozen frozen = publishingPaused ? null : written;
        if (frozen == null || store.log().flushedIndex() < frozen.bodies().index()) {
            return Long.MAX_VALUE;
        }
        if (publishFailed && nowNanos - publishNotBeforeNanos < 0) {
            return publishNotBeforeNanos;
        }
        try {
            store.checkpoints().publish();
        } catch (UnfinishedException e) {
            recordShortage(e);
            publishFailed = true;
            publishNotBeforeNanos = nowNanos + PUBLISH_RETRY_NANOS;
            LOG.warn("event=checkpoint_failed reason=\"{}\"; retrying", e.getMessage());
            return publishNotBeforeNanos;
        }
        written = null;
        publishFailed = false;
        shortage = null;
        lanes.loop().execute(() -> succeeded(frozen));
        return Long.MAX_VALUE;
    }

    /**
     * Saves changed maps on the calling thread, after the lanes have stopped and the log is flushed. A node applies nothing after its checkpoint
     * until it has a leader, so local reads would otherwise go back at the next start [L2].
     */
    public void saveAtClose() {
        long now = lanes.nanoTime();
        var _ = publishIfDurable(now);
        long saved = store.checkpoints().index();
        long applied = applier.state().appliedIndex();
        if (paused || applied <= saved || (applier.lastMapChange() <= saved && !schedule.isPostponed(now))) {
            return;
        }
        try {
            if (store.log().flushedIndex() < applied) {
                throw new UnfinishedException("the log could not be flushed", null);
            }
            Applier.Frozen frozen = applier.freeze();
            store.checkpoints()
                    .write(frozen.bodies(), withDeadline(frozen.state(), now), new ReferencedBodies(frozen.state()));
            store.checkpoints().publish();
        } catch (UnfinishedException e) {
            LOG.warn(
                    "event=checkpoint_skipped reason=\"{}\"; nothing is lost, but after the next start getLocal returns older values until the node has a leader",
                    e.getMessage());
        }
    }

    private Checkpoints.StateWriter withDeadline(GridState state, long startNanos) {
        return new Checkpoints.StateWriter() {
            @Override
            public void write(DataOutput out) throws IOException {
                StateCodec.write(state, out);
            }

            @Override
            public void checkDeadline() throws IOException {
                if (lanes.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(CLOSE_TIMEOUT_SECONDS)) {
                    throw new IOException("it would delay the stop by more than " + CLOSE_TIMEOUT_SECONDS + " s");
                }
            }
        };
    }

    private void succeeded(Applier.Frozen frozen) {
        running = false;
        schedule.succeeded(frozen.state(), lastBytes);
        backoff.succeeded();
        published.accept(frozen.bodies().index());
    }

    /** A full disk does not fail the node: nothing was released, and the checkpoint is retried [D3]. */
    private void failed(UnfinishedException failure) {
        running = false;
        schedule.failed();
        backoff.failed(lanes.nanoTime());
        LOG.warn("event=checkpoint_failed reason=\"{}\"; retrying in {} s", failure.getMessage(), backoff.seconds());
    }
}
