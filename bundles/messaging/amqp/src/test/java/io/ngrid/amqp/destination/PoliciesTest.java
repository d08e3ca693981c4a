package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("jms")
@Timeout(120)
class PoliciesTest extends ClientsOnThreeNodes {
    private static DistributedQueue<byte[]> queue(String name) {
        return node(0).queue(settings(name).orElseThrow(), Codecs.bytes());
    }

    private static DeliverySettings deliveries(String queue) {
        return settings(queue).orElseThrow().deliveries();
    }

    private Connection under(Map<String, Map<String, String>> policies) throws JMSException {
        return connect(url(extraServer(node(1), config -> policies.forEach(config::policy))), "admin", null);
    }

    @Test
    void theMostSpecificPatternWinsAndOnlyAtCreation() throws Exception {
        node(0).queue("a.declared", Codecs.string()).add("x");
        Session session = under(Map.of(
                        "*", Map.of("max.deliveries", "1", "order", "strict"),
                        "a.*", Map.of("max.deliveries", "2"),
                        "a.b*", Map.of("max.deliveries", "3"),
                        "a.b", Map.of("max.deliveries", "4"),
                        "a/*",
                                Map.of(
                                        "capacity",
                                        "5",
                                        "capacity.bytes",
                                        "1M",
                                        "full.policy",
                                        "drop-oldest",
                                        "element.ttl",
                                        "1h",
                                        "dedup.window",
                                        "2h")))
                .createSession();

        for (String name : List.of("z", "a.a", "a.bc", "a.b", "a/eu", "a.declared", "a.implied.dlq", "ngrid.backlog")) {
            session.createProducer(session.createQueue(name));
        }

        assertThat(List.of("z", "a.a", "a.bc", "a.b", "a.implied"))
                .map(name -> deliveries(name).maxDeliveries())
                .containsExactly(1, 2, 3, 4, 2);
        assertThat(deliveries("a.a").strict()).as("policies are not merged").isNull();
        assertThat(deliveries("a.declared")).isEqualTo(DeliverySettings.UNSET);
        assertThat(deliveries("ngrid.backlog")).isEqualTo(DeliverySettings.UNSET);
        assertThat(settings("a_x2F_eu"))
                .contains(QueueSettings.of("a_x2F_eu", "ngrid.amqp")
                        .withCapacity(5)
                        .withFullPolicy(FullPolicy.DROP_OLDEST)
                        .with(DeliverySettings.UNSET
                                .withCapacityBytes(1L << 20)
                                .withElementTtl(Duration.ofHours(1))
                                .withDedupWindow(Duration.ofHours(2))
                                .withPolicy("a/*")));
    }

    @Test
    void aPolicyCoversTheSubscriptionsAndTheWindowOfATopic() throws Exception {
        Session session = under(Map.of(
                        "news", Map.of("capacity", "7", "dedup.window", "1h"),
                        "news.big", Map.of("capacity", "8"),
                        "VirtualTopic.*", Map.of("capacity", "9")))
                .createSession();
        Topic news = session.createTopic("news");

        session.createSharedDurableConsumer(news, "small");
        session.createSharedDurableConsumer(news, "big");
        session.createConsumer(session.createQueue("Consumer.a.VirtualTopic.news"));

        assertThat(List.of("news.small", "news.big", "Consumer.a.VirtualTopic.news"))
                .map(name -> settings(name).orElseThrow().capacity())
                .containsExactly(7L, 8L, 9L);
        assertThat(deliveries("topic:news").dedupWindow()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void aQueueHasItsOwnBackoffWhichAChangeAffectsImmediately() throws Exception {
        Session session =
                under(Map.of("slow", Map.of("redelivery.delay", "1h"))).createSession(Session.SESSION_TRANSACTED);
        Queue slow = session.createQueue("slow");
        MessageConsumer consumer = session.createConsumer(slow);
        send(session, slow, "failing");
        session.commit();
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(text(consumer)).isEqualTo("failing");
            session.rollback();
        }
        QueueElement<byte[]> waiting = queue("slow")
                .admin()
                .list(ElementState.DELAYED, 0, 1)
                .elements()
                .get(0);
        assertThat(waiting.remaining().orElseThrow()).isGreaterThan(Duration.ofMinutes(59));

        QueueSettings current = settings("slow").orElseThrow();
        node(1).changeQueue(current.with(current.deliveries().withRedeliveryDelayMax(Duration.ZERO)));
        node(1).catchUp();
        queue("slow").admin().deliverNow(waiting.sequence());
        assertThat(text(consumer)).isEqualTo("failing");
        session.rollback();

        assertThat(text(consumer)).isEqualTo("failing");
    }

    @Test
    void anExpiredMessageCanBeConsumedFromTheDeadLetterQueue() throws Exception {
        Session session =
                under(Map.of("brief", Map.of("expiry.policy", "dead-letter"))).createSession();

        session.createProducer(session.createQueue("brief"))
                .send(session.createTextMessage("late"), DeliveryMode.PERSISTENT, 4, 1);

        assertThat(text(session.createConsumer(session.createQueue("brief.dlq"))))
                .isEqualTo("late");
    }

    @ParameterizedTest
    @CsvSource({
        "orders.>, capacity, 1, with * for any text",
        "queue://a, capacity, 1, with * for any text",
        "a, codec, string, the keys pattern",
        "a, capacity, 0, capacity",
        "taken, capacity, 1, another policy"
    })
    void anInvalidPolicyIsRefused(String pattern, String key, String value, String reason) {
        AmqpConfig.Builder config = AmqpCluster.config().policy("taken", Map.of());

        assertThatThrownBy(() -> config.policy(pattern, Map.of(key, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(reason);
    }
}
