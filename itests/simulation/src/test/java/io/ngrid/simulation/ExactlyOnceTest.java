package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.GridState;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the worker from the user guide, which acknowledges an order, writes an invoice and updates a total in one atomic
 * step. Nodes crash at every possible point: before the first cluster event after an offer, then before the second, and
 * so on until both orders are processed.
 */
class ExactlyOnceTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final String ORDERS = DeliveryMonitor.QUEUE; // so that the delivery invariants are checked too
    private static final String INVOICES = "invoices";
    private static final String TOTALS = "totals";
    private static final byte[] ALL = {1};
    private static final Query TOTAL = new Query.Get(TOTALS, ALL);
    private static final long TIMEOUT = 20 * SECOND;

    /** A long election timeout means few heartbeats. Most of the time is spent waiting for leases to expire. */
    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 7, Duration.ofSeconds(5), 32 << 20, Components.real(), null);

    private long offered;

    @BeforeEach
    void createAll() {
        for (int i = 0; i < 3; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, SECOND / 1_000);
        }
        cluster.startAll();
        GridClient client = cluster.awaitLeader().client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of(ORDERS, "bytes")), TIMEOUT));
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of(INVOICES, "bytes")), TIMEOUT));
        cluster.await(client.write(new CatalogAction.CreateMap(MapSettings.of(TOTALS, "bytes", "bytes")), TIMEOUT));
        work(cluster.node(1));
        work(cluster.node(2));
    }

    @Test
    void survivesWorkerCrashAtEveryPoint() {
        killAtEachPoint(() -> List.of(cluster.node(1)), Loss.NONE);
    }

    @Test
    @Tag("slow")
    void survivesLeaderCrashAtEveryPoint() {
        killAtEachPoint(() -> List.of(cluster.awaitLeader()), Loss.NONE);
    }

    @Test
    @Tag("slow")
    void survivesClusterPowerCutAtEveryPoint() {
        killAtEachPoint(cluster::nodes, Loss.ALL);
    }

    private void killAtEachPoint(Supplier<List<SimulatedNode>> victims, Loss loss) {
        boolean wasDone = false;
        for (int point = 0; !wasDone; point++) {
            List<SimulatedNode> dying = victims.get();
            offer();
            long until = cluster.time().events() + point;
            cluster.time().runUntil(() -> cluster.time().events() == until, TIMEOUT);
            wasDone = isDone();
            dying.forEach(node -> node.crash(loss));
            dying.forEach(SimulatedNode::start);
            dying.stream().filter(node -> node != cluster.node(3)).forEach(this::work);
            cluster.time().runUntil(this::isDone, 60 * SECOND);
        }
        cluster.time().runFor(60 * SECOND); // allow time for any duplicate delivery
        assertThat(invoices())
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, offered).boxed().toList());
        assertThat(total(cluster.await(cluster.awaitLeader().client().read(TOTAL, TIMEOUT))))
                .isEqualTo(offered);
        assertThat(offered).isGreaterThan(100);
        System.out.println(
                "exactly once: " + offered + " orders, " + cluster.time().events() + " events");
    }

    private void offer() {
        List<byte[]> orders = List.of(Values.encode(++offered, 0), Values.encode(++offered, 0));
        cluster.await(cluster.awaitLeader().client().write(new QueueAction.Offer(ORDERS, orders), TIMEOUT));
    }

    private boolean isDone() {
        return state().queues().get(ORDERS).get().totalSize() == 0;
    }

    private GridState state() {
        return cluster.monitor().states.latest();
    }

    private List<Long> invoices() {
        GridClient client = cluster.awaitLeader().client();
        List<Long> invoices = new ArrayList<>();
        while (state().queues().get(INVOICES).get().totalSize() > 0) {
            cluster.await(client.write(new QueueAction.Poll(INVOICES, 1_000), TIMEOUT))
                    .bodies()
                    .forEach(body -> invoices.add(Values.decode(body)));
        }
        return invoices;
    }

    // ---- the worker

    private void work(SimulatedNode node) {
        GridClient client = node.client();
        int starts = node.starts();
        client.receiveWaiting(new DeliveryAction.Receive(ORDERS, 1, 2 * SECOND), 10 * SECOND, TIMEOUT)
                .whenComplete((done, error) -> {
                    if (node.isUp() && node.starts() == starts) {
                        if (error == null
                                && done.result() instanceof Result.Received received
                                && !received.sequences().isEmpty()) {
                            DeliveryRef id = new DeliveryRef(
                                    ORDERS,
                                    received.queue(),
                                    received.sequences().get(0),
                                    received.receipt());
                            bill(node, id, done.bodies().get(0));
                        } else {
                            work(node);
                        }
                    }
                });
    }

    private void bill(SimulatedNode node, DeliveryRef order, byte[] invoice) {
        GridClient client = node.client();
        client.read(TOTAL, TIMEOUT)
                .thenCompose(read -> {
                    long version = ((Answer.Value) read.answer()).version();
                    return client.write(
                            new CompositeAction.Atomically(
                                    List.of(new CompositeAction.Condition(TOTALS, ALL, version)),
                                    List.of(
                                            new DeliveryAction.Ack(order),
                                            new QueueAction.Offer(INVOICES, List.of(invoice)),
                                            new MapAction.Put(
                                                    TOTALS,
                                                    ALL,
                                                    Values.encode(total(read) + 1, 0),
                                                    MapAction.Condition.ALWAYS,
                                                    0))),
                            TIMEOUT);
                })
                .whenComplete((done, error) -> {
                    if (error == null
                            && done.result() instanceof Result.Step step
                            && step.verdict() == Result.Verdict.CHANGED) {
                        bill(node, order, invoice);
                    } else {
                        work(node);
                    }
                });
    }

    private static long total(GridClient.ReadResult read) {
        byte[] total = ((Answer.Value) read.answer()).value();
        return total == null ? 0 : Values.decode(total);
    }
}
