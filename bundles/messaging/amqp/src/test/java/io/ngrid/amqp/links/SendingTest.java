package io.ngrid.amqp.links;

import static io.ngrid.amqp.Refusals.NEVER_FITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SendingTest extends LinksFixture {
    private static final String ASYNC = "jms.forceAsyncSend=true";

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    @Test
    void anAcceptedMessageIsInItsQueue() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = session();
        MessageProducer producer = producer(session);
        for (String text : numbers(0, 10)) {
            producer.send(session.createTextMessage(text));
            assertThat(queue.poll()).isEqualTo(text);
        }
    }

    @Test
    void aRefusalAffectsOnlyItsMessage() throws Exception {
        DistributedQueue<String> queue =
                queue(settings -> settings.with(DeliverySettings.UNSET.withCapacityBytes(9_000L)));
        Connection connection = cluster.jms(1, ASYNC);
        List<String> errors = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(error -> errors.add(error.getMessage()));
        Session session = connection.createSession();
        MessageProducer producer = producer(session);

        send(session, producer, numbers(0, 5));
        producer.send(session.createObjectMessage(1));
        send(session, producer, List.of("5", "x".repeat(10_000), "6"));
        producer.close();

        assertThat(queue).containsExactlyElementsOf(numbers(0, 7));
        await().until(() -> !errors.isEmpty());
        assertThat(errors.get(0)).contains("string");
    }

    @Test
    void aMessageThatCanNeverFitIsRejected() throws Exception {
        queue(settings -> settings.with(DeliverySettings.UNSET.withCapacityBytes(1_000L)));
        Session session = session();
        assertThatThrownBy(() -> send(session, producer(session), List.of("x".repeat(1_001))))
                .hasMessageContaining(NEVER_FITS)
                .hasMessageContaining("capacity.bytes is 1000");
    }

    @Test
    void aFullQueueWithholdsCreditAndKeepsTheOrderOfASession() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(50));
        Session session = session(ASYNC);
        Queue destination = session.createQueue(name);
        MessageProducer named = producer(session);
        MessageProducer anonymous = session.createProducer(null);
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < 1_200; i += 2) {
                    named.send(session.createTextMessage("" + i));
                    anonymous.send(destination, session.createTextMessage("" + (i + 1)));
                }
            } catch (JMSException e) {
                throw new CompletionException(e);
            }
        });

        await().until(() -> links(1, ClientLink.Role.PRODUCER).stream()
                .anyMatch(link -> link.blocked().contains("is full")));
        assertThat(sending).isNotDone();
        assertThat(queue.pollBatch(20)).isEqualTo(numbers(0, 20));
        await().until(() -> queue.size() == 50);
        cluster.node(1).changeQueue(QueueSettings.of(name, "string"));

        sending.get(HANG, TimeUnit.MILLISECONDS);
        session.close();
        assertThat(queue).containsExactlyElementsOf(numbers(20, 1_200));
    }

    @Test
    void aFullSubscriptionDelaysItsPublisher() throws Exception {
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        DistributedQueue<String> subscription = queue(
                name + ".slow", settings -> settings.withCapacity(1).with(DeliverySettings.UNSET.withTopic(name)));
        Session session = session(ASYNC);
        send(session, session.createProducer(session.createTopic(name)), numbers(0, 3));

        await().until(() -> links(1, ClientLink.Role.PRODUCER).stream()
                .anyMatch(link -> link.blocked().contains("is full")));
        for (String text : numbers(0, 3)) {
            assertThat(subscription.poll(Duration.ofMillis(HANG))).isEqualTo(text);
        }
    }

    @Test
    void aFullQueueDelaysNoOtherDestinationOfAnAnonymousLink() throws Exception {
        DistributedQueue<String> full = queue(settings -> settings.withCapacity(1));
        DistributedQueue<String> other = queue(name + "2", settings -> settings);
        full.add("first");
        Session session = session(ASYNC);
        MessageProducer producer = session.createProducer(null);
        producer.send(session.createQueue(name), session.createTextMessage("waits"));
        producer.send(session.createQueue(other.name()), session.createTextMessage("passes"));

        assertThat(other.poll(Duration.ofMillis(HANG))).isEqualTo("passes");
        assertThat(full.poll()).isEqualTo("first");
        assertThat(full.poll(Duration.ofMillis(HANG))).isEqualTo("waits");
    }

    @Test
    void presettledMessagesAreStoredBeforeTheCloseIsAnswered() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.jms(1, "jms.presettlePolicy.presettleProducers=true");
        Session session = connection.createSession();
        send(session, producer(session), numbers(0, 2_000));
        connection.close();
        assertThat(queue).containsExactlyElementsOf(numbers(0, 2_000));
    }

    /** Qpid JMS lets a close or commit overtake the transfers that a session's window holds back. */
    @Test
    void largeUnconfirmedMessagesAreStoredBeforeACloseOrCommit() throws Exception {
        DistributedQueue<String> queue = queue();
        List<String> texts = List.of("a".repeat(2 << 20), "b".repeat(2 << 20));
        for (int mode : new int[] {Session.AUTO_ACKNOWLEDGE, Session.SESSION_TRANSACTED}) {
            Connection connection = cluster.jms(1, ASYNC);
            Session session = connection.createSession(mode);
            send(session, producer(session), texts);
            if (session.getTransacted()) {
                session.commit();
            }
            connection.close();
            assertThat(queue.pollBatch(3).equals(texts)).isTrue();
        }
    }

    @Test
    void aDuplicateIsAcceptedAndOmitted() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = session();
        MessageProducer producer = producer(session);
        for (String text : List.of("a", "a", "b")) {
            Message message = session.createTextMessage(text);
            message.setStringProperty("_AMQ_DUPL_ID", text);
            producer.send(message);
        }
        assertThat(queue).containsExactly("a", "b");
    }

    @Test
    void aDeletedQueueRejectsMessages() throws Exception {
        queue();
        Session session = session();
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));
        cluster.node(1).deleteQueue(name, true);
        assertThatThrownBy(() -> send(session, producer, List.of("b")))
                .isInstanceOf(JMSException.class)
                .hasStackTraceContaining("was deleted");
    }
}
