package io.ngrid.amqp.destination;

import static io.ngrid.amqp.Refusals.FILTER_IS_KEPT;
import static io.ngrid.amqp.Refusals.HAS_CONSUMER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.message.Addresses;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayHost;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Subscriptions of Qpid JMS on three nodes. */
@Tag("jms")
@Timeout(120)
class SubscriptionsTest extends ClientsOnThreeNodes {
    private static List<QueueSettings> subscriptions(String topic) {
        node(0).catchUp();
        return node(0).topic(topic, Codecs.bytes()).subscriptions();
    }

    private static long size(QueueSettings queue) {
        DistributedQueue<byte[]> handle = Catalog.open(((GatewayHost) node(0)).gateway(), queue);
        return handle.sizeAsLong()
                + handle.admin().list(ElementState.DELAYED, 0, 1_000).elements().size();
    }

    @Test
    void aDurableSubscriptionMovesWithItsClientAndCanBeEnded() throws Exception {
        String name = "näme/" + "n".repeat(300);
        Connection first = connect(0, "moving: ü");
        Session session = first.createSession();
        Topic topic = session.createTopic("durable/" + "t".repeat(200));
        session.createDurableSubscriber(topic, name);
        first.close();
        send(session(1, null), topic, "offline");

        Session moved = session(2, "moving: ü");
        MessageConsumer consumer = moved.createDurableSubscriber(topic, name);
        assertThat(text(consumer)).isEqualTo("offline");
        consumer.close();
        assertThatThrownBy(() -> session(2, "another").unsubscribe(name))
                .isInstanceOf(InvalidDestinationException.class);
        moved.unsubscribe(name);
        assertThat(subscriptions(Addresses.toName(topic.getTopicName()))).isEmpty();
        assertThatThrownBy(() -> moved.unsubscribe(name)).isInstanceOf(InvalidDestinationException.class);

        consumer = moved.createDurableSubscriber(topic, name);
        send(moved, topic, "again");
        assertThat(text(consumer)).isEqualTo("again");
    }

    @Test
    void anotherSelectorOrTopicReplacesTheSubscription() throws Exception {
        Session session = session(1, "replacing");
        Topic before = session.createTopic("before");
        Topic after = session.createTopic("after");
        session.createDurableSubscriber(before, "s").close();
        node(0).changeQueue(subscriptions("before").get(0).withCapacity(7));
        send(session, before, "old");

        MessageConsumer consumer = session.createDurableSubscriber(before, "s", "text <> 'x'", false);
        send(session, before, "x", "new");
        assertThat(text(consumer)).isEqualTo("new");
        assertThat(subscriptions("before").get(0).capacity()).isEqualTo(7);
        consumer.close();

        session.createDurableSubscriber(after, "s", "text <> 'x'", false);
        assertThat(subscriptions("before")).isEmpty();
        assertThat(subscriptions("after")).hasSize(1);
    }

    @Test
    void aSharedSubscriptionInUseOnAnotherNodeIsNeitherReplacedNorEnded() throws Exception {
        Session first = session(0, null);
        Session second = session(1, null);
        Topic topic = first.createTopic("shared");
        MessageConsumer left = first.createSharedDurableConsumer(topic, "busy");
        MessageConsumer right = second.createSharedDurableConsumer(topic, "busy");
        assertThat(subscriptions("shared")).extracting(QueueSettings::name).containsExactly("shared.busy");
        left.close();
        assertThatThrownBy(() -> first.createSharedDurableConsumer(topic, "busy", "a = 1"))
                .hasMessageContaining("another topic or selector");
        assertThatThrownBy(() -> first.unsubscribe("busy")).hasMessageContaining(HAS_CONSUMER);
        send(first, topic, "kept");
        assertThat(text(right)).isEqualTo("kept");
        right.close();
        first.unsubscribe("busy");
        assertThat(subscriptions("shared")).isEmpty();
    }

