package io.ngrid.amqp.destination;

import static io.ngrid.amqp.Refusals.ADMINISTRATOR_ONLY;
import static io.ngrid.amqp.Refusals.NO_PERMISSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Permission;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueElement;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conventions of ActiveMQ and Artemis. */
@Tag("jms")
@Timeout(120)
class ConventionsTest extends ClientsOnThreeNodes {
    private static final long HOUR = 3_600_000;

    private static DistributedQueue<byte[]> queue(String name) {
        return node(0).queue(settings(name).orElseThrow(), Codecs.bytes());
    }

    private static Message with(Session session, String property, Object value) throws JMSException {
        Message message = session.createTextMessage("text");
        message.setObjectProperty(property, value);
        return message;
    }

    private static Session prefixed() throws JMSException {
        return cluster.jms(1, "jms.queuePrefix=queue://", "jms.topicPrefix=topic://")
                .createSession();
    }

    private Session user(String role, Map<Permission, List<String>> grants) throws JMSException {
        AmqpServer server = extraServer(
                node(1),
                config -> grants.forEach(
                        (permission, patterns) -> config.role(role, permission, patterns.toArray(String[]::new))));
        return connect(url(server), role, "app").createSession();
    }

    @Test
    void eachConsumerQueueOfAVirtualTopicGetsEveryMessageWhateverItsConsumersSelect() throws Exception {
        Session session = session(0, null);
        Queue billing = session.createQueue("Consumer.billing.VirtualTopic.orders/eu");
        MessageConsumer selecting = session.createConsumer(billing, "text = 'b'");
        Queue shipping = session.createQueue("Consumer.com.acme.VirtualTopic.orders/eu");
        session.createConsumer(shipping).close();

        send(session(1, null), session.createTopic("VirtualTopic.orders/eu"), "a", "b");

        assertThat(text(selecting)).isEqualTo("b");
        assertThat(text(session.createConsumer(billing))).isEqualTo("a");
        MessageConsumer late = session(2, null).createConsumer(shipping);
        assertThat(List.of(text(late), text(late))).containsExactly("a", "b");
    }

    @Test
    void aConsumerQueueTakesTheCodecOfItsTopic() throws Exception {
        var topic = node(0).topic("VirtualTopic.texts", Codecs.string());
        topic.publish("early");
        Session session = session(1, null);
        MessageConsumer consumer = session.createConsumer(session.createQueue("Consumer.a.VirtualTopic.texts"));

        topic.publish("native");

        assertThat(text(consumer)).isEqualTo("native");
    }

    @Test
    void aClientWithoutTheTopicsPermissionCreatesNothing() throws Exception {
        List<String> all = List.of("*");
        Session session = user(
                "spy", Map.of(Permission.CREATE, all, Permission.SEND, all, Permission.CONSUME, List.of("Consumer.*")));
        Queue queue = session.createQueue("Consumer.spy.VirtualTopic.secret");

        assertThatThrownBy(() -> session.createConsumer(queue)).hasMessageContaining("consume for VirtualTopic.secret");
        assertThatThrownBy(() -> session.createProducer(queue)).hasMessageContaining("consume for VirtualTopic.secret");
        assertThatThrownBy(() -> session.createConsumer(session.createQueue("Consumer.spy.VirtualTopic.secret.dlq")))
                .isInstanceOf(JMSSecurityException.class);

        assertThat(settings("Consumer.spy.VirtualTopic.secret")).isEmpty();
        assertThat(settings("topic:VirtualTopic.secret")).isEmpty();
    }

    @Test
    void aDeletedConsumerQueueStaysDeleted() throws Exception {
        Session session = session(0, null);
        Queue queue = session.createQueue("Consumer.old.VirtualTopic.kept");
        session.createConsumer(queue).close();
        node(0).deleteQueue(queue.getQueueName(), true);

        assertThatThrownBy(() -> session.createConsumer(queue)).hasMessageContaining("was deleted");
    }

    @ParameterizedTest
    @CsvSource({
        "AMQ_SCHEDULED_DELAY, false",
        "AMQ_SCHEDULED_DELAY, true",
        "_AMQ_SCHED_DELIVERY, false",
        "AMQ_SCHEDULED_TIME, true"
    })
    void aScheduledMessageWaitsButItsForwardedCopyDoesNot(String property, boolean asText) throws Exception {
        Session session = session(0, null);
        String name = "scheduled" + property + asText;
        long value = property.endsWith("DELAY") ? HOUR : System.currentTimeMillis() + HOUR;
        MessageProducer producer = session.createProducer(session.createQueue(name));
        producer.send(with(session, property, asText ? "" + value : value));
        QueueElement<byte[]> waiting =
                queue(name).admin().list(ElementState.DELAYED, 0, 2).elements().get(0);

        queue(name).admin().deliverNow(waiting.sequence());
        MessageConsumer consumer = session.createConsumer(session.createQueue(name));
        producer.send(consumer.receive(PATIENCE.toMillis()));

        Message forwarded = consumer.receive(PATIENCE.toMillis());
        assertThat(forwarded.propertyExists(property)).isFalse();
    }

