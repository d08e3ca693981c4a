package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Handback;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** [E6] Links fail between nodes that continue to run. */
class BrokenLinkTest {
    private static final long TIMEOUT = SimulatedCluster.SECOND;

    private SimulatedCluster cluster;

    private void start(int size, Handback handback) {
        cluster = new SimulatedCluster(size, 0, 7, Duration.ofNanos(TIMEOUT), 32 << 20, Components.real(), null);
        cluster.template().handback(handback);
        for (int i = 0; i < size; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, 1_000_000);
        }
        cluster.startAll();
        cluster.time().runUntil(cluster.node(size)::isLeader, 20 * TIMEOUT);
        assertServed(cluster.node(1));
        cluster.time().runFor(2 * TIMEOUT);
    }

    @ParameterizedTest
    @CsvSource({"3, true, true", "3, true, false", "3, false, true", "5, true, true", "7, true, true"})
    void servesStrandedVoterAndHandsBackAfterRepair(int size, boolean toLeader, boolean fromLeader) {
        start(size, Handback.AUTO);
        SimulatedNode stranded = cluster.node(1);
        SimulatedNode highest = cluster.node(size);
        long epoch = status(highest).epoch();
        if (toLeader) {
            cluster.network().link(stranded.id(), highest.id()).cut();
        }
        if (fromLeader) {
            cluster.network().link(highest.id(), stranded.id()).cut();
        }

        assertServed(stranded);
        cluster.time().runFor(20 * TIMEOUT);
        cluster.nodes().forEach(this::assertServed);
        assertThat(cluster.node(size - 1).isLeader()).isTrue();
        assertThat(brokenLinks(stranded)).containsExactly(highest.id().value());
        assertThat(brokenLinks(highest)).containsExactly("node-1");

        cluster.network().links().forEach(Link::healAll);
        cluster.time().runUntil(highest::isLeader, 10 * TIMEOUT);
        assertThat(status(highest).epoch()).isEqualTo(epoch + 2);
        assertThat(brokenLinks(highest)).isEmpty();
    }

    @Test
    void successorStaysWhenHandbackIsOff() {
        start(3, Handback.OFF);
        cut(cluster.node(1), cluster.node(3));
        assertServed(cluster.node(1));

        cluster.network().links().forEach(Link::healAll);
        cluster.time().runFor(20 * TIMEOUT);

        assertThat(cluster.node(2).isLeader()).isTrue();
    }

    @Test
    void statusNamesLinkWhenNoVoterReachesEveryone() {
        start(5, Handback.AUTO);
        cut(cluster.node(1), cluster.node(5));
        cut(cluster.node(2), cluster.node(3));
        cut(cluster.node(2), cluster.node(4));

        cluster.time().runFor(10 * TIMEOUT);

        assertThat(cluster.node(5).isLeader()).isTrue();
        assertThat(status(cluster.node(1)).reason())
                .contains("link between node-1 and node-5")
                .doesNotContain("election");
        assertThat(status(cluster.node(5)).reason())
                .isEqualTo("node-1 is unreachable because its link to this node is broken: 1 more may fail");
    }

    @Test
    void strandedLearnerNamesLinkAndCausesNoTransfer() {
        start(3, Handback.AUTO);
        SimulatedNode learner = cluster.addUnlisted("node-0", 50_000, 1_000_000);
        learner.start();
        cluster.time().runUntil(() -> learner.is(NodeState.FOLLOWER), 20 * TIMEOUT);
        cut(learner, cluster.node(3));

        cluster.time().runFor(10 * TIMEOUT);

        assertThat(cluster.node(3).isLeader()).isTrue();
        assertThat(status(learner).reason()).contains("link between node-0 and node-3");
        assertThat(brokenLinks(learner)).containsExactly("node-3");
    }

    @Test
    void failedNodeIsNoBrokenLink() {
        start(3, Handback.AUTO);
        SimulatedNode leader = cluster.node(3);
        cut(cluster.node(1), cluster.node(2)); // node-2 notices the crash only after a timeout
        cluster.node(1).crash();

        assertThat(cluster.time()
                        .tryRunUntil(
                                () -> !leader.isLeader() || !brokenLinks(leader).isEmpty(), 10 * TIMEOUT))
                .isFalse();
    }

    private void cut(SimulatedNode one, SimulatedNode other) {
        cluster.network().link(one.id(), other.id()).cut();
        cluster.network().link(other.id(), one.id()).cut();
    }

    private void assertServed(SimulatedNode node) {
        cluster.await(
                node.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 5 * TIMEOUT));
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    private static List<String> brokenLinks(SimulatedNode node) {
        return status(node).activity().stability().impairments().brokenLinks();
    }
}
