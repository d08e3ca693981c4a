package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.Versioned;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers on three nodes process each element exactly once although the leader stops midway. */
class ExactlyOnceTest {
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final int ORDERS = 300;

    @TempDir
    Path directory;

    private TestCluster nodes;
    private final List<QueueConsumer> workers = new ArrayList<>();

    @BeforeEach
    void start() {
        nodes = new TestCluster(directory, 3, NGridNodes::start).start().awaitReady();
        await().until(() -> nodes.all().stream().allMatch(node -> node.leader().isPresent()));
    }

    @AfterEach
    void close() {
        workers.forEach(QueueConsumer::close);
        nodes.close();
    }

    private NGridNode leader() {
        return nodes.all().stream()
                .filter(node -> node.leader().filter(node.id()::equals).isPresent())
                .findAny()
                .orElseThrow();
    }

    private NGridNode follower() {
        NGridNode leader = leader();
        return nodes.all().stream().filter(node -> node != leader).findAny().orElseThrow();
    }

    private static DistributedQueue<String> queue(NGridNode node, String name) {
        return node.queue(name, Codecs.string());
    }

    private static DistributedMap<String, String> totals(NGridNode node) {
        return node.map("totals", Codecs.string(), Codecs.string());
    }

    /** Writes an invoice for each order, and counts them. */
    private static DeliveryListener<String> billing(NGridNode node) {
        DistributedQueue<String> invoices = queue(node, "invoices");
        DistributedMap<String, String> totals = totals(node);
        return order -> {
            AtomicResult result;
            do {
                Versioned<String> total = totals.getVersioned("all");
                int count = total.value() == null ? 0 : Integer.parseInt(total.value());
                result = order.ackWith(
                        invoices.offering("invoice " + order.element()),
                        totals.expecting("all", total.version()),
                        totals.putting("all", "" + (count + 1)));
            } while (!result.isDone());
        };
    }

    @Test
    @Tag("slow")
    void billsEachOrderOnceWhenLeaderStops() throws Exception {
        NGridNode leader = leader();
        NGridNode customer = follower();
        queue(customer, "kept").offer("one");
        Delivery<String> kept = queue(leader, "kept")
                .receive(Duration.ZERO, Duration.ofMinutes(5))
                .orElseThrow();
        List<String> orders =
                IntStream.range(0, ORDERS).mapToObj(order -> "" + order).toList();
        assertThat(queue(customer, "orders").offerAll(orders)).isTrue();
        for (NGridNode node : nodes.all()) {
            workers.add(QueueConsumer.start(
                    queue(node, "orders"), ConsumerSettings.DEFAULT.withLease(LEASE), billing(node)));
        }
        await().until(() -> queue(customer, "invoices").size() >= ORDERS / 10);
        leader.close();

        await().atMost(Timeouts.HANG).until(() -> queue(customer, "invoices").size() >= ORDERS);
        assertThat(queue(customer, "invoices"))
                .containsExactlyInAnyOrderElementsOf(
                        orders.stream().map(order -> "invoice " + order).toList());
        assertThat(totals(customer)).containsEntry("all", "" + ORDERS);
        assertThat(queue(customer, "orders").receive(1_000, Duration.ZERO, LEASE))
                .isEmpty();

        // A delivery survives the loss of the leader and of the node that received it.
        assertThat(queue(customer, "kept").receive(Duration.ZERO, LEASE)).isEmpty();
        queue(customer, "kept").resume(kept).ack();
        assertThat(((NodeAdmin) customer).held("kept")).isEmpty();
    }
}
