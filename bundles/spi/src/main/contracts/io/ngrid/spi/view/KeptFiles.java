package io.ngrid.spi.view;

/**
 * The files that a node had before a refill, which it keeps while they may hold a needed copy [D2].
 *
 * @param directory the name of a subdirectory of the node's data directory
 * @param awaited the condition for their deletion that is not met yet
 * @since 1.10
 */
public record KeptFiles(String directory, Awaited awaited) {

    /** What a node waits for before it deletes kept files. */
    public enum Awaited {
        /** The node must copy the cluster's data, and become a voter. */
        PROMOTION,
        /** The new copy must pass a verification, and lack no element. */
        VERIFICATION,
        /** The disk has no room for both copies, so a replication quorum of other voters must verify theirs. */
        OTHER_VOTERS,
        /** The files are from another cluster, or an unknown one, so only an operator deletes them. */
        OPERATOR
    }
}
