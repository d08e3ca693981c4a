package io.ngrid.api;

/** The state of a node as seen by applications. */
public enum NodeState {
    /** The node is opening its data directory and replaying its log. */
    STARTING,
    /** The node is new and is waiting either for all configured peers to form a cluster or to join an existing one. */
    FORMING,
    /** The node is a member but is not in contact with a leader. */
    ELECTING,
    /** The node is a member and follows a leader. */
    FOLLOWER,
    /** The node is the leader. */
    LEADER,
    /**
     * The cluster has rejected the node, for example because it presents different storage under a known node ID, or is a learner with too little memory.
     * {@link NGridNode#reason} has the details.
     */
    REFUSED,
    /**
     * The node is running but out of service. Either it has stopped voting and acknowledging writes after a storage
     * failure or because its state has diverged from the majority's, or the voters' states differ and no majority
     * agrees on one. {@link NGridNode#reason} has the details.
     */
    DEGRADED,
    /** The node is closed. */
    CLOSED
}
