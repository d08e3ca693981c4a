package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node recovers from an {@link OutOfMemoryError} at any position, and loses or repeats nothing [D5]. */
class OutOfMemoryTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int OFFERS = 3;

    /** Two elements exceed a log segment, and so cause a checkpoint. */
    private static final int ELEMENT_BYTES = 40_000;

    private SimulatedCluster cluster;

    private SimulatedNode start(int nodes) {
        cluster = new SimulatedCluster(nodes, 0, 5);
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        cluster.startAll();
        SimulatedNode leader = cluster.node(nodes);
        cluster.time().runUntil(leader::isLeader, 20 * SECOND);
        write(leader, new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")));
        return leader;
    }

    private WriteResult write(SimulatedNode node, Action action) {
        return cluster.await(node.client().write(action, 20 * SECOND));
    }

    private static Action offer(int number) {
        byte[] body = new byte[ELEMENT_BYTES];
        Arrays.fill(body, (byte) number);
        return new QueueAction.Offer("orders", List.of(body));
    }

    /** With several consecutive errors, the recovery runs out of memory too. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"1, 1, 1", "1, 1, 3", "3, 3, 1", "3, 1, 2"})
    void D5_errorAtAnyAllocationOnlyDelaysCalls(int nodes, int affected, int errors) {
        int nth = 1;
        for (boolean triggered = true; triggered; nth++) {
            start(nodes);
            SimulatedNode node = cluster.node(affected);
            node.planOutOfMemory(nth, errors);
            List<CompletableFuture<WriteResult>> offers = new ArrayList<>();
            for (int i = 1; i <= OFFERS; i++) {
                offers.add(node.client().write(offer(i), 20 * SECOND));
            }
            assertThat(offers)
                    .as("allocation %d", nth)
                    .allMatch(offer -> cluster.await(offer).flag());
            cluster.time().runFor(SECOND / 20);
            triggered = node.failedAllocations() > 0;
            node.planOutOfMemory(1, 0);

            assertThat(write(node, new QueueAction.Poll("orders", 10)).bodies())
                    .as("allocation %d", nth)
                    .map(body -> (int) body[ELEMENT_BYTES - 1])
                    .containsExactly(1, 2, 3);
            assertThat(cluster.nodes()).allMatch(each -> each.starts() == 1 && !each.is(NodeState.DEGRADED));
            cluster.monitor().check();
        }
        assertThat(nth).isGreaterThan(20);
    }

    /** The heap may be too small for the published state and the one that is being loaded. */
    @Test
    void D5_dropsPublishedStateIfReopeningKeepsFailing() {
        SimulatedNode node = start(1);
        write(node, offer(1));
        long applied = Objects.requireNonNull(node.client().state()).appliedIndex();

        for (int i = 0; i < 1_000 && node.client().state() != null; i++) {
            node.planOutOfMemory(1, 1);
            cluster.time().runFor(SECOND / 50);
        }
        assertThat(node.client().state()).isNull();

        node.planOutOfMemory(1, 0);
        cluster.time().runUntil(() -> node.client().state() != null, 10 * SECOND);
        assertThat(Objects.requireNonNull(node.client().state()).appliedIndex()).isGreaterThanOrEqualTo(applied);
        assertThat(write(node, new QueueAction.Poll("orders", 10)).bodies()).hasSize(1);
    }

    @Test
    void D5_backsOffWhileTheErrorRecursAndCallsTimeOut() {
        SimulatedNode node = start(1);
        CompletableFuture<WriteResult> offer = node.client().write(offer(1), 3 * SECOND);

        for (int i = 0; i < 1_000; i++) {
            node.planOutOfMemory(1, 1);
            cluster.time().runFor(SECOND / 50);
        }

        assertThat(node.failedAllocations()).isBetween(5, 20);
        assertThat(Objects.requireNonNull(node.status()).reason()).contains("out of memory", "-Xmx");
        assertThat(offer).isCompletedExceptionally();
        node.planOutOfMemory(1, 0);
        cluster.time().runUntil(node::isLeader, 10 * SECOND);
    }
}
