package io.ngrid.node.client.session;

import io.ngrid.spi.AdaptiveWindow;

/**
 * Limits the writes or the reads that a proxy has in flight to what the cluster answers promptly, and estimates the response time [R8]. A call
 * counts with its request and its expected answer. Event loop only; no method allocates [D5].
 *
 * <p>The constants are tuned, not derived. Each names a test that fails with another value, if one is known.
 */
final class CallWindow {
    /** The expected answer before any is measured. At 0, {@code FlowControlTest.writeDoesNotOvertakeReadsThatWaitForTheirWindow} fails. */
    private static final long INITIAL_ANSWER_BYTES = 4 << 10;

    /** The inverse weight of a new answer in the moving average. */
    private static final int ANSWER_SMOOTHING = 8;

    /**
     * The response time from which batches are limited. Without that limit,
     * {@code LoadTest.aFollowerKeepsADistantLeadersPortBusyWithSmallElements} fails.
     */
    private static final long SLOW_NANOS = 100_000_000;

    /** A limited batch is the window divided by this, but at least {@link #MIN_BATCH_BYTES}. */
    private static final int BATCHES_PER_WINDOW = 4;

    private static final long MIN_BATCH_BYTES = 32 << 10;

    /** The response times that a queued call must have left. At 1, {@code FlowControlTest.callsThatWouldTimeOutInFlightAreNotSent} fails. */
    private static final int RESERVED_RESPONSE_TIMES = 2;

    /**
     * The further response times that it must have left, up to the bound below. At 0,
     * {@code LoadTest.callersThatCannotBlockGetDefiniteResults} fails.
     */
    private static final int JITTER_RESPONSE_TIMES = 3;

    /**
     * The bound is the call's timeout divided by this, but at least {@link #MIN_JITTER_BOUND_NANOS}. Competing senders of large elements delay
     * a call by more than a second. With only that second, the load run of seed 7500004 has an unknown outcome.
     */
    private static final int JITTER_TIMEOUT_DIVISOR = 5;

    private static final long MIN_JITTER_BOUND_NANOS = 1_000_000_000;

    /**
     * A call is early while it has its timeout divided by this left. It needs less reserve. If every call is early,
     * {@code FlowControlTest.callsThatWouldTimeOutInFlightAreNotSent} fails.
     */
    private static final int EARLY_TIMEOUT_DIVISOR = 2;

    /** An early call needs one response time, and a margin of that time divided by this. */
    private static final int EARLY_MARGIN_DIVISOR = 4;

    /** A call is fresh until it has waited for its timeout divided by this. A fresh call needs no reserve. */
    private static final int FRESH_TIMEOUT_DIVISOR = 10;

    private final AdaptiveWindow window;
    private long chargedBytes;
    private long answerBytes = INITIAL_ANSWER_BYTES;

    /** A round ends with the first response to a call that was sent within it. */
    private long roundMark;

    private long roundNanos;

    /** The longest response time of each of the last rounds. A single stall affects at most two of them. */
    private final long[] recentNanos = new long[3];

    private int round;

    CallWindow(FlowLimits flow, long maxBytes) {
        window = AdaptiveWindow.ofCalls(flow.minWindowBytes(), maxBytes, flow.maxWindowNanos());
    }

    /** The bytes that may still be sent. The last call may exceed them. */
    long room() {
        return window.limit() - chargedBytes;
    }

    /** The largest batch. A window that travels as one batch would leave each slow link idle while it crosses the next one. */
    long batchBytes() {
        return responseNanos() < SLOW_NANOS
                ? Long.MAX_VALUE
                : Math.max(MIN_BATCH_BYTES, window.limit() / BATCHES_PER_WINDOW);
    }

    /** The bytes that may be pending if the last call is to be sent within a time. */
    long bytesSentWithin(long nanos) {
        return (long) (window.limit() * (1 + (double) nanos / Math.max(1, responseNanos())));
    }

    /** The moving average of the answers whose size cannot be predicted. */
    long expectedAnswerBytes() {
        return answerBytes;
    }

    /** The round trips that some calls need, if each has the expected answer. */
    double roundsFor(int calls) {
        return calls * Math.min(1, (double) answerBytes / window.limit());
    }

    void recordAnswer(long bytes) {
        answerBytes += (bytes - answerBytes) / ANSWER_SMOOTHING;
    }

    void charge(PendingCall<?> call, long expectedAnswerBytes, long now) {
        call.chargedBytes = call.bytes() + expectedAnswerBytes;
        call.windowMark = window.mark();
        call.sentNanos = now;
        chargedBytes += call.chargedBytes;
    }

    void release(PendingCall<?> call) {
        chargedBytes -= call.chargedBytes;
    }

    void restart() {
        window.restart();
    }

    void releaseAll() {
        chargedBytes = 0;
    }

    /** Measures a call. One that was resent must not be passed, because its latency includes an outage or a backoff. */
    void onAnswered(PendingCall<?> call, long now) {
        long latencyNanos = now - call.sentNanos;
        window.onCompleted(call.chargedBytes, call.windowMark, latencyNanos);
        roundNanos = Math.max(roundNanos, latencyNanos);
        // A renewal does not wait for room, so its latency can be much lower than that of queued calls.
        if (call.windowMark >= roundMark && !(call instanceof PendingWrite write && write.renews)) {
            round = (round + 1) % recentNanos.length;
            recentNanos[round] = roundNanos;
            roundNanos = 0;
            roundMark = window.mark();
        }
    }

    /** The response time that all recent rounds have reached. */
    long responseNanos() {
        return Math.min(recentNanos[0], Math.min(recentNanos[1], recentNanos[2]));
    }

    /**
     * Whether a queued call would probably time out in flight, which would waste the work and leave its outcome unknown. A call that has hardly
     * waited is always sent, so that the estimate follows a cluster that has become faster.
     */
    boolean isTooLate(PendingCall<?> call, long now) {
        long expected = responseNanos();
        long left = call.deadline - now;
        long jitter = Math.min(
                JITTER_RESPONSE_TIMES * expected,
                Math.max(MIN_JITTER_BOUND_NANOS, call.timeoutNanos / JITTER_TIMEOUT_DIVISOR));
        boolean hasReserve = left >= RESERVED_RESPONSE_TIMES * expected + jitter;
        boolean isEarlyEnough =
                left >= call.timeoutNanos / EARLY_TIMEOUT_DIVISOR && left >= expected + expected / EARLY_MARGIN_DIVISOR;
        boolean isFresh = left >= call.timeoutNanos - call.timeoutNanos / FRESH_TIMEOUT_DIVISOR;
        return !hasReserve && !isEarlyEnough && !isFresh;
    }
}
