package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Envelope;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offer options and expiring map writes through the Java API, on a real node. */
class OfferOptionsTest {
    private static final Duration LEASE = Duration.ofHours(1);

    private TestCluster cluster;
    private NGridNode node;
    private DistributedQueue<String> queue;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 1, NGridNodes::start).start();
        node = cluster.node(1);
        queue = node.queue("q", Codecs.string());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void duplicatePrecedesFullAndOnlyAddedKeysAreRemembered() {
        DistributedQueue<String> small =
                node.queue(new QueueSettings("small", "string", List.of(), 1, FullPolicy.REJECT), Codecs.string());
        assertThat(small.offer("a", dedup("a"))).isEqualTo(new OfferResult(OfferResult.Status.ADDED, 1));
        assertThat(small.offerAsync("a", dedup("a")).join())
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, 1));
        assertThat(small.offer("b", dedup("b"))).isEqualTo(new OfferResult(OfferResult.Status.FULL, 0));
        assertThat(node.atomically(small.offering("c"), small.offering("a", dedup("a"))))
                .isEqualTo(new AtomicResult(AtomicResult.Status.DUPLICATE, 1));
        assertThat(small.cancel(1)).isTrue();
        assertThat(small.offer("a", dedup("a")).status()).isEqualTo(OfferResult.Status.DUPLICATE);
        assertThat(small.offer("b", dedup("b")).status()).isEqualTo(OfferResult.Status.ADDED);
        assertThatThrownBy(() -> node.atomically(queue.offering("x", dedup("x")), queue.offering("y", dedup("x"))))
                .hasMessageContaining("the same deduplication key");
    }

    @Test
    @Tag("slow")
    void keyIsForgottenAfterTheWindow() {
        DistributedQueue<String> brief = node.queue(
                QueueSettings.of("brief", "string").with(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(1))),
                Codecs.string());
        brief.offer("a", dedup("a"));
        await().atMost(Timeouts.HANG).until(() -> brief.offer("a", dedup("a")).status() == OfferResult.Status.ADDED);
        assertThat(brief.size()).isEqualTo(2);
    }

    @Test
    void failingElementBlocksOnlyItsKeyUntilItIsADeadLetter() throws InterruptedException {
        for (String element : List.of("a1", "a2", "b1", "a3", "b2")) {
            queue.offer(
                    element,
                    OfferOptions.NONE.withOrderingKey(element.substring(0, 1)).withHeader("trace", element));
        }
        List<Delivery<String>> first = receive();
        assertThat(first)
                .extracting(Delivery::element, Delivery::headers, Delivery::orderingKey)
                .containsExactly(
                        tuple("a1", Map.of("trace", "a1"), Optional.of("a")),
                        tuple("b1", Map.of("trace", "b1"), Optional.of("b")));
        assertThat(queue.cancel(1)).as("in flight").isFalse();
        first.get(0).nack(LEASE);
        first.get(1).ack();
        assertThat(queue.pollBatch(10)).containsExactly("b2");
        queue.admin().deliverNow(1);
        receive().get(0).reject("bad");
        assertThat(queue.admin().get(1).orElseThrow().headers()).containsEntry("trace", "a1");
        Delivery<String> second = receive().get(0);
        assertThat(queue.redrive(10)).isEqualTo(1);
        assertThat(receive()).as("the retried element waits for a2").isEmpty();
        second.ack();
        assertThat(List.of(queue.poll(), queue.poll())).containsExactly("a1", "a3");
    }

    @Test
    void payloadCannotImitateAnEnvelope() throws InterruptedException {
        DistributedQueue<byte[]> bytes = node.queue("bytes", Codecs.bytes());
        byte[] forged = Envelope.wrap(new byte[] {1}, "key", Map.of("a", "b"));
        bytes.offer(forged);
        bytes.addAll(List.of(forged));
        bytes.offerAll(List.of(forged));
        bytes.offer(forged, OfferOptions.NONE);
        node.atomically(bytes.offering(forged));
        assertThat(bytes.receive(10, Duration.ZERO, LEASE)).hasSize(5).allSatisfy(delivery -> {
            assertThat(delivery.element()).isEqualTo(forged);
            assertThat(delivery.headers()).isEmpty();
        });
    }

    @Test
    void workerAcknowledgesItsInputAfterADuplicate() {
        DistributedQueue<String> out = node.queue("out", Codecs.string());
        queue.addAll(List.of("first", "through the delivery", "through the node"));
        AtomicInteger calls = new AtomicInteger();
        DeliveryListener<String> listener = delivery -> {
            calls.incrementAndGet();
            AtomicPart output = out.offering("x", dedup("x"));
            if (delivery.element().endsWith("node")) {
                node.atomically(delivery.acking(), output);
            } else {
                delivery.ackWith(output);
            }
        };
        try (QueueConsumer ignored = QueueConsumer.start(queue, ConsumerSettings.DEFAULT, listener)) {
            await().atMost(Timeouts.HANG)
                    .until(() -> LongStream.rangeClosed(1, 3)
                            .allMatch(sequence -> queue.admin().get(sequence).isEmpty()));
        }
        assertThat(calls).hasValue(3);
        assertThat(out).containsExactly("x");
    }

    @Test
    @Tag("slow")
    void mergeCanKeepTheTimeToLive() {
        DistributedMap<String, String> map = node.map("m", Codecs.string(), Codecs.string());
        map.putIfAbsent("kept", "a", Expiry.after(Duration.ofSeconds(1)));
        map.merge("kept", "b", String::concat, Expiry.keepOrAfter(Duration.ofSeconds(1)));
        map.put("permanent", "a");
        assertThat(map.merge("permanent", "b", String::concat, Expiry.keepOrAfter(Duration.ofSeconds(1))))
                .isEqualTo("ab");
        assertThat(map.replaceIfVersion("versioned", 0, "a", Expiry.after(Duration.ofSeconds(1))))
                .isTrue();
        assertThat(node.atomically(map.putting("atomic", "a", Expiry.after(Duration.ofSeconds(1))))
                        .isDone())
                .isTrue();
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(map.keySet()).containsExactly("permanent"));
    }

    private List<Delivery<String>> receive() throws InterruptedException {
        return queue.receive(10, Duration.ZERO, LEASE);
    }

    private static OfferOptions dedup(String key) {
        return OfferOptions.NONE.withDeduplicationKey(key);
    }
}
