package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridNode;
import io.ngrid.runtime.BundleAware;
import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Client IDs, and what a connection keeps through failures. */
@Tag("jms")
@Timeout(120)
class ClientIdsTest extends ClientsOnThreeNodes {
    private static DistributedMap<String, String> claims() {
        return node(0).map(ClaimTable.NAME, Codecs.string(), Codecs.string());
    }

    @Test
    void refusesADuplicateOnAnyNodeUntilTheOwnerCloses() throws Exception {
        Connection owner = connect(0, "unique");
        List<CompletableFuture<?>> duplicates =
                List.of(inBackground(() -> connect(0, "unique")), inBackground(() -> connect(1, "unique")));
        for (CompletableFuture<?> duplicate : duplicates) {
            assertThatThrownBy(duplicate::join).hasCauseInstanceOf(InvalidClientIDException.class);
        }
        owner.close();
        assertThat(claims()).doesNotContainKey("client =unique");
        connect(1, "unique");
    }

    @Test
    void aGeneratedIdIsNotRecorded() throws Exception {
        connect(0, "recorded");
        connect(0, null);
        assertThat(claims().keySet())
                .filteredOn(key -> key.startsWith("client "))
                .containsExactly("client =recorded");
    }

    /** A server without a node releases nothing and sends no heartbeat, like one that was killed. */
    @Test
    void theIdsOfADeadServerGoToTheirNextClientsAndALateOwnerIsClosed() throws Exception {
        AmqpServer dying = extraServer(node(0), config -> {});
        AmqpServer cutOff = extraServer(node(2), config -> {});
        Connection moving = connect("failover:(" + url(dying) + "," + url(server(1)) + ")", "admin", "moving");
        List<JMSException> errors = new CopyOnWriteArrayList<>();
        moving.setExceptionListener(errors::add);
        Session session = moving.createSession();
        Topic topic = session.createTopic("moving");
        MessageConsumer consumer = session.createDurableSubscriber(topic, "s");
        Connection late = connect(url(cutOff), "admin", "late");
        CompletableFuture<JMSException> closed = new CompletableFuture<>();
        late.setExceptionListener(closed::complete);
        Session patient = connect(url(cutOff), "admin", "patient").createSession();

        cutOff.unbind(node(2));
        dying.unbind(node(0));
        dying.close();
        send(session(2, null), topic, "meanwhile");
        connect(1, "late");
        assertThat(text(consumer)).isEqualTo("meanwhile");
        assertThat(errors).isEmpty();

        claims().remove("client =patient");
        cutOff.bind(node(2));
        assertThat(closed.get()).hasMessageContaining("was given to another connection");
        await().atMost(PATIENCE).until(() -> claims().containsKey("client =patient"));
        send(patient, topic, "still connected");
    }

    @Test
    void aClientRegainsItsIdFromAHalfOpenConnection() throws Exception {
        AmqpServer first = extraServer(node(0), config -> config.settings(Map.of("idle.timeout", "3s")));
        try (HalfOpenRelay relay = new HalfOpenRelay(first.port())) {
            Connection connection = connect(
                    "failover:(amqp://127.0.0.1:" + relay.port() + "," + url(server(1))
                            + ")?failover.maxReconnectDelay=200",
                    "admin",
                    "half");
            List<JMSException> errors = new CopyOnWriteArrayList<>();
            connection.setExceptionListener(errors::add);
            Session session = connection.createSession();
            Topic topic = session.createTopic("half");
            MessageConsumer consumer = session.createDurableSubscriber(topic, "s");
            relay.dropClient();
            send(session(2, null), topic, "meanwhile");
            assertThat(text(consumer)).isEqualTo("meanwhile");
            assertThat(errors).isEmpty();
        }
    }

    @Test
    void aConnectionKeepsItsIdAndTemporariesThroughARestartOfAllNodes() throws Exception {
        AmqpServer server = extraServer(asBundle(), config -> {});
        Connection connection = connect(url(server), "admin", "staying");
        CompletableFuture<JMSException> closed = new CompletableFuture<>();
        connection.setExceptionListener(closed::complete);
        Session session = connection.createSession();
        TemporaryQueue replies = session.createTemporaryQueue();
        String idle = session.createTemporaryQueue().getQueueName();
        Topic topic = session.createTopic("staying");
        MessageConsumer subscriber = session.createConsumer(topic);
        send(session, replies, "before");

        IntStream.rangeClosed(1, 3).forEach(cluster::stopNode);
        IntStream.rangeClosed(1, 3).forEach(cluster::startNode);
        server.bind(asBundle());

        Session other = session(1, null);
        send(other, topic, "after");
        assertThat(text(subscriber)).isEqualTo("after");
        assertThat(text(session.createConsumer(replies))).isEqualTo("before");
        assertThatThrownBy(() -> connect(1, "staying")).isInstanceOf(InvalidClientIDException.class);
        assertThat(closed).isNotDone();

        // Only an owner that has resumed the queue on the new node notices this.
        node(1).deleteQueue(idle, true);
        assertThat(closed.get()).hasMessageContaining(idle);
        await().atMost(PATIENCE).until(() -> settings(replies.getQueueName()).isEmpty());
    }

    /** The temporary queues of a bundle outlive its node. */
    private static NGridNode asBundle() {
        return ((BundleAware) node(0)).forBundle("amqp");
    }
}
