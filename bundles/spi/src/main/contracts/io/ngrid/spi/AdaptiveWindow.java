package io.ngrid.spi;

/**
 * Limits the bytes in flight to what completes within a target delay [R8]. Pure, and not thread-safe.
 *
 * <p>The bytes that completed while an item was in flight, divided by its latency, are a sample of the rate. A late item sets the limit from
 * that rate. A timely one only raises it, because the sender may have had too little to send.
 *
 * <p>The private constants are tuned, not derived. Each names a test that fails with another value, by default in {@code AdaptiveWindowTest}.
 */
public final class AdaptiveWindow {
    /** The queue that the target allows on each link. At 200 ms, {@code fillsALinkThatHasBecomeSlowerWithoutALongQueue} fails. */
    private static final long QUEUE_NANOS = 100_000_000;

    /** The links that a call crosses. At 1, {@code LoadTest.aFollowerKeepsADistantLeadersPortBusyWithSmallElements} fails. */
    private static final int LINKS_PER_CALL = 2;

    /**
     * The target is this multiple of the latency without a queue, plus the allowed queue. At 1, {@code laterSenderGetsAnEqualShare} fails,
     * and at 3, {@code fillsALinkThatHasBecomeSlowerWithoutALongQueue}.
     */
    private static final int BASE_LATENCIES = 2;

    /** The highest target, in election timeouts. A call on a follower takes two round trips, and waits for up to two fsyncs. */
    public static final int MAX_TARGET_TIMEOUTS = 2;

    /** A connection's window can double this often from its minimum. At 4, {@code laterSenderGetsAnEqualShare} fails. */
    private static final int DOUBLINGS = 7;

    /** Each doubling lowers the highest target by its initial value divided by this. Without that, {@code laterSenderGetsAnEqualShare} fails. */
    private static final int TARGET_STEP_DIVISOR = 20;

    /** The inverse weight of a new item in the average size. At 1, {@code smallFastItemDoesNotShrinkTheWindow} fails. */
    private static final int SIZE_SMOOTHING = 8;

    /** An item is unusually small below the average size divided by this. If none is, {@code smallFastItemDoesNotShrinkTheWindow} fails. */
    private static final int SMALL_ITEM_DIVISOR = 2;

    /** Calls that take longer than this multiple of their allowed queue may be waiting behind those of other nodes. */
    private static final int SLOW_CALL_QUEUES = 2;

    /**
     * Their window then grows only by its size divided by this in a round trip. Otherwise it takes the share of the other nodes before those
     * can react, or overshoots while one follower falls behind. At 1, {@code LoadTest.competingNodesChangeTheirSharesGradually} fails.
     */
    private static final int SLOW_GROWTH_DIVISOR = 8;

    /** A window is small up to this multiple of its minimum, or two items. At 1, the load run of seed 5000596 uses too little of its disks. */
    private static final int SMALL_WINDOW_MINIMA = 4;

    private final long minBytes;
    private final long maxBytes;
    private final long minTargetNanos;
    private final long maxTargetNanos;
    private final long slowNanos;
    private long limit;
    private long completedBytes;
    private long averageBytes;

    /** The latency without a queue. */
    private long baseNanos;

    /** Items from this mark on were sent while the window was at its minimum. */
    private long minimalFrom;

    private AdaptiveWindow(
            long minBytes, long initialBytes, long maxBytes, long minTargetNanos, long maxTargetNanos, long slowNanos) {
        this.slowNanos = slowNanos;
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
        this.minTargetNanos = minTargetNanos;
        this.maxTargetNanos = maxTargetNanos;
        this.limit = initialBytes;
    }

    /**
     * Creates the window of a connection. Its target is twice the latency without a queue, plus 100 ms.
     *
     * @param minBytes the initial and lowest limit
     * @param maxBytes the highest limit
     * @param maxTargetNanos the highest target, which is needed because the queues of other senders look like latency
     * @return the window
     */
    public static AdaptiveWindow ofConnection(long minBytes, long maxBytes, long maxTargetNanos) {
        return new AdaptiveWindow(minBytes, minBytes, maxBytes, QUEUE_NANOS, maxTargetNanos, Long.MAX_VALUE);
    }

