package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeState;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The status never reports more safety than the cluster has [M9]. */
class StatusTest extends ThreeNodeFixture {
    private final StatusCheck statusCheck = new StatusCheck(cluster, SECOND);

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    private static List<String> checks(SimulatedNode node) {
        return HealthCheck.of(status(node)).stream().map(HealthCheck::toString).toList();
    }

    @Test
    void learnerDoesNotCountItself() {
        start();
        SimulatedNode learner = cluster.addUnlisted("a-learner", 50_000, SECOND / 1_000);
        learner.start();
        cluster.node(1).crash(Loss.NONE);
        statusCheck.check();
        assertThat(checks(learner)).contains("OK   quorum 2 of 3 voters heard, 0 more may fail");
    }

    @Test
    void degradedVotersDoNotCount() {
        SimulatedNode leader = start();
        statusCheck.failNextFsync(cluster.node(1), "first");
        statusCheck.check();
        assertThat(status(leader).reason()).isEqualTo("node-1 is degraded: no other voter may fail");
        assertThat(checks(cluster.node(1)))
                .contains("OK   quorum 2 of 3 voters heard, 0 more may fail", "FAIL writes refused");

        statusCheck.failNextFsync(cluster.node(2), "second");
        statusCheck.check();
        for (SimulatedNode node : cluster.nodes()) {
            assertThat(checks(node))
                    .contains(
                            "FAIL leader none",
                            "FAIL quorum 1 of 3 voters heard, 0 more may fail",
                            "FAIL writes refused");
        }
    }

    @Test
    void nodeWithoutClusterHasNoQuorum() {
        cluster.node(1).start();
        statusCheck.check();
        assertThat(checks(cluster.node(1))).contains("FAIL quorum 0 of 0 voters heard, 0 more may fail");
    }

    @Test
    void followerReportsThatLeaderRejectsWrites() {
        SimulatedNode leader = start();
        cluster.await(leader.change(operations -> operations.replicationQuorum(3)));
        cluster.node(1).crash(Loss.NONE);
        statusCheck.check();
        assertThat(cluster.node(2).is(NodeState.FOLLOWER)).isTrue();
        assertThat(checks(cluster.node(2))).contains("FAIL writes refused");
    }

    @Test
    void voterWithFullDiskAddsNoFaultTolerance() {
        SimulatedNode leader = start();
        cluster.node(1).limitFreeSpace(100_000);
        statusCheck.check();
        assertThat(checks(leader)).contains("OK   quorum 3 of 3 voters heard, 0 more may fail");
        assertThat(status(leader).reason()).isEqualTo("node-1 has a full or slow disk: no other voter may fail");
    }

    @Test
    void voterWithoutFileDescriptorsAddsNoFaultTolerance() {
        start();
        cluster.node(1).disk().descriptors(0);
        statusCheck.check();
        cluster.nodes()
                .forEach(node -> assertThat(status(node).quorums().mayFail()).isZero());
        assertThat(checks(cluster.node(1))).anyMatch(check -> check.startsWith("FAIL disk shortage: "));
    }

    @Test
    void writesAreRefusedWhenAllDisksAreFull() {
        start();
        cluster.nodes().forEach(node -> node.limitFreeSpace(100_000));
        statusCheck.check();
        cluster.nodes().forEach(node -> assertThat(checks(node)).contains("FAIL writes refused"));
    }
}
