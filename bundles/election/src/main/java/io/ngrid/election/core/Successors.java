package io.ngrid.election.core;

import io.ngrid.spi.Member;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.Heartbeat;
import java.util.List;

/** Which voters could lead in this leader's place, as far as their heartbeats show [E6]. */
final class Successors {
    private final State state;
    private final Leading leading;

    /** The log's end two to four heartbeats ago is what a voter that keeps up shows to have. */
    private long sampleNanos;

    private long sampled = Long.MAX_VALUE;
    private long sampledBefore = Long.MAX_VALUE;

    Successors(State state, Leading leading) {
        this.state = state;
        this.leading = leading;
    }

    void elapse() {
        if (state.role() != Role.LEADER) {
            sampled = Long.MAX_VALUE;
            sampledBefore = Long.MAX_VALUE;
        } else if (sampled == Long.MAX_VALUE || state.isPast(sampleNanos + 2 * state.heartbeatNanos)) {
            sampledBefore = sampled;
            sampled = state.last().index();
            sampleNanos = state.now();
        }
    }

    /** Whether this leader has measured long enough to say who keeps up with it. */
    boolean hasMeasured() {
        return sampledBefore != Long.MAX_VALUE;
    }

    /** What a voter lacks to follow, keep up, and be fit to lead in this leader's place; empty if nothing. */
    String lacks(Hearing.Voter voter, List<Hearing.Voter> heard) {
        Heartbeat shown = voter.shown();
        if (!state.configuration().voters().contains(voter.member())) {
            return "is being removed";
        }
        if (!mayEver(voter)) {
            return shown.healthy() ? "has a full or slow disk" : "is degraded";
        }
        boolean follows = shown.epoch() == state.ballot.epoch()
                && state.self.node().equals(shown.leader())
                && shown.last().epoch() == state.ballot.epoch();
        if (!follows || !leading.hears(voter.member())) {
            return "does not follow this leader yet";
        }
        if (hasMeasured() && shown.last().index() < sampledBefore) {
            return "is too far behind";
        }
        if (!mayBeElected(voter, heard)) {
            return "hears too few voters to be elected";
        }
        return leading.hearsEnough() && !hearsEnough(voter, heard) ? "hears too few voters to take writes" : "";
    }

    /** Whether waiting may help: it is not degraded, and has space, unless this leader has none either [D3]. */
    boolean mayEver(Hearing.Voter voter) {
        return voter.shown().healthy() && (!voter.shown().full() || standsAside(voter) || state.isFull());
    }

    /** A follower that forfeits leaves the leadership to others; it shows a full disk too, for leaders that do not know that. */
    static boolean standsAside(Hearing.Voter voter) {
        Heartbeat shown = voter.shown();
        return shown.full() && shown.forfeits() && shown.leader() != null;
    }

    /** Whether a voter hears E, itself included. The vote of a leader whose disk hangs may never come. */
    private boolean mayBeElected(Hearing.Voter voter, List<Hearing.Voter> heard) {
        return state.configuration()
                .canElect(other -> reaches(voter, other, heard) && !(state.hangs() && other.equals(state.self)));
    }

    /** Whether a voter hears W, itself included. */
    boolean hearsEnough(Hearing.Voter voter, List<Hearing.Voter> heard) {
        return state.configuration().canAcknowledge(other -> reaches(voter, other, heard));
    }

    /**
     * Whether a voter hears another one, or is it. What it says counts, unless this leader hears that other one too and knows
     * better: that it does not hear the voter, or is degraded and acknowledges nothing [D1].
     */
    private static boolean reaches(Hearing.Voter voter, Member other, List<Hearing.Voter> heard) {
        return other.equals(voter.member())
                || voter.hears(other.node())
                        && heard.stream()
                                .filter(known -> known.member().equals(other))
                                .allMatch(known -> known.hears(voter.node())
                                        && known.shown().healthy());
    }

    /** Whether a voter is connected to all that this leader hears: callers on the others would lose their leader. */
    static boolean reachesAll(Hearing.Voter voter, List<Hearing.Voter> heard) {
        return heard.stream()
                .filter(other -> !other.node().equals(voter.node()))
                .allMatch(other -> voter.hears(other.node()) && other.hears(voter.node()));
    }

    /** Whether an operator's word holds: the leadership stays where that has put it. */
    static boolean areKeptAway(List<Hearing.Voter> heard) {
        return heard.stream().anyMatch(Successors::standsAside);
    }
}
