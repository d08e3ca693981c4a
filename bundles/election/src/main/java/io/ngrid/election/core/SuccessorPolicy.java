package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.Heartbeat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides from their heartbeats which voters can take over from this leader [E6]. */
final class SuccessorPolicy {
    private final ElectionState state;
    private final LeaderRole leaderRole;

    /** A voter is keeping up if it has the entries that were committed two to four heartbeats ago. */
    private long sampleNanos;

    private long sampled = Long.MAX_VALUE;
    private long sampledBefore = Long.MAX_VALUE;

    SuccessorPolicy(ElectionState state, LeaderRole leaderRole) {
        this.state = state;
        this.leaderRole = leaderRole;
    }

    void tick() {
        if (state.role() != Role.LEADER) {
            sampled = Long.MAX_VALUE;
            sampledBefore = Long.MAX_VALUE;
        } else if (sampled == Long.MAX_VALUE || state.isPast(sampleNanos + 2 * state.heartbeatNanos)) {
            sampledBefore = sampled;
            sampled = state.committedIndex();
            sampleNanos = state.now();
        }
    }

    /** Whether there are enough samples to tell which voters are keeping up. */
    boolean hasMeasured() {
        return sampledBefore != Long.MAX_VALUE;
    }

    /** Why a voter is not ready to take over, or an empty string if it is. */
    String obstacle(PeerLiveness.Voter voter, List<PeerLiveness.Voter> live) {
        Heartbeat heartbeat = voter.heartbeat();
        if (!state.configuration().voters().contains(voter.member())) {
            return "is being removed";
        }
        if (!mayBecomeReady(voter)) {
            return heartbeat.healthy() ? "has a full or slow disk" : "is degraded";
        }
        boolean follows = heartbeat.epoch() == state.ballot.epoch()
                && state.self.node().equals(heartbeat.leader())
                && heartbeat.last().epoch() == state.ballot.epoch();
        if (!follows || !leaderRole.isActive(voter.member())) {
            return "does not follow this leader yet";
        }
        if (hasMeasured() && heartbeat.last().index() < sampledBefore) {
            return "is too far behind";
        }
        if (!mayBeElected(voter, live)) {
            return "reaches too few voters to be elected";
        }
        return leaderRole.hasWriteQuorum() && !hasWriteQuorum(voter, live)
                ? "reaches too few voters to accept writes"
                : "";
    }

    /**
     * Whether a voter may become ready: it is not degraded, and has disk space unless this leader has none either [D3].
     */
    boolean mayBecomeReady(PeerLiveness.Voter voter) {
        return voter.heartbeat().healthy() && (!voter.heartbeat().full() || standsAside(voter) || state.isFull());
    }

    /**
     * A follower that stands aside sets {@code forfeits}, and also {@code full} for leaders that do not interpret the
     * former.
     */
    static boolean standsAside(PeerLiveness.Voter voter) {
        Heartbeat heartbeat = voter.heartbeat();
        return heartbeat.full() && heartbeat.forfeits() && heartbeat.leader() != null;
    }

    /**
     * Whether a voter reaches E voters, including itself. A leader whose disk hangs does not count, as it may never
     * vote.
     */
    private boolean mayBeElected(PeerLiveness.Voter voter, List<PeerLiveness.Voter> live) {
        return state.configuration()
                .canElect(other -> reaches(voter, other, live) && !(state.hangs() && other.equals(state.self)));
    }

    /** Whether a voter reaches W voters, including itself. */
    boolean hasWriteQuorum(PeerLiveness.Voter voter, List<PeerLiveness.Voter> live) {
        return state.configuration().canAcknowledge(other -> reaches(voter, other, live));
    }

    /**
     * Whether a voter is, or reaches, another one. Its own report is trusted unless the other's heartbeat to this
     * leader shows that the link is one-way, or that the other is degraded and acknowledges nothing [D1].
     */
    private static boolean reaches(PeerLiveness.Voter voter, Member other, List<PeerLiveness.Voter> live) {
        return other.equals(voter.member())
                || voter.reaches(other.node())
                        && live.stream()
                                .filter(known -> known.member().equals(other))
                                .allMatch(known -> known.reaches(voter.node())
                                        && known.heartbeat().healthy());
    }

    /**
     * Whether a voter is connected to all voters that this leader reaches. If not, callers on those would lose their
     * leader.
     */
    static boolean reachesAll(PeerLiveness.Voter voter, List<PeerLiveness.Voter> live) {
        return live.stream()
                .filter(other -> !other.node().equals(voter.node()))
                .allMatch(other -> voter.reaches(other.node()) && other.reaches(voter.node()));
    }

    /** The voters that have no contact with this leader in at least one direction. They may also be down. */
    List<Member> stranded(List<PeerLiveness.Voter> live) {
        List<Member> stranded = new ArrayList<>(state.configuration().voters());
        stranded.remove(state.self);
        for (PeerLiveness.Voter voter : live) {
            if (voter.reaches(state.self.node())) {
                stranded.remove(voter.member());
            }
        }
        return stranded;
    }

    /**
     * The voters that reach a stranded voter, and all those that this leader serves. Each transfer to one of them increases the number of
     * served voters, so leadership cannot circulate while the links stay as they are.
     */
    Set<NodeId> betterConnected(List<PeerLiveness.Voter> live) {
        if (stranded(live).isEmpty()) {
            return Collections.emptySet();
        }
        List<PeerLiveness.Voter> served =
                live.stream().filter(voter -> voter.reaches(state.self.node())).toList();
        return served.stream()
                .filter(voter -> reachesAll(voter, served) && strandedReachedBy(voter, live) > 0)
                .map(PeerLiveness.Voter::node)
                .collect(Collectors.toSet());
    }

    long strandedReachedBy(PeerLiveness.Voter voter, List<PeerLiveness.Voter> live) {
        return stranded(live).stream()
                .filter(other -> reaches(voter, other, live))
                .count();
    }

    /** Whether a voter stands aside, in which case leadership stays where an operator has moved it. */
    static boolean anyStandsAside(List<PeerLiveness.Voter> live) {
        return live.stream().anyMatch(SuccessorPolicy::standsAside);
    }
}
