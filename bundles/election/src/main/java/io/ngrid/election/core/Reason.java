package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import java.util.List;
import java.util.stream.Collectors;

/** Why a node has no leader, for people. */
final class Reason {
    private Reason() {}

    /** One sentence; empty with a leader. */
    static String of(State state) {
        if (state.watch.leader() != null) {
            return "";
        }
        if (state.isDegraded()) {
            return "storage failed: this node takes no part in elections, and hears no leader";
        }
        if (!state.isVoter()) {
            return state.self.node() + " is no voter of this cluster, and hears no leader";
        }
        Configuration configuration = state.configuration();
        VoterSet needed = configuration.voterSets().stream()
                .filter(voters -> heard(state, voters).size() < voters.quorums().election())
                .findFirst()
                .orElse(configuration.current());
        List<NodeId> heard = heard(state, needed);
        List<NodeId> missing = needed.members().stream()
                .map(Member::node)
                .filter(node -> !heard.contains(node))
                .toList();
        Quorums quorums = needed.quorums();
        String quorum = quorums.election() + " of " + quorums.voters()
                + (needed.equals(configuration.current())
                        ? " voters needed to elect"
                        : " former voters needed to elect, as a change of the voters has not ended")
                + ", heard: " + names(heard) + (missing.isEmpty() ? "" : "; missing: " + names(missing));
        if (heard.size() < quorums.election()) {
            return quorum;
        }
        List<NodeId> failed = state.heard().stream()
                .filter(voter -> !voter.shown().healthy())
                .map(Hearing.Voter::node)
                .toList();
        if (heard.size() - failed.size() < quorums.election()) {
            return quorum + "; degraded, and without a vote: " + names(failed);
        }
        return quorum
                + (state.hasLostLeader() ? "; an election is due" : "; waits an election time-out for a live leader");
    }

    private static List<NodeId> heard(State state, VoterSet voters) {
        List<Member> others = state.heard().stream().map(Hearing.Voter::member).toList();
        return voters.members().stream()
                .filter(voter -> voter.equals(state.self) || others.contains(voter))
                .map(Member::node)
                .toList();
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