    /**
     * Like {@link #ofConnection}, but with 200 ms, for calls. They cross two links, to the leader and on to its followers, and each needs
     * a queue to stay busy.
     *
     * @param minBytes the initial and lowest limit
     * @param maxBytes the highest limit
     * @param maxTargetNanos the highest target
     * @return the window
     */
    public static AdaptiveWindow ofCalls(long minBytes, long maxBytes, long maxTargetNanos) {
        long queueNanos = LINKS_PER_CALL * QUEUE_NANOS;
        return new AdaptiveWindow(
                minBytes, minBytes, maxBytes, queueNanos, maxTargetNanos, SLOW_CALL_QUEUES * queueNanos);
    }

    /**
     * Creates a window with a fixed target, and without bounds.
     *
     * @param initialBytes the limit before the first sample
     * @param targetNanos the target
     * @return the window
     */
    public static AdaptiveWindow withTarget(long initialBytes, long targetNanos) {
        return new AdaptiveWindow(1, initialBytes, Long.MAX_VALUE, targetNanos, targetNanos, Long.MAX_VALUE);
    }

    /**
     * The current limit. An item of any size may be sent while fewer bytes are in flight.
     *
     * @return a positive number of bytes
     */
    public long limit() {
        return limit;
    }

    /**
     * Marks the sending of an item.
     *
     * @return the argument for {@link #onCompleted}
     */
    public long mark() {
        return completedBytes;
    }

    /**
     * Adapts the limit to an item that has completed.
     *
     * @param bytes its size
     * @param mark the mark from when it was sent
     * @param latencyNanos the time since then
     */
    public void onCompleted(long bytes, long mark, long latencyNanos) {
        completedBytes += bytes;
        averageBytes += (bytes - averageBytes) / SIZE_SMOOTHING;
        if (limit > Math.max(minBytes, bytes)) {
            minimalFrom = completedBytes;
        }
        // The base rises only if this sender had no queue, or the window would grow with its own delay.
        // It ignores unusually small items, because on a slow link their latency leaves no time to transfer the others.
        if ((latencyNanos < baseNanos || mark >= minimalFrom) && bytes >= averageBytes / SMALL_ITEM_DIVISOR) {
            baseNanos = latencyNanos;
        }
        long inFlight = completedBytes - mark;
        if (latencyNanos <= minTargetNanos && limit >= 2 * inFlight) {
            return; // the common case, in which the limit can neither rise nor fall
        }
        long targetNanos = targetNanos();
        long sustainable = (long) ((double) inFlight * targetNanos / Math.max(1, latencyNanos));
        // Bursts of data or of acknowledgements overstate the rate, so the limit at most doubles in a round trip.
        // A small window leaves links idle in turn, and shares too few fsyncs, so it always grows quickly.
        boolean isSmall = limit <= Math.max(2 * bytes, SMALL_WINDOW_MINIMA * minBytes);
        long growth = latencyNanos > slowNanos && !isSmall ? bytes / SLOW_GROWTH_DIVISOR : bytes;
        long next = Math.min(sustainable, Math.min(limit + growth, 2 * inFlight));
        if (latencyNanos <= targetNanos) {
            next = Math.max(limit, next);
        } else { // the item by which a sender may exceed the limit must not keep it from falling
            next -= next * bytes / Math.max(1, inFlight);
        }
        limit = Math.max(minBytes, Math.min(next, maxBytes));
    }

    /**
     * Counts an item whose latency is meaningless towards the rate that later items measure.
     *
     * @param bytes its size
     */
    public void onUnmeasured(long bytes) {
        completedBytes += bytes;
    }

    /** Returns to the minimum, because the path of the items has changed. */
    public void restart() {
        limit = minBytes;
        minimalFrom = completedBytes;
    }

    /** The highest target falls as the window grows, so that senders that share a queue converge to equal windows. */
    private long targetNanos() {
        int doublings = Math.min(DOUBLINGS, Long.numberOfLeadingZeros(minBytes) - Long.numberOfLeadingZeros(limit));
        long highest = maxTargetNanos - maxTargetNanos / TARGET_STEP_DIVISOR * doublings;
        return Math.max(minTargetNanos, Math.min(BASE_LATENCIES * baseNanos + minTargetNanos, highest));
    }
}
