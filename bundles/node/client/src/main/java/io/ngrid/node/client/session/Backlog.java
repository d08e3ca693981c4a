package io.ngrid.node.client.session;

import io.ngrid.spi.AdaptiveWindow;

/** Derives from the drain rate how many bytes of calls a node should have pending [R8]. Event loop only, except for {@link #limit}. */
final class Backlog {
    /** Seven nodes with ports of 10 Mbit/s replicate this within half of the default timeout. */
    private static final long INITIAL_BYTES = 1 << 20;

    private final AdaptiveWindow window;
    private final boolean enabled;
    private volatile long limit = Long.MAX_VALUE;

    Backlog(FlowLimits flow) {
        window = AdaptiveWindow.withTarget(INITIAL_BYTES, flow.backlogNanos());
        enabled = flow.backlogNanos() > 0;
    }

    /** The time for which a caller was blocked does not count, because a lower limit would not shorten it. */
    void onSubmitted(PendingCall<?> call, long now) {
        call.backlogMark = window.mark();
        call.submittedNanos = now;
    }

    void onSucceeded(PendingCall<?> call, long now) {
        if (call.inBacklog && !(call instanceof PendingWrite write && write.waitedBefore)) {
            window.onCompleted(call.weight, call.backlogMark, now - call.submittedNanos);
        }
    }

    /** Without a leader there is no rate, and an application that is starting must not be blocked. */
    void publish(boolean hasLeader) {
        long next = enabled && hasLeader ? window.limit() : Long.MAX_VALUE;
        if (limit != next) {
            limit = next;
        }
    }

    long limit() {
        return limit;
    }
}
