package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consumers of temporary queues and subscriptions [Q36] [Q37], on a real node. */
class TemporaryWorkersTest {
    private static final Duration LEASE = Duration.ofHours(1);

    private final BlockingQueue<String> handled = new LinkedBlockingQueue<>();
    private TestCluster cluster;
    private NGridNode node;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 1, NGridNodes::start).start();
        node = cluster.node(1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static boolean hasThreads(DistributedQueue<?> queue) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("ngrid-consumer-" + queue.name()));
    }

    @Test
    void workerClosesItselfWhenItsTemporaryQueueIsGone() throws InterruptedException {
        TemporaryQueue<String> temporary = node.temporaryQueue(Codecs.string());
        DistributedQueue<String> queue = temporary.queue();
        try (QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT.withPrefetch(5), handled::add)) {
            queue.offer("a");
            assertThat(handled.take()).isEqualTo("a");
            assertThat(hasThreads(queue)).isTrue();
            temporary.close();
            await().atMost(Timeouts.HANG).until(() -> !hasThreads(queue));
        }
        assertThatThrownBy(() -> node.queue(queue.name(), Codecs.string()).offer("b"))
                .isInstanceOf(ConfigurationException.class);
        assertThat(node.queues()).isEmpty();
    }

    @Test
    void waitingReceiveFailsAndDeliveriesAreStaleWhenTheQueueIsGone() throws InterruptedException {
        TemporaryQueue<String> temporary = node.temporaryQueue(Codecs.string());
        DistributedQueue<String> queue = temporary.queue();
        queue.offer("a");
        List<Delivery<String>> held = queue.receive(1, LEASE, LEASE);
        CompletableFuture<?> waiting = queue.receiveAsync(1, LEASE, LEASE);
        temporary.close();
        assertThatThrownBy(waiting::join).hasCauseInstanceOf(ConfigurationException.class);
        assertThat(queue.extendAllAsync(held, LEASE).join()).isEqualTo(held);
    }

    @Test
    void rejectedElementOfATemporarySubscriptionIsDropped() throws InterruptedException {
        DistributedTopic<String> topic = node.topic("events", Codecs.string());
        DeliveryListener<String> listener = delivery -> {
            delivery.reject("no");
            handled.add(delivery.element());
        };
        try (TemporaryQueue<String> subscription = topic.subscribeTemporarily(HeaderFilter.ALL, 1_000);
                QueueConsumer worker = subscription.queue().consume(ConsumerSettings.DEFAULT, listener)) {
            OfferOptions key = OfferOptions.NONE.withOrderingKey("k");
            topic.publish("a", key);
            topic.publish("b", key);
            assertThat(List.of(handled.take(), handled.take())).containsExactly("a", "b");
            assertThat(subscription.queue().admin().get(1)).isEmpty();
            assertThat(subscription.queue().deadLetters(0, 10)).isEmpty();
            assertThatThrownBy(() -> subscription.queue().redrive(1)).hasMessageContaining("no dead-letter queue");
        }
    }

    @Test
    void workerOfADurableSubscriptionContinuesAfterItIsDeletedAndSubscribedAgain() throws InterruptedException {
        DistributedTopic<String> topic = node.topic("events", Codecs.string());
        DistributedQueue<String> billing = topic.subscribe("billing", HeaderFilter.ALL);
        QueueSettings settings = topic.subscriptions().get(0);
        try (QueueConsumer worker = billing.consume(ConsumerSettings.DEFAULT, handled::add)) {
            topic.publish("a");
            assertThat(handled.take()).isEqualTo("a");
            node.deleteQueue(billing.name(), true);
            assertThatThrownBy(billing::size).isInstanceOf(ConfigurationException.class);
            node.createQueue(settings);
            topic.publish("b");
            assertThat(handled.take()).isEqualTo("b");
        }
    }
}