    @Test
    void consumersThatStartTogetherShareOneSubscription() throws Exception {
        Session publisher = session(0, null);
        Topic topic = publisher.createTopic("together");
        publisher.createSharedDurableConsumer(topic, "together", "replaced = 1").close();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        List<CompletableFuture<?>> started = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Session session = session(i % 3, null);
            boolean durable = i < 3;
            started.add(inBackground(() -> {
                MessageConsumer consumer = durable
                        ? session.createSharedDurableConsumer(topic, "together")
                        : session.createSharedConsumer(topic, "together");
                consumer.setMessageListener(message -> received.add(durable ? "durable" : "volatile"));
                return consumer;
            }));
        }
        started.forEach(CompletableFuture::join);
        assertThat(subscriptions("together")).hasSize(2);
        send(publisher, topic, "one");
        assertThat(List.of(received.take(), received.take())).containsExactlyInAnyOrder("durable", "volatile");
    }

    @Test
    void aSharedVolatileSubscriptionEndsWithItsLastConsumer() throws Exception {
        Session first = session(0, null);
        Session second = session(1, null);
        Topic topic = first.createTopic("fleeting");
        MessageConsumer creator = first.createSharedConsumer(topic, "v");
        MessageConsumer joiner = second.createSharedConsumer(topic, "v");
        creator.close();
        send(first, topic, "kept", "dropped");
        assertThat(text(joiner)).isEqualTo("kept");
        joiner.close();
        assertThat(subscriptions("fleeting")).isEmpty();
        MessageConsumer later = first.createSharedConsumer(topic, "v");
        send(first, topic, "new");
        assertThat(text(later)).isEqualTo("new");
    }

    @Test
    void clientsJoinNativeSubscriptionsButNeverChangeThem() throws Exception {
        DistributedTopic<String> events = node(0).topic("events", Codecs.string());
        DistributedQueue<String> billing = events.subscribe("billing", HeaderFilter.parse("text=a"));
        node(0).createQueue(QueueSettings.of("events.plain", "string"));
        Session session = session(1, null);
        Topic topic = session.createTopic("events");
        MessageConsumer consumer = session.createSharedDurableConsumer(topic, "billing");
        send(session, topic, "b", "a");
        assertThat(text(consumer)).isEqualTo("a");
        consumer.close();
        send(session, topic, "a");

        assertThatThrownBy(() -> session.createSharedDurableConsumer(topic, "billing", "x = 1"))
                .hasMessageContaining(FILTER_IS_KEPT);
        assertThatThrownBy(() -> session.unsubscribe("billing")).isInstanceOf(InvalidDestinationException.class);
        session.createSharedDurableConsumer(session.createTopic("elsewhere"), "billing");
        session.createSharedDurableConsumer(topic, "plain");
        assertThat(billing).containsExactly("a");
        assertThat(settings("events.plain").orElseThrow().deliveries().topic()).isNull();
    }

    @Test
    void excludedMessagesNeverEnterAnOfflineSubscription() throws Exception {
        Session own = session(0, "excluding");
        Topic topic = own.createTopic("excluded");
        own.createDurableSubscriber(topic, "s", "text = 'yes'", true).close();
        node(0).changeQueue(subscriptions("excluded").get(0).withCapacity(1));
        Session other = session(2, null);
        send(other, topic, "yes", "no", "no");
        send(own, topic, "yes", "yes");
        QueueSettings queue = subscriptions("excluded").get(0);
        assertThat(size(queue)).isEqualTo(1);
        assertThat(text(other.createConsumer(other.createQueue(queue.name()), "text LIKE 'y%'")))
                .isEqualTo("yes");
    }

    @Test
    void excludedNativePublicationsNeverEnterAnOfflineSubscription() throws Exception {
        DistributedTopic<String> topic = node(1).topic("native", Codecs.string());
        topic.publish("creates the topic");
        Session session = session(0, "native");
        Topic destination = session.createTopic("native");
        session.createDurableSubscriber(destination, "s", "amount > 100", true).close();
        node(0).changeQueue(subscriptions("native").get(0).withCapacity(1));
        node(1).catchUp();
        topic.publish("large", OfferOptions.NONE.withHeader("amount", "150"));
        topic.publish("small", OfferOptions.NONE.withHeader("amount", "50"));
        assertThat(text(session.createDurableSubscriber(destination, "s", "amount > 100", true)))
                .isEqualTo("large");
    }

    @Test
    void theHeadersOfAMessageDoNotOverruleItsTypedValues() throws Exception {
        Session session = session(0, "typed");
        Topic topic = session.createTopic("typed");
        MessageConsumer consumer = session.createDurableSubscriber(topic, "s", "JMSTimestamp > 0", false);
        send(session, topic, "stamped");
        assertThat(text(consumer)).isEqualTo("stamped");
    }

    @Test
    void nativePublicationsThatTheirPublisherCannotExcludeAreSwept() throws Exception {
        DistributedTopic<String> topic = node(1).topic("swept", Codecs.string());
        topic.publish("creates the topic");
        Session session = session(0, "sweeping");
        // A publisher does not know the message ID.
        session.createDurableSubscriber(
                        session.createTopic("swept"), "s", "wanted = 'yes' OR JMSMessageID = 'none'", false)
                .close();
        QueueSettings queue = subscriptions("swept").get(0);
        OfferOptions wanted = OfferOptions.NONE.withHeader("wanted", "yes");
        for (int round = 1; round <= 2; round++) {
            List<AtomicPart> parts = new ArrayList<>();
            for (int i = 0; i < 600; i++) {
                parts.add(topic.publishing("yes", wanted));
                parts.add(topic.publishing("no", OfferOptions.NONE));
            }
            parts.add(topic.publishing("no", OfferOptions.NONE.withDelay(Duration.ofHours(1))));
            for (int i = 0; i < 3; i++) {
                parts.add(topic.publishing("no", OfferOptions.NONE.withOrderingKey("key")));
            }
            node(1).atomically(parts);
            long expected = 600L * round;
            await().atMost(PATIENCE).until(() -> size(queue) == expected);
        }
        assertThat(node(0).queue(queue.name(), Codecs.string()).pollBatch(1_000))
                .containsOnly("yes");
    }

    @Test
    void aRedeliveredMessageStaysInTheSubscriptionThatHasSelectedIt() throws Exception {
        Session session = connect(0, "redelivering").createSession(Session.SESSION_TRANSACTED);
        Topic topic = session.createTopic("redelivered");
        String selector = "JMSXDeliveryCount = 1 AND NOT JMSRedelivered";
        List<MessageConsumer> consumers = List.of(
                session.createDurableConsumer(topic, "s", selector, false), session.createConsumer(topic, selector));
        send(session, topic, "kept");
        session.commit();
        for (int attempt = 1; attempt <= 2; attempt++) {
            for (MessageConsumer consumer : consumers) {
                assertThat(text(consumer)).isEqualTo("kept");
            }
            session.rollback();
        }
    }

    @Test
    void aConsumerWithAnOutdatedSelectorDiscardsNothing() throws Exception {
        DistributedTopic<String> topic = node(0).topic("outdated", Codecs.string());
        topic.publish("creates the topic");
        Session session = session(1, "outdated");
        MessageConsumer consumer =
                session.createDurableSubscriber(session.createTopic("outdated"), "s", "v = 'old'", false);
        QueueSettings before = subscriptions("outdated").get(0);
        node(0).changeQueue(before.with(before.deliveries().withFilter(HeaderFilter.selector("v = 'new'"))));
        topic.publish("wanted", OfferOptions.NONE.withHeader("v", "new"));
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThatThrownBy(consumer::getMessageSelector).isInstanceOf(JMSException.class));
        assertThat(text(session.createDurableSubscriber(session.createTopic("outdated"), "s", "v = 'new'", false)))
                .isEqualTo("wanted");
    }
}
