package io.ngrid.replication.core;

/**
 * Slows proposals for a voter that is as fast as the writes, but stays behind within the bound of {@link LagThrottle} [R7]. That happens
 * when the writes saturate the leader's port, or disks of equal speed. A slower voter is left to that bound, and a faster one needs no help.
 *
 * <p>The speeds can only be compared while writes are not slowed, so each period of throttling is followed by a measurement.
 */
final class CatchUpThrottle {
    /** A measurement covers this multiple of its largest acknowledgement, so that one more or less does not decide it. */
    private static final int MIN_ACKS = 8;

    /** The voter is as fast as the writes if its backlog changes by at most this fraction of what it acknowledges. */
    private static final int TOLERANCE_DIVISOR = 8;

    /** The length of a period of throttling, as a multiple of the last measurement. */
    private static final int THROTTLED_MEASUREMENTS = 5;

    private final long timeoutNanos;
    private State state = State.IDLE;
    private long startNanos;
    private long startBacklog;
    private long ackedBytes;
    private int acks;
    private long largestAckBytes;
    private long lastAckNanos;
    private long limit;

    private long measuredNanos;

    /** The average time between acknowledgements in the last measurement. */
    private long ackIntervalNanos;

    /** The part of this measurement in which no entry was waiting for the quorum. */
    private long idleNanos;

    private boolean quorumBusy;
    private long observedNanos;

    /** Whether the bound has slowed the writes during this measurement. */
    private boolean reachedBound;

    /** @param timeoutNanos the timeout of {@link LagThrottle}, from which the periods derive */
    CatchUpThrottle(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        this.measuredNanos = minMeasuredNanos();
    }

    /** Begins a period in which the allowed lag shrinks from its current value. */
    void throttle(long lagBytes, long nowNanos) {
        state = State.THROTTLING;
        limit = lagBytes;
        startNanos = nowNanos;
        lastAckNanos = nowNanos;
    }

    void reset() {
        state = State.IDLE;
    }

    void onAcked(long bytes, long nowNanos) {
        ackedBytes += bytes;
        acks++;
        largestAckBytes = Math.max(largestAckBytes, bytes);
        lastAckNanos = nowNanos;
        limit -= bytes / 3;
    }

    /**
     * Updates the state.
     *
     * @param backlogBytes the committed entries that have not been sent. Those in flight do not count, because a distant voter always has some
     * @param uncommitted whether entries are waiting for the quorum
     * @param atBound whether {@link LagThrottle} slows the writes
     */
    void observe(long lagBytes, long backlogBytes, boolean uncommitted, boolean atBound, long nowNanos) {
        reachedBound |= atBound;
        idleNanos += quorumBusy ? 0 : nowNanos - observedNanos;
        quorumBusy = uncommitted;
        observedNanos = nowNanos;
        if (backlogBytes <= 0) {
            state = State.IDLE;
        } else if (state == State.IDLE || nowNanos >= deadlineNanos()) {
            measure(backlogBytes, nowNanos);
        } else if (state == State.MEASURING && isMeasured(nowNanos)) {
            measuredNanos = nowNanos - startNanos;
            ackIntervalNanos = measuredNanos / acks;
            // A disk that writes a whole window at once makes the measurement long, so the backlog is also compared
            // with a fixed time.
            boolean behind = backlogBytes > ackedBytes / 4
                    || (backlogBytes > largestAckBytes
                            && (double) backlogBytes / ackedBytes * measuredNanos >= minMeasuredNanos());
            // If the quorum is often idle, this voter is slower than the others, and its bound must absorb bursts.
            boolean saturated = idleNanos <= measuredNanos / 4;
            if (behind
                    && saturated
                    && !reachedBound
                    && Math.abs(backlogBytes - startBacklog) <= ackedBytes / TOLERANCE_DIVISOR) {
                throttle(lagBytes, nowNanos);
            } else {
                measure(backlogBytes, nowNanos);
            }
        }
    }

    private boolean isMeasured(long nowNanos) {
        return acks > 0 && ackedBytes >= MIN_ACKS * largestAckBytes && nowNanos - startNanos >= minMeasuredNanos();
    }

    private long minMeasuredNanos() {
        return 2 * timeoutNanos / 5;
    }

    private void measure(long backlogBytes, long nowNanos) {
        state = State.MEASURING;
        startNanos = nowNanos;
        startBacklog = backlogBytes;
        ackedBytes = 0;
        acks = 0;
        largestAckBytes = 0;
        reachedBound = false;
        idleNanos = 0;
    }

    /** Returns when the throttling ends. It ends early if the voter stops acknowledging. */
    long deadlineNanos() {
        return isThrottling()
                ? Math.min(
                        startNanos + THROTTLED_MEASUREMENTS * measuredNanos,
                        lastAckNanos + Math.max(timeoutNanos / 5, 3 * ackIntervalNanos))
                : Long.MAX_VALUE;
    }

    long proposalBudget(long lagBytes) {
        return isThrottling() ? Math.max(0, limit - lagBytes) : Long.MAX_VALUE;
    }

    private boolean isThrottling() {
        return state == State.THROTTLING;
    }

    private enum State {
        IDLE,
        MEASURING,
        THROTTLING
    }
}
