package io.ngrid.spi.held;

import io.ngrid.api.AtomicPart;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One held entry. Each of its writes requires the version that it wrote last, in the same cluster [Q52]. */
final class EntryHandle<V> implements HeldEntry<V> {
    private static final Logger LOG = LoggerFactory.getLogger(EntryHandle.class);
    private static final long CLOSE_SECONDS = 5;
    private static final String REPLACED = "it has expired, or another call has replaced or removed it";

    final String map;
    private final EntryOwner owner;
    private final HeldEntries all;
    private final String cluster;
    private final Function<V, AtomicPart.Put> encoder;
    private final Object updates = new Object();
    private final CompletableFuture<Boolean> removed = new CompletableFuture<>();

    // Guarded by this.
    private final List<LossNotice> notices = new ArrayList<>();
    private Lease lease;
    /** When the last write or renewal was acknowledged. An entry excludes no other writer, so a late loss is harmless. */
    private long renewedAt;
    /** While an update is in flight, another version may be this handle's own. */
    private boolean updating;

    private boolean removing;
    private boolean lost;
    private boolean closed;

    EntryHandle(EntryOwner owner, String cluster, String map, Lease lease, Function<V, AtomicPart.Put> encoder) {
        this.owner = owner;
        this.all = owner.all;
        this.cluster = cluster;
        this.map = map;
        this.lease = lease;
        this.encoder = encoder;
        this.renewedAt = all.clock.getAsLong();
    }

    @Override
    public boolean isHeld() {
        return validLease(all.nodes.current()) != null;
    }

    /** Looks for a loss. Returns null if the entry is lost or closed. */
    synchronized @Nullable Lease validLease(@Nullable EntryLeases node) {
        String current = node == null ? "" : node.clusterId();
        if (!current.isEmpty() && !current.equals(cluster)) {
            lose("the cluster was restored or replaced");
        } else if (age() >= lease.nanos()) {
            lose("this node could not renew it within its lease");
        } else if (node != null && !current.isEmpty() && !updating && node.isGone(map, lease)) {
            lose(REPLACED);
        }
        return lost || closed ? null : lease;
    }

    /** The time since the last renewal, in nanoseconds. */
    synchronized long age() {
        return all.clock.getAsLong() - renewedAt;
    }

    synchronized long leaseNanos() {
        return lease.nanos();
    }

    /** Handles the result of a renewal, unless an update has made it obsolete. */
    synchronized void renewed(long version, boolean found) {
        if (found) {
            renewedAt = all.clock.getAsLong();
        } else if (version == lease.version() && !updating) {
            lose(REPLACED);
        }
    }

    private synchronized void lose(String cause) {
        if (!lost && !closed) {
            notices.forEach(LossNotice::start); // first, so that a failure is retried by the next check [D5]
            lost = true;
            owner.forget(this);
            all.logLoss(map, cause);
        }
    }

    @Override
    public boolean update(V value) {
        Objects.requireNonNull(value, "value");
        synchronized (updates) {
            if (!isHeld()) {
                return false;
            }
            byte[] bytes = encoder.apply(value).value();
            return all.nodes.call(node -> update(node, bytes));
        }
    }

    private boolean update(EntryLeases node, byte[] value) {
        var unused = node.awaitClusterId();
        Lease expected;
        synchronized (this) {
            expected = validLease(node);
            if (expected == null) {
                return false;
            }
            updating = true;
        }
        try {
            long version = node.put(map, expected, value);
            synchronized (this) {
                if (version == 0) {
                    lose(REPLACED);
                    return false;
                }
                lease = new Lease(expected.key(), version, expected.nanos());
                renewedAt = all.clock.getAsLong();
                return true;
            }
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
        closeAll(List.of(this), CLOSE_SECONDS);
    }

    /** The removals share their commits, and one timeout. */
    static void closeAll(List<? extends EntryHandle<?>> entries, long waitSeconds) {
        CompletableFuture<?>[] removals =
                entries.stream().map(EntryHandle::startClosing).toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(removals).get(waitSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("held entries are removed in the background, or expire with their leases");
        }
    }

    private CompletableFuture<?> startClosing() {
        boolean wasHeld;
        synchronized (this) {
            wasHeld = !lost && !closed;
            closed = true;
            notices.forEach(LossNotice::cancel);
        }
        owner.forget(this);
        removeIfClosed(Runnable::run);
        return wasHeld ? removed : CompletableFuture.completedFuture(false);
    }

    /** Starts the next attempt to remove a closed entry, unless a write is in flight or there is no node. */
    void removeIfClosed(Executor sender) {
        EntryLeases node = all.nodes.current();
        Lease last;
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
        }
        sender.execute(() -> remove(node, last));
    }

    private void remove(EntryLeases node, Lease last) {
        var unused = node.remove(map, last).whenComplete((result, error) -> {
            if (error == null) {
                removed.complete(true);
            }
            synchronized (this) {
                removing = false;
            }
        });
    }

    /** Whether the entry needs neither a renewal nor a removal any more. */
    synchronized boolean isFinished() {
        return lost || (closed && (removed.isDone() || age() >= lease.nanos()));
    }

    @Override
    public String toString() {
        return "HeldEntry[" + map + "]";
    }
}
