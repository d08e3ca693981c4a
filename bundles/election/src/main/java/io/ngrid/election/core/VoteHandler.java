package io.ngrid.election.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;

/**
 * Responds to pre-vote and vote requests, even if this node's log does not list the candidate or this node as a voter
 * [E1].
 */
final class VoteHandler {
    private final ElectionState state;
    private final Campaign campaign;

    VoteHandler(ElectionState state, Campaign campaign) {
        this.state = state;
        this.campaign = campaign;
    }

    void onRequest(Member from, ElectionRequest request) {
        boolean granted = !state.isDegraded() // [D1]
                && (state.hasLostLeader() || isTransfer(request)) // [E2], [E3]; this rejection does not adopt the epoch
                && (request.preVote() ? grantsPreVote(from, request) : grantsVote(from, request));
        state.emitFollow();
        state.send(
                from.node(),
                new ElectionResponse(
                        request.preVote(), request.epoch(), request.attempt(), granted, state.ballot.epoch()));
    }

    /** [E6] During a leadership transfer, the leader and its followers in the ending epoch decide by the log alone. */
    private boolean isTransfer(ElectionRequest request) {
        return request.transfer() && request.epoch() == state.ballot.epoch() + 1 && state.hasLeader();
    }

    private boolean grantsPreVote(Member candidate, ElectionRequest request) {
        boolean granted =
                request.epoch() > state.ballot.epoch() && isUpToDate(request) && !state.awaitsOtherCandidate(candidate);
        if (granted) {
            campaign.onPreVoteGranted(candidate.node());
        }
        return granted;
    }

    private boolean grantsVote(Member candidate, ElectionRequest request) {
        long epoch = request.epoch();
        boolean decided = epoch == state.ballot.epoch() && state.leaderTracker.leaderOfEpoch() != null;
        boolean granted = !decided && state.ballot.canVoteFor(epoch, candidate) && isUpToDate(request);
        if (granted) {
            state.updateVote(epoch, candidate);
            campaign.votedForAnother();
        } else if (epoch > state.ballot.epoch()) {
            state.updateVote(epoch, null);
        }
        return granted;
    }

    private boolean isUpToDate(ElectionRequest request) {
        return request.last().compareTo(state.last()) >= 0; // [E1]
    }
}
