package io.ngrid.spi.view;

/** A node's membership in its cluster. Displayed in lower case. */
public enum MemberRole {
    /** Not known: this node has no cluster yet. */
    UNKNOWN(""),
    /** Counts toward quorums. */
    VOTER("voter"),
    /** Receives the log but does not count toward quorums. */
    LEARNER("learner"),
    /** A voter whose removal is in progress. */
    LEAVING("leaving"),
    /** Removed by an operator. */
    REMOVED("removed");

    private final String text;

    MemberRole(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
