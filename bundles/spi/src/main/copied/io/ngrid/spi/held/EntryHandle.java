package io.ngrid.spi.held;

import io.ngrid.api.HeldEntry;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One held entry, until it is lost. Each of its writes requires the version that it wrote last, in the same cluster [Q52]. */
final class EntryHandle<V> implements HeldEntry<V> {
    private static final Logger LOG = LoggerFactory.getLogger(EntryHandle.class);
    private static final long CLOSE_SECONDS = 5;
    private static final String TIMED_OUT = "this node could not renew it within its lease";
    private static final String REPLACED = "it has expired, or another call has replaced or removed it";

    /** What is known about the entry's relation to {@link #shared}. */
    private enum Link {
        /** The entry may have another owner, or none. */
        UNKNOWN,
        /** The entry has that owner, but expires unless a renewal lists it. */
        WRITTEN,
        /** The renewals of that owner include the entry. */
        CONFIRMED
    }

    final String map;
    final String cluster;
    final long leaseNanos;
    private final EntryOwner owner;
    private final HeldEntries all;
    private final Function<V, byte[]> encoder;

    /** Only for a handle that resumes after a timeout. */
    private final @Nullable Runnable afterLoss;

    private final ReentrantLock updates = new ReentrantLock();
    private final CompletableFuture<Boolean> removed = new CompletableFuture<>();

    // Guarded by this.
    private final List<LossNotice> notices = new ArrayList<>(0);
    private Lease lease;

    /** Null below feature level 13. */
    private @Nullable SharedLease shared;

    private Link link = Link.UNKNOWN;

    /** When the last write or listing was acknowledged. An entry excludes no other writer, so a late loss is harmless. */
    private long renewedAt;

    /** Whether a handle that resumes has timed out. It counts as lost until its next renewal. */
    private boolean lapsed;

    private boolean unreportedLoss;

    /** While an update is in flight, another version may be this handle's own. */
    private boolean updating;

    /** The owner whose renewal lists this version and is still unanswered. */
    private @Nullable SharedLease listedBy;

    private boolean removing;
    private boolean lost;
    private boolean closed;

    /**
     * @param afterLoss null for a handle that gives up after a timeout. It runs under this handle's lock, so it must neither block nor
     *     take the lock of another entry
     */
    EntryHandle(
            EntryOwner owner,
            String cluster,
            String map,
            Lease lease,
            Function<V, byte[]> encoder,
            @Nullable Runnable afterLoss) {
        this.owner = owner;
        this.all = owner.all;
        this.cluster = cluster;
        this.map = map;
        this.lease = lease;
        this.leaseNanos = lease.nanos();
        this.encoder = encoder;
        this.afterLoss = afterLoss;
        this.renewedAt = all.clock.getAsLong();
    }

    /** Records an acknowledged write. */
    synchronized void written(long version, @Nullable SharedLease by) {
        lease = new Lease(lease.key(), version, lease.nanos());
        renewedAt = all.clock.getAsLong();
        listedBy = null;
        share(lost ? null : by);
        link = by == null ? Link.UNKNOWN : Link.WRITTEN;
    }

    private void share(@Nullable SharedLease next) {
        if (next == shared) {
            return;
        }
        if (next != null) {
            next.handles.incrementAndGet();
        }
        if (shared != null) {
            shared.handles.decrementAndGet();
        }
        shared = next;
        link = Link.UNKNOWN;
    }

    @Override
    public boolean isHeld() {
        EntryLeases node = all.nodes.current();
        synchronized (this) {
            return validLease(node) != null && !lapsed;
        }
    }

    /** Looks for a loss. Returns null if the entry is closed, or lost for good. */
    synchronized @Nullable Lease validLease(@Nullable EntryLeases node) {
        if (lost || closed || (shared != null && shared.isReleased())) {
            return null;
        }
        String current = clusterOf(node);
        if (isOtherCluster(current)) {
            lose("the cluster was restored or replaced");
        } else if (afterLoss == null && hasTimedOut()) {
            lose(TIMED_OUT);
        } else if (node != null && !current.isEmpty() && !updating && node.isGone(map, lease)) {
            lose(REPLACED);
        } else if (afterLoss != null) {
            boolean timedOut = hasTimedOut();
            if (timedOut && !lapsed) {
                report(TIMED_OUT);
            }
            lapsed = timedOut;
        }
        return lost ? null : lease;
    }

    /** Empty if the cluster is unknown. */
    private static String clusterOf(@Nullable EntryLeases node) {
        return node == null ? "" : node.clusterId();
    }

    private boolean isOtherCluster(String current) {
        return !current.isEmpty() && !current.equals(cluster);
    }

    private boolean hasTimedOut() {
        long now = all.clock.getAsLong();
        return now - renewedAt >= lease.nanos() && (shared == null || !shared.covers(now));
    }

    /** The time since the cluster last acknowledged this very entry, in nanoseconds. */
    synchronized long age() {
        return all.clock.getAsLong() - renewedAt;
    }

    synchronized Lease lease() {
        return lease;
    }

    synchronized boolean isLostForGood() {
        return lost;
    }

    synchronized boolean hasUnreportedLoss() {
        return unreportedLoss;
    }

    synchronized void lossReported() {
        unreportedLoss = false;
    }

    /** Whether renewals must still list this entry. */
    synchronized boolean needsListing() {
        return link != Link.CONFIRMED && !lost && !closed;
    }

    /** Chooses the owner whose next renewal lists this entry. Returns null if the cluster does not support owners. */
    synchronized @Nullable SharedLease joinOwner(EntryLeases node) {
        if (!lost && !closed) {
            share(nextOwner(node));
        }
        return shared;
    }

