package io.ngrid.node.client.session;

/**
 * Batches the calls of threads that call in a tight loop. While calls are in flight, a new call of such a thread is
 * held, first until they complete and then until their threads have called again. One message, one entry and one fsync
 * then serve all threads, instead of two alternating halves. A call of any other thread is sent immediately, together
 * with all held calls. Event loop only.
 *
 * <p>A call that {@linkplain PendingCall#joinsNext joins the next one} counts as a part of that call, and is held until
 * it arrives.
 */
final class CallBatcher {
    /** With this many calls, every message is well filled without waiting. */
    static final int FULL_BATCH_CALLS = 64;

    /** With this many bytes, the payload costs more than the message. */
    static final long FULL_BATCH_BYTES = 256 << 10;

    /** Maximum gap between the calls of two returning threads. */
    static final long GAP_NANOS = 200_000;

    private static final long MIN_HOLD_NANOS = 1_000_000;
    private static final long MAX_HOLD_NANOS = 20_000_000;
    private static final int COOLDOWN_FACTOR = 10;
    private static final int PAUSE_SMOOTHING = 4; // in the moving average, a new sample has the inverse of this weight
    private static final int LATENCY_SMOOTHING = 32;

    /** Size of the table of callers. Threads that share a slot only make the estimate worse. */
    private static final int CALLER_SLOTS = 256;

    private static final class Caller {
        int calls;
        boolean called;
        long completedNanos;

        /** Moving average of the time between a completion and the next call. */
        long pauseNanos;

        /** Whether its pause is less than half the average latency. */
        boolean busy;

        /** The round in which its next call is expected. */
        long round = -1;
    }

    private final Caller[] callers = new Caller[CALLER_SLOTS];

    /** Moving average of the latency of calls. */
    private long latencyNanos;

    /** Number of threads that are expected to call again in this round. */
    private int expected;

    private long round;
    private long lastActivityNanos;
    private boolean holding;

    /** Whether the queued calls may be sent. Stays set until the queue has been emptied. */
    private boolean released;

    /** Whether all queued calls wait for the next call of their thread. */
    private boolean incomplete;

    private long holdStartNanos;
    private long cooldownEndNanos;
    private long holdEndNanos;

    CallBatcher(long now) {
        cooldownEndNanos = now;
        for (int i = 0; i < CALLER_SLOTS; i++) {
            callers[i] = new Caller();
        }
    }

    private Caller caller(PendingCall<?> call) {
        return callers[(int) call.thread & (CALLER_SLOTS - 1)];
    }

    /**
     * Records a new call.
     *
     * @param first whether no other call is queued
     */
    void onSubmitted(PendingCall<?> call, boolean first, long now) {
        lastActivityNanos = now;
        incomplete = call.joinsNext && (first || incomplete);
        if (call.joinsNext) {
            released &= !first;
            return;
        }
        boolean busy = onCalled(call, now);
        released = !busy || (released && !first);
    }

    /** Records a new call, which need not be queued, and returns whether its thread calls in a tight loop. */
    boolean onCalled(PendingCall<?> call, long now) {
        Caller caller = caller(call);
        long longPause = 2 * latencyNanos;
        boolean returns = caller.calls++ == 0 && caller.called;
        long pause = returns ? Math.min(now - caller.completedNanos, longPause) : longPause;
        caller.pauseNanos = caller.called ? caller.pauseNanos + (pause - caller.pauseNanos) / PAUSE_SMOOTHING : pause;
        caller.called = true;
        caller.busy = !call.fromLoop && 2 * caller.pauseNanos < latencyNanos;
        if (caller.round == round) {
            caller.round = -1;
            expected--;
        }
        return caller.busy;
    }

    /** Forgets which threads have calls pending. */
    void clear() {
        for (Caller caller : callers) {
            caller.calls = 0;
        }
        round++;
        expected = 0;
    }

    /** Releases the queued calls immediately. */
    void release() {
        released = true;
    }

    void onCompleted(PendingCall<?> call, long now) {
        if (call.joinsNext) {
            return;
        }
        Caller caller = caller(call);
        caller.calls = Math.max(0, caller.calls - 1);
        caller.completedNanos = now;
        if (caller.busy && caller.round != round) {
            caller.round = round;
            expected++;
        }
        lastActivityNanos = now;
        if (!(call instanceof PendingWrite write && write.waitedBefore)) {
            long cap = Math.min(2 * latencyNanos + GAP_NANOS, MAX_HOLD_NANOS); // limits the influence of outliers
            latencyNanos += (Math.min(now - call.startNanos, cap) - latencyNanos) / LATENCY_SMOOTHING;
        }
    }

    /**
     * Whether the queued calls should wait for more.
     *
     * @param queued number of queued calls
     * @param bytes their total size
     * @param inFlight number of calls that were sent and have no response
     */
    boolean shouldHold(int queued, long bytes, int inFlight, long now) {
        released |= queued + inFlight >= FULL_BATCH_CALLS || bytes >= FULL_BATCH_BYTES;
        if (queued == 0 || released) {
            holding = false;
            return false;
        }
        if (!holding) {
            holdStartNanos = now;
        }
        boolean awaitsResponses = !incomplete && inFlight > 0 && now - cooldownEndNanos >= 0;
        long maxHoldNanos = Math.clamp(2 * latencyNanos, MIN_HOLD_NANOS, MAX_HOLD_NANOS);
        if (incomplete) {
            holdEndNanos = holdStartNanos + MIN_HOLD_NANOS;
        } else if (awaitsResponses) {
            holdEndNanos = holdStartNanos + maxHoldNanos;
        } else {
            holdEndNanos = expected > 0 ? lastActivityNanos + GAP_NANOS : now;
        }
        holding = holdEndNanos - now > 0;
        released = !holding;
        if (released && awaitsResponses) { // a slow call must not delay every following call
            cooldownEndNanos = now + COOLDOWN_FACTOR * maxHoldNanos;
        } else if (released) { // stop expecting the threads that are late
            round++;
            expected = 0;
        }
        return holding;
    }

    /** The earlier of {@code limit} and the end of the current hold. */
    long nextDueNanos(long limit) {
        return holding && holdEndNanos - limit < 0 ? holdEndNanos : limit;
    }
}
