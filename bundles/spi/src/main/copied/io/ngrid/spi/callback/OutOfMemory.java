package io.ngrid.spi.callback;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets a thread continue after the heap was exhausted, which the application can cause at any time [D5].
 *
 * <p>Creating a lambda allocates, and so does the first use of a string literal or a class. A step that must not be
 * lost is therefore either created in advance and passed to {@link #retry}, or written as a loop whose {@code catch}
 * block only calls {@link #backOff}.
 */
public final class OutOfMemory {
    /** Every failed allocation costs a full garbage collection. */
    static final long PAUSE_NANOS = 200_000_000L;

    /** The heap counts as available again if 4 MiB can be allocated. */
    private static final int PROBE_BLOCKS = 64;

    private static final int PROBE_BLOCK_BYTES = 64 << 10;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    /** Limits the calls of application code that fails although the heap is available. */
    private static final int MAX_CALLS = 3;

    static { // resolves the classes that these methods use, while that is possible
        boolean unused = caused(new Error());
        LockSupport.parkNanos(0);
        Thread unusedThread = Thread.currentThread();
    }

    private OutOfMemory() {}

    /** Loads this class for the caller's bundle, which would be impossible at its first use in a shortage. */
    public static void load() {}

    /**
     * Whether a failure is an {@link OutOfMemoryError} or wraps one, as the JDK does when it cannot link a lambda.
     *
     * @param failure any failure
     * @return true if a lack of memory caused it
     */
    public static boolean caused(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /**
     * Names the exhausted kind of memory, such as "Java heap space".
     *
     * @param failure a failure that a lack of memory {@linkplain #caused caused}
     * @return the message of the JVM
     */
    public static String message(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof OutOfMemoryError || cause == null
                ? String.valueOf(failure.getMessage())
                : message(cause);
    }

    /**
     * Pauses before a step is repeated, or rethrows the error if it has another cause than a lack of memory.
     *
     * @param failure what the step threw
     */
    public static void backOff(Error failure) {
        if (!caused(failure)) {
            throw failure;
        }
        pause();
    }

    /** Pauses before a step is repeated. Allocates nothing, and preserves the interrupt flag. */
    public static void pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(PAUSE_NANOS);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs a step until it no longer runs out of memory.
     *
     * @param step must be safe to repeat after a failure at any allocation
     */
    public static void retry(Runnable step) {
        while (true) {
            try {
                step.run();
                return;
            } catch (Error e) {
                backOff(e);
            }
        }
    }

    /**
     * Calls application code that ends some work, and calls it again after the shortage if it runs out of memory.
     *
     * @param call the application's code
     * @throws Exception whatever the last call threw
     */
    public static void call(ListenerThread.Call call) throws Exception {
        for (int calls = 1; ; calls++) {
            try {
                call.run();
                return;
            } catch (Error e) {
                if (calls == MAX_CALLS || !caused(e)) {
                    throw e;
                }
            }
            awaitHeap(Long.MAX_VALUE);
        }
    }

    /**
     * Waits until the heap is available.
     *
     * @param timeoutNanos the maximum wait
     */
    public static void awaitHeap(long timeoutNanos) {
        long start = System.nanoTime();
        do {
            try {
                requireHeap();
                return;
            } catch (OutOfMemoryError e) {
                pause();
            }
        } while (System.nanoTime() - start < timeoutNanos);
    }

    /** Throws an {@link OutOfMemoryError} unless the heap is available. */
    public static void requireHeap() {
        byte[][] blocks = new byte[PROBE_BLOCKS][];
        for (int i = 0; i < blocks.length; i++) {
            blocks[i] = new byte[PROBE_BLOCK_BYTES];
        }
    }
}
