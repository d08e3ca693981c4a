package io.ngrid.node.client.lock;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Bounded waits. */
final class Waits {
    static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Long enough to mean "no limit", and short enough for differences of deadlines not to overflow. */
    static final long FOREVER = Long.MAX_VALUE / 4;

    private Waits() {}

    static long deadline(long nanos) {
        return System.nanoTime() + Math.clamp(nanos, 0, FOREVER);
    }

    /** Waits for a future to complete in any way. */
    static boolean done(Future<?> future, long nanos) throws InterruptedException {
        try {
            future.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }
}
