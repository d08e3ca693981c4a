package io.ngrid.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class JmsTest {
    private static final Duration HANG = Duration.ofMinutes(2);

    private TestNode grid;
    private JMSContext jms;
    private DistributedQueue<String> orders;
    private Queue queue;

    @BeforeEach
    void connect(TestNode node) {
        grid = node;
        orders = grid.queue("orders", Codecs.string());
        jms = grid.connectionFactory(ConnectionFactory.class).createContext();
        jms.setClientID("shop");
        queue = jms.createQueue("orders");
    }

    @AfterEach
    void disconnect() {
        jms.close();
    }

    private void assertFirstDelivery(JMSConsumer consumer, String text) throws JMSException {
        Message message = consumer.receive(HANG.toMillis());
        assertThat(message.getBody(String.class)).isEqualTo(text);
        assertThat(message.getIntProperty("JMSXDeliveryCount")).isOne();
    }

    @Test
    void servesAcrossARestart() {
        jms.createProducer().send(queue, "before");
        grid.restart();
        jms.createProducer().send(queue, "after");

        assertThat(orders.poll()).isEqualTo("before");
        assertThat(jms.createConsumer(queue).receiveBody(String.class, HANG.toMillis()))
                .isEqualTo("after");
    }

    @Test
    void subscribersAndTemporaryQueuesSurviveARestart() throws JMSException {
        Topic news = jms.createTopic("news");
        Queue replies = jms.createTemporaryQueue();
        JMSConsumer subscriber = jms.createConsumer(news);
        JMSConsumer requester = jms.createConsumer(replies);

        grid.restart();
        grid.advance(Duration.ofHours(1));
        jms.createProducer().send(news, "news").send(replies, "reply");

        assertFirstDelivery(subscriber, "news");
        assertFirstDelivery(requester, "reply");
    }

    @Test
    void aClientGivesUpWhenItsNodeHasClosed() {
        JMSContext forgotten = grid.connectionFactory(ConnectionFactory.class).createContext();
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        forgotten.setExceptionListener(failure::complete);
        forgotten.start();

        jms.close();
        grid.close();

        assertThat(failure).succeedsWithin(HANG);
        forgotten.close();
    }

    @Test
    void advanceRepeatsNoMessageThatAClientHolds() throws JMSException {
        Queue replies = jms.createTemporaryQueue();
        JMSConsumer consumer = jms.createConsumer(queue);
        jms.createProducer().send(queue, "0");
        await().atMost(HANG)
                .until(() -> orders.admin()
                                .list(ElementState.IN_FLIGHT, 0, 1)
                                .elements()
                                .size()
                        == 1);
        for (int i = 1; i < 20; i++) { // the server leases these during the advance
            orders.offer("" + i, OfferOptions.NONE.withDelay(Duration.ofMinutes(i)));
        }

        grid.advance(Duration.ofDays(1));

        jms.createProducer().send(queue, "last").send(replies, "reply");
        for (int i = 0; i < 20; i++) {
            assertFirstDelivery(consumer, "" + i);
        }
        assertFirstDelivery(consumer, "last");
        assertFirstDelivery(jms.createConsumer(replies), "reply");
    }

    @Test
    void redeliveryDelaysEndWhenTimeAdvances() {
        try (JMSContext transacted =
                grid.connectionFactory(ConnectionFactory.class).createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = transacted.createConsumer(queue);
            orders.add("failing");
            for (int attempt = 1; attempt <= 20; attempt++) {
                assertThat(consumer.receiveBody(String.class, HANG.toMillis())).isEqualTo("failing");
                transacted.rollback();
                grid.advance(Duration.ofMinutes(10));
            }
        }
        await().atMost(HANG).until(() -> orders.deadLetters(0, 1).size() == 1);
    }

    @Test
    void namesTheMissingLibrary() {
        assertThatThrownBy(() -> grid.connectionFactory(javax.net.SocketFactory.class))
                .hasMessageContaining("io.ngrid:ngrid-jms-client");
    }
}