    @Test
    void theTimeToLiveOfAScheduledMessageBeginsAfterItsDelay() throws Exception {
        Session session = session(0, null);
        Queue queue = session.createQueue("scheduled-ttl");

        session.createProducer(queue)
                .send(with(session, "AMQ_SCHEDULED_DELAY", HOUR), DeliveryMode.PERSISTENT, 4, 60_000);

        assertThat(queue("scheduled-ttl")
                        .admin()
                        .list(ElementState.DELAYED, 0, 2)
                        .elements())
                .singleElement()
                .satisfies(element ->
                        assertThat(element.timeToLive().orElseThrow()).isGreaterThan(Duration.ofHours(1)));
        queue("scheduled-ttl").admin().deliverNow(1);
        Message received = session.createConsumer(queue).receive(PATIENCE.toMillis());
        assertThat(received.getJMSExpiration() - received.getJMSTimestamp()).isEqualTo(HOUR + 60_000);
    }

    @Test
    void aScheduledMessageOutlastsATransactionThatIsLongerThanItsTimeToLive() throws Exception {
        Session session = connect(0, null).createSession(Session.SESSION_TRANSACTED);
        Message message = with(session, "AMQ_SCHEDULED_DELAY", HOUR);
        session.createProducer(session.createQueue("scheduled-late")).send(message, DeliveryMode.PERSISTENT, 4, 10);
        long expiry = message.getJMSExpiration();
        await().until(() -> System.currentTimeMillis() > expiry);

        session.commit();

        assertThat(queue("scheduled-late")
                        .admin()
                        .list(ElementState.DELAYED, 0, 2)
                        .elements())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"queue://queue://twice", "queue_x3A__x2F__x2F_twice"})
    void noClientCreatesADestinationWithAPrefixInItsName(String address) throws Exception {
        Session session = session(0, null);

        assertThatThrownBy(() -> session.createConsumer(session.createQueue(address)))
                .hasMessageContaining("prefix");
    }

    @ParameterizedTest
    @CsvSource({
        "AMQ_SCHEDULED_CRON, 0 * * * *, Cron",
        "AMQ_SCHEDULED_REPEAT, 3, repetitions",
        "AMQ_SCHEDULED_DELAY, soon, whole number"
    })
    void aScheduleThatCannotBeKeptIsRefused(String property, String value, String reason) throws Exception {
        Session session = session(0, null);
        MessageProducer producer = session.createProducer(session.createQueue("cron"));

        assertThatThrownBy(() -> producer.send(with(session, property, value))).hasMessageContaining(reason);

        assertThat(queue("cron")).isEmpty();
    }

    @Test
    void prefixedAddressesReachThePlainDestinations() throws Exception {
        Session plain = session(2, null);
        MessageConsumer subscriber = plain.createConsumer(plain.createTopic("prefixed"));
        Session session = prefixed();
        Message request = session.createTextMessage("request");
        request.setJMSReplyTo(session.createQueue("prefixed-replies"));

        send(session, session.createTopic("prefixed"), "news");
        session.createProducer(null).send(session.createQueue("prefixed"), request);

        assertThat(text(subscriber)).isEqualTo("news");
        assertThat(queue("prefixed")
                        .admin()
                        .list(ElementState.READY, 0, 1)
                        .elements()
                        .get(0)
                        .headers())
                .containsEntry("JMSReplyTo", "prefixed-replies");
        send(
                plain,
                plain.createConsumer(plain.createQueue("prefixed"))
                        .receive(PATIENCE.toMillis())
                        .getJMSReplyTo(),
                "reply");
        assertThat(text(session.createConsumer(session.createQueue("prefixed-replies"))))
                .isEqualTo("reply");
    }

    @Test
    void aQueueWithAPrefixInItsNameKeepsItsAddressAndContent() throws Exception {
        node(0).queue("queue_x3A__x2F__x2F_legacy", Codecs.string()).add("old");
        node(0).queue("legacy", Codecs.string()).add("other");
        Session session = prefixed();

        assertThat(text(session.createConsumer(session.createQueue("legacy")))).isEqualTo("old");
    }

    @Test
    void theFactoryAcceptsDotsAndHyphensInPropertyNames() throws Exception {
        Session session = cluster.ngrid(cluster.uri(1)).createSession();
        Queue queue = session.createQueue("dotted");
        session.createProducer(queue).send(with(session, "org.example.order-id", 7));

        Message received =
                session.createConsumer(queue, "\"org.example.order-id\" = 7").receive(PATIENCE.toMillis());

        Enumeration<?> names = received.getPropertyNames();
        assertThat(Collections.list(names).stream().map(String::valueOf)).contains("org.example.order-id");
    }

    @Test
    void aHandlerMovesAMessageToItsOwnDeadLetterQueueInOneTransaction() throws Exception {
        Session session = cluster.ngrid(cluster.uri(1)).createSession(Session.SESSION_TRANSACTED);
        Queue orders = session.createQueue("handled");
        MessageProducer producer = session.createProducer(null);
        producer.send(orders, with(session, "NGRID_DEDUP_KEY", "key"));
        session.commit();

        try (MessageConsumer consumer = session.createConsumer(orders)) {
            assertThat(text(consumer)).isEqualTo("text");
            // Neither the key of the original nor a short life may drop it.
            producer.send(
                    session.createQueue("handled.dlq"),
                    with(session, "NGRID_DEDUP_KEY", "key"),
                    DeliveryMode.PERSISTENT,
                    4,
                    1);
            session.commit();
        }

        assertThat(queue("handled").deadLetters(0, 10))
                .extracting(DeadLetter::reason)
                .containsExactly("a client sent it to the dead-letter queue");
        assertThat(queue("handled").redrive(1)).isEqualTo(1);
        assertThat(text(session.createConsumer(orders))).isEqualTo("text");
    }

    @Test
    void aDeadLetterObeysTheCodecAndOnlyClientsCanSendOne() throws Exception {
        node(0).queue("typed", Codecs.string()).add("x");
        Session session = session(1, null);
        Queue letters = session.createQueue("typed.dlq");
        MessageConsumer consumer = session(2, null).createConsumer(letters);
        MessageProducer producer = session.createProducer(letters);

        assertThatThrownBy(() -> producer.send(session.createObjectMessage(1)))
                .hasMessageContainingAll("codec string", "codec = ngrid.amqp", "policy");
        assertThatThrownBy(() -> queue("typed.dlq").add(new byte[1])).hasMessageContaining("dead-letter queue");
        producer.send(session.createTextMessage("failed"));

        assertThat(text(consumer)).isEqualTo("failed");
    }

    @Test
    void aDeadLetterNeedsThePermissionOnBothNamesAndTheTopic() throws Exception {
        node(0).topic("guarded", Codecs.string()).subscribe("s", HeaderFilter.ALL);
        Session session = user(
                "sender", Map.of(Permission.CREATE, List.of("*"), Permission.SEND, List.of("guarded.*", "absent.dlq")));

        assertThatThrownBy(() -> session.createProducer(session.createQueue("guarded.s.dlq")))
                .hasMessageContaining("send for guarded:");
        assertThatThrownBy(() -> session.createProducer(session.createQueue("absent.dlq")))
                .hasMessageContaining("send for absent:");
        assertThat(settings("absent")).isEmpty();
    }

    @Test
    void aClientAdoptsItsDeclaredSubscriptionOnlyWithThePermissionOnItsName() throws Exception {
        var topic = node(0).topic("rates", Codecs.string());
        DistributedQueue<String> declared = topic.subscribe("app.daily", HeaderFilter.ALL);
        topic.publish("first");
        try (Connection connection = connect(0, "app")) {
            Session session = connection.createSession();
            try (MessageConsumer consumer = session.createDurableConsumer(session.createTopic("rates"), "daily")) {
                assertThat(text(consumer)).isEqualTo("first");
            }
            assertThatThrownBy(() -> session.unsubscribe("daily")).hasMessageContaining(ADMINISTRATOR_ONLY);
        }
        topic.publish("second");

        Session stranger = user("reader", Map.of(Permission.CONSUME, List.of("rates")));
        assertThatThrownBy(() -> stranger.createDurableConsumer(stranger.createTopic("rates"), "daily"))
                .hasMessageContaining(NO_PERMISSION + " consume for rates.app.daily");

        assertThat(topic.subscriptions()).hasSize(1);
        assertThat(declared).containsExactly("second");
    }

    @Test
    void aClientKeepsItsOwnSubscriptionWhenOneIsDeclaredLater() throws Exception {
        var topic = node(0).topic("late", Codecs.string());
        topic.publish("unseen");
        Session session = session(0, "app");
        session.createDurableConsumer(session.createTopic("late"), "daily").close();
        topic.publish("kept");
        topic.subscribe("app.daily", HeaderFilter.ALL);

        assertThat(text(session.createDurableConsumer(session.createTopic("late"), "daily")))
                .isEqualTo("kept");
    }

    @Test
    void theFirstCreditOfOtherClientsFillsACommit() throws Exception {
        cluster.proton(1).openSender("credit").openFuture().get();

        await().atMost(PATIENCE)
                .until(() -> server(0).connections().stream()
                        .flatMap(each -> each.links().stream())
                        .anyMatch(link -> link.address().equals("credit") && link.credit() >= 100));
    }
}
