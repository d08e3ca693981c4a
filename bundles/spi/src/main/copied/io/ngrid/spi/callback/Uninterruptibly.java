package io.ngrid.spi.callback;

import java.util.concurrent.TimeUnit;

/** Waits that continue after an interrupt. Each restores the interrupt flag before it returns or throws. */
public final class Uninterruptibly {
    /** An interruptible wait that may be repeated. */
    @FunctionalInterface
    public interface Wait<T> {
        /** Waits for at most {@code nanos}, which is never negative. */
        T await(long nanos) throws InterruptedException;
    }

    static { // resolves the classes that join uses, while that is possible
        join(Thread.currentThread(), 0, TimeUnit.NANOSECONDS);
    }

    private Uninterruptibly() {}

    /** Loads this class in advance, for a caller that must join a thread even while the heap is full [D5]. */
    public static void load() {}

    /**
     * Returns the result of a wait, which is repeated with the remaining time after each interrupt.
     *
     * @param deadline a value of {@link System#nanoTime}
     */
    public static <T> T until(long deadline, Wait<T> wait) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(Math.max(0, deadline - System.nanoTime()));
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for a thread to end, without a timeout. */
    public static void join(Thread thread) {
        join(thread, Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }

    /** Waits for a thread to end, and returns whether it has ended. It creates no lambda, because the heap may be full [D5]. */
    public static boolean join(Thread thread, long timeout, TimeUnit unit) {
        long deadline = System.nanoTime() + unit.toNanos(timeout);
        boolean interrupted = false;
        while (thread.isAlive() && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
