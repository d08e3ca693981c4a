package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OptionsFixture.key;
import static io.ngrid.itests.processes.OptionsFixture.receive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Calls whose results differ from feature level 10 on. The fixtures from level 8 on have them in the log after their checkpoint, so a replay
 * reaches the recorded hashes only if the calls still have the results of their level.
 */
final class ChangedAtLevel10 {
    /** Less than the 5 s for which nothing expires after a new leader's first entry [Q8]. */
    private static final Duration DEADLINE = Duration.ofSeconds(4);

    private static final List<String> ORDER_AFTER_RETURN = List.of("first", "second", "third");

    private final NGridNode node;

    ChangedAtLevel10(NGridNode node) {
        this.node = node;
    }

    void write(String prefix) throws InterruptedException {
        dropOldest(prefix + "-drop-count", 3, DeliverySettings.UNSET);
        dropOldest(prefix + "-drop-bytes", Long.MAX_VALUE, DeliverySettings.UNSET.withCapacityBytes(350L));
        DistributedQueue<String> redriven = node.queue(prefix + "-redrive", Codecs.string());
        returnDeadLetter(redriven, sequence -> redriven.redrive(1));
        DistributedQueue<String> retried = node.queue(prefix + "-retry", Codecs.string());
        returnDeadLetter(retried, sequence -> retried.admin().retry(sequence));
        // The hash shows the order of a key only once its elements are taken.
        DistributedQueue<String> polled = node.queue(prefix + "-polled", Codecs.string());
        returnDeadLetter(polled, sequence -> polled.redrive(1));
        assertThat(List.of(polled.remove(), polled.remove(), polled.remove())).isEqualTo(ORDER_AFTER_RETURN);
        returnDeadLetter(polled, sequence -> polled.admin().retry(sequence));
        assertThat(List.of(polled.remove(), polled.remove(), polled.remove())).isEqualTo(ORDER_AFTER_RETURN);
        recreate(prefix + "-recreated");
    }

    /** Three elements fill each queue. The first of a key is ready, in flight or waiting for a retry, and blocks the second. */
    private void dropOldest(String name, long capacity, DeliverySettings settings) throws InterruptedException {
        for (String first : List.of("ready", "in-flight", "retrying")) {
            DistributedQueue<String> queue = node.queue(
                    new QueueSettings(
                            name + "-" + first, "string", List.of(), capacity, FullPolicy.DROP_OLDEST, settings),
                    Codecs.string());
            queue.offer(padded(first), key("a"));
            Delivery<String> delivery = first.equals("ready") ? null : receive(queue);
            if (delivery != null && first.equals("retrying")) {
                delivery.nack(DeliveryFixture.RETRY_WAIT);
            }
            queue.offer(padded("blocked"), key("a"));
            queue.offer(padded("other key"), key("b"));
            queue.offer(padded("drops a ready element"), key("a"));
            queue.offer(padded("may find none ready"), key("a"));
            queue.offer(padded("without a key"), OfferOptions.NONE);
            if (delivery != null && first.equals("in-flight")) {
                delivery.ack();
                assertThat(queue.peek()).isEqualTo(padded("may find none ready"));
            }
        }
    }

    private static String padded(String text) {
        return text + ".".repeat(100 - text.length());
    }

    private void returnDeadLetter(DistributedQueue<String> queue, LongConsumer requeue) throws InterruptedException {
        long sequence = queue.offer("first", key("a")).sequence();
        queue.offer("second", key("a"));
        queue.offer("third", key("a"));
        receive(queue).reject("rejected by mistake");
        requeue.accept(sequence);
        assertThat(queue.peek()).isEqualTo(ORDER_AFTER_RETURN.get(0));
    }

    private void recreate(String name) {
        long old = node.queue(name, Codecs.string())
                .offer("deleted", OfferOptions.NONE)
                .sequence();
        node.deleteQueue(name, true);
        node.createQueue(QueueSettings.of(name, "string"));
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        assertThat(queue.offer("cancelled by the old sequence", OfferOptions.NONE)
                        .sequence())
                .isEqualTo(old + 1);
        queue.add("ready");
        assertThat(queue.cancel(old)).isFalse();
    }

    /** Starts a delay, a retry wait, a lease and both kinds of TTL. */
    void startDeadlines(String name) throws InterruptedException {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        DistributedQueue<String> expiring = expiring(name);
        map(name).put("tick", "0");
        assertThat(expiring.size()).isZero(); // creates it before the deadlines start
        queue.addAll(List.of("retried", "lease ended"));
        receive(queue).nack(DEADLINE);
        assertThat(queue.receive(Duration.ZERO, DEADLINE)).isPresent();
        queue.offerDelayed("delayed", DEADLINE);
        expiring.add("expired");
        map(name).put("expired", "gone", DEADLINE);
    }

    void transferBeforeDeadlines(String name, String leader) {
        NodeAccess.of(node).transferLeadership(new NodeId(leader));
        assertThat(node.queue(name, Codecs.string()))
                .as("ready elements after the transfer")
                .isEmpty();
    }

    /** The entries record when each deadline takes effect. */
    void outlastDeadlines(String name) {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        await().atMost(PlainCluster.LONG).pollInterval(Duration.ofMillis(250)).until(() -> {
            map(name).put("tick", "1");
            return queue.size() == 3 && expiring(name).isEmpty() && !map(name).containsKey("expired");
        });
    }

    private DistributedQueue<String> expiring(String name) {
        return node.queue(
                QueueSettings.of(name + "-ttl", "string").with(DeliverySettings.UNSET.withElementTtl(DEADLINE)),
                Codecs.string());
    }

    private DistributedMap<String, String> map(String name) {
        return node.map(name, Codecs.string(), Codecs.string());
    }
}
