package io.ngrid.node.client.session;

import org.jspecify.annotations.Nullable;

/** Measures how long automatic renewals take while this node has a leader, timing one at a time [R8]. Event loop only. */
final class RenewalDelay {
    private static final long MEMORY_NANOS = 30_000_000_000L;

    private @Nullable PendingCall<?> timed;
    private long longestNanos;
    private long measuredNanos;

    void onSubmitted(PendingWrite renewal) {
        timed = timed == null ? renewal : timed;
    }

    void onFinished(PendingCall<?> call, long now) {
        if (call == timed) {
            timed = null;
            if (now - call.startNanos >= nanos(now)) {
                longestNanos = now - call.startNanos;
                measuredNanos = now;
            }
        }
    }

    /** The time of an outage is not a delay by load. */
    void onLeaderChange() {
        timed = null;
    }

    long nanos(long now) {
        return Math.max(
                now - measuredNanos < MEMORY_NANOS ? longestNanos : 0, timed == null ? 0 : now - timed.startNanos);
    }
}
