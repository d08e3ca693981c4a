package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.links.LimitedConsumersTest.Client;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.qpid.jms.message.JmsMessageSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** JMS groups in queues with {@code order = fair} [Q58] [Q59], with the clients' default settings. */
@Tag("jms")
@Timeout(180)
class FairConsumersTest extends LinksFixture {
    private static final DeliverySettings FAIR = DeliverySettings.UNSET.withOption("order", "fair");

    /** A mode of Qpid JMS. */
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    private int queues;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory, 3, server -> server.policy("tenants.*", Map.of("order", "fair", "key.rate", "1/1h")));
    }

    @Override
    @BeforeEach
    void chooseName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName() + ++queues;
    }

    /** Each message is offered while the consumer holds one of the busy group, which its transaction could continue to follow. */
    @ParameterizedTest
    @EnumSource
    void aTransactedConsumerDoesNotStayWithTheBusyGroup(Client client) throws Exception {
        DistributedQueue<String> queue = fair(FAIR);
        offerToGroup(queue, "busy", numbers(0, 3_000));
        Session session = connect(client).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        for (int round = 0; round < 5; round++) {
            assertThat(next(consumer).getStringProperty("JMSXGroupID")).isEqualTo("busy");
            offerToGroup(queue, "quiet", List.of("quiet"));
            int ahead = elements(queue, ElementState.IN_FLIGHT).size();
            int overtaking = 0;
            for (session.commit(); !text(next(consumer)).equals("quiet"); session.commit()) {
                overtaking++;
            }
            session.commit();
            assertThat(overtaking)
                    .as("beyond the prefetched messages and one read")
                    .isLessThanOrEqualTo(2 * ahead + 4);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NGRID, key.in.flight.max, 1",
        "QPID, key.in.flight.max, 1",
        "NGRID, key.in.flight.max, 2",
        "QPID, key.in.flight.max, 2",
        "NGRID, key.rate, 5/1s",
        "QPID, key.rate, 5/1s",
        "NGRID, delivery.rate, 5/1s",
    })
    void aTransactionTakesSeveralMessagesOfAGroup(Client client, String key, String value) throws Exception {
        DistributedQueue<String> queue = fair(FAIR.withOption(key, value));
        offerToGroup(queue, "a", numbers(0, 6));
        Session session = connect(client).createSession(Session.SESSION_TRANSACTED);
        assertThat(receive(consumer(session), 6)).isEqualTo(numbers(0, 6));
        session.commit();
        assertGone(queue);
    }

    @ParameterizedTest
    @EnumSource
    void followingMessagesCountForTheKeysRate(Client client) throws Exception {
        DistributedQueue<String> queue = fair(FAIR.withOption("key.rate", "1/1h"));
        offerToGroup(queue, "a", numbers(0, 3));
        MessageConsumer consumer = consumer(connect(client).createSession(Session.SESSION_TRANSACTED));
        assertThat(text(next(consumer))).isEqualTo("0");
        assertThat(consumer.receive(1_000)).isNull();
        offerToGroup(queue, "b", List.of("other"));
        assertThat(text(next(consumer))).isEqualTo("other");
    }

    @ParameterizedTest
    @EnumSource
    void aFailureRepeatsNoOtherMessageOfAConcurrentGroup(Client client) throws Exception {
        DistributedQueue<String> queue = fair(FAIR.withOption("key.in.flight.max", "20"));
        offerToGroup(queue, "a", numbers(0, 200));
        List<String> seen = new CopyOnWriteArrayList<>();
        consumer(connect(client).createSession()).setMessageListener(message -> {
            String text = uncheckedText(message);
            boolean fails = text.endsWith("50") && !seen.contains(text);
            seen.add(text);
            if (fails) {
                throw new IllegalStateException("failed once");
            }
        });
        await().untilAsserted(() -> assertGone(queue));
        List<String> expected = new ArrayList<>(numbers(0, 200));
        expected.addAll(List.of("50", "150"));
        assertThat(seen).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void aLaterMessageOfAConcurrentGroupCanBeAcknowledgedAfterAnEarlierOneHasReturned() throws Exception {
        DistributedQueue<String> queue = fair(FAIR.withOption("key.in.flight.max", "2"));
        offerToGroup(queue, "a", numbers(0, 2));
        MessageConsumer consumer = consumer(connect(Client.QPID).createSession(INDIVIDUAL_ACKNOWLEDGE));
        Message first = next(consumer);
        Message second = next(consumer);
        first.setIntProperty(JmsMessageSupport.JMS_AMQP_ACK_TYPE, JmsMessageSupport.MODIFIED_FAILED);
        first.acknowledge();
        second.acknowledge();
        Message again = next(consumer);
        assertThat(text(again)).isEqualTo("0");
        again.acknowledge();
        await().untilAsserted(() -> assertGone(queue));
    }

    @Test
    void aPolicyLimitsEachGroupOfAConsumerWithASelector() throws Exception {
        name = "tenants.calls";
        Session session = session();
        MessageProducer producer = producer(session);
        for (String text : List.of("a1", "a2", "a3", "b1", "b2")) {
            Message message = session.createTextMessage(text);
            message.setStringProperty("JMSXGroupID", text.substring(0, 1));
            producer.send(message);
        }
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), "JMSXGroupID IN ('a', 'b')");
        assertThat(receive(consumer, 2)).containsExactly("a1", "b1");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    private static String uncheckedText(Message message) {
        try {
            return text(message);
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    private Connection connect(Client client) throws JMSException {
        cluster.node(2).catchUp(); // a consumer's node reads the order from its replica
        return client == Client.NGRID ? cluster.ngrid(cluster.uri(2)) : cluster.jms(2);
    }

    private DistributedQueue<String> fair(DeliverySettings settings) {
        return queue(queue -> queue.with(settings));
    }
}
