package io.ngrid.node.client.lock;

import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.lock.Locks;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets threads wait for a lock by watching the local replica, so that they write nothing while its holder renews it.
 * The replica is only a hint for when to try again. Thread-safe.
 */
final class LockWaiters {
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private volatile Locks replica = Locks.NONE;

    private static final class Waiter {
        final Thread thread = Thread.currentThread();
        final String lock;
        volatile @Nullable LockState seen;

        volatile long awaitedToken;

        Waiter(String lock) {
            this.lock = lock;
        }

        boolean hasNews(Locks locks) {
            LockState current = locks.get(lock);
            if (awaitedToken == 0) {
                return !Objects.equals(current, seen);
            }
            return locks.lastToken() >= awaitedToken
                    && (current == null || current.token() != awaitedToken || current.isReleased());
        }
    }

    /** Wakes the waiters whose lock has changed. Does not block. */
    void changed(Locks locks) {
        replica = locks;
        for (Waiter waiter : waiters) {
            if (waiter.hasNews(locks)) {
                LockSupport.unpark(waiter.thread);
            }
        }
    }

    /** Whether the replica shows that an operator has broken this acquisition. */
    boolean isBroken(String lock, long token) {
        LockState current = replica.get(lock);
        return current != null && current.token() == token && current.broken();
    }

    /** Makes all waiters check whether they are cancelled. */
    void wakeAll() {
        waiters.forEach(waiter -> LockSupport.unpark(waiter.thread));
    }

    /** Waits until the replica shows the end of an acquisition, until a condition holds, or until the deadline or an interrupt. */
    void awaitEnd(String lock, long token, long deadline, BooleanSupplier done) {
        Waiter waiter = new Waiter(lock);
        waiter.awaitedToken = token;
        waiters.add(waiter);
        try {
            while (!waiter.hasNews(replica)
                    && !done.getAsBoolean()
                    && deadline - System.nanoTime() > 0
                    && !waiter.thread.isInterrupted()) {
                LockSupport.parkNanos(this, deadline - System.nanoTime());
            }
        } finally {
            waiters.remove(waiter);
        }
    }

    @Nullable
    LockState current(String lock) {
        return replica.get(lock);
    }

    /**
     * Waits until a lock is probably free.
     *
     * @param remainingNanos the rest of the holder's lease, according to the cluster
     * @param pauseNanos how long to wait if the replica shows no holder: it may lag, or the lock may be free already
     * @param worthTrying whether a state of the lock ends the wait
     */
    void await(
            String lock,
            Predicate<LockState> worthTrying,
            long remainingNanos,
            long pauseNanos,
            long deadline,
            BooleanSupplier cancelled)
            throws InterruptedException {
        Waiter waiter = new Waiter(lock);
        waiters.add(waiter);
        try {
            LockState seen = replica.get(lock);
            long limit = seen == null ? pauseNanos : seen.isReleased() ? LockQueue.RESERVATION_NANOS : remainingNanos;
            long due = Waits.deadline(Math.min(remainingNanos, limit));
            while (!cancelled.getAsBoolean()) {
                waiter.seen = seen;
                LockState current = replica.get(lock);
                long now = System.nanoTime();
                long nanos = Math.min(due - now, deadline - now);
                if (Thread.interrupted()) {
                    throw new InterruptedException("interrupted while waiting for lock " + lock);
                } else if (deadline - now <= 0 || (current == null ? seen != null : worthTrying.test(current))) {
                    return;
                } else if (current != null && !current.equals(seen)) {
                    if (seen == null || current.token() != seen.token() || current.deadline() != seen.deadline()) {
                        // A break or a new waiter changes the lock too, but starts no lease.
                        due = now + (current.isReleased() ? LockQueue.RESERVATION_NANOS : current.leaseNanos());
                    }
                    seen = current;
                } else if (nanos <= 0) {
                    return;
                } else {
                    LockSupport.parkNanos(this, nanos);
                }
            }
        } finally {
            waiters.remove(waiter);
        }
    }
}
