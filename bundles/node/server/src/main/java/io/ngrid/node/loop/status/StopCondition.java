package io.ngrid.node.loop.status;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates whether the cluster can spare this node at one moment [M9]. Event loop only. */
public record StopCondition(NGridConfig config, PeerTracker peers, StatusBuilder statuses) {
    /** The highest commit index that this node knows of. */
    public long commitIndex(@Nullable ReplicatedGroup group, long now) {
        return group == null ? 0 : ImpairmentTracker.commitIndex(group, heartbeats(now));
    }

    /**
     * Explains why writes would stop or stall without this node; empty if they would not.
     *
     * @param status the status that has just been built
     * @param index the commit index that the other voters must have reached
     * @param notApplied the nodes that have not applied much of their log
     */
    public String whyNeeded(
            NodeStatus status,
            Member self,
            @Nullable ReplicatedGroup group,
            long index,
            Set<String> notApplied,
            long now) {
        if (!StatusBuilder.isInService(status.state())) {
            return "";
        }
        if (group == null) {
            return "this node is " + status.state() + ", so it cannot tell";
        }
        if (!group.configuration().isVoter(self)) {
            return "";
        }
        Map<NodeId, Heartbeat> heartbeats = heartbeats(now);
        Impairments lasting = status.activity().stability().impairments();
        List<String> behind = heartbeats.entrySet().stream()
                .filter(peer -> notApplied.contains(peer.getKey().value())
                        || lasting.votersBehind().contains(peer.getKey().value())
                        || peer.getValue().commitIndex() < index)
                .map(peer -> peer.getKey().value())
                .toList();
        Impairments current = new Impairments(lasting.brokenLinks(), List.of(), behind, 0);
        String reason = statuses.health(self, status.state(), group, current, now)
                .whyNeeded(
                        self,
                        (one, other) -> Objects.requireNonNull(heartbeats.get(one))
                                .reachable()
                                .contains(other));
        if (!reason.isEmpty()) {
            return reason;
        }
        if (status.leader() == null) {
            return "there is no leader";
        }
        return UpgradeCoordinator.installer(group)
                .filter(node -> !node.equals(self.node().value()))
                .map(UpgradeCoordinator::describeInstallation)
                .orElse("");
    }

    private Map<NodeId, Heartbeat> heartbeats(long now) {
        return peers.recentHeartbeats(now, config.electionTimeout().toNanos());
    }
}
