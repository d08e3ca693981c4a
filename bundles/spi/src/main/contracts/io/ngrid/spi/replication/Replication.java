package io.ngrid.spi.replication;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import java.util.List;

/**
 * The log replication state machine. Deterministic: its output depends only on its options, the log, and the events and
 * times passed in. Uses no threads or clocks, and reads the log only through {@link io.ngrid.spi.LogReader}. Not
 * thread-safe.
 */
public interface Replication {
    /**
     * Handles an event. Effects that change the log must be performed before the next event; each effect assumes that
     * the earlier ones in the list were performed.
     *
     * @param event the event
     * @param nowNanos monotonic time
     * @return the effects to perform, in order
     */
    List<ReplicationEffect> handle(ReplicationEvent event, long nowNanos);

    /**
     * When the next {@link ReplicationEvent.Tick} is due; {@link Long#MAX_VALUE} for never.
     *
     * @return monotonic time
     */
    long nextTickNanos();

    /**
     * How many bytes the leader may propose before a connected voter exceeds the lag limit [R7]. The caller enforces
     * this: entries proposed beyond it are still appended.
     *
     * @return the bytes; {@link Long#MAX_VALUE} if no voter limits proposals; 0 if this node is not the leader
     */
    long room();

    /**
     * Whether a follower can determine locally that an entry is committed and may be acknowledged [R5].
     *
     * @param follower the follower
     * @param index the entry's index
     * @return false if it cannot, or if this node is not the leader
     */
    boolean isKnownTo(Member follower, long index);

    /**
     * The index up to which entries have been sent to a follower, so that they precede any later message [R9].
     *
     * @param follower the follower
     * @return 0 if entries are not being streamed to it, or if this node is not the leader
     */
    long sentIndexOf(Member follower);

    /**
     * The read index for a read that needs no heartbeat round, because its sender and this leader are a commit quorum [L4].
     *
     * @param sender the node whose caller reads
     * @param epoch the sender's epoch at a time after the read began
     * @return a negative number if the read needs a round
     */
    long readIndexFor(Member sender, long epoch);

    /**
     * The log time at a given instant. It advances even while nothing is written [R6].
     *
     * @param nowNanos monotonic time
     * @return the time that an entry would get
     */
    long logTime(long nowNanos);

    /**
     * The configuration in {@link #view}, without the cost of building the view.
     *
     * @return the latest configuration
     */
    Configuration configuration();

    /**
     * The current state.
     *
     * @return an immutable view
     */
    ReplicationView view();
}
