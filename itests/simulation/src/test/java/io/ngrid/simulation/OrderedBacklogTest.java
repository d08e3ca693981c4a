package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.ExpectedElements;
import io.ngrid.testkit.Loss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** [S5] A waiting receive shares the commit of the acknowledgement that frees its element. */
class OrderedBacklogTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long MILLI = SECOND / 1_000;
    private static final String QUEUE = "orders";
    private static final int COUNT = 300;

    private final SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
    private final List<Long> handled = new ArrayList<>();
    private final List<SimulatedNode> handlers = new ArrayList<>();
    private long handlingNanos;
    private boolean inStep;

    private void fill() {
        cluster.startAll();
        cluster.awaitLeader();
        GridClient client = cluster.node(3).client();
        QueueSettings settings = QueueSettings.of(QUEUE, "bytes").with(DeliverySettings.UNSET.withStrict(true));
        cluster.await(client.write(new CatalogAction.CreateQueue(settings), 20 * SECOND));
        cluster.await(client.write(new QueueAction.Offer(QUEUE, Collections.nCopies(COUNT, new byte[8])), 20 * SECOND));
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(2 * MILLI));
        cluster.time().runFor(SECOND);
    }

    /** Like a consumer with prefetch, it asks for the next element before it has handled the current one. */
    private void consume(SimulatedNode node) {
        var _ = node.client()
                .receiveWaiting(new DeliveryAction.Receive(QUEUE, 1, 10 * SECOND, false), 60 * SECOND, 20 * SECOND)
                .thenAccept(response -> {
                    Result.Received received = (Result.Received) response.result();
                    for (long sequence : received.sequences()) {
                        DeliveryRef id = new DeliveryRef(QUEUE, received.queue(), sequence, received.receipt());
                        cluster.time().after(handlingNanos, handlingNanos, () -> acknowledge(node, id));
                    }
                    cluster.time().after(MILLI / 10, MILLI / 10, () -> {
                        if (node.isUp()) {
                            consume(node);
                        }
                    });
                });
    }

    private void acknowledge(SimulatedNode node, DeliveryRef id) {
        if (!node.isUp()) {
            return;
        }
        handled.add(id.sequence());
        handlers.add(node);
        Action ack = new DeliveryAction.Ack(id);
        var _ = inStep
                ? node.client().write(new CompositeAction.Atomically(List.of(), List.of(ack)), 20 * SECOND)
                : node.client().writeWithNext(ack, 20 * SECOND);
    }

    private double fsyncsPerElement() {
        long before = cluster.node(3).status().disk().fsyncs();
        cluster.time().runUntil(() -> handled.size() == COUNT, 60 * SECOND);
        cluster.time().runFor(SECOND);
        assertThat(handled).isEqualTo(LongStream.rangeClosed(1, COUNT).boxed().toList());
        return (double) (cluster.node(3).status().disk().fsyncs() - before) / COUNT;
    }

    /** The acknowledgement comes before or after the next receive, on a follower or on the leader. */
    @ParameterizedTest
    @CsvSource({"1,0,false", "1,300,false", "1,20000,false", "3,0,false", "3,300,false", "3,300,true"})
    void elementTakesAboutOneFsync(int node, long handlingMicros, boolean step) {
        handlingNanos = handlingMicros * 1_000;
        inStep = step;
        fill();
        consume(cluster.node(node));

        assertThat(fsyncsPerElement()).isBetween(1.0, 1.2);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 300, 20_000})
    void nodesTakeTurns(long handlingMicros) {
        handlingNanos = handlingMicros * 1_000;
        fill();
        cluster.nodes().forEach(this::consume);

        assertThat(fsyncsPerElement()).isBetween(1.0, 1.2);
        for (SimulatedNode node : cluster.nodes()) {
            assertThat(Collections.frequency(handlers, node))
                    .as("elements of %s", node)
                    .isGreaterThan(COUNT / 5);
        }
    }

    /** Like a worker without prefetch, this consumer asks again only after its acknowledgement. The other node is further from the leader. */
    @Test
    void nodeThatAsksAfterItsAcknowledgementLeavesTheTurnToAWaitingOne() {
        fill();
        SimulatedNode near = cluster.node(3);
        DeliveryAction.Receive receive = new DeliveryAction.Receive(QUEUE, 1, 10 * SECOND, false);
        Result.Received held = Result.Received.NOTHING;
        for (int i = 1; i <= ExpectedElements.RECEIPTS_PER_TURN; i++) {
            if (i > 1) {
                cluster.await(near.client().write(ack(held), SECOND));
            }
            held = (Result.Received)
                    cluster.await(near.client().write(receive, SECOND)).result();
        }
        CompletableFuture<?> far = cluster.node(1).client().receiveWaiting(receive, 60 * SECOND, SECOND);
        cluster.time().runFor(SECOND);

        CompletableFuture<?> again = near.client()
                .write(ack(held), SECOND)
                .thenCompose(done -> near.client().receiveWaiting(receive, 60 * SECOND, SECOND));
        cluster.time().runFor(SECOND);

        assertThat(far).isCompleted();
        assertThat(again).isNotDone();
    }

    private static Action ack(Result.Received received) {
        return new DeliveryAction.Ack(
                new DeliveryRef(QUEUE, received.queue(), received.sequences().get(0), received.receipt()));
    }

    /** A receive that left the wait list would fail after its timeout, although its caller is willing to wait for longer. */
    @Test
    void acknowledgementWithoutALeaderLeavesTheReceiveWaiting() {
        fill();
        SimulatedNode node = cluster.node(1);
        DeliveryAction.Receive receive = new DeliveryAction.Receive(QUEUE, 1, 100 * SECOND, false);
        Result.Received first = (Result.Received)
                cluster.await(node.client().write(receive, SECOND)).result();
        CompletableFuture<?> next = node.client().receiveWaiting(receive, 60 * SECOND, SECOND);
        cluster.time().runFor(SECOND);
        cluster.node(2).crash(Loss.NONE);
        cluster.node(3).crash(Loss.NONE);
        cluster.time().runFor(5 * SECOND);

        acknowledge(
                node, new DeliveryRef(QUEUE, first.queue(), first.sequences().get(0), first.receipt()));
        cluster.time().runFor(5 * SECOND);
        assertThat(next).isNotDone();

        cluster.node(2).start();
        cluster.node(3).start();
        cluster.time().runUntil(next::isDone, 20 * SECOND);
        assertThat(next).isCompleted();
    }

    @Test
    void orderSurvivesTheLossOfTheLeader() {
        handlingNanos = MILLI;
        fill();
        consume(cluster.node(1));
        consume(cluster.node(2));
        cluster.time().runUntil(() -> handled.size() >= COUNT / 3, 60 * SECOND);

        cluster.node(3).crash(Loss.NONE);
        cluster.time().runUntil(() -> handled.size() >= COUNT, 60 * SECOND);

        assertThat(handled).isEqualTo(LongStream.rangeClosed(1, COUNT).boxed().toList());
    }
}
