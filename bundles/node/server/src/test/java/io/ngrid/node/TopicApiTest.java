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
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics and temporary queues through the Java API, on a real node. */
class TopicApiTest {
    private static final HeaderFilter EU = HeaderFilter.parse("region=eu");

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
    void publicationsReachTheMatchingSubscriptionsThatExist() {
        orders.publish("early");
        DistributedQueue<String> all = orders.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> eu = orders.subscribe("eu", EU);
        OfferOptions european = OfferOptions.NONE.withHeader("region", "eu").withDeduplicationKey("b");

        orders.publishAsync("a").join();
        assertThat(orders.publish("b", european)).isEqualTo(new OfferResult(OfferResult.Status.ADDED, 3));
        assertThat(orders.publishAsync("b", european).join())
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, 3));

        assertThat(all).containsExactly("a", "b");
        assertThat(eu).containsExactly("b");
        assertThat(orders.subscriptions()).extracting(QueueSettings::name).containsExactly("orders.all", "orders.eu");
        await().untilAsserted(() -> assertThat(node.topics()).containsExactly(TopicSettings.of("orders", "string")));
        assertThat(node.queues()).extracting(QueueSettings::name).noneMatch(name -> name.contains(":"));
    }

    @Test
    void subscribingKeepsTheOtherSettingsOfAnExistingQueue() {
        node.createQueue(QueueSettings.of("orders.billing", "string").withCapacity(1));
        DistributedQueue<String> billing = orders.subscribe("billing", EU);
        orders.publish("ignored");
        orders.subscribe("billing", HeaderFilter.ALL);
        DistributedQueue<String> audit = orders.subscribe("audit", HeaderFilter.ALL);
        orders.publish("a");

        assertThatThrownBy(() -> orders.publish("b"))
                .isInstanceOf(SubscriptionFullException.class)
                .hasMessageContaining("orders.billing");
        DistributedQueue<String> other = node.queue("other", Codecs.string());
        assertThatThrownBy(() -> node.atomically(other.offering("x"), orders.publishing("b", OfferOptions.NONE)))
                .isInstanceOf(SubscriptionFullException.class);
        assertThat(other).isEmpty();
        assertThat(audit).containsExactly("a");

        node.changeQueue(orders.subscriptions().get(1).withFullPolicy(FullPolicy.DROP_OLDEST));
        orders.publish("b");
        assertThat(billing).containsExactly("b");
        assertThat(audit).containsExactly("a", "b");
    }

    @Test
    void subscriptionCannotTakeOverAnotherTopicsQueueOrCodec() {
        node.topic("orders.eu", Codecs.string()).subscribe("billing", HeaderFilter.ALL);
        assertThatThrownBy(() -> orders.subscribe("eu.billing", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("subscribes to topic orders.eu");
        node.createQueue(QueueSettings.of("orders.raw", "bytes"));
        assertThatThrownBy(() -> orders.subscribe("raw", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("codec");
    }

    @Test
    void deletedTopicStaysDeletedUntilItIsCreated() {
        orders.subscribe("billing", HeaderFilter.ALL);
        assertThatThrownBy(() -> node.deleteTopic("orders", false))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("orders.billing");
        node.deleteTopic("orders", true);
        assertThatThrownBy(() -> orders.publish("a"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("createTopic");
        assertThatThrownBy(() -> orders.subscribe("billing", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class);

        node.createTopic(TopicSettings.of("orders", "string"));
        DistributedQueue<String> billing = orders.subscribe("billing", HeaderFilter.ALL);
        orders.publish("b");
        assertThat(billing).containsExactly("b");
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
    void slowTemporarySubscriberLosesTheOldestAndIsNotified() {
        try (TemporaryQueue<String> slow = orders.subscribeTemporarily(HeaderFilter.ALL, 20)) {
            List<Long> notified = new CopyOnWriteArrayList<>();
            slow.onMissed(() -> notified.add(slow.missed()));
            List.of("0123456789", "abcdefghij", "ABCDEFGHIJ").forEach(orders::publish);
            await().until(() -> notified.contains(1L));
            orders.publish("larger than the whole subscription");
            await().until(() -> notified.contains(2L));

            assertThat(slow.queue()).containsExactly("abcdefghij", "ABCDEFGHIJ");
            assertThat(slow.isOpen()).isTrue();
            AtomicInteger late = new AtomicInteger();
            slow.onMissed(late::incrementAndGet);
            await().until(() -> late.get() == 1);
        }
        assertThat(orders.subscriptions()).isEmpty();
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
    void temporaryQueueIsOpenedByNameAndNeverRecreated() {
        TemporaryQueue<String> replies = node.temporaryQueue(Codecs.string());
        DistributedQueue<String> sender = node.queue(replies.queue().name(), Codecs.string());
        sender.add("reply");
        assertThat(replies.queue().poll()).isEqualTo("reply");
        assertThat(node.queues()).isEmpty();

        replies.close();
        replies.close();
        assertThat(replies.isOpen()).isFalse();
        assertThatThrownBy(() -> sender.add("late"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("no longer exists");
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
