package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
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

    private static OfferOptions dedup(String key) {
        return OfferOptions.NONE.withDeduplicationKey(key);
    }
}
