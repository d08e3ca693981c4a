package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster stays available when one disk is slow or hangs, and when all disks are slow. */
class SlowDiskTest {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = SimulatedCluster.SECOND;

    private static void createAndOffer(SimulatedCluster cluster, SimulatedNode node) {
        cluster.await(
                node.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.await(offer(node));
    }

    private static CompletableFuture<?> offer(SimulatedNode node) {
        return node.client().write(new QueueAction.Offer("orders", List.of(new byte[100])), 20 * SECOND);
    }

    /** [E4] An election needs an fsync on the candidate and then one on each voter. */
    @ParameterizedTest
    @ValueSource(longs = {100, 260, 1_000})
    void electsLeaderWhenAllDisksAreSlow(long forceMillis) {
        for (long seed = 1; seed <= 5; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
            cluster.startAll();
            SimulatedNode leader = cluster.awaitLeader();
            createAndOffer(cluster, leader);
            cluster.nodes().forEach(node -> node.machine().setFsyncLatency(forceMillis * MILLI));
            leader.crash();
            cluster.time()
                    .runUntil(
                            () -> cluster.nodes().stream().anyMatch(SimulatedNode::isLeader),
                            3 * SECOND + 12 * forceMillis * MILLI);
            cluster.await(offer(cluster.awaitLeader()));
        }
    }

    /** [E6] Just persisting its own vote would stall callers for a second. */
    @Test
    void preferredLeaderRegainsLeadershipOnlyAfterDiskRecovers() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 1);
        cluster.startAll();
        SimulatedNode slow = cluster.node(3);
        cluster.time().runUntil(slow::isLeader, 20 * SECOND);
        createAndOffer(cluster, slow);
        slow.crash(Loss.NONE);
        slow.machine().setFsyncLatency(300 * MILLI);
        slow.start();
        SimulatedNode leader = cluster.awaitLeader();
        offerFor(cluster, leader, 30 * SECOND);
        assertThat(leader.isLeader()).isTrue();

        slow.machine().setFsyncLatency(MILLI);
        offerFor(cluster, leader, 10 * SECOND);
        assertThat(slow.isLeader()).isTrue();
    }

    private static void offerFor(SimulatedCluster cluster, SimulatedNode node, long nanos) {
        for (long end = cluster.time().now() + nanos; cluster.time().now() < end; ) {
            cluster.await(offer(node));
            cluster.time().runFor(100 * MILLI);
        }
    }

    /** [R7], [D1] No write or fsync fails. The hung disk is detectable only by its lack of progress. */
    @Test
    void replacesLeaderWithHungDiskAndServesItsCallers() {
        for (long seed = 1; seed <= 5; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
            cluster.startAll();
            SimulatedNode leader = cluster.awaitLeader();
            createAndOffer(cluster, leader);
            leader.machine().setFsyncLatency(3_600 * SECOND);
            offer(leader);
            cluster.time()
                    .runUntil(
                            () -> cluster.nodes().stream().anyMatch(node -> node != leader && node.isLeader()),
                            10 * SECOND);
            cluster.await(offer(leader));
            cluster.time().runFor(20 * SECOND);
            cluster.await(offer(leader));
            assertThat(leader.isLeader()).isFalse();
        }
    }
}
