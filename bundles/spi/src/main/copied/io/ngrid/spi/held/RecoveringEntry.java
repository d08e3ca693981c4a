package io.ngrid.spi.held;

import io.ngrid.api.HeldEntry;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.api.consumer.EntryLeases.Lease;
import io.ngrid.api.consumer.EntryLeases.Stored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An entry with {@link LossPolicy#HOLD_AGAIN}. After a mere timeout, its handle resumes with the next renewal [Q55]. Otherwise this class writes the
 * entry again, and replaces the handle.
 */
final class RecoveringEntry<V> implements HeldEntry<V> {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EntryOwner owner;
    private final HeldEntries all;
    private final Function<V, byte[]> encoder;
    private final ReentrantLock updates = new ReentrantLock();

    // Guarded by this.
    private final List<Runnable> callbacks = new ArrayList<>(0);
    private final List<LossNotice> notices = new ArrayList<>(0);
    private EntryHandle<V> handle;
    private byte[] value;

    /** Whether the handle's version may have another content than {@link #value}. */
    private boolean changed;

    /** Whether an update has returned false. The entry does not count as held until that value is written. */
    private boolean deferred;

    /** The values of the writes that may have left a version which no handle knows. */
    private final List<byte[]> uncertain = new ArrayList<>(0);

    /** A map that was created again with other codecs must not get the encoded value. */
    private final @Nullable String codecs;

    private long nextAttempt = System.nanoTime();
    private boolean updating;
    private boolean rewriting;
    private boolean closed;

    /** @param lease the first write, whose result the caller must record in the {@link #handle} */
    RecoveringEntry(
            EntryOwner owner,
            EntryLeases node,
            String cluster,
            String map,
            Lease lease,
            byte[] value,
            Function<V, byte[]> encoder) {
        this.owner = owner;
        this.all = owner.all;
        this.value = value;
        this.encoder = encoder;
        this.handle = new EntryHandle<>(owner, cluster, map, lease, encoder, this::afterLoss);
        Stored stored = node.find(map, lease);
        this.codecs = stored == null ? null : stored.codecs();
    }

    private void afterLoss() {
        all.recover(this);
    }

    synchronized EntryHandle<V> handle() {
        return handle;
    }

    private Lease withVersion(long version) {
        return new Lease(handle.lease().key(), version, handle.leaseNanos);
    }

    @Override
    public synchronized boolean isHeld() {
        return handle.isHeld() && !deferred;
    }

    @Override
    public boolean update(V next) {
        Objects.requireNonNull(next, "value");
        updates.lock();
        try {
            return !isClosed() && write(encoder.apply(next));
        } finally {
            updates.unlock();
        }
    }

    private synchronized boolean isClosed() {
        return closed || owner.hasEnded();
    }

    private boolean write(byte[] next) {
        EntryHandle<V> current;
        byte[] before;
        boolean wasChanged;
        synchronized (this) {
            current = handle;
            before = value;
            wasChanged = changed;
            value = next;
            changed = true;
            if (!current.isHeld()) {
                if (!deferred) {
                    all.recover(this);
                }
                deferred = true;
                return false;
            }
            updating = true;
        }
        try {
            boolean done = current.write(next);
            synchronized (this) {
                deferred = !done;
                if (done) {
                    changed = false;
                    uncertain.clear();
                }
            }
            return done;
        } catch (RuntimeException e) {
            synchronized (this) {
                if (e instanceof NotExecutedException) {
                    value = before;
                    changed = wasChanged;
                } else {
                    addUncertain(next);
                    all.recover(this); // the value is written again, whether or not the entry is lost
                }
            }
            throw e;
        } finally {
            synchronized (this) {
                updating = false;
            }
        }
    }

    @Override
    public synchronized void onLost(Runnable callback) {
        Objects.requireNonNull(callback, "callback");
        if (!closed) {
            callbacks.add(callback);
            if (!handle.isHeld() && !handle.hasUnreportedLoss()) {
                report(callback);
            }
        }
    }

    private void report(Runnable callback) {
        LossNotice notice = new LossNotice(owner, handle.map, callback);
        notices.add(notice);
        notice.start();
    }

    /**
     * Reports the loss, and takes the next step towards holding the entry again. Runs on the timer.
     *
     * @param node null unless it can serve
     * @return whether nothing remains to be done
     */
    synchronized boolean recover(@Nullable EntryLeases node, long now) {
        if (isClosed()) {
            return true;
        }
        boolean held = handle.isHeld();
        boolean gone = handle.isLostForGood();
        if (handle.hasUnreportedLoss()) {
            notices.forEach(LossNotice::cancel);
            notices.clear();
            callbacks.forEach(this::report);
            handle.lossReported();
        }
        if (!gone && !changed) {
            return true;
        }
        if (node != null && !updating && !rewriting && now - nextAttempt >= 0) {
            nextAttempt = now + RETRY_NANOS;
            if (held) {
                all.writes.schedule(0, this::writeLatestValue);
                rewriting = true;
            } else if (gone) {
                attempt(node);
            }
        }
        return false;
    }

    /** Completes an update whose outcome is unknown, or which came while the entry was being written again. */
    private void writeLatestValue() {
        try {
            updates.lock();
            try {
                byte[] latest = unwrittenValue();
                var unused = latest != null && write(latest);
            } finally {
                updates.unlock();
            }
        } catch (RuntimeException e) {
            logFailure(e);
        } finally {
            synchronized (this) {
                rewriting = false;
            }
        }
    }

    private synchronized byte @Nullable [] unwrittenValue() {
        return changed ? value : null;
    }

    private void addUncertain(byte[] bytes) {
        if (uncertain.stream().noneMatch(known -> Arrays.equals(known, bytes))) {
            uncertain.add(bytes);
        }
    }

    /** Another handle of the same application can have the same owner, so the value is compared too. */
    private boolean isFromUncertainWrite(Stored stored) {
        return owner.hasUsed(stored.owner())
                && uncertain.stream().anyMatch(bytes -> Arrays.equals(bytes, stored.value()));
    }

    private void attempt(EntryLeases node) {
        String current = node.clusterId();
        boolean sameCluster = current.equals(handle.cluster);
        Stored stored = node.find(handle.map, sameCluster ? handle.lease() : withVersion(EntryLeases.ANY_VERSION));
        if (current.isEmpty() || stored == null || (codecs != null && !codecs.equals(stored.codecs()))) {
            return;
        }
        if (stored.version() == EntryLeases.ABSENT || isFromUncertainWrite(stored)) {
            String map = handle.map;
            Lease expected = withVersion(stored.version());
            byte[] bytes = value;
            all.writes.schedule(0, () -> rewrite(node, current, map, expected, bytes));
            rewriting = true;
        }
    }

    private void rewrite(EntryLeases node, String inCluster, String map, Lease expected, byte[] bytes) {
        SharedLease by = node.supportsOwners() ? owner.sharedLease(map, expected.nanos(), true) : null;
        CompletableFuture<Long> write;
        try {
            write = isClosed()
                    ? CompletableFuture.completedFuture(0L)
                    : node.putAsync(map, expected, bytes, by == null ? null : by.owner);
        } catch (RuntimeException e) {
            write = CompletableFuture.failedFuture(e);
        }
        var unused = write.whenComplete((version, error) -> {
            if (error == null) {
                rewritten(inCluster, version, bytes, by);
            } else {
                failed(
                        bytes,
                        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error);
            }
        });
    }

    private synchronized void rewritten(String inCluster, long version, byte[] bytes, @Nullable SharedLease by) {
        rewriting = false;
        if (version == 0) {
            return;
        }
        uncertain.clear();
        changed = !Arrays.equals(bytes, value);
        deferred = changed;
        EntryHandle<V> next = newHandle(inCluster, version);
        next.written(version, by);
        replace(next);
    }

    private synchronized void failed(byte[] bytes, Throwable error) {
        rewriting = false;
        if (!(error instanceof NotExecutedException)) {
            addUncertain(bytes);
        }
        logFailure(error);
    }

    private void logFailure(Throwable error) {
        all.logLoss(
                handle().map, "the write that holds an entry again has failed, and is retried: " + error.getMessage());
    }

    private EntryHandle<V> newHandle(String cluster, long version) {
        return new EntryHandle<>(owner, cluster, handle.map, withVersion(version), encoder, this::afterLoss);
    }

    private void replace(EntryHandle<V> next) {
        handle = next;
        if (!owner.add(next) || closed) {
            var unused = next.markClosed();
        }
    }

    @Override
    public void close() {
        EntryLeases node = all.nodes.current();
        synchronized (this) {
            closed = true;
            notices.forEach(LossNotice::cancel);
            if (node != null && !uncertain.isEmpty() && node.clusterId().equals(handle.cluster)) {
                adoptUncertainWrite(node);
            }
        }
        handle().close();
    }

    /** Lets the handle remove the version that such a write has left. */
    private void adoptUncertainWrite(EntryLeases node) {
        Stored stored = node.find(handle.map, handle.lease());
        if (stored != null && isFromUncertainWrite(stored)) {
            var unused = handle.markClosed();
            handle = newHandle(handle.cluster, stored.version());
            var unusedOpen = owner.add(handle);
        }
        uncertain.clear();
    }

    @Override
    public String toString() {
        return handle().toString();
    }
}
