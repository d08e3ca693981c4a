package io.ngrid.services;

import io.ngrid.spi.callback.TaskTimer;
import java.util.concurrent.TimeUnit;

/** Runs the calls that create declared queues, topics and maps. They block on the cluster, so they have a dedicated thread. */
final class ProposalExecutor implements AutoCloseable {
    private static final long RETRY_SECONDS = 1;
    private static final long RECHECK_SECONDS = 30;

    private final TaskTimer executor = new TaskTimer("ngrid-services-proposals");

    void submit(Runnable proposal) {
        executor.schedule(0, proposal);
    }

    void scheduleRetry(Runnable task) {
        executor.schedule(TimeUnit.SECONDS.toNanos(RETRY_SECONDS), task);
    }

    /** Schedules a recheck of a condition that can persist for the duration of an upgrade. */
    void scheduleRecheck(Runnable task) {
        executor.schedule(TimeUnit.SECONDS.toNanos(RECHECK_SECONDS), task);
    }

    @Override
    public void close() {
        executor.close();
    }
}
