package io.ngrid.amqp.links;

import static io.ngrid.amqp.Refusals.ROLLBACK_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueSettings;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** What the calls of NGrid's factory do when their thread is interrupted. */
class InterruptsTest extends LinksFixture {
    private static final String NOT_SENT = "was not sent";

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    @Test
    void anInterruptedThreadSendsNothingAndCanStillFinishItsWork() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(cluster.uri(1));
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = producer(session);
        send(session, producer, List.of("before"));
        Caller caller = new Caller(() -> {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> send(session, producer, List.of("after"))).hasMessageContaining(NOT_SENT);
            session.commit();
            producer.close();
            session.close();
            connection.close();
            assertThat(Thread.interrupted()).isTrue();
        });
        assertThat(caller.join()).isNull();
        assertThat(queue).containsExactly("before");
    }

    @Test
    void aSendThatWaitsForRoomIsUnknownAndOneWithoutCreditIsNeverStored() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("occupant");
        Session session = cluster.ngrid(cluster.uri(1)).createSession();
        MessageProducer producer = producer(session);
        List<String> unknown = new ArrayList<>();
        while (true) {
            String text = unknown.size() + " ".repeat(1_100_000); // a link gets no further credit behind such a message
            JMSException thrown = (JMSException) new Caller(() -> send(session, producer, List.of(text))).interrupt();
            if (!NGridConnectionFactory.OUTCOME_UNKNOWN.equals(thrown.getErrorCode())) {
                assertThat(thrown).hasMessageContaining(NOT_SENT);
                break;
            }
            unknown.add(text.strip());
        }
        cluster.node(1).changeQueue(QueueSettings.of(name, "string").withCapacity(100));
        send(session, producer, List.of("last"));
        assertThat(unknown).isNotEmpty();
        assertThat(queue.stream().map(String::strip).filter(text -> !unknown.contains(text)))
                .containsExactly("occupant", "last");
    }

    /** The client abandons a connection after a timeout or an internal error, and a live server then answers its close. */
    @Test
    void aSendInFlightIsRepeatedWhenTheClientAbandonsALiveConnection() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("occupant");
        Connection connection = cluster.ngrid(cluster.uri(1));
        Session session = connection.createSession();
        MessageProducer producer = producer(session);
        Caller caller = new Caller(() -> send(session, producer, List.of("waiting")));
        await().until(() -> links(1, ClientLink.Role.PRODUCER).stream()
                .anyMatch(link -> !link.blocked().isEmpty()));

        // The packaged library relocates Qpid JMS, so this test cannot name its classes.
        Object handler = Proxy.getInvocationHandler(connection);
        Object provider = ReflectionSupport.tryToReadFieldValue(
                        handler.getClass().getDeclaredField("provider"), handler)
                .get();
        Method abandon = ReflectionSupport.findMethods(
                        provider.getClass(),
                        method -> method.getName().equals("onConnectionFailure"),
                        HierarchyTraversalMode.BOTTOM_UP)
                .get(0);
        ReflectionSupport.invokeMethod(
                abandon,
                provider,
                ReflectionSupport.newInstance(abandon.getParameterTypes()[0], "abandoned by the test"));
        connection.createSession().close();
        assertThat(queue.poll()).isEqualTo("occupant");

        assertThat(caller.join()).isNull();
        assertThat(queue).containsExactly("waiting");
    }

    @Test
    void callsThatEndWithoutAServerAreNotRepeatedLater() throws Exception {
        DistributedQueue<String> queue = queue();
        var factory = new NGridConnectionFactory(cluster.uri(1), AmqpCluster.USER, AmqpCluster.PASSWORD);
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = producer(session);
            cluster.server(1).close();
            try {
                await().until(() -> !factory.isConnected());
                assertThat(new Caller(() -> send(session, producer, List.of("abandoned"))).interrupt())
                        .hasMessageContaining(NOT_SENT);
                assertThat(new Caller(() -> consumer(session)).interrupt()).hasMessageContaining("interrupted");
            } finally {
                cluster.restartServer(1);
            }
            send(session, producer, List.of("later"));
            assertThat(queue).containsExactly("later");
            assertThat(links(1, ClientLink.Role.CONSUMER)).isEmpty();
        }
    }

    @Test
    void anUnconfirmedSendRollsItsTransactionBack() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = cluster.ngrid(cluster.uri(1)).createSession(Session.SESSION_TRANSACTED);
        MessageProducer anonymous = session.createProducer(null);
        cluster.server(1).unbind(cluster.node(1));
        try {
            assertThat(new Caller(() ->
                                    anonymous.send(session.createQueue(name), session.createTextMessage("abandoned")))
                            .interrupt())
                    .hasMessageContaining(ROLLBACK_ONLY);
        } finally {
            cluster.server(1).bind(cluster.node(1));
        }
        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
        anonymous.send(session.createQueue(name), session.createTextMessage("next"));
        session.commit();
        assertThat(queue).containsExactly("next");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0, 600000", "100, 0"})
    void anInterruptedReceiveConsumesNothing(int prefetch, long timeout) throws Exception {
        name += prefetch + "-" + timeout;
        DistributedQueue<String> queue = queue();
        MessageConsumer consumer = consumer(cluster.ngrid(cluster.uri(1) + "?jms.prefetchPolicy.all=" + prefetch)
                .createSession());
        assertThat(new Caller(() -> consumer.receive(timeout)).interrupt()).isInstanceOf(JMSException.class);
        queue.addAll(numbers(0, 3));
        assertThat(receive(consumer, 3)).isEqualTo(numbers(0, 3));
    }
}
