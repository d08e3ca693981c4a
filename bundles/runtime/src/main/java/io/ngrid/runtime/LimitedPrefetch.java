package io.ngrid.runtime;

/**
 * Bounds the prefetch of one consumer of a queue that limits its deliveries. A prefetched element has used a grant and is in flight, so it
 * would keep other consumers idle, and would start later than the rate intends. Reads no clock and is not thread-safe.
 *
 * @since 1.11
 */
public final class LimitedPrefetch {
    /** The limit of a queue that matters for prefetch. */
    public enum Limit {
        /** The queue has neither limit. */
        NONE,
        /** The queue has only {@code in.flight.max}. */
        IN_FLIGHT,
        /** The queue has only {@code delivery.rate}. */
        RATE,
        /** The queue has both limits, or is fair. */
        BOTH
    }

    /** A consumer prefetches the elements that it will start within this time. */
    public static final long HORIZON_NANOS = 100_000_000;

    private Limit limit = Limit.NONE;

    /** A moving count of the elements that the consumer has finished in one horizon, which is its share of the rate. */
    private double share;

    private long lastNanos;

    /** Creates the bound for a queue without limits. */
    public LimitedPrefetch() {}

    /**
     * Sets the queue's current limit.
     *
     * @param current the limit
     * @return whether a queue without limits has gained {@code in.flight.max}, so that the consumer must release what it has prefetched
     */
    public boolean set(Limit current) {
        boolean isNew = limit == Limit.NONE && current == Limit.IN_FLIGHT;
        limit = current;
        return isNew;
    }

    /**
     * Counts an element that the application has finished.
     *
     * @param nowNanos a monotonic time
     */
    public void finished(long nowNanos) {
        if (limit == Limit.RATE || limit == Limit.BOTH) {
            share = shareAt(nowNanos) + 1;
            lastNanos = nowNanos;
        }
    }

    /**
     * Returns the most elements that may wait for the application, unless {@link #forbidsPrefetch} applies.
     *
     * @param nowNanos a monotonic time
     * @return at least 1; {@link Integer#MAX_VALUE} without a limit
     */
    public int max(long nowNanos) {
        return switch (limit) {
            case NONE -> Integer.MAX_VALUE;
            case IN_FLIGHT -> 1;
            case RATE, BOTH -> Math.max(1, (int) shareAt(nowNanos));
        };
    }

    /**
     * Returns whether the queue has a limit.
     *
     * @return false if {@link #max} is unbounded
     */
    public boolean isLimited() {
        return limit != Limit.NONE;
    }

    /**
     * Returns whether a consumer that knows when its application is busy must prefetch nothing.
     *
     * @return true if the queue has {@code in.flight.max} or is fair, where each prefetched element would keep another handler idle
     * @since 1.12
     */
    public boolean forbidsPrefetch() {
        return limit == Limit.IN_FLIGHT || limit == Limit.BOTH;
    }

    private double shareAt(long nowNanos) {
        return share == 0 ? 0 : share * Math.exp(-Math.max(0, nowNanos - lastNanos) / (double) HORIZON_NANOS);
    }
}
