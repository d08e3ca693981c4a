package io.ngrid.election.core;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ElectionResponse;
import java.util.HashSet;
import java.util.Set;

/** One round of requests: for pre-votes [E3], or for votes in an epoch in which this node has voted for itself [E1]. */
final class Candidacy {
    private final boolean preVote;
    private final long epoch;
    private final boolean transfer;
    private final long attempt;
    private final long startNanos;
    private final long timeoutNanos;
    private long deadlineNanos;
    private boolean isOwnVoteDurable;
    private final Set<Member> granted = new HashSet<>();
    private final Set<Member> rejected = new HashSet<>();

    /** Starts the round with the candidate's own vote. */
    Candidacy(
            boolean preVote,
            boolean transfer,
            long epoch,
            long attempt,
            long startNanos,
            long timeoutNanos,
            Member self) {
        this.preVote = preVote;
        this.transfer = transfer;
        this.epoch = epoch;
        this.attempt = attempt;
        this.startNanos = startNanos;
        this.timeoutNanos = timeoutNanos;
        this.deadlineNanos = startNanos + timeoutNanos;
        this.isOwnVoteDurable = preVote;
        granted.add(self);
    }

    boolean preVote() {
        return preVote;
    }

    /** Whether this round is part of a leadership transfer [E6]. */
    boolean transfer() {
        return transfer;
    }

    long epoch() {
        return epoch;
    }

    long attempt() {
        return attempt;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * Restarts the timeout, because the requests are sent only now. It is extended by a multiple of this node's own
     * fsync time, since the voters' disks may be just as slow.
     */
    void onOwnVotePersisted(long nowNanos) {
        if (!isOwnVoteDurable) {
            isOwnVoteDurable = true;
            deadlineNanos = nowNanos + timeoutNanos + Math.min(2 * (nowNanos - startNanos), 8 * timeoutNanos);
        }
    }

    boolean hasResponseFrom(Member voter) {
        return granted.contains(voter) || rejected.contains(voter);
    }

    /** Whether a response belongs to this round rather than an earlier one. */
    boolean matches(ElectionResponse response) {
        return response.preVote() == preVote && response.requestEpoch() == epoch && response.attempt() == attempt;
    }

    /** Counts a response from a voter of the candidate's configuration. Duplicates are ignored. */
    void count(Member voter, boolean grants) {
        if (!hasResponseFrom(voter)) {
            (grants ? granted : rejected).add(voter);
        }
    }

    boolean isWon(Configuration configuration) {
        return configuration.canElect(granted::contains);
    }

    /** Whether the round is lost even if all reachable voters that have not responded grant their votes. */
    boolean cannotWin(Set<Member> reachable, Configuration configuration) {
        return !configuration.canElect(
                voter -> granted.contains(voter) || reachable.contains(voter) && !rejected.contains(voter));
    }
}
