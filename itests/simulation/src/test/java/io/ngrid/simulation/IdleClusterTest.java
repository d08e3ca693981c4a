package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.MemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster without traffic writes nothing [C3]. */
class IdleClusterTest {
    private static final long SECOND = SimulatedCluster.SECOND;

    /**
     * The last change is followed by one seal and, half a minute later, one checkpoint. After that, open sessions,
     * blocked calls, heartbeats and status queries never cause a write.
     */
    @Test
    @Tag("slow")
    void H39_sessionsHeartbeatsWaitingCallsAndViewsWriteNothing() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
        cluster.startAll();
        cluster.awaitLeader();
        cluster.time().runFor(610 * SECOND); // the first pass of the weekly check saves its progress [D8]
        GridClient first = cluster.node(1).client();
        cluster.await(first.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.await(first.write(new QueueAction.Offer("orders", List.of(new byte[9])), 20 * SECOND));
        cluster.await(cluster.node(2).client().write(new QueueAction.Poll("orders", 1), 20 * SECOND));
        List<CompletableFuture<GridClient.WriteResult>> waiting = new ArrayList<>();
        cluster.nodes()
                .forEach(node -> waiting.add(
                        node.client().pollWaiting(new QueueAction.Poll("orders", 1), 6_000 * SECOND, 20 * SECOND)));
        cluster.time().runFor(40 * SECOND);
        List<MemoryDisk.Counters> before = counters(cluster);
        List<Long> ends = lastIndexes(cluster);
        for (int minute = 0; minute < 10; minute++) {
            cluster.time().runFor(60 * SECOND);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(status(node).reason()).isEmpty());
        }
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(lastIndexes(cluster)).isEqualTo(ends);
        assertThat(counters(cluster)).isEqualTo(before);
    }

    /** Monitoring must be able to see that a queue is not being consumed. */
    @Test
    void Q20_oldestElementAgesWithoutWrites() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 6);
        cluster.startAll();
        GridClient client = cluster.awaitLeader().client();
        cluster.time().runUntil(() -> status(cluster.node(1)).featureLevel() == FeatureLevel.LATEST, 60 * SECOND);
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[9])), 20 * SECOND));
        cluster.time().runFor(60 * SECOND);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(status(node).queues())
                        .filteredOn(queue -> queue.name().equals("orders"))
                        .singleElement()
                        .satisfies(queue ->
                                assertThat(queue.deliveries().oldestMillis()).isBetween(58_000L, 60_100L)));
        GridClient.ReadResult read = cluster.await(client.read(new Query.Deliveries("orders"), 20 * SECOND));
        assertThat(((Answer.Deliveries) read.answer()).oldestNanos()).isBetween(59 * SECOND, 61 * SECOND);
    }

    private static List<MemoryDisk.Counters> counters(SimulatedCluster cluster) {
        return cluster.nodes().stream().map(node -> node.disk().counters()).toList();
    }

    private static List<Long> lastIndexes(SimulatedCluster cluster) {
        return cluster.nodes().stream()
                .map(node -> status(node).log().lastIndex())
                .toList();
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }
}
