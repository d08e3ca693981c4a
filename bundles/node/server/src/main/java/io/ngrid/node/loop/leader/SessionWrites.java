package io.ngrid.node.loop.leader;

import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Member;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the writes of one session in order on the leader. A poll of an empty queue is served as a read instead of being
 * proposed, and later writes are held until that read completes.
 */
final class SessionWrites {
    /** @param round the first round of confirmation that began after it arrived */
    record Held(Member from, Request.Write write, long round) {}

    /** Writes that follow the poll which is being read. */
    final Deque<Held> held = new ArrayDeque<>();

    /**
     * Polls that this leader has answered as empty. They are attached to the session's next write, so that the state
     * machine counts them as executed and sees no gap.
     */
    final TreeSet<Long> readEmpty = new TreeSet<>();

    /**
     * The last such poll that has not been resent. Every earlier sequence was then settled in the state or read as
     * empty here, so none can still take effect. That the caller has abandoned a write does not guarantee this, since
     * the write may be in flight.
     */
    long readUpTo;

    /** The most recent proposal. The read of a poll must see it. */
    @Nullable
    Proposal lastProposal;

    /** Whether a poll is being read. */
    boolean reading;

    final RememberedResults results;

    SessionWrites(RememberedResults results) {
        this.results = results;
    }

    /** Whether nothing is in progress for the session. */
    boolean isIdle(long appliedIndex) {
        return !reading && held.isEmpty() && isLastProposalApplied(appliedIndex);
    }

    boolean isLastProposalApplied(long appliedIndex) {
        return lastProposal == null || lastProposal.isApplied(appliedIndex);
    }

    /** Whether a read would keep the held writes waiting for a commit. They would then advance by only one poll per commit. */
    boolean wouldStallHeld(long appliedIndex) {
        return !held.isEmpty() && !isLastProposalApplied(appliedIndex);
    }

    void advanceFloor(long floor) {
        if (!readEmpty.isEmpty()) {
            readEmpty.headSet(floor).clear();
        }
    }

    /** Whether all sequences of a session in a range are executed or closed in the state [S1]. */
    static boolean areSettled(GridState state, UUID session, long first, long last) {
        for (long sequence = Math.max(first, state.firstUnsettled(session)); sequence <= last; sequence++) {
            if (!state.isSettled(session, sequence)) {
                return false;
            }
        }
        return true;
    }
}
