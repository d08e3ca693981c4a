package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.protonj2.client.exceptions.ClientLinkRemotelyClosedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests and replies, when the requester leaves early or shares its reply queue. */
class RepliesTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aReplyToADepartedRequesterLeavesItsTransactionIntact(boolean anonymous, boolean departsFirst)
            throws Exception {
        name += anonymous + "-" + departsFirst;
        DistributedQueue<String> requests = queue();
        DistributedQueue<String> audit = queue(name + ".audit", settings -> settings);
        requests.add("request");
        TemporaryQueue temporary = session().createTemporaryQueue();
        Queue replies = new JmsQueue(temporary.getQueueName());
        Session session = session(Session.SESSION_TRANSACTED, "jms.forceSyncSend=true");
        next(consumer(session));

        if (departsFirst) {
            temporary.delete();
        }
        if (anonymous) {
            session.createProducer(null).send(replies, session.createTextMessage("reply"));
        } else {
            send(session, session.createProducer(replies), List.of("reply"));
        }
        send(session, session.createProducer(session.createQueue(audit.name())), List.of("done"));
        if (!departsFirst) {
            temporary.delete();
        }
        session.commit();

        assertGone(requests);
        assertThat(audit).containsExactly("done");
    }

    @Test
    void aProducerForADepartedRequesterSurvivesAFailover() throws Exception {
        DistributedQueue<String> queue = queue();
        TemporaryQueue temporary = session().createTemporaryQueue();
        Connection connection =
                cluster.jms(cluster.failoverUri(1) + "&failover.maxReconnectAttempts=20", AmqpCluster.USER);
        Session session = connection.createSession();
        MessageProducer replies = session.createProducer(new JmsQueue(temporary.getQueueName()));
        MessageProducer other = producer(session);
        temporary.delete();

        cluster.restartServer(1);

        send(session, other, List.of("after"));
        assertThat(queue).containsExactly("after");
        assertThatThrownBy(() -> send(session, replies, List.of("reply")))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void anotherClientGetsNoLinkToADepartedRequester() throws Exception {
        assertThatThrownBy(() ->
                        cluster.proton(1).openSender(departed()).openFuture().get())
                .hasCauseInstanceOf(ClientLinkRemotelyClosedException.class)
                .hasMessageContaining("does not exist");
    }

    @Test
    void aSettledReplyToADepartedRequesterKeepsAnAnonymousLink() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = session("jms.presettlePolicy.presettleProducers=true");
        MessageProducer producer = session.createProducer(null);
        long rejected = rejected();

        producer.send(new JmsQueue(departed()), session.createTextMessage("reply"));
        await().until(() -> rejected() > rejected);
        producer.send(new JmsQueue(name), session.createTextMessage("next"));

        await().until(() -> queue.contains("next"));
    }

    @Test
    void aConsumerSelectsTheRepliesToAThousandRequests() throws Exception {
        DistributedQueue<String> queue = queue();
        for (int request : List.of(1_000, 999, 0)) {
            queue.offer("" + request, OfferOptions.NONE.withHeader("JMSCorrelationID", correlationId(request)));
        }
        Session session = session();
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), selector(1_000));
        assertThat(receive(consumer, 2)).containsExactly("999", "0");
        assertThat(queue).containsExactly("1000");
    }

    @Test
    void theSelectorOfASubscriptionStaysShort() throws Exception {
        Session session = session();
        assertThatThrownBy(() -> session.createConsumer(session.createTopic(name), selector(34)))
                .hasMessageContaining("selector.length.max");
        assertThatThrownBy(() -> session.createConsumer(session.createTopic(name), "a=1 OR ".repeat(200) + "a=1"))
                .hasMessageContaining("400 operators");
    }

    private String departed() throws JMSException {
        TemporaryQueue temporary = session().createTemporaryQueue();
        temporary.delete();
        return temporary.getQueueName();
    }

    private long rejected() {
        return cluster.server(1).count(ClientGateway.Counter.MESSAGES_REJECTED);
    }

    /** As Camel writes it for a shared reply queue. */
    private static String selector(int requests) {
        return IntStream.range(0, requests)
                .mapToObj(request -> "JMSCorrelationID='" + correlationId(request) + "'")
                .collect(Collectors.joining(" OR "));
    }

    private static String correlationId(int request) {
        return "Camel-0123456789ABCDE-%016X".formatted(request);
    }
}
