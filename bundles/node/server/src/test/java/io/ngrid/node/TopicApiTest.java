package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics and temporary queues through the Java API, on a real node. */
class TopicApiTest {
    private TestCluster cluster;
    private NGridNode node;
    private DistributedTopic<String> orders;

    record Placed(String id) {}

    record Cancelled(String id) {}

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 1, NGridNodes::start).start();
        node = cluster.node(1);
        orders = node.topic("orders", Codecs.string());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void restart() {
        node = cluster.start(1);
    }

    @Test
    void subscribersAndPublishersShareOneClassList() {
        ClassLoader loader = getClass().getClassLoader();
        Codec<Object> older = Codecs.kryo(loader, Placed.class);
        Codec<Object> newer = Codecs.kryo(loader, Placed.class, Cancelled.class);
        DistributedQueue<Object> durable = node.topic("typed", older).subscribe("s", HeaderFilter.ALL);
        try (TemporaryQueue<Object> temporary =
                node.topic("typed", older).subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            node.topic("typed", newer).publish(new Placed("1"));
            assertThat(durable.poll()).isEqualTo(new Placed("1"));
            assertThat(temporary.queue().poll()).isEqualTo(new Placed("1"));
            assertThat(node.topic("typed", older).subscriptions())
                    .hasSize(2)
                    .allSatisfy(settings -> assertThat(settings.classes()).hasSize(2));
        }
        DistributedTopic<Object> swapped = node.topic("typed", Codecs.kryo(loader, Cancelled.class, Placed.class));
        assertThatThrownBy(() -> swapped.subscribe("t", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("topic typed");
    }

    @Test
    void consumedElementsAreNotMissed() throws InterruptedException {
        try (TemporaryQueue<String> replies = node.temporaryQueue(Codecs.string())) {
            DistributedQueue<String> queue = replies.queue();
            queue.addAll(List.of("polled", "acked", "returned", "rejected"));
            assertThat(queue.poll()).isEqualTo("polled");
            List<Delivery<String>> held = queue.receive(3, Duration.ZERO, Duration.ofHours(1));
            held.get(0).ack();
            held.get(1).release();
            held.get(2).reject("bad");
            await().until(() -> replies.missed() > 0);
            assertThat(replies.missed()).isEqualTo(1);
        }
    }

    @Test
    void temporaryQueueRefusesOffersAtItsLimits() {
        try (TemporaryQueue<byte[]> bytes = node.temporaryQueue(Codecs.bytes());
                TemporaryQueue<String> elements = node.temporaryQueue(Codecs.string())) {
            for (long size = 0; size < TemporaryQueue.DEFAULT_CAPACITY_BYTES; size += 1 << 20) {
                bytes.queue().add(new byte[1 << 20]);
            }
            assertThat(bytes.queue().offer(new byte[1])).isFalse();
            elements.queue().addAll(Collections.nCopies(TemporaryQueue.CAPACITY, "x"));
            assertThat(elements.queue().offer("x")).isFalse();
        }
    }

    @Test
    void ownerLearnsThatItsQueueWasDeleted() {
        TemporaryQueue<String> subscription = orders.subscribeTemporarily(HeaderFilter.ALL, 100);
        List<Boolean> open = new CopyOnWriteArrayList<>();
        subscription.onMissed(() -> open.add(subscription.isOpen()));
        node.deleteTopic("orders", false);
        await().untilAsserted(() -> assertThat(open).containsExactly(false));
    }

    @Test
    void nextNodeResumesTheQueuesOfBundlesButNotThoseOfPlainJava() {
        String plain = node.temporaryQueue(Codecs.string()).queue().name();
        TemporaryQueue<String> kept = ((ListenerHost) node).withLocksOf("shop").temporaryQueue(Codecs.string());
        kept.queue().add("a");
        restart();

        assertThat(kept.isOpen()).isFalse();
        assertThat(node.resumeTemporaryQueue(plain, Codecs.string()).isOpen()).isFalse();
        TemporaryQueue<String> resumed = ((ListenerHost) node)
                .withLocksOf("shop")
                .resumeTemporaryQueue(kept.queue().name(), Codecs.string());
        assertThat(resumed.isOpen()).isTrue();
        assertThat(new ArrayList<>(resumed.queue())).containsExactly("a");

        ((ListenerHost) node).closeLocks("shop");
        assertThat(resumed.isOpen()).isFalse();
        assertThatThrownBy(() -> resumed.queue().size()).hasMessageContaining("no longer exists");
        assertThatThrownBy(() -> node.resumeTemporaryQueue("orders", Codecs.string()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
