package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeState;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** [M9] A node may stop only if writes continue without it. */
class MayStopTest extends ThreeNodeFixture {
    /** Gives the other voters as long as the real check does. */
    private String whyNeeded(int number) {
        SimulatedNode node = cluster.node(number);
        long index = Long.parseLong(
                cluster.await(node.change(operations -> operations.commitIndex().thenApply(String::valueOf))));
        cluster.time().runFor(2 * SECOND);
        return cluster.await(node.change(operations -> operations.whyNeeded(index, Set.of())));
    }

    @Test
    void eachVoterOfAHealthyClusterMayStop() {
        start();
        cluster.time().runFor(SECOND);

        for (int number = 1; number <= 3; number++) {
            assertThat(whyNeeded(number)).isEmpty();
        }
        cluster.node(1).crash(Loss.NONE);
        cluster.time().runFor(2 * SECOND);
        assertThat(whyNeeded(2)).isEqualTo("writes need 2 of 3 voters, and 1 would remain: node-1 is unreachable");
    }

    @Test
    void replacedDiskCountsOnlyOnceItVotes() {
        cluster.nodes()
                .forEach(node -> node.start(cluster.template(node)
                        .replaceAfter(Duration.ofSeconds(20))
                        .build()));
        SimulatedNode leader = cluster.node(3);
        cluster.time().runUntil(leader::isLeader, 20 * SECOND);
        SimulatedNode replaced = cluster.node(1);
        replaced.crash(Loss.NONE);
        replaced.wipe();
        replaced.start();
        cluster.time().runUntil(() -> replaced.is(NodeState.FOLLOWER), 10 * SECOND);
        cluster.time().runFor(5 * SECOND);

        assertThat(whyNeeded(2)).contains("node-1 is a learner with a new disk", "ngrid:node-promote node-1");
        assertThat(whyNeeded(3)).isNotEmpty();
        assertThat(whyNeeded(1)).as("the learner itself").isEmpty();

        cluster.time().runFor(20 * SECOND);
        assertThat(whyNeeded(2)).isEmpty();
    }

    @Test
    void voterThatIsStillCatchingUpDoesNotCountButMayStop() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 4 << 20);
        SimulatedNode leader = start();
        SimulatedNode lagging = cluster.node(1);
        lagging.crash(Loss.NONE);
        offer(leader, 3_000);
        cluster.time().runFor(2 * SECOND);
        cluster.network().link(leader.id(), lagging.id()).bandwidth.bytesPerSecond = 50_000;
        lagging.start();
        cluster.time().runUntil(() -> lagging.is(NodeState.FOLLOWER), 10 * SECOND);
        cluster.time().runFor(SECOND);

        assertThat(whyNeeded(2)).endsWith("node-1 is far behind");
        assertThat(whyNeeded(1)).isEmpty();

        cluster.time().runFor(20 * SECOND);
        assertThat(whyNeeded(2)).isEmpty();
    }

    @Test
    void voterMayNotStopIfTheOthersDoNotReachEachOther() {
        start();
        cluster.network().link(cluster.node(1).id(), cluster.node(2).id()).cut();
        cluster.time().runFor(5 * SECOND);

        assertThat(whyNeeded(3)).endsWith("the others do not reach each other");
    }
}
