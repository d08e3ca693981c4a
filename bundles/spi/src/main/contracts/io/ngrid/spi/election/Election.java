package io.ngrid.spi.election;

import java.util.List;

/**
 * The leader election state machine. Deterministic: its output depends only on its options and on the events, times and
 * random numbers passed in. Uses no threads, clocks or I/O. Not thread-safe.
 */
public interface Election {
    /**
     * Handles an event. The effects of the first event start with an {@link ElectionEffect.Follow} for the initial
     * epoch. Connections opened before the core was created must be reported as {@link ElectionEvent.Connected}.
     *
     * @param event the event
     * @param nowNanos monotonic time
     * @return the effects to perform, in order
     */
    List<ElectionEffect> handle(ElectionEvent event, long nowNanos);

    /**
     * When the next {@link ElectionEvent.Tick} is due.
     *
     * @return monotonic time
     */
    long nextTickNanos();

    /**
     * The next heartbeat round number. A read that arrives now is confirmed by echoes of this round or a later one
     * [L1].
     *
     * @return the number
     */
    long nextRound();

    /**
     * The current state.
     *
     * @return an immutable view
     */
    ElectionView view();
}
