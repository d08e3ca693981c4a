package io.ngrid.services;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs the calls that create declared queues and maps. They block on the cluster, so they have a dedicated thread. */
final class ProposalExecutor implements AutoCloseable {
    private static final long RETRY_SECONDS = 1;
    private static final long RECHECK_SECONDS = 30;

    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "ngrid-services-proposals");
        thread.setDaemon(true);
        return thread;
    });

    ProposalExecutor() {
        executor.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after shutdown
    }

    void submit(Runnable proposal) {
        executor.execute(proposal);
    }

    void scheduleRetry(Runnable task) {
        executor.schedule(task, RETRY_SECONDS, TimeUnit.SECONDS);
    }

    /** Schedules a recheck of a condition that can persist for the duration of an upgrade. */
    void scheduleRecheck(Runnable task) {
        executor.schedule(task, RECHECK_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
