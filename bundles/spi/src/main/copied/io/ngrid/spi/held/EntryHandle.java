package io.ngrid.spi.held;

import io.ngrid.api.HeldEntry;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.NotExecutedException;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.EntryLeases.Lease;
import io.ngrid.runtime.EntryLeases.Stored;
import io.ngrid.spi.held.EntryState.Put;
import io.ngrid.spi.held.EntryState.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link EntryState} of one held entry. It passes in events under its monitor, and sends the resulting writes outside it. */
final class EntryHandle<V> implements HeldEntry<V> {
    private static final Logger LOG = LoggerFactory.getLogger(EntryHandle.class);
    private static final long CLOSE_SECONDS = 5;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    final String map;
    final long leaseNanos;
    private final EntryOwner owner;
    private final HeldEntries all;
    private final boolean resumes;
    private final Function<V, byte[]> encoder;
    private final Object updates = new Object();
    private final CompletableFuture<Boolean> removed = new CompletableFuture<>();

    // Guarded by this.
    private final EntryState<SharedLease> state;
    private final List<LossNotice> notices = new ArrayList<>(0);

    /** The owner whose number of handles includes this one. */
    private @Nullable SharedLease counted;

    /** Whether the timer or the thread for writes has a step of the recovery, so that there is never a second one. */
    private boolean recoveryScheduled;

    private long nextAttempt = System.nanoTime();

    EntryHandle(
            EntryOwner owner,
            String map,
            LossPolicy policy,
            EntryState<SharedLease> state,
            Function<V, byte[]> encoder) {
        this.owner = owner;
        this.all = owner.all;
        this.map = map;
        this.leaseNanos = state.lease().nanos();
        this.resumes = policy == LossPolicy.HOLD_AGAIN;
        this.state = state;
        this.encoder = encoder;
        countOwner();
    }

    /** Executes the effects of a change that do not block. If it runs out of memory, the next check repeats it [D5]. */
    private void publish() {
        countOwner();
        String cause = state.unreportedLoss();
        if (cause != null) {
            if (resumes && !state.isClosed()) {
                notices.replaceAll(LossNotice::forNextLoss);
            }
            notices.forEach(LossNotice::start);
            all.logLoss(map, "a held entry is lost, because " + cause);
            state.lossReported();
        }
        if (!recoveryScheduled && state.needsRecovery()) {
            all.recover(this);
            recoveryScheduled = true;
        }
        if (state.isFinished() || state.isClosed()) {
            owner.forget(this);
        }
    }

    private void countOwner() {
        SharedLease next = state.owner();
        if (next != counted) {
            if (next != null) {
                next.handles.incrementAndGet();
            }
            if (counted != null) {
                counted.handles.decrementAndGet();
            }
            counted = next;
        }
    }

    private void check(@Nullable EntryLeases node) {
        state.check(
                all.clock.getAsLong(),
                clusterOf(node),
                node != null && state.isRenewed() && node.isGone(map, state.lease()));
        publish();
    }

    /** Empty if the cluster is unknown. */
    private static String clusterOf(@Nullable EntryLeases node) {
        return node == null ? "" : node.clusterId();
    }

    @Override
    public synchronized boolean isHeld() {
        check(all.nodes.current());
        return state.isHeld();
    }

    /** Looks for a loss, and repeats a failed removal. Returns whether the entry needs no further tick. */
    boolean tick(@Nullable EntryLeases node) {
        Removal<SharedLease> removal;
        synchronized (this) {
            check(node);
            if (state.isFinished()) {
                return true;
            }
            removal = state.startRemoval(clusterOf(node));
        }
        send(node, removal, task -> all.writes.schedule(0, task));
        return false;
    }

    synchronized long age() {
        return state.age(all.clock.getAsLong());
    }

    synchronized boolean needsListing() {
        return state.needsListing();
    }

    /** Looks for a loss. Returns the version that a renewal must list, if any. */
    synchronized @Nullable Lease leaseToList(EntryLeases node) {
        check(node);
        return state.needsListing() ? state.lease() : null;
    }

