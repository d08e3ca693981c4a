package io.ngrid.node.client.session;

import io.ngrid.spi.AdaptiveWindow;

/** Derives from the drain rate how many bytes of calls a node should have pending [R8]. Event loop only, except for {@link #limit}. */
final class Backlog {
    /** Seven nodes with ports of 10 Mbit/s replicate this within half of the default timeout. */
    private static final long INITIAL_BYTES = 1 << 20;

    /** After this time without a late call, a burst of the initial size is admitted again. */
    private static final long RECOVERY_NANOS = 10_000_000_000L;

    /** The longest wait that the current window may predict, as a multiple of the target. */
    private static final int MAX_TARGETS = 4;

    private static final int SMOOTHING = 8;

    final BacklogLimit limit = new BacklogLimit();

    private final AdaptiveWindow window;

    private final long minWindowBytes;

    // The moving averages of what a call counts here, and of what it counts in its window, which includes its answer.
    private double callBytes = 1;
    private double chargedBytes = 1;

    private final long targetNanos;
    private long lastLateNanos;
    private boolean congested;

    /** The measured drain rate is several round trips old when the window of the calls in flight shrinks. */
    private long maxBytes = Long.MAX_VALUE;

    private long lastIdOfOutage;

    Backlog(FlowLimits flow) {
        window = AdaptiveWindow.withTarget(INITIAL_BYTES, flow.backlogNanos());
        minWindowBytes = flow.minWindowBytes();
        targetNanos = flow.backlogNanos();
    }

    /** The time for which a caller was blocked does not count, because a lower limit would not shorten it. */
    void onSubmitted(PendingCall<?> call, long now) {
        call.backlogMark = window.mark();
        call.submittedNanos = now;
    }

    /** The calls up to an ID may have waited for a leader or a session, which says nothing about the drain rate. */
    void onOutageEnded(long lastId) {
        lastIdOfOutage = lastId;
    }

    void onSucceeded(PendingCall<?> call, CallWindow flow, long now) {
        if (targetNanos == 0 || !call.inBacklog || (call instanceof PendingWrite write && write.waitedBefore)) {
            return;
        }
        if (call.id <= lastIdOfOutage) {
            window.onUnmeasured(call.weight);
            return;
        }
        if (call.sentNanos - call.submittedNanos > targetNanos) {
            congested = true;
            lastLateNanos = now;
        }
        callBytes += (call.weight - callBytes) / SMOOTHING;
        chargedBytes += (call.chargedBytes - chargedBytes) / SMOOTHING;
        maxBytes = flow.bytesSentWithin(MAX_TARGETS * targetNanos);
        congested &= now - lastLateNanos < RECOVERY_NANOS;
        // The target is in addition to the time in flight, which a shorter backlog would not reduce.
        double lateness = (double) (now - call.submittedNanos) / (now - call.sentNanos + targetNanos);
        window.onCompleted(call.weight, call.backlogMark, (long) (lateness * targetNanos));
    }

    /** A backlog that fits into the smallest window is not the cause of a wait, so a lower limit would only fail calls. */
    private long minBytes() {
        return (long) (minWindowBytes * Math.min(1, callBytes / chargedBytes));
    }

    /** Without a leader and a quorum there is no rate, and an application must not be blocked while it starts or during an outage. */
    void publish(boolean inService) {
        limit.set(
                targetNanos > 0 && inService
                        ? Math.min(maxBytes, Math.max(window.limit(), congested ? minBytes() : INITIAL_BYTES))
                        : Long.MAX_VALUE);
    }
}
