package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Compares the status that each running node reports with the actual cluster, once the cluster has been stable for a
 * while [M9].
 */
final class StatusCheck {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long SAMPLE_NANOS = SECOND / 10;
    private static final long SETTLE_LIMIT_NANOS = 60 * SECOND;
    private static final int MAX_FAILURES = 3;

    /** What one node should report. */
    private record Expected(
            NodeId node,
            int start,
            boolean voter,
            int reachable,
            boolean enough,
            int mayFail,
            boolean writes,
            @Nullable NodeId leader) {}

    private final SimulatedCluster cluster;
    private final long stableNanos;

    StatusCheck(SimulatedCluster cluster, long electionTimeoutNanos) {
        this.cluster = cluster;
        // A peer counts as unreachable after one timeout, another node's view may lag by a second timeout, and the
        // status is at most one second old.
        this.stableNanos = 2 * electionTimeoutNanos + 3 * SECOND / 2;
    }

    /**
     * Kills or degrades nodes one at a time, past the loss of the quorum, and checks the status before and after each
     * failure.
     */
    void checkWhileNodesFail(SplittableRandom random) {
        check();
        for (int i = random.nextInt(MAX_FAILURES + 1); i > 0; i--) {
            List<SimulatedNode> members =
                    cluster.nodes().stream().filter(SimulatedNode::isMember).toList();
            if (members.isEmpty()) {
                return;
            }
            SimulatedNode victim = members.get(random.nextInt(members.size()));
            if (random.nextBoolean()) {
                victim.crash(Loss.NONE);
            } else {
                failNextFsync(victim, "status-" + i);
            }
            check();
        }
    }

    /** Creates a queue, so that there is an fsync to fail. */
    void failNextFsync(SimulatedNode node, String queue) {
        node.diskFault(true);
        node.disk().failForce(path -> true, 1);
        var _ = node.client().write(new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes")), SECOND);
    }

    /** Runs until the cluster is stable, then compares. */
    void check() {
        long limit = cluster.time().now() + SETTLE_LIMIT_NANOS;
        List<Expected> expected = expected();
        for (long since = cluster.time().now(); cluster.time().now() - since < stableNanos; ) {
            cluster.monitor()
                    .require(
                            cluster.time().now() < limit,
                            "[M9]",
                            () -> "the cluster does not settle: " + cluster.states());
            cluster.monitor().check();
            int installs = cluster.monitor().logs.installs();
            cluster.time().runFor(SAMPLE_NANOS);
            List<Expected> current = expected();
            // A node sends no heartbeats while it installs a snapshot, although it is connected.
            if (!current.equals(expected) || cluster.monitor().logs.installs() != installs || isVoterReportedBehind()) {
                expected = current;
                since = cluster.time().now();
            }
        }
        expected.forEach(this::compare);
        cluster.monitor().check();
    }

    /** That warning outlasts its cause by several seconds. */
    private boolean isVoterReportedBehind() {
        return running().stream()
                .anyMatch(node -> !status(node)
                        .activity()
                        .stability()
                        .impairments()
                        .votersBehind()
                        .isEmpty());
    }

    private void compare(Expected expected) {
        NodeStatus status = running().stream()
                .filter(node -> node.id().equals(expected.node()))
                .map(StatusCheck::status)
                .findFirst()
                .orElseThrow();
        NodeStatus.QuorumView quorums = status.quorums();
        Expected actual = new Expected(
                status.node(),
                expected.start(),
                status.role() == MemberRole.VOTER,
                quorums.heard(),
                quorums.isEnough(),
                quorums.mayFail(),
                quorums.writesAllowed(),
                status.leader());
        cluster.monitor()
                .require(
                        actual.equals(expected),
                        "[M9]",
                        () -> "the status is " + actual + " instead of " + expected + "; " + cluster.states());
    }

    private List<SimulatedNode> running() {
        return cluster.allNodes().stream().filter(node -> node.status() != null).toList();
    }

    private List<Expected> expected() {
        Configuration configuration = cluster.configuration();
        List<Expected> all = new ArrayList<>();
        for (SimulatedNode node : running()) {
            List<NodeId> known = status(node).voters();
            if (known.isEmpty()) { // it has no log
                all.add(new Expected(node.id(), node.starts(), false, 0, false, 0, false, null));
            } else if (configuration != null && knows(node, configuration)) {
                all.add(expected(node, configuration));
            }
        }
        return all;
    }

    /** A degraded node, or one without a leader, may never learn of the latest membership change. */
    private boolean knows(SimulatedNode node, Configuration configuration) {
        NodeStatus status = status(node);
        return !configuration.isJoint()
                && status.voters()
                        .equals(configuration.voters().stream()
                                .map(Member::node)
                                .toList())
                && status.quorums().replication() == configuration.quorums().replication()
                && (node.isMember()
                        || status.log().commitIndex()
                                >= cluster.monitor().members.index());
    }

    private Expected expected(SimulatedNode observer, Configuration configuration) {
        List<SimulatedNode> working = running().stream()
                .filter(node ->
                        node.isMember() && configuration.voters().stream().anyMatch(node::is))
                .filter(node -> node == observer || cluster.network().areConnected(node.id(), observer.id()))
                .toList();
        Quorums quorums = configuration.quorums();
        int needed = Math.max(quorums.replication(), quorums.election());
        long healthy = working.stream()
                .filter(node -> status(node).disk().health() == DiskHealth.FINE)
                .count();
        SimulatedNode leader = observer.isMember()
                ? working.stream().filter(SimulatedNode::isLeader).findFirst().orElse(null)
                : null;
        return new Expected(
                observer.id(),
                observer.starts(),
                configuration.voters().stream().anyMatch(observer::is),
                working.size(),
                working.size() >= needed,
                (int) Math.max(0, healthy - needed),
                leader != null
                        && working.size() >= quorums.replication()
                        && status(leader).disk().health() != DiskHealth.FULL,
                leader == null ? null : leader.id());
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }
}