    /** Chooses the owner whose next renewal lists this entry. Returns null if the entry has been lost. */
    synchronized @Nullable SharedLease joinOwner() {
        if (state.isRenewed()) {
            state.joinOwner(nextOwner());
            countOwner();
        }
        return state.owner();
    }

    private SharedLease nextOwner() {
        return owner.sharedLease(map, leaseNanos, resumes);
    }

    synchronized boolean startListing(SharedLease by) {
        return state.startListing(by);
    }

    synchronized void endListing(@Nullable SharedLease by, long version) {
        state.endListing(by, version);
    }

    synchronized void renewed(long version, boolean found, @Nullable SharedLease by, long now) {
        state.renewed(version, found, by, now);
        publish();
    }

    @Override
    public boolean update(V value) {
        Objects.requireNonNull(value, "value");
        synchronized (updates) {
            return acceptsUpdates() && write(encoder.apply(value));
        }
    }

    private synchronized boolean acceptsUpdates() {
        check(all.nodes.current());
        return state.acceptsUpdates() && !owner.hasEnded();
    }

    /** Requires the lock {@link #updates}. */
    private boolean write(byte[] value) {
        return admit(value) && all.nodes.call(node -> write(node, value));
    }

    private synchronized boolean admit(byte[] value) {
        check(all.nodes.current());
        boolean admitted = state.admitUpdate(value);
        publish();
        return admitted;
    }

    private boolean write(EntryLeases node, byte[] value) {
        var _ = node.awaitClusterId();
        Put put;
        SharedLease by;
        synchronized (this) {
            check(node);
            by = state.isRenewed() ? nextOwner() : null; // first, because it can run out of memory [D5]
            put = state.startUpdate(value);
            if (put == null || by == null) {
                publish();
                return false;
            }
        }
        try {
            long version;
            try {
                version = node.put(map, put.expected(), value, by.owner);
            } catch (RuntimeException | Error e) {
                failed(put, e);
                throw e;
            }
            written(put, version, by);
            return version != 0;
        } finally {
            removeIfClosed();
        }
    }

    private void written(Put put, long version, @Nullable SharedLease by) {
        synchronized (this) {
            state.written(put, version, by, all.clock.getAsLong());
            publish();
        }
        if (version != 0) {
            var _ = all.add(this); // a renewal must list the new version
        }
    }

    private synchronized void failed(Put put, Throwable error) {
        state.writeFailed(put, !(error instanceof NotExecutedException));
        publish();
    }

    /**
     * Passes the next write of the recovery to the thread for writes, if one is due. Runs on the timer.
     *
     * @param node null unless it can serve
     * @return whether the timer can forget this entry
     */
    synchronized boolean recover(@Nullable EntryLeases node, long now) {
        check(all.nodes.current());
        if (!state.needsRecovery()) {
            recoveryScheduled = false;
            return true;
        }
        if (node == null || now - nextAttempt < 0) {
            return false;
        }
        nextAttempt = now + RETRY_NANOS;
        if (state.unwrittenValue() != null) {
            all.writes.schedule(0, this::repeatUpdate);
            return true;
        }
        String cluster = node.clusterId();
        Stored stored = node.find(map, state.lookup(cluster));
        Put put = state.planRewrite(cluster, stored, owner.hasWritten(stored));
        if (put != null) {
            all.writes.schedule(0, () -> rewrite(node, put));
        }
        return put != null;
    }

    private void repeatUpdate() {
        try {
            synchronized (updates) {
                byte[] latest;
                synchronized (this) {
                    latest = state.unwrittenValue();
                }
                var _ = latest != null && write(latest);
            }
        } catch (RuntimeException e) {
            logFailure(e);
        }
        endRecoveryStep();
    }

