package io.ngrid.spi.callback;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Replaces {@link Object#wait} for the threads of applications. On JDK 21 to 23, a virtual thread that waits in a monitor pins its carrier.
 * The state stays guarded by its monitor: a condition enters it briefly, and the waiting thread must not hold it. Thread-safe.
 */
public final class Waiters {
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /**
     * Waits until a condition holds.
     *
     * @param condition is evaluated immediately, and after each signal
     * @param timeoutNanos the longest wait
     * @return false on timeout
     * @throws InterruptedException if the thread is interrupted before the condition holds
     */
    public boolean await(BooleanSupplier condition, long timeoutNanos) throws InterruptedException {
        long start = System.nanoTime();
        threads.add(Thread.currentThread());
        try {
            while (!condition.getAsBoolean()) {
                long elapsed = System.nanoTime() - start;
                if (elapsed >= timeoutNanos) {
                    return false;
                }
                LockSupport.parkNanos(this, timeoutNanos - elapsed);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            return true;
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    /** Makes all waiting threads evaluate their conditions again. */
    public void signalAll() {
        if (!threads.isEmpty()) {
            threads.forEach(LockSupport::unpark);
        }
    }
}
