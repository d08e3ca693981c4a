package io.ngrid.node.client.session;

import io.ngrid.spi.AdaptiveWindow;

/**
 * Limits the writes or the reads that a proxy has in flight to what the cluster answers promptly, and estimates the response time [R8]. A call
 * counts with its request and its expected answer. Event loop only; no method allocates [D5].
 */
final class CallWindow {
    private static final long INITIAL_ANSWER_BYTES = 4 << 10;
    private static final int ANSWER_SMOOTHING = 8;
    private static final long MAX_JITTER_NANOS = 1_000_000_000;
    private static final long SLOW_NANOS = 100_000_000;
    private static final long MIN_BATCH_BYTES = 32 << 10;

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
        return responseNanos() < SLOW_NANOS ? Long.MAX_VALUE : Math.max(MIN_BATCH_BYTES, window.limit() / 4);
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
        long needed = 2 * expected + Math.min(3 * expected, MAX_JITTER_NANOS);
        long left = call.deadline - now;
        return left < needed
                && left < Math.max(call.timeoutNanos / 2, expected + expected / 4)
                && left < call.timeoutNanos - call.timeoutNanos / 10;
    }
}
