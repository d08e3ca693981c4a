package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.testkit.Observes;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A non-durable subscriber whose backlog holds ten of these tests' messages. */
class LaggingSubscriberTest extends LinksFixture {
    private static final String MISSED = "NGRID_MISSED";
    private static final int SIZE = 100_000;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1, server -> server.settings(Map.of("subscriber.backlog.max", "1M")));
    }

    @Test
    void theDefaultBacklogIsOneGibibyteHoweverSmallItsMessagesAre(@TempDir Path directory) throws Exception {
        try (AmqpCluster defaults = AmqpCluster.start(directory, 1)) {
            var _ = subscribe(defaults.jms(1).createSession());
            await().until(() -> !defaults.server(1).connections().get(0).links().isEmpty());
            ClientLink link = defaults.server(1).connections().get(0).links().get(0);
            QueueSettings settings =
                    defaults.node(1).queueSettings(link.queue()).orElseThrow();

            assertThat(settings.deliveries().capacityBytes()).isEqualTo(1L << 30);
            assertThat(settings.capacity()).isGreaterThan(100L * TemporaryQueue.CAPACITY);
        }
    }

    @Test
    @Observes(findings = "messages-missed")
    void theNextMessageAMetricAndAFindingReportTheGap() throws Exception {
        Session session = session(Session.SESSION_TRANSACTED, NO_PREFETCH);
        MessageConsumer consumer = subscribe(session);
        long before = health().missedMessages();

        publish(0, 15);

        await().until(() -> health().missedMessages() == before + 5);
        assertThat(health().warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo("messages-missed");
            assertThat(warning.summary()).contains(name);
        });
        assertThat(next(consumer).getLongProperty(MISSED)).isEqualTo(5);
        session.rollback();
        Message first = next(consumer);
        assertThat(first.getIntProperty("number")).isEqualTo(5);
        assertThat(first.getLongProperty(MISSED)).as("also when it is repeated").isEqualTo(5);
        assertThat(next(consumer).propertyExists(MISSED)).isFalse();

        Session other = session();
        other.createProducer(other.createQueue(name + ".next")).send(first);
        assertThat(next(other.createConsumer(other.createQueue(name + ".next"))).propertyExists(MISSED))
                .as("after it was forwarded")
                .isFalse();
    }

    @Test
    void prefetchedMessagesDoNotDisplaceTheNewest() throws Exception {
        MessageConsumer consumer = subscribe(session());
        publish(0, 10);
        await().until(() -> links(1, ClientLink.Role.CONSUMER).stream()
                .map(ClientLink::unsettled)
                .toList()
                .equals(List.of(5L)));

        publish(10, 20);

        for (int number = 0; number < 5; number++) {
            assertThat(next(consumer).getIntProperty("number")).isEqualTo(number);
        }
        for (int number = 15; number < 20; number++) {
            Message message = next(consumer);
            assertThat(message.getIntProperty("number")).isEqualTo(number);
            assertThat(message.getObjectProperty(MISSED)).isEqualTo(number == 15 ? (Object) 10L : null);
        }
    }

    private MessageConsumer subscribe(Session session) throws JMSException {
        return session.createConsumer(session.createTopic(name));
    }

    private void publish(int from, int to) throws JMSException {
        Session session = session();
        MessageProducer producer = session.createProducer(session.createTopic(name));
        for (int number = from; number < to; number++) {
            Message message = session.createTextMessage("x".repeat(SIZE));
            message.setIntProperty("number", number);
            producer.send(message);
        }
    }

    private GatewayHealth.Report health() {
        return ((GatewayHealth) cluster.server(1)).health();
    }
}
