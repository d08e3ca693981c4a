package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.LimitedPrefetch;

/**
 * Sizes a prefetch buffer to the elements that its workers will start within {@link #HORIZON_NANOS}. An element is the input of
 * one call here, and so can be a batch.
 */
final class AutoPrefetch {
    static final long HORIZON_NANOS = LimitedPrefetch.HORIZON_NANOS;

    /** The encoded size of a full buffer. One receive can exceed it, because sizes are known only afterwards. */
    static final long MAX_BYTES = 16 << 20;

    private static final double SIZE_DECAY_PER_ELEMENT = 0.99;

    private final int concurrency;
    private final int max;

    /**
     * A moving count of the elements that the workers finish in one horizon of work. It grows by at most one per element,
     * so a few fast elements among slow ones cannot claim a backlog. Idle time does not change it.
     */
    private double finishedPerHorizon;

    /** Rises at once and falls gradually, so that a small element among large ones does not permit a full receive. */
    private double bytesPerElement;

    private long added;
    private long addedAtLastCheck;
    private long addedAtCheckBeforeLast;
    private long lastCheckNanos;

    AutoPrefetch(int concurrency, int max, long nowNanos) {
        this.concurrency = concurrency;
        this.max = max;
        this.lastCheckNanos = nowNanos;
    }

    /** The number of elements to buffer. The running ones count against the horizon, so slow workers buffer none. */
    int limit() {
        long fittingInMemory = (long) (MAX_BYTES / Math.max(1, bytesPerElement));
        return (int) Math.min(fittingInMemory, Math.max(0, Math.round(finishedPerHorizon) - concurrency));
    }

    /** Records the time for which an element has occupied a worker. */
    void finished(long nanos) {
        double retained = Math.max(0, 1 - (double) nanos / (HORIZON_NANOS * concurrency));
        finishedPerHorizon = Math.min(finishedPerHorizon * retained + 1, max + concurrency);
    }

    /** Records an element that has entered the buffer, and its encoded size. */
    void added(long bytes) {
        added++;
        bytesPerElement = Math.max((double) bytes, bytesPerElement * SIZE_DECAY_PER_ELEMENT);
    }

    /**
     * Returns whether the oldest buffered element has waited for two horizons, and if so discards the estimate. To be
     * called once per horizon. Counting checks saves a timestamp per element, and a JVM pause counts as only one.
     */
    boolean checkOverdue(int buffered, long nowNanos) {
        if (nowNanos - lastCheckNanos < HORIZON_NANOS) {
            return false;
        }
        boolean overdue = added - buffered < addedAtCheckBeforeLast;
        addedAtCheckBeforeLast = addedAtLastCheck;
        addedAtLastCheck = added;
        lastCheckNanos = nowNanos;
        if (overdue) {
            finishedPerHorizon = 0;
        }
        return overdue;
    }
}
