package io.ngrid.node.osgi;

import io.ngrid.spi.Backoff;
import io.ngrid.spi.callback.TaskTimer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Schedules the delayed tasks of {@link NodeRunner} on a thread that is started on demand. Not thread-safe. */
final class RetryScheduler {
    private static final long GRACE_PERIOD_SECONDS = 10;

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private @Nullable TaskTimer executor;

    /** Runs a task after the next backoff delay. */
    void scheduleRetry(Runnable task) {
        executor().schedule(backoff.nextNanos(), task);
    }

    /** Runs a task after allowing enough time for a pending configuration to arrive. */
    void scheduleAfterGracePeriod(Runnable task) {
        executor().schedule(TimeUnit.SECONDS.toNanos(GRACE_PERIOD_SECONDS), task);
    }

    private TaskTimer executor() {
        if (executor == null) {
            executor = new TaskTimer("ngrid-attempts");
        }
        return executor;
    }

    /** Cancels pending tasks and resets the backoff. Does not interrupt a running task, which may be the caller. */
    void reset() {
        if (executor != null) {
            executor.shutdown();
            executor = null;
        }
        backoff.reset();
    }
}
