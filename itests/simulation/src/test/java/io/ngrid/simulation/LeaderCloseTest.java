package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * [E6] A leader transfers leadership before it closes. Uses complete nodes on virtual time, with continuous load on the
 * followers.
 */
class LeaderCloseTest {
    private static final long MILLI = 1_000_000L;
    private static final long TIMEOUT = 20 * SimulatedCluster.SECOND;

    /** Assumes no faults: a message or an fsync takes at most a millisecond. */
    private static final long MAX_PAUSE = 200 * MILLI;

    private final List<CompletableFuture<GridClient.WriteResult>> offers = new ArrayList<>();

    @Test
    @Tag("slow")
    void successorServesWithin200MillisWithoutFailedCalls() {
        long longest = 0;
        for (long seed = 1; seed <= 5; seed++) {
            longest = Math.max(longest, close(seed));
        }
        assertThat(longest).isLessThan(MAX_PAUSE);
    }

    /** Returns the time from the start of the leader's shutdown until its successor has completed a write. */
    private long close(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        GridClient client = cluster.node(1).client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
        load(cluster, SimulatedCluster.SECOND, () -> false);
        long epoch = leader.status().epoch();

        long start = cluster.time().now();
        leader.retire();
        load(cluster, TIMEOUT, () -> cluster.node(2).isLeader());
        CompletableFuture<GridClient.WriteResult> first = offer(client);
        cluster.await(first);
        long elapsed = cluster.time().now() - start;

        assertThat(cluster.node(2).status().epoch()).as("seed " + seed).isEqualTo(epoch + 1);
        leader.crash(Loss.NONE); // shutdown complete
        load(cluster, SimulatedCluster.SECOND, () -> false);
        // throws if any offer failed
        cluster.await(CompletableFuture.allOf(offers.toArray(new CompletableFuture<?>[0])));
        leader.start();
        cluster.time().runUntil(leader::isLeader, TIMEOUT);
        assertThat(leader.isLeader())
                .as("leadership returns to the restarted node")
                .isTrue();
        return elapsed;
    }

    private void load(SimulatedCluster cluster, long maxNanos, BooleanSupplier until) {
        long end = cluster.time().now() + maxNanos;
        while (!until.getAsBoolean() && cluster.time().now() < end) {
            offer(cluster.node(1).client());
            offer(cluster.node(2).client());
            cluster.time().runFor(MILLI);
        }
    }

    private CompletableFuture<GridClient.WriteResult> offer(GridClient client) {
        CompletableFuture<GridClient.WriteResult> offer =
                client.write(new QueueAction.Offer("orders", List.of(new byte[10])), TIMEOUT);
        offers.add(offer);
        return offer;
    }
}
