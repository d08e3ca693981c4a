package io.ngrid.spi.election;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import org.jspecify.annotations.Nullable;

/**
 * A node's persisted epoch and vote [E1].
 *
 * @param epoch the highest epoch seen
 * @param votedFor the node voted for in that epoch, or null
 * @param storage that node's storage ID, because both the old and the new storage may campaign during a replacement
 *     [M4]; null if unknown, as it is below feature level 2
 */
public record Vote(
        long epoch, @Nullable NodeId votedFor, @Nullable StorageId storage) {
    /**
     * A vote without a storage ID.
     *
     * @param epoch the epoch
     * @param votedFor the node voted for, or null
     */
    public Vote(long epoch, @Nullable NodeId votedFor) {
        this(epoch, votedFor, null);
    }

    /**
     * Creates a vote.
     *
     * @param epoch the epoch
     * @param votedFor the member voted for, or null
     * @return the vote
     */
    public static Vote of(long epoch, @Nullable Member votedFor) {
        return votedFor == null ? new Vote(epoch, null) : new Vote(epoch, votedFor.node(), votedFor.storage());
    }

    /**
     * Whether this vote is for a candidate. An unknown storage ID matches any.
     *
     * @param candidate the candidate
     * @return true if so
     */
    public boolean isFor(Member candidate) {
        return candidate.node().equals(votedFor) && (storage == null || storage.equals(candidate.storage()));
    }

    /**
     * Whether another vote in the same epoch contradicts this one.
     *
     * @param other the other vote
     * @return true if this vote was cast, and the other is for a different candidate or for none
     */
    public boolean isContradictedBy(Vote other) {
        boolean sameStorage = storage == null || other.storage == null || storage.equals(other.storage);
        return votedFor != null && !(votedFor.equals(other.votedFor) && sameStorage);
    }
}
