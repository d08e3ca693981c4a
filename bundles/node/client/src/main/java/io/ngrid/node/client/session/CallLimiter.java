package io.ngrid.node.client.session;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Limits the number and total size of pending calls [R7]. Blocked threads take turns by their queue or map, and are admitted
 * in FIFO order within it, so that many callers of one queue delay others by only one call.
 */
final class CallLimiter {
    private final ReentrantLock lock;
    private final Map<String, ArrayDeque<Condition>> waiters = new LinkedHashMap<>();
    private final int maxCalls;
    private final LongSupplier maxBytes;
    private final boolean lastMayExceed;
    private int calls;
    private long bytes;

    CallLimiter(int maxCalls, long maxBytes) {
        this(maxCalls, () -> maxBytes, false, new ReentrantLock());
    }

    /** Blocked threads see a change of the byte limit only when capacity is released, or after {@link #onLimitRaised}. */
    CallLimiter(int maxCalls, LongSupplier maxBytes, boolean lastMayExceed, ReentrantLock lock) {
        this.lastMayExceed = lastMayExceed;
        this.lock = lock;
        this.maxCalls = maxCalls;
        this.maxBytes = maxBytes;
    }

    /**
     * Acquires capacity for a call. A call that exceeds the byte limit is admitted when no other is pending.
     *
     * @param target the name of its queue or map
     * @param waitNanos how long to block; 0 to fail immediately
     * @param interruptible if false, an interrupt does not end the wait, and the interrupt flag is preserved
     * @return false on timeout
     */
    boolean acquire(long size, String target, long waitNanos, boolean interruptible) throws InterruptedException {
        boolean interrupted = false;
        lock.lock();
        try {
            if (tryAcquire(size)) {
                return true;
            }
            if (waitNanos <= 0) {
                return false;
            }
            Condition waiter = lock.newCondition();

            try {
                waiters.computeIfAbsent(target, key -> new ArrayDeque<>()).add(waiter);
                long remaining = waitNanos;
                while (next() != waiter || !hasCapacity(size)) {
                    if (remaining <= 0) {
                        return false;
                    }
                    long before = System.nanoTime();
                    try {
                        remaining = waiter.awaitNanos(remaining);
                    } catch (InterruptedException e) {
                        if (interruptible) {
                            throw e;
                        }
                        interrupted = true;
                        remaining -= System.nanoTime() - before;
                    }
                }
                add(size);
                return true;
            } finally {
                leave(target, waiter);
                signalNext();
            }
        } finally {
            lock.unlock();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Acquires capacity if that is possible without waiting. */
    boolean tryAcquire(long size) {
        lock.lock();
        try {
            boolean fits = waiters.isEmpty() && hasCapacity(size);
            if (fits) {
                add(size);
            }
            return fits;
        } finally {
            lock.unlock();
        }
    }

    void release(long size) {
        lock.lock();
        try {
            calls--;
            bytes -= size;
            if (calls < 0 || bytes < 0) {
                throw new IllegalStateException("released more than acquired: calls=" + calls + ", bytes=" + bytes);
            }
            signalNext();
        } finally {
            lock.unlock();
        }
    }

    void onLimitRaised() {
        lock.lock();
        try {
            signalNext();
        } finally {
            lock.unlock();
        }
    }

    /** Whether at most half of each limit is in use. */
    boolean isHalfEmpty() {
        lock.lock();
        try {
            return waiters.isEmpty() && calls <= maxCalls / 2 && bytes <= maxBytes.getAsLong() / 2;
        } finally {
            lock.unlock();
        }
    }

    /** The total size of the pending calls. */
    long bytes() {
        lock.lock();
        try {
            return bytes;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasCapacity(long size) {
        return calls == 0 || (calls < maxCalls && bytes + (lastMayExceed ? 1 : size) <= maxBytes.getAsLong());
    }

    private void add(long size) {
        calls++;
        bytes += size;
    }

    /** Removes a waiter. If it was the next one, the other waiters of its target move to the back. */
    private void leave(String target, Condition waiter) {
        boolean wasNext = next() == waiter;
        ArrayDeque<Condition> own = waiters.get(target);
        if (own != null) {
            own.remove(waiter);
            if (own.isEmpty()) {
                waiters.remove(target);
            } else if (wasNext) {
                waiters.put(target, waiters.remove(target));
            }
        }
    }

    private @Nullable Condition next() {
        return waiters.isEmpty() ? null : waiters.values().iterator().next().peek();
    }

    private void signalNext() {
        Condition next = next();
        if (next != null) {
            next.signal();
        }
    }
}
