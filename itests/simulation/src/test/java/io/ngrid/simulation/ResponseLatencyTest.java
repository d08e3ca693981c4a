package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** [R5] When the leader leaves responses to a follower, no call is delayed, whichever disk is faster. */
class ResponseLatencyTest {
    private static final long MILLI = 1_000_000L;
    private static final long TIMEOUT = 20 * SimulatedCluster.SECOND;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3}) // in some runs the leader picks the other follower
    @Tag("slow")
    void noCallWaitsForLeadersFallbackResponse(long seed) {
        SimulatedCluster cluster =
                new SimulatedCluster(3, 0, seed, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = 4 << 20;
            machine.maxWakeNanos = i == 2 ? MILLI : MILLI / 50; // a busy leader applies later than its followers
            machine.maxForceNanos = i == 2 ? MILLI / 10 : 2 * MILLI;
            cluster.add(machine, 20_000, 50_000);
        }
        cluster.startAll();
        cluster.time().runUntil(() -> cluster.node(3).isLeader(), TIMEOUT);
        GridClient client = cluster.node(1).client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));

        List<CompletableFuture<Long>> latencies = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            long sent = cluster.time().now();
            latencies.add(client.write(new QueueAction.Offer("orders", List.of(new byte[40 << 10])), TIMEOUT)
                    .thenApply(done -> cluster.time().now() - sent));
            cluster.time().runFor(MILLI);
        }

        assertThat(latencies.stream().map(cluster::await).filter(latency -> latency >= 20 * MILLI))
                .isEmpty();
    }
}
