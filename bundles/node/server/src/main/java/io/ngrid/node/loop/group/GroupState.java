package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import org.jspecify.annotations.Nullable;

/** This node's current role in its group, shared by the election and replication drivers. Event loop only. */
final class GroupState {
    /** The time of the latest input. A step that waited for a vote sees the time at which it resumes. */
    long now;

    long epoch;
    long commitIndex;

    /** The index up to which the followers no longer need this node's log. */
    long releaseIndex;

    /** The index up to which the log exceeds what may be retained for them [C1]. */
    long cappedIndex;

    @Nullable
    NodeId leader;

    /** Non-null while this node leads. */
    @Nullable
    LeaderRole role;

    /** Whether a failure has permanently stopped this node from voting, acknowledging and leading [D1]. */
    boolean degraded;

    GroupState(long epoch, long commitIndex, long now) {
        this.commitIndex = commitIndex;
        this.epoch = epoch;
        this.now = now;
    }

    /** The index up to which the log may be compacted, once a checkpoint covers it. */
    long compactableIndex() {
        return Math.max(releaseIndex, cappedIndex);
    }

    /** On the leader, any message from a node shows that its sessions are alive. */
    void recordContact(Member from) {
        if (role != null) {
            role.requests.recordContact(from, now);
        }
    }

    void stepDown() {
        LeaderRole previous = role;
        role = null;
        if (previous != null) {
            previous.close();
        }
    }
}
