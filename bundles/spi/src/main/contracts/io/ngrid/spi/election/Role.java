package io.ngrid.spi.election;

/** A member's role in its current epoch. */
public enum Role {
    /** Follows a leader, or waits for one. */
    FOLLOWER,
    /** Requests pre-votes or votes. */
    CANDIDATE,
    /** Leads the epoch. */
    LEADER
}