    /**
     * Returns whether a renewal of an owner is to list this entry, which is so unless an unanswered one does. Listing many entries again
     * would only delay the answer.
     */
    synchronized boolean startListing(SharedLease by) {
        boolean first = listedBy != by;
        listedBy = by;
        return first;
    }

    synchronized void endListing(@Nullable SharedLease by, long version) {
        if (listedBy == by && version == lease.version()) {
            listedBy = null;
        }
    }

    /** A node that has just started does not know the feature level yet. */
    private @Nullable SharedLease nextOwner(EntryLeases node) {
        return shared != null || node.supportsOwners()
                ? owner.sharedLease(map, lease.nanos(), afterLoss != null)
                : null;
    }

    /**
     * Handles the result of a renewal that has listed this entry, unless an update has made it obsolete.
     *
     * @param by the owner that renews the entry from now on, if any
     */
    synchronized void renewed(long version, boolean found, @Nullable SharedLease by, long now) {
        if (version != lease.version()) {
            return;
        }
        if (found) {
            renewedAt = now;
            if (by != null && by == shared) {
                link = Link.CONFIRMED;
            }
        } else if (!updating) {
            lose(REPLACED);
        }
    }

    private synchronized void lose(String cause) {
        if (!lost && !closed) {
            report(cause); // first, so that a failure is retried by the next check [D5]
            lost = true;
            share(null);
            owner.forget(this);
        }
    }

    private void report(String cause) {
        notices.forEach(LossNotice::start);
        if (afterLoss != null) {
            afterLoss.run();
        }
        if (!lapsed) {
            unreportedLoss = true;
            all.logLoss(map, "a held entry is lost, because " + cause);
        }
    }

    @Override
    public boolean update(V value) {
        Objects.requireNonNull(value, "value");
        updates.lock();
        try {
            return isHeld() && write(encoder.apply(value));
        } finally {
            updates.unlock();
        }
    }

    /** Like {@link #update}, but the caller must exclude concurrent calls. */
    boolean write(byte[] value) {
        return all.nodes.call(node -> write(node, value));
    }

    private boolean write(EntryLeases node, byte[] value) {
        var unused = node.awaitClusterId();
        Lease expected;
        SharedLease by;
        synchronized (this) {
            expected = validLease(node);
            if (expected == null) {
                return false;
            }
            by = nextOwner(node);
            updating = true;
        }
        try {
            long version = node.put(map, expected, value, by == null ? null : by.owner);
            if (version == 0) {
                lose(REPLACED);
                return false;
            }
            written(version, by);
            var unusedOpen = all.add(this);
            return true;
        } finally {
            synchronized (this) {
                updating = false;
            }
            removeIfClosed(Runnable::run);
        }
    }

    @Override
    public synchronized void onLost(Runnable callback) {
        LossNotice notice = new LossNotice(owner, map, Objects.requireNonNull(callback, "callback"));
        if (!closed) {
            notices.add(notice);
            if (lost) {
                notice.start();
            }
        }
    }

    @Override
    public void close() {
        boolean wasHeld = markClosed();
        removeIfClosed(Runnable::run);
        if (wasHeld) {
            await(removed, CLOSE_SECONDS);
        }
    }

    /** Closes entries, which must include all those of their owners. Each owner takes one write, and all share one timeout. */
    static void closeAll(List<? extends EntryHandle<?>> entries, long waitSeconds) {
        entries.forEach(EntryHandle::releaseOwner); // first, so that no handle takes the removal for a loss
        CompletableFuture<?>[] removals = entries.stream()
                .filter(EntryHandle::markClosed)
                .map((EntryHandle<?> entry) -> entry.removed)
                .toArray(CompletableFuture[]::new);
        entries.forEach(entry -> entry.removeIfClosed(Runnable::run));
        await(CompletableFuture.allOf(removals), waitSeconds);
    }

    private synchronized void releaseOwner() {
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

    /** Closes the handle without blocking, and leaves the removal to the periodic check. Returns whether the entry was held. */
    synchronized boolean markClosed() {
        boolean wasHeld = !lost && !closed;
        closed = true;
        notices.forEach(LossNotice::cancel);
        owner.forget(this);
        return wasHeld;
    }

    /** Starts the next attempt to remove a closed entry, unless a write is in flight or there is no node. */
    void removeIfClosed(Executor sender) {
        EntryLeases node = all.nodes.current();
        Lease last;
        SharedLease released;
        synchronized (this) {
            if (!closed
                    || updating
                    || removing
                    || removed.isDone()
                    || node == null
                    || !node.clusterId().equals(cluster)) {
                return;
            }
            removing = true;
            last = lease;
            released = shared != null && link != Link.UNKNOWN && shared.isReleased() ? shared : null;
        }
        sender.execute(() -> track(released == null ? node.remove(map, last) : released.remove(node)));
    }

    private void track(CompletableFuture<?> removal) {
        var unused = removal.whenComplete((result, error) -> {
            if (error == null) {
                removed.complete(true);
            }
            synchronized (this) {
                removing = false;
            }
        });
    }

    /** Whether the entry needs neither a renewal nor a removal any more. A removal is repeated for as long as its owner is renewed. */
    synchronized boolean isFinished() {
        boolean finished = lost || (closed && (removed.isDone() || hasEnded()));
        if (finished) {
            share(null);
        }
        return finished;
    }

    /** Whether the entry ends without a removal. */
    private boolean hasEnded() {
        if (shared == null || !shared.resumes || shared.isReleased()) {
            return hasTimedOut();
        }
        return isOtherCluster(clusterOf(all.nodes.current()));
    }

    @Override
    public String toString() {
        return "HeldEntry[" + map + "]";
    }
}
