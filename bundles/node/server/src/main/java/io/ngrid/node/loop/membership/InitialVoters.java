package io.ngrid.node.loop.membership;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.message.Heartbeat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the voters when a single-voter cluster gets its first peers [M2]. Like formation, this requires every listed
 * node: with only some of them, leadership could move to a node that does not know which of the others are fresh. Event
 * loop only.
 */
final class InitialVoters {
    private final ConfiguredPeers peers;
    private final int replicationQuorum;
    private final Set<Member> fresh = new HashSet<>();

    /** Keyed by node ID, so that a learner remains a learner when its disk is replaced. */
    private final Set<NodeId> existing = new HashSet<>();

    InitialVoters(NGridConfig config, ConfiguredPeers peers) {
        this.peers = peers;
        this.replicationQuorum = config.replicationQuorum();
    }

    /**
     * A node sends a heartbeat before it accepts entries. The handshake does not show whether it is fresh, because
     * another learner may already have sent it the formation entry.
     */
    void onHeartbeat(Member from, Heartbeat heartbeat) {
        if (heartbeat.last().index() <= 1) {
            fresh.add(from);
        } else if (!fresh.contains(from)) {
            existing.add(from.node());
        }
    }

    /**
     * The only voter plus all listed nodes, with W from this node's configuration; null unless all are known to be
     * fresh.
     *
     * @param restored whether the cluster was founded from a restored backup, at which time they were all fresh [M10]
     * @param ambiguous whether a listed address may stand for several nodes, of which only one has answered [M1]
     */
    @Nullable
    VoterSet choose(Configuration configuration, boolean restored, boolean ambiguous) {
        if (configuration.allVoters().size() > 1
                || ((replicationQuorum == 1 || ambiguous) && !restored)
                || !peers.unresolved().isEmpty()) {
            return null;
        }
        List<Member> voters = new ArrayList<>(configuration.voters());
        List<Member> listed = peers.members(voters.getFirst());
        voters.addAll(listed);
        boolean valid = !listed.isEmpty()
                && listed.stream().allMatch(member -> restored || isFresh(member, configuration))
                && voters.stream().map(Member::node).distinct().count() == voters.size()
                && voters.size() <= MembershipController.MAX_VOTERS
                && replicationQuorum <= voters.size();
        return valid ? new VoterSet(voters, replicationQuorum) : null;
    }

    private boolean isFresh(Member member, Configuration configuration) {
        return fresh.contains(member) && !existing.contains(member.node()) && !configuration.hasRemoved(member.node());
    }
}
