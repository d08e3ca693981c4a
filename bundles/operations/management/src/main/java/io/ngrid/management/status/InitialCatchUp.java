package io.ngrid.management.status;

import io.ngrid.api.NodeState;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.NodeStatus;

/**
 * Decides when a node has caught up after its start, so that a rolling restart can stop the next one. The decision is
 * final: a lag under load must not take a serving node out of a load balancer.
 */
public final class InitialCatchUp {
    /** The end of a busy log keeps moving, so it is enough to apply what the leader had about this long ago. */
    static final long ROUND_MILLIS = 5_000;

    private static final long NO_TARGET = Long.MAX_VALUE;

    private boolean complete;
    private boolean following;
    private long followingMillis;
    private long target = NO_TARGET;
    private long targetMillis;

    public synchronized HealthCheck check(NodeStatus status) {
        long applied = status.applied().index();
        long end = status.log().flushedIndex() + status.log().lagEntries();
        observe(
                status.state(),
                status.quorums().writesAllowed(),
                applied,
                end,
                status.activity().uptimeMillis());
        return new HealthCheck(
                complete, "catchup", complete ? "complete" : applied + " of " + end + " known entries applied");
    }

    /** Returns whether the node has caught up. {@code end} is the last index of the leader's log. */
    synchronized boolean observe(NodeState state, boolean writesAllowed, long applied, long end, long millis) {
        if (state != NodeState.FOLLOWER) {
            complete |= state == NodeState.LEADER;
            following = false;
            target = NO_TARGET;
            return complete;
        }
        if (!following) {
            following = true;
            followingMillis = millis;
        }
        // Until the leader's first heartbeat, writes are not allowed and the end is that of this node's own log.
        if (writesAllowed || millis - followingMillis >= ROUND_MILLIS) {
            complete |= applied >= Math.min(end, target);
            if (target == NO_TARGET || millis - targetMillis >= ROUND_MILLIS) {
                target = end;
                targetMillis = millis;
            }
        }
        return complete;
    }
}
