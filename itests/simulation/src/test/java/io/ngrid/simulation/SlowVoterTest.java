package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * [R7] Node-1's disk cannot keep up with the load on the leader, node-3, which is 1 MB/s unless throttled. Segments and
 * the lag limit are small, so one second without backpressure would force a snapshot.
 */
class SlowVoterTest {
    private static final long MILLI = 1_000_000L;
    private static final long TIMEOUT = 10 * SimulatedCluster.SECOND;
    private static final long SEGMENT = 64 << 10;
    private static final long MAX_LAG_BYTES = 64 << 10;
    private static final int BODY = 1_000;

    /** The proposals of a single turn may exceed the limit. */
    private static final long MAX_LAG_ENTRIES = MAX_LAG_BYTES / BODY + 8;

    private SimulatedCluster cluster;
    private SimulatedNode slow;
    private final Deque<CompletableFuture<?>> calls = new ArrayDeque<>();
    private final List<Long> lags = new ArrayList<>();
    private long done;

    private void start(Duration electionTimeout) {
        cluster = new SimulatedCluster(3, 0, 7, electionTimeout, 32 << 20, Components.real(), null);
        cluster.template().replicationLagMax(MAX_LAG_BYTES);
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = SEGMENT;
            cluster.add(machine, 50_000, MILLI);
        }
        cluster.startAll();
        slow = cluster.node(1);
        cluster.time().runUntil(() -> cluster.node(3).isLeader(), 100 * SimulatedCluster.SECOND);
        cluster.await(client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
    }

    private GridClient client() {
        return cluster.node(3).client();
    }

    /** Offers one element per millisecond, with at most 200 in flight, and samples the lag of node-1. */
    private void offerFor(long nanos) {
        long end = cluster.time().now() + nanos;
        while (cluster.time().now() < end) {
            while (!calls.isEmpty() && calls.getFirst().isDone()) {
                calls.removeFirst().join();
                done++;
            }
            if (calls.size() < 200) {
                calls.add(client().write(new QueueAction.Offer("orders", List.of(new byte[BODY])), TIMEOUT));
            }
            cluster.time().runFor(MILLI);
            lags.add(lag());
        }
    }

    /** Number of the leader's entries that are not yet durable on node-1. */
    private long lag() {
        return copy(cluster.node(3)).staged.end() - copy(slow).durable.end();
    }

    private ShadowLog copy(SimulatedNode node) {
        return cluster.monitor().logs.copies().stream()
                .filter(copy -> copy.member.node().equals(node.id()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void H18_throttlesWritesToSlowVoterWithoutFailures() {
        start(Duration.ofSeconds(10)); // so that the disk does not count as slow [D3]
        slow.machine().setFsyncLatency(200 * MILLI);
        offerFor(8 * SimulatedCluster.SECOND);
        assertThat(lags).as("lag in entries").allMatch(lag -> lag <= MAX_LAG_ENTRIES);
        assertThat(done).as("throughput that the slow disk allows").isGreaterThan(8 * MAX_LAG_BYTES / BODY);
        slow.machine().setFsyncLatency(MILLI / 10);
        cluster.awaitDisks(List.of(slow)); // a write that has begun keeps its slow fsyncs
        cluster.time().runFor(SimulatedCluster.SECOND);
        assertThat(lag()).isZero();
        assertThat(cluster.monitor().logs.installs()).as("snapshots").isZero();
    }

    @Test
    @Tag("slow")
    void H18_skipsStalledVoterAndSendsOneSnapshotLater() {
        start(Duration.ofSeconds(1));
        offerFor(SimulatedCluster.SECOND);
        slow.machine().setFsyncLatency(60 * SimulatedCluster.SECOND);
        offerFor(3 * SimulatedCluster.SECOND);
        long before = done;
        offerFor(4 * SimulatedCluster.SECOND);
        assertThat(done - before).as("the other nodes continue").isGreaterThan(1_000);
        slow.crash(Loss.NONE);
        slow.machine().setFsyncLatency(MILLI / 10);
        slow.start();
        offerFor(6 * SimulatedCluster.SECOND);
        assertThat(cluster.monitor().logs.installs()).as("snapshots").isEqualTo(1);
        assertThat(lags.subList(lags.size() - 1_000, lags.size())).allMatch(lag -> lag <= MAX_LAG_ENTRIES);
    }
}
