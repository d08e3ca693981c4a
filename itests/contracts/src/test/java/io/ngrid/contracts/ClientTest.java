package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.remote.RemoteGrid;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a client does differently, or learns from its views. The other cases run on it through {@link ClientSubject}. */
@ExtendWith(SharedNodes.class)
class ClientTest {
    private NGridNode node;
    private NGridClient client;
    private String name;

    @BeforeEach
    void connect(Nodes nodes) {
        node = nodes.follower.plain();
        name = nodes.newName();
        client = RemoteGrid.connect("contracts", new DirectDialer(nodes.follower::plain), Timeouts.HANG, Timeouts.HANG);
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void keepsTheStoredSettings() {
        QueueSettings stored = QueueSettings.of(name, "string").withCapacity(2);
        node.createQueue(stored);

        DistributedQueue<String> queue =
                client.queue(stored.withCapacity(1).with(DeliverySettings.UNSET.withStrict(true)), Codecs.string());

        assertThat(queue.offer("a") && queue.offer("b")).isTrue();
        assertThat(queue.isStrictlyOrdered()).isFalse();
        assertThat(client.queueSettings(name)).contains(stored);
    }

    @Test
    void doesNotTurnAQueueIntoASubscription() {
        node.createQueue(QueueSettings.of(name + ".billing", "string"));

        assertThatThrownBy(() -> client.topic(name, Codecs.string()).subscribe("billing", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("ngrid:queue-set --topic " + name);
    }

    /** The outbox publishes in this way to topics that its process has never opened. */
    @Test
    void firstPublicationInAStepRespectsSelectors() {
        DistributedTopic<String> topic = node.topic(name, Codecs.string());
        DistributedQueue<String> european = topic.subscribe("eu", HeaderFilter.selector("region IN ('de', 'fr')"));

        client.atomically(
                topic.publishing("a", OfferOptions.NONE.withHeader("region", "us")),
                topic.publishing("b", OfferOptions.NONE.withHeader("region", "de")));

        assertThat(european).containsExactly("b");
    }

    @Test
    void learnsThatAQueueWasDeletedAndCreatedWithAnotherCodec() {
        DistributedQueue<String> queue = client.queue(name, Codecs.string());
        queue.add("a");

        node.deleteQueue(name, true);
        node.createQueue(QueueSettings.of(name, "bytes"));

        Contract.await()
                .until(() -> client.queueSettings(name)
                        .filter(old -> old.codec().equals("string"))
                        .isEmpty());
        assertThatThrownBy(() -> queue.add("b")).isInstanceOf(ConfigurationException.class);
    }

    @Test
    void holderLearnsThatItsLockIsBroken() throws InterruptedException {
        try (HeldLock lock = client.lock(name, Contract.HOUR).acquire()) {
            CountDownLatch lost = new CountDownLatch(1);
            lock.onLost(lost::countDown);

            assertThat(((NodeView) node).breakLock(name, lock.token())).isPresent();

            lost.await();
        }
    }

    @Test
    void auditTrailNamesTheUser() {
        client.queue(name, Codecs.string()).clear();

        Contract.await()
                .untilAsserted(() -> assertThat(((NodeAdmin) node).events())
                        .filteredOn(event -> event.target().equals(name))
                        .extracting(event -> event.user() + " " + event.action() + " " + event.succeeded())
                        .containsExactlyInAnyOrder("contracts queue-create true", "contracts queue-purge true"));
    }

    /** Otherwise a backlog would raise the finding that its queue has no consumer. */
    @Test
    void countsAsAConsumer() {
        assertThat(client.queue(name, Codecs.string()).poll()).isNull();

        Contract.await()
                .untilAsserted(() -> assertThat(
                                ((NodeAdmin) node).reports().stream().flatMap(report -> report.consumers().stream()))
                        .filteredOn(consumer -> consumer.queue().equals(name))
                        .extracting(consumer -> consumer.bundle())
                        .containsExactly("clients of contracts"));
    }

    @Test
    void scanPassesMoreSkippedElementsThanOnePageHas() {
        DistributedQueue<String> queue = client.queue(name, Codecs.string());
        queue.addAll(IntStream.range(0, 5_001).mapToObj(String::valueOf).toList());
        QueueScan<String> scan = queue.admin().scan();

        for (int page = 0; page < 50; page++) {
            scan.nextAsync(100, Duration.ZERO).join().forEach(element -> scan.skip(element.sequence()));
        }

        assertThat(scan.nextAsync(100, Duration.ZERO).join())
                .extracting(QueueElement::element)
                .containsExactly("5000");
    }

    @Test
    void closeEndsItsThreadsAndRefusesCalls() {
        DistributedQueue<String> queue = client.queue(name, Codecs.string());
        var _ = queue.consume(ConsumerSettings.DEFAULT, _ -> {});
        queue.add("a");

        client.close();

        assertThatThrownBy(() -> queue.add("b")).isInstanceOf(NodeClosedException.class);
        assertThat(client.canServe()).isFalse();
        Contract.await()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().contains(client.name())));
    }
}
