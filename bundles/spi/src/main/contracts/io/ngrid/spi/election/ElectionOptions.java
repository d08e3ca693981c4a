package io.ngrid.spi.election;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;

/**
 * The initial state and settings of an election core.
 *
 * @param self this node
 * @param vote its persisted vote
 * @param configuration the latest configuration in its log
 * @param last the last position of its log
 * @param heartbeatNanos the heartbeat interval
 * @param electionTimeoutNanos the election timeout
 * @param handbackDelayNanos how long a voter with a higher ID must be ready before leadership is transferred to it
 *     [E6], or {@link #NEVER}
 * @param expectsOthers whether peers may connect soon. If so, a node that could elect itself waits for them first,
 *     because they may know that its data directory was rolled back [M8]
 */
public record ElectionOptions(
        Member self,
        Vote vote,
        Configuration configuration,
        LogPosition last,
        long heartbeatNanos,
        long electionTimeoutNanos,
        long handbackDelayNanos,
        boolean expectsOthers) {
    /** Disables the automatic transfer to a higher ID. */
    public static final long NEVER = Long.MAX_VALUE;
}
