package io.ngrid.spi.held;

import io.ngrid.runtime.EntryLeases;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The local side of one replicated owner [Q55]. Once it has timed out, it is never renewed again, so that the entries of its lost handles expire.
 * The exception is the owner of entries that are {@linkplain #resumes held again}. It has no clock, so that the simulator can use it. Thread-safe.
 */
public final class SharedLease implements EntryState.Owner {
    final EntryLeases.Owner owner;

    /** Whether all its handles continue after a timeout, so that one renewal holds all their entries again. */
    private final boolean resumes;

    /** The number of unfinished handles that refer to it. */
    final AtomicInteger handles = new AtomicInteger();

    private final Consumer<SharedLease> onDrop;

    // Guarded by this.
    private long renewedAt;
    private boolean acknowledged;
    private boolean lapsed;
    private boolean timedOut;
    private boolean released;
    private @Nullable CompletableFuture<?> removal;

    /** @param onDrop runs when it is no longer renewed */
    public SharedLease(EntryLeases.Owner owner, boolean resumes, long now, Consumer<SharedLease> onDrop) {
        this.onDrop = onDrop;
        this.owner = owner;
        this.resumes = resumes;
        this.renewedAt = now;
    }

    void drop() {
        onDrop.accept(this);
    }

    synchronized long age(long now) {
        return now - renewedAt;
    }

    /** Whether it must never be renewed again. */
    public synchronized boolean hasTimedOut(long now) {
        timedOut |= !resumes && age(now) >= owner.leaseNanos();
        return timedOut;
    }

    /** Whether a handle is still valid although its own lease has ended. If not, this lease ends too, because it may include that entry. */
    @Override
    public synchronized boolean covers(long now) {
        timedOut |= !resumes && !acknowledged;
        return !hasTimedOut(now) && acknowledged && age(now) < owner.leaseNanos();
    }

    /** Whether a whole lease has passed without an acknowledgement, and this is the first call since then. */
    synchronized boolean hasJustLapsed(long now) {
        boolean before = lapsed;
        lapsed = age(now) >= owner.leaseNanos();
        return lapsed && !before;
    }

    /** Records an acknowledgement, and returns whether it came in time. */
    public synchronized boolean renewed(long now) {
        if (hasTimedOut(now)) {
            return false;
        }
        renewedAt = now - renewedAt > 0 ? now : renewedAt;
        acknowledged = true;
        return true;
    }

    /** Records that its application has ended. */
    public synchronized void release() {
        released = true;
    }

    @Override
    public synchronized boolean isReleased() {
        return released;
    }

    /** Removes all entries with one write, which the handles share. */
    CompletableFuture<?> remove(EntryLeases node, String map) {
        CompletableFuture<?> last;
        synchronized (this) {
            last = removal;
        }
        if (last == null || last.isCompletedExceptionally()) {
            last = node.release(map, owner.id()); // outside the lock, because it can block; a duplicate is harmless
            synchronized (this) {
                removal = last;
            }
        }
        return last;
    }
}
