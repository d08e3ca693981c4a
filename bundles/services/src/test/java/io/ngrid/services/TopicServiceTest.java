package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topic service, and the subscriptions that it returns, on a real node that restarts. */
class TopicServiceTest {
    record Order(String customer) {}

    @TempDir
    Path directory;

    private SingleNodeFixture fixture;
    private DistributedTopic<String> topic;

    @BeforeEach
    void start() {
        fixture = new SingleNodeFixture(directory);
        topic = fixture.service(ObjectKind.TOPIC, "orders", TopicSettings.of("orders", "string"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TemporaryQueue<String> subscribeTemporarily() {
        return topic.subscribeTemporarily(HeaderFilter.ALL, TemporaryQueue.DEFAULT_CAPACITY_BYTES);
    }

    @Test
    void theCodecAmqpNeedsNoService() {
        DistributedTopic<AmqpMessage> news =
                fixture.service(ObjectKind.TOPIC, "news", TopicSettings.of("news", "ngrid.amqp"));
        DistributedQueue<AmqpMessage> reader = news.subscribe("reader", HeaderFilter.ALL);
        news.publish(AmqpMessage.ofText("tea"));
        assertThat(reader.remove().text()).contains("tea");
    }

    @Test
    void publicationsThatWaitForANodeArriveOnceAndInOrder() {
        DistributedQueue<String> billing = topic.subscribe("billing", HeaderFilter.ALL);
        List<String> events = IntStream.range(0, 20).mapToObj(i -> "e" + i).toList();
        events.subList(0, 10).forEach(topic::publish);

        fixture.stopNode();
        var published = events.subList(10, 20).stream().map(topic::publishAsync).toList();
        fixture.startNode();

        published.forEach(CompletableFuture::join);
        assertThat(billing.name()).isEqualTo("orders.billing");
        assertThat(billing).containsExactlyElementsOf(events);
    }

    @Test
    void subscriptionsUseTheClassesOfTheTopicsFile() {
        TopicSettings renamed =
                TopicSettings.of("typed", "kryo").withClasses(List.of("old.Order = " + Order.class.getName()));
        DistributedTopic<Order> typed = fixture.service(ObjectKind.TOPIC, "typed", renamed);
        DistributedQueue<Order> durable = typed.subscribe("billing", HeaderFilter.parse("region=eu"));
        TemporaryQueue<Order> temporary = typed.subscribeTemporarily(HeaderFilter.ALL, 1 << 20);

        typed.publish(new Order("ann"));
        typed.publish(new Order("bob"), OfferOptions.NONE.withHeader("region", "eu"));

        assertThat(durable).containsExactly(new Order("bob"));
        assertThat(temporary.queue()).containsExactly(new Order("ann"), new Order("bob"));
        assertThat(typed.subscriptions()).allMatch(queue -> queue.classes().equals(List.of("old.Order")));
    }

    @Test
    void nextNodeOwnsATemporarySubscriptionAndReportsOnlyNewDrops() throws Exception {
        TemporaryQueue<String> small = topic.subscribeTemporarily(HeaderFilter.ALL, 150);
        BlockingQueue<Long> reports = new LinkedBlockingQueue<>();
        small.onMissed(() -> reports.add(small.missed()));
        topic.publish("a".repeat(100));
        topic.publish("b".repeat(100));
        assertThat(reports.take()).isEqualTo(1);

        fixture.stopNode();
        assertThat(small.isOpen()).as("while there is no node").isTrue();
        fixture.startNode();
        assertThat(small.queue()).containsExactly("b".repeat(100));
        // Its ownership on the new node has reported the first drop once a callback that is added now runs.
        Semaphore replayed = new Semaphore(0);
        small.onMissed(replayed::release);
        replayed.acquire();
        topic.publish("c".repeat(100));

        assertThat(reports.take()).isEqualTo(2);
        assertThat(small.isOpen()).isTrue();
        small.close();
        await().atMost(Timeouts.HANG).until(() -> topic.subscriptions().isEmpty());
    }

    @Test
    void ownerLearnsThatItsSubscriptionEndedWhileThereWasNoNode() throws Exception {
        TemporaryQueue<String> subscription = subscribeTemporarily();
        BlockingQueue<Boolean> open = new LinkedBlockingQueue<>();
        subscription.onMissed(() -> open.add(subscription.isOpen()));

        fixture.stopNode();
        fixture.startNode(node -> node.deleteQueue(subscription.queue().name(), true));

        assertThat(open.take()).isFalse();
    }

    @Test
    void subscriptionThatIsClosedWithoutANodeIsDeletedByTheNext() {
        TemporaryQueue<String> subscription = subscribeTemporarily();
        fixture.stopNode();
        subscription.close();
        assertThat(subscription.isOpen()).isFalse();

        fixture.startNode();
        topic.publish("after the node has caught up");

        // Sooner than the lease could end.
        await().atMost(TemporaryQueue.LEASE.dividedBy(2))
                .until(() -> topic.subscriptions().isEmpty());
    }

    @Test
    void releasingTheServiceStopsWorkersAndDeletesTemporarySubscriptions() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        DistributedQueue<String> billing = topic.subscribe("billing", HeaderFilter.ALL);
        billing.consume(ConsumerSettings.DEFAULT, received::add);
        TemporaryQueue<String> temporary = subscribeTemporarily();
        fixture.replaceNode();
        topic.publish("first");
        assertThat(received.take()).isEqualTo("first");

        ((RetryingInvocationHandler) Proxy.getInvocationHandler(topic)).release();
        topic.publish("second");

        assertThat(billing).containsExactly("second");
        assertThat(temporary.isOpen()).isFalse();
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(topic.subscriptions())
                        .extracting(QueueSettings::name)
                        .containsExactly("orders.billing"));
        assertThatThrownBy(this::subscribeTemporarily)
                .hasMessage("cannot subscribe: the service of topic orders was released; get the service again");
    }
}
