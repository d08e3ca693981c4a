package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OptionsFixture.key;
import static io.ngrid.itests.processes.OptionsFixture.receive;
import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The fair queues and late grants that feature level 15 adds. It is also written twice. An element's text begins with its key. */
final class FairnessFixture {
    private static final DeliverySettings FAIR = DeliverySettings.UNSET.withOption("order", "fair");
    private static final List<String> QUEUES =
            List.of("-turns", "-slots", "-metered", "-withheld", "-made-fair", "-made-unfair");

    private final NGridNode node;
    private final String prefix;

    FairnessFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() throws InterruptedException {
        turns();
        limitsPerKey();
        heldKey();
        changedOrders();
        lateGrants();
    }

    /** The first key has had its turn, so the turns differ from the order of the offers. */
    private void turns() throws InterruptedException {
        DistributedQueue<String> queue = queue("-turns", FAIR);
        offer(queue, "a1", "a2", "a3", "b1", "b2", "c1");
        queue.addAll(List.of("first without a key", "second without a key"));
        receive(queue).ack();
        queue.offer("d1 with a priority", key("d").withPriority(9));
    }

    private void limitsPerKey() throws InterruptedException {
        DistributedQueue<String> slots = queue("-slots", FAIR.withOption("key.in.flight.max", "2"));
        offer(slots, "a1 waits for a retry", "a2 in flight", "a3 in flight", "a4 has no slot");
        receive(slots).nack(DeliveryFixture.RETRY_WAIT, "failed once");
        receive(slots);
        receive(slots);
        offer(slots, "b1 in flight");
        receive(slots);
        offer(slots, "b2 has a slot");

        DistributedQueue<String> metered = queue("-metered", FAIR.withOption("key.rate", "1/366d"));
        offer(metered, "a1 granted", "a2 held back");
        receive(metered).ack();
        offer(metered, "b1 within its rate", "b2 held back");
    }

    /** The key has a free slot, so only the hold keeps its second element back. */
    private void heldKey() throws InterruptedException {
        DistributedQueue<String> queue = queue("-withheld", FAIR.withOption("key.in.flight.max", "2"));
        offer(queue, "a1 released", "a2 held back");
        receive(queue).release(DeliveryFixture.DELAY);
        offer(queue, "b1 ready");
    }

    private void changedOrders() throws InterruptedException {
        DistributedQueue<String> madeFair = queue("-made-fair", DeliverySettings.UNSET);
        offer(madeFair, "a1 in flight", "a2", "a3", "b1", "b2");
        receive(madeFair);
        node.changeQueue(settings("-made-fair", FAIR.withOption("key.in.flight.max", "3")));

        DistributedQueue<String> madeUnfair = queue("-made-unfair", FAIR.withOption("key.in.flight.max", "2"));
        offer(madeUnfair, "a1 released", "a2", "b1", "b2", "c1");
        receive(madeUnfair).release(DeliveryFixture.DELAY);
        node.changeQueue(settings("-made-unfair", DeliverySettings.UNSET));
    }

    /** The consumer asks at a tenth of the rate, so its grants are late. */
    private void lateGrants() {
        DistributedQueue<String> queue = queue("-late", DeliverySettings.UNSET.withOption("delivery.rate", "100/1s"));
        queue.addAll(List.of("first", "second", "third"));
        await().atMost(LONG).pollInterval(Duration.ofMillis(100)).until(() -> queue.poll() != null && queue.isEmpty());
    }

    /** Consumes what the turns, limits and holds admit. */
    List<String> probe() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String suffix : QUEUES) {
            String name = prefix + suffix;
            DeliverySettings deliveries = node.queueSettings(name).orElseThrow().deliveries();
            lines.add("limits " + name + " " + new TreeMap<>(deliveries.options()));
            lines.add("turns " + name + " " + admitted(node.queue(name, Codecs.string())));
        }
        return lines;
    }

    private static List<String> admitted(DistributedQueue<String> queue) throws InterruptedException {
        List<String> received = new ArrayList<>();
        while (true) {
            Optional<Delivery<String>> next = queue.receive(Duration.ZERO, Delivery.MAX_LEASE);
            if (next.isEmpty()) {
                return received;
            }
            received.add(next.get().element());
            next.get().ack();
        }
    }

    private static void offer(DistributedQueue<String> queue, String... elements) {
        for (String element : elements) {
            queue.offer(element, key(element.substring(0, 1)));
        }
    }

    private DistributedQueue<String> queue(String suffix, DeliverySettings deliveries) {
        return node.queue(settings(suffix, deliveries), Codecs.string());
    }

    private QueueSettings settings(String suffix, DeliverySettings deliveries) {
        return QueueSettings.of(prefix + suffix, "string").with(deliveries);
    }
}
