package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.Quorums;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Entries commit on C nodes and are acknowledged on W nodes [R2]. Checks which operations still succeed as nodes fail
 * one by one, for every W in clusters of one to five.
 */
class QuorumSizesTest {
    private static final long SECOND = SimulatedCluster.SECOND;

    static Stream<Arguments> quorums() {
        return IntStream.rangeClosed(1, 5)
                .boxed()
                .flatMap(n -> IntStream.rangeClosed(1, n).mapToObj(w -> Arguments.of(n, w)));
    }

    @ParameterizedTest(name = "N={0} W={1}")
    @MethodSource("quorums")
    void writesNeedWNodesAndReadsNeedC(int n, int w) {
        Quorums quorums = Quorums.of(n, w);
        SimulatedCluster cluster = new SimulatedCluster(n, w, 100 * n + w);
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        GridClient client = leader.client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        List<SimulatedNode> others = new ArrayList<>(cluster.nodes());
        others.remove(leader);
        long written = 0;
        for (int alive = n; alive >= 1; alive--) {
            if (alive < n) {
                others.remove(0).crash();
                cluster.time().runFor(2 * SECOND);
            }
            Throwable offered = failureOf(cluster, client.write(offer(), 2 * SECOND));
            if (alive >= w) {
                assertThat(offered).as("a write with %s nodes", alive).isNull();
                written++;
            } else {
                assertThat(offered).as("a write with %s nodes", alive).isInstanceOf(NoQuorumException.class);
            }
            CompletableFuture<GridClient.ReadResult> size = client.read(new Query.QueueSize("orders"), 2 * SECOND);
            Throwable read = failureOf(cluster, size);
            if (alive >= quorums.commit()) {
                assertThat(read).as("a read with %s nodes", alive).isNull();
                assertThat(size.join().answer()).isEqualTo(new Answer.Count(written));
                assertThat(leader.isLeader()).isTrue();
            } else {
                assertThat(read).as("a read with %s nodes", alive).isInstanceOf(NoQuorumException.class);
                assertThat(leader.isLeader()).isFalse();
            }
        }
    }

    /**
     * W is the durability guarantee for callers, while C governs the cluster's progress: neither a no-op nor a read
     * waits for W.
     */
    @Test
    void electsLeaderAndServesReadsWithFewerThanWNodes() {
        SimulatedCluster cluster = new SimulatedCluster(5, 5, 7);
        cluster.startAll();
        SimulatedNode first = cluster.awaitLeader();
        cluster.await(
                first.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.await(first.client().write(offer(), 20 * SECOND));
        first.crash();
        SimulatedNode second = cluster.awaitLeader();
        CompletableFuture<GridClient.ReadResult> size =
                second.client().read(new Query.QueueSize("orders"), 20 * SECOND);
        assertThat(cluster.await(size).answer()).isEqualTo(new Answer.Count(1));
        assertThat(failureOf(cluster, second.client().write(offer(), 3 * SECOND)))
                .isInstanceOf(NoQuorumException.class);
        first.start();
        assertThat(failureOf(cluster, second.client().write(offer(), 20 * SECOND)))
                .isNull();
    }

    private static Action offer() {
        return new QueueAction.Offer("orders", List.of(new byte[1]));
    }

    private static @Nullable Throwable failureOf(SimulatedCluster cluster, CompletableFuture<?> call) {
        try {
            cluster.await(call);
            return null;
        } catch (CompletionException e) {
            return e.getCause();
        }
    }
}
