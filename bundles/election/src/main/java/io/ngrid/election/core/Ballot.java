package io.ngrid.election.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.election.Vote;
import org.jspecify.annotations.Nullable;

/** This node's highest epoch and its single vote in that epoch [E1]. Never moves backwards. */
final class Ballot {
    private Vote vote;

    Ballot(Vote vote) {
        this.vote = vote;
    }

    Vote vote() {
        return vote;
    }

    long epoch() {
        return vote.epoch();
    }

    /** Whether this node's earlier votes still allow a vote for a candidate in an epoch. */
    boolean canVoteFor(long epoch, Member candidate) {
        if (epoch != vote.epoch()) {
            return epoch > vote.epoch();
        }
        return vote.votedFor() == null || vote.isFor(candidate);
    }

    /**
     * Records an epoch and vote. The caller must persist them before doing anything that depends on them.
     *
     * @return whether they changed
     */
    boolean update(long epoch, @Nullable Member votedFor) {
        Vote next = Vote.of(epoch, votedFor);
        boolean allowed = epoch > vote.epoch() || epoch == vote.epoch() && !vote.isContradictedBy(next);
        if (!allowed) {
            throw new IllegalStateException("[E1] vote " + vote + " cannot become " + next);
        }
        boolean isNew = !next.equals(vote);
        vote = next;
        return isNew;
    }
}
