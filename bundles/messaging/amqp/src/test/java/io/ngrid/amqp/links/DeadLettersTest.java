package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueSettings;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How messages become dead letters, and what their consumers see. */
class DeadLettersTest extends LinksFixture {
    private static final String REASON = "NGRID_DEAD_REASON";
    private static final String ORIGIN = "NGRID_DEAD_ORIGIN";

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory,
                1,
                server -> server.policy("limited", Map.of("dead.letters.max", "2"))
                        .policy("brief/*", Map.of("expiry.policy", "dead-letter")));
    }

    private Session open(int mode) throws JMSException {
        return cluster.ngrid(cluster.uri(1)).createSession(mode);
    }

    private static void sendRefusedObject(Session session, Destination destination) throws JMSException {
        session.createProducer(destination).send(session.createObjectMessage(new File("refused")));
    }

    private static Message nextRefusedObject(MessageConsumer consumer) throws JMSException {
        ObjectMessage message = (ObjectMessage) next(consumer);
        assertThatThrownBy(message::getObject).hasMessageContaining("java.io.File");
        return message;
    }

    @Test
    void aRefusedObjectIsDeliveredWhereItCannotBecomeADeadLetter() throws Exception {
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        Topic topic = session.createTopic(name);
        MessageConsumer shared = session.createSharedConsumer(topic, "shared");
        Queue byName = session.createQueue(session.createTemporaryQueue().getQueueName());

        for (Destination each :
                List.of(session.createTemporaryQueue(), session.createTemporaryTopic(), byName, topic)) {
            MessageConsumer consumer = session.createConsumer(each);
            sendRefusedObject(session, each);
            nextRefusedObject(consumer);
        }
        nextRefusedObject(shared);
    }

    @Test
    void aRefusedObjectIsDeliveredFromADeadLetterQueueOfAnyName() throws Exception {
        cluster.node(1)
                .createQueue(QueueSettings.of(name, "ngrid.amqp")
                        .with(DeliverySettings.UNSET.withDeadLetters("DLQ.custom")));
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        consumer(open(Session.AUTO_ACKNOWLEDGE)).setMessageListener(message -> {});
        MessageConsumer letters = session.createConsumer(session.createQueue("DLQ.custom"));

        sendRefusedObject(session, session.createQueue(name));
        producer(session).send(nextRefusedObject(letters));

        assertThat(nextRefusedObject(letters).getStringProperty(ORIGIN))
                .as("a replayed one is refused again")
                .isEqualTo(name);
    }

    @Test
    void aRefusedObjectOfADurableSubscriptionBecomesADeadLetter() throws Exception {
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        Topic topic = session.createTopic("news");
        open(Session.AUTO_ACKNOWLEDGE)
                .createSharedDurableConsumer(topic, "kept")
                .setMessageListener(message -> {});

        sendRefusedObject(session, topic);

        Message letter = nextRefusedObject(session.createConsumer(session.createQueue("news.kept.dlq")));
        assertThat(letter.getStringProperty(ORIGIN)).isEqualTo("news.kept");
    }

    @Test
    void consumersBrowsersAndSelectorsSeeTheReasonUntilARedrive() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 21));
        for (int i = 0; i < 21; i++) {
            Delivery<String> delivery =
                    queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow();
            delivery.reject((i % 2 == 0 ? "even ü " : "odd ") + i);
        }
        Session session = session();
        Queue letters = session.createQueue(name + ".dlq");

        Message browsed =
                (Message) session.createBrowser(letters).getEnumeration().nextElement();
        assertThat(browsed.getStringProperty(REASON)).isEqualTo("even ü 0");
        assertThat(browsed.getStringProperty(ORIGIN)).isEqualTo(name);

        MessageConsumer odd = session.createConsumer(letters, REASON + " LIKE 'odd%'");
        for (int i = 1; i < 21; i += 2) {
            assertThat(next(odd).getStringProperty(REASON)).isEqualTo("odd " + i);
        }

        queue.redrive(1);
        Message redriven = next(consumer(session));
        assertThat(redriven.propertyExists(REASON)).isFalse();
        assertThat(redriven.propertyExists(ORIGIN)).isFalse();
    }

    @Test
    void thePropertiesReplaceThoseOfTheSenderAndNameTheAddress() throws Exception {
        Session session = session();
        Message message = session.createTextMessage("late");
        message.setStringProperty(REASON, "an earlier reason");
        message.setStringProperty("own", "kept");
        session.createProducer(session.createQueue("brief/eu")).send(message, DeliveryMode.PERSISTENT, 4, 1);

        Message letter = next(session.createConsumer(session.createQueue("brief/eu.dlq")));

        assertThat(letter.getStringProperty(REASON)).isEqualTo("it expired before it was consumed");
        assertThat(letter.getStringProperty(ORIGIN)).isEqualTo("brief/eu");
        assertThat(letter.getStringProperty("own")).isEqualTo("kept");
    }

    @Test
    void aPolicyLimitsDeadLetters() throws Exception {
        Session session = session();
        Queue letters = session.createQueue("limited.dlq");

        send(session, session.createProducer(letters), numbers(0, 5));

        assertThat(receive(session.createConsumer(letters), 2)).containsExactly("3", "4");
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.SESSION_TRANSACTED, Session.CLIENT_ACKNOWLEDGE})
    void theFirstRetryCanHaveADelay(int mode) throws Exception {
        name += mode;
        DistributedQueue<String> queue =
                queue(settings -> settings.with(DeliverySettings.UNSET.withOption("redelivery.delay.first", "1h")));
        queue.add("failing");
        Session session = open(mode);
        next(consumer(session));

        if (session.getTransacted()) {
            session.rollback();
        } else {
            session.recover();
        }

        await().until(() -> !elements(queue, ElementState.DELAYED).isEmpty());
        assertThat(elements(queue, ElementState.DELAYED).get(0).remaining().orElseThrow())
                .isGreaterThan(Duration.ofMinutes(50));
    }
}
