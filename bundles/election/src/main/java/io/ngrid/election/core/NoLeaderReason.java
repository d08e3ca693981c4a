package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains to operators why a node has no leader. */
final class NoLeaderReason {
    private NoLeaderReason() {}

    /** Returns one sentence, or an empty string if there is a leader. */
    static String of(ElectionState state) {
        if (state.leaderTracker.leader() != null) {
            return "";
        }
        if (state.isDegraded()) {
            return "storage failed: this node does not take part in elections and has no leader";
        }
        if (!state.isVoter()) {
            return state.self.node() + " is not a voter of this cluster and has no leader"
                    + unreachableLeader(state).map(cause -> ": " + cause).orElse("");
        }
        Configuration configuration = state.configuration();
        VoterSet needed = configuration.voterSets().stream()
                .filter(voters ->
                        reachable(state, voters).size() < voters.quorums().election())
                .findFirst()
                .orElse(configuration.current());
        List<NodeId> reachable = reachable(state, needed);
        List<NodeId> missing = needed.members().stream()
                .map(Member::node)
                .filter(node -> !reachable.contains(node))
                .toList();
        Quorums quorums = needed.quorums();
        String quorum = quorums.election() + " of " + quorums.voters()
                + (needed.equals(configuration.current())
                        ? " voters needed to elect"
                        : " former voters needed to elect, because a membership change is in progress")
                + ", reachable: " + names(reachable) + (missing.isEmpty() ? "" : "; missing: " + names(missing));
        if (reachable.size() < quorums.election()) {
            return quorum;
        }
        List<NodeId> failed = state.liveVoters().stream()
                .filter(voter -> !voter.heartbeat().healthy())
                .map(PeerLiveness.Voter::node)
                .toList();
        if (reachable.size() - failed.size() < quorums.election()) {
            return quorum + "; degraded and unable to vote: " + names(failed);
        }
        Optional<String> unreachable = unreachableLeader(state);
        if (unreachable.isPresent()) {
            return unreachable.get();
        }
        return (state.hasLostLeader() ? "an election is due" : "waiting one election timeout for an existing leader")
                + ": " + reachable.size() + " of " + quorums.voters() + " voters are reachable, which is a quorum"
                + (missing.isEmpty() ? "" : "; missing: " + names(missing));
    }

    /** Names a leader that another voter still follows. That voter rejects every candidate [E2]. */
    private static Optional<String> unreachableLeader(ElectionState state) {
        if (!state.hasLostLeader()) { // the node has just started, and may still be connecting
            return Optional.empty();
        }
        NodeId self = state.self.node();
        for (PeerLiveness.Voter voter : state.liveVoters()) {
            NodeId leader = voter.heartbeat().leader();
            if (leader != null && !leader.equals(self) && !state.liveVoterIds().contains(leader)) {
                return Optional.of(voter.node() + " follows the leader " + leader + ", which is unreachable from "
                        + self + "; check the link between " + self + " and " + leader);
            }
        }
        return Optional.empty();
    }

    private static List<NodeId> reachable(ElectionState state, VoterSet voters) {
        List<Member> others = state.liveMembers();
        return voters.members().stream()
                .filter(voter -> voter.equals(state.self) || others.contains(voter))
                .map(Member::node)
                .toList();
    }

    static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