    private void rewrite(EntryLeases node, Put put) {
        SharedLease by;
        synchronized (this) {
            if (owner.hasEnded() || !state.startRewrite()) {
                return; // the entry is closed or about to be, so no further step follows
            }
            by = nextOwner();
        }
        CompletableFuture<Long> write;
        try {
            write = node.putAsync(map, put.expected(), put.value(), by.owner);
        } catch (RuntimeException e) {
            write = CompletableFuture.failedFuture(e);
        }
        var _ = write.whenComplete((version, error) -> {
            try {
                if (error == null) {
                    written(put, version, by);
                } else {
                    Throwable cause =
                            error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
                    failed(put, cause);
                    logFailure(cause);
                }
            } finally {
                endRecoveryStep();
            }
        });
    }

    private synchronized void endRecoveryStep() {
        recoveryScheduled = false;
        publish();
    }

    private void logFailure(Throwable error) {
        all.logLoss(map, "the write that holds an entry again has failed, and is retried: " + error.getMessage());
    }

    @Override
    public synchronized void onLost(Runnable callback) {
        LossNotice notice = new LossNotice(owner, map, Objects.requireNonNull(callback, "callback"));
        check(all.nodes.current());
        if (!state.isClosed()) {
            notices.add(notice);
            if (state.isLost()) {
                notice.start();
            }
        }
    }

    @Override
    public void close() {
        EntryLeases node = all.nodes.current();
        boolean exists;
        Removal<SharedLease> removal;
        synchronized (this) {
            exists = markClosed(resumes ? node : null);
            removal = state.startRemoval(clusterOf(node));
        }
        send(node, removal, Runnable::run);
        if (exists) {
            await(removed, CLOSE_SECONDS);
        }
    }

    /** Closes entries, which must include all those of their owners. Each owner takes one write, and all share one timeout. */
    static void closeAll(List<? extends EntryHandle<?>> entries, long waitSeconds) {
        entries.forEach(EntryHandle::releaseOwner); // first, so that no handle takes the removal for a loss
        CompletableFuture<?>[] removals = entries.stream()
                .filter((EntryHandle<?> entry) -> entry.markClosed(null))
                .map((EntryHandle<?> entry) -> entry.removed)
                .toArray(CompletableFuture[]::new);
        entries.forEach(EntryHandle::removeIfClosed);
        await(CompletableFuture.allOf(removals), waitSeconds);
    }

    private synchronized void releaseOwner() {
        SharedLease shared = state.owner();
        if (shared != null) {
            shared.release();
        }
    }

    private static void await(CompletableFuture<?> removal, long seconds) {
        try {
            removal.get(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("held entries are removed in the background, or expire with their leases");
        }
    }

    /**
     * Returns whether to wait for the removal.
     *
     * @param node the node on which to look for the result of an uncertain write, if any
     */
    private synchronized boolean markClosed(@Nullable EntryLeases node) {
        Stored stored = node == null ? null : node.find(map, state.lease());
        boolean exists = state.close(all.clock.getAsLong(), clusterOf(node), stored, owner.hasWritten(stored));
        notices.forEach(LossNotice::cancel);
        publish();
        return exists;
    }

    private void removeIfClosed() {
        EntryLeases node = all.nodes.current();
        Removal<SharedLease> removal;
        synchronized (this) {
            removal = state.startRemoval(clusterOf(node));
        }
        send(node, removal, Runnable::run);
    }

    private void send(@Nullable EntryLeases node, @Nullable Removal<SharedLease> removal, Executor sender) {
        if (node != null && removal != null) {
            SharedLease released = removal.released();
            sender.execute(
                    () -> track(released == null ? node.remove(map, removal.lease()) : released.remove(node, map)));
        }
    }

    private void track(CompletableFuture<?> removal) {
        var _ = removal.whenComplete((result, error) -> {
            synchronized (this) {
                state.removalEnded(error == null);
                publish();
            }
            if (error == null) {
                removed.complete(true);
            }
        });
    }

    @Override
    public String toString() {
        return "HeldEntry[" + map + "]";
    }
}
