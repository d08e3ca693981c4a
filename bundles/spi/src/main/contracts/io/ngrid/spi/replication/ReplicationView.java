package io.ngrid.spi.replication;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import java.util.List;

/**
 * A point-in-time view of the replication core.
 *
 * @param configuration the latest configuration in the log
 * @param commitIndex the commit index
 * @param answerableIndex on a leader, see {@link ReplicationEffect.Answerable}; otherwise 0
 * @param noOpIndex on a leader, the index of its no-op, which must be applied before it serves clients; otherwise 0
 * @param releaseIndex see {@link ReplicationEffect.Releasable}
 * @param boundedIndex on a leader, the index up to which the voters that can slow the writes do not need the log; otherwise the highest
 *     value. The log after it is exempt from the cap on retention [C1]
 * @param progress on a leader, the progress of each follower; otherwise empty
 */
public record ReplicationView(
        Configuration configuration,
        long commitIndex,
        long answerableIndex,
        long noOpIndex,
        long releaseIndex,
        long boundedIndex,
        List<Progress> progress) {
    /**
     * The replication progress of a follower.
     *
     * @param member the follower, a voter or a learner
     * @param matchIndex highest index that it acknowledged in this epoch
     * @param nextIndex next index to be sent
     * @param inFlightBytes bytes sent but not acknowledged
     * @param connected whether it is connected
     * @param awaited whether it lags so far that proposals wait for it [R7]
     */
    public record Progress(
            Member member, long matchIndex, long nextIndex, long inFlightBytes, boolean connected, boolean awaited) {
        /**
         * The follower's node ID.
         *
         * @return the ID
         */
        public NodeId node() {
            return member.node();
        }
    }
}
