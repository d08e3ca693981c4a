package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.links.LimitedConsumersTest.Client;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.TopicSettings;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** JMS groups that have reached {@code key.capacity} [Q63], and elements with job IDs [Q62]. */
@Tag("jms")
@Timeout(180)
class FullGroupsTest extends LinksFixture {
    private static final DeliverySettings TWO_PER_GROUP =
            DeliverySettings.UNSET.withOption("order", "fair").withOption("key.capacity", "2");

    enum Target {
        QUEUE,
        TOPIC
    }

    private int queues;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 3);
    }

    @Override
    @BeforeEach
    void chooseName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName() + ++queues;
    }

    @ParameterizedTest
    @CsvSource({"NGRID, QUEUE", "QPID, QUEUE", "NGRID, TOPIC", "QPID, TOPIC"})
    void aSendWaitsForItsGroupWhileOtherGroupsContinue(Client client, Target target) throws Exception {
        DistributedQueue<String> queue = create(target);
        Connection connection = connect(client);
        Session flooding = connection.createSession();
        send(flooding, target, "full", numbers(0, 2));

        Future<?> waiting = inBackground(() -> {
            send(flooding, target, "full", List.of("2"));
            return true;
        });
        awaitBlockedProducer();
        send(connection.createSession(), target, "near", List.of("same connection"));
        send(connect(client).createSession(), target, "far", List.of("other connection"));
        assertThat(waiting).isNotDone();

        assertThat(queue.admin().delete(1)).isTrue();
        waiting.get();
        assertThat(drain(queue, 4)).containsExactlyInAnyOrder("1", "2", "same connection", "other connection");
    }

    @ParameterizedTest
    @CsvSource({"NGRID, QUEUE", "QPID, QUEUE", "NGRID, TOPIC", "QPID, TOPIC"})
    void aTransactionThatExceedsTheCapacityOfAGroupIsRefused(Client client, Target target) throws Exception {
        DistributedQueue<String> queue = create(target);
        Session session = connect(client).createSession(Session.SESSION_TRANSACTED);
        send(session, target, "other", List.of("discarded"));
        send(session, target, "large", numbers(0, 3));

        assertThatThrownBy(session::commit).isInstanceOf(JMSException.class).hasMessageContaining("key.capacity");
        assertGone(queue);

        send(session, target, "large", numbers(0, 2));
        session.commit();
        assertThat(drain(queue, 2)).isEqualTo(numbers(0, 2));
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerReceivesAnElementWithAJobId(Client client) throws Exception {
        DistributedQueue<String> queue = create(Target.QUEUE);
        JobId job = JobId.of("acme", "hook-17");
        queue.offer("replaced", OfferOptions.NONE.replacing(job));
        queue.offer("current", OfferOptions.NONE.replacing(job).withHeader("region", "eu"));

        Message message = next(consumer(connect(client).createSession(Session.CLIENT_ACKNOWLEDGE)));
        assertThat(text(message)).isEqualTo("current");
        assertThat(message.getStringProperty("JMSXGroupID")).isEqualTo("acme");
        assertThat(message.getStringProperty("region")).isEqualTo("eu");
        message.acknowledge();

        await().untilAsserted(() -> assertGone(queue));
        assertThat(queue.admin().get(job)).isEmpty();
    }

    /** Returns the queue, or the topic's only subscription. */
    private DistributedQueue<String> create(Target target) {
        if (target == Target.QUEUE) {
            return queue(settings -> settings.with(TWO_PER_GROUP));
        }
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        return queue(name + ".tenants", settings -> settings.with(TWO_PER_GROUP.withTopic(name)));
    }

    private Connection connect(Client client) throws JMSException {
        cluster.node(2).catchUp(); // the server reads the settings from its replica
        return client == Client.NGRID ? cluster.ngrid(cluster.uri(2)) : cluster.jms(2);
    }

    private void send(Session session, Target target, String group, List<String> texts) throws JMSException {
        Destination destination = target == Target.QUEUE ? session.createQueue(name) : session.createTopic(name);
        MessageProducer producer = session.createProducer(destination);
        for (String text : texts) {
            Message message = session.createTextMessage(text);
            message.setStringProperty("JMSXGroupID", group);
            producer.send(message);
        }
    }

    private void awaitBlockedProducer() {
        await().untilAsserted(() -> assertThat(cluster.server(2).connections())
                .flatMap(connection -> connection.links())
                .map(ClientLink::blocked)
                .anyMatch(reason -> reason.contains(name) && reason.contains("key.capacity")));
    }

    private static List<String> drain(DistributedQueue<String> queue, int count) throws InterruptedException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            texts.add(queue.take());
        }
        assertGone(queue);
        return texts;
    }

    private static Future<?> inBackground(Callable<?> call) {
        FutureTask<?> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }
}
