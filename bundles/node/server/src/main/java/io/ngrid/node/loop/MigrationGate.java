package io.ngrid.node.loop;

import io.ngrid.api.NodeState;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.spi.FeatureLevel;
import java.util.Optional;

/**
 * Keeps a node from serving until it has applied {@link FeatureLevel#OLDEST_SERVED}, and explains the wait [U2]. Elections and replication
 * continue, because they lead to that level. Event loop only.
 */
final class MigrationGate {
    private final NodeContext node;

    MigrationGate(NodeContext node) {
        this.node = node;
    }

    boolean isClosed() {
        return node.published.level() < FeatureLevel.OLDEST_SERVED;
    }

    /** The state to report in place of the one that the election gives. */
    NodeState state(NodeState elected) {
        if (!isClosed()) {
            return elected;
        }
        return switch (elected) {
            case FORMING, ELECTING -> refusal().isEmpty() ? elected : NodeState.REFUSED;
            case LEADER, FOLLOWER -> installer().isPresent() ? NodeState.REFUSED : NodeState.STARTING;
            case STARTING, REFUSED, DEGRADED, CLOSED -> elected;
        };
    }

    /** Requires that {@link #state} differs from its argument. */
    String reason() {
        ReplicatedGroup group = node.group();
        if (group == null || group.leader() == null) {
            return refusal().orElse("");
        }
        String levels = "this node's data is at feature level " + node.published.level()
                + ", and this release serves only from level " + FeatureLevel.OLDEST_SERVED;
        return installer()
                .map(installer -> levels + ". The level does not rise while " + installer
                        + " is installing a release, so that the installer can return. Run ngrid:level-raise on "
                        + FeatureLevel.OLDEST_SERVED_RELEASE
                        + ", and then install this release again. If the installer was"
                        + " interrupted and this node stays REFUSED, that command also works here, with no way back")
                .orElse(levels + ", so it is waiting for that level from the leader " + group.leader());
    }

    private Optional<String> refusal() {
        ReplicatedGroup group = node.group();
        return node.versionRefusals.ofVoter(group == null ? null : group.configuration(), node.now());
    }

    /** Only a leader that could raise the level knows whether the lock is still held. */
    private Optional<String> installer() {
        ReplicatedGroup group = node.group();
        return group != null && group.canReconfigure() ? UpgradeCoordinator.installer(group) : Optional.empty();
    }
}
