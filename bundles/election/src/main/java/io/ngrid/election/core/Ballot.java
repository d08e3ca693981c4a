package io.ngrid.election.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.election.Vote;
import org.jspecify.annotations.Nullable;

/** The promise of this node [E1]: the highest epoch seen, and the one vote given in it. Never goes back. */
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

    /** Whether a vote may still go to a candidate in an epoch, as far as promises decide. */
    boolean isFreeFor(long epoch, Member candidate) {
        if (epoch != vote.epoch()) {
            return epoch > vote.epoch();
        }
        return vote.votedFor() == null || vote.isFor(candidate);
    }

    /**
     * Promises; the caller makes it durable before anything that depends on it.
     *
     * @return whether that is new
     */
    boolean promise(long epoch, @Nullable Member votedFor) {
        Vote promised = Vote.of(epoch, votedFor);
        boolean allowed = epoch > vote.epoch() || epoch == vote.epoch() && !vote.isContradictedBy(promised);
        if (!allowed) {
            throw new IllegalStateException("[E1] promise " + vote + " cannot become " + promised);
        }
        boolean isNew = !promised.equals(vote);
        vote = promised;
        return isNew;
    }
}
