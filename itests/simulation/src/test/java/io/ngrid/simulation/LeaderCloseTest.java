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
import org.junit.jupiter.api.Test;

/** [E6] A leader that closes hands over first: whole nodes, in virtual time, with calls on the others all the time. */
class LeaderCloseTest {
    private static final long MILLI = 1_000_000L;
    private static final long TIMEOUT = 20 * SimulatedCluster.SECOND;

    /** The network is quiet: a message takes a millisecond at most, and so does an fsync. */
    private static final long AT_MOST = 200 * MILLI;

    private final List<CompletableFuture<GridClient.Done>> offers = new ArrayList<>();

    @Test
    void anotherOneLeadsAndServesWithin200MillisecondsAndNoCallFails() {
        long longest = 0;
        for (long seed = 1; seed <= 5; seed++) {
            longest = Math.max(longest, close(seed));
        }
        assertThat(longest).isLessThan(AT_MOST);
    }

    /** How long it takes until a write that is made when the leader begins to close is answered by the next one. */
    private long close(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        GridClient client = cluster.node(1).client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
        load(cluster, SimulatedCluster.SECOND, () -> false);
        long epoch = leader.status().epoch();

        long begun = cluster.time().now();
        leader.retire();
        load(cluster, TIMEOUT, () -> cluster.node(2).leads());
        CompletableFuture<GridClient.Done> first = offer(client);
        cluster.await(first);
        long took = cluster.time().now() - begun;

        assertThat(cluster.node(2).status().epoch()).as("seed " + seed).isEqualTo(epoch + 1);
        leader.crash(Loss.NONE); // it has closed
        load(cluster, SimulatedCluster.SECOND, () -> false);
        cluster.await(CompletableFuture.allOf(offers.toArray(new CompletableFuture<?>[0]))); // none has failed
        leader.start();
        cluster.time().runUntil(leader::leads, TIMEOUT);
        assertThat(leader.leads()).as("it gets the leadership back").isTrue();
        return took;
    }

    private void load(SimulatedCluster cluster, long atMostNanos, BooleanSupplier ends) {
        long end = cluster.time().now() + atMostNanos;
        while (!ends.getAsBoolean() && cluster.time().now() < end) {
            offer(cluster.node(1).client());
            offer(cluster.node(2).client());
            cluster.time().runFor(MILLI);
        }
    }

    private CompletableFuture<GridClient.Done> offer(GridClient client) {
        CompletableFuture<GridClient.Done> offer =
                client.write(new QueueAction.Offer("orders", List.of(new byte[10])), TIMEOUT);
        offers.add(offer);
        return offer;
    }
}
