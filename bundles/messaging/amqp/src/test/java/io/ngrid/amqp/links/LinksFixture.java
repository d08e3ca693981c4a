package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One cluster for a test class, and a queue name for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LinksFixture {
    static final long HANG = Timeouts.HANG.toMillis();
    static final String NO_PREFETCH = "jms.prefetchPolicy.all=0";

    AmqpCluster cluster;
    String name;

    abstract AmqpCluster start(Path directory);

    @BeforeAll
    void startCluster(@TempDir Path directory) {
        cluster = start(directory);
    }

    @BeforeEach
    void chooseName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void closeClients() {
        cluster.closeClients();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Timeouts.HANG).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10));
    }

    /** Creates the test's queue with the codec {@code string}. */
    DistributedQueue<String> queue() {
        return queue(settings -> settings);
    }

    DistributedQueue<String> queue(UnaryOperator<QueueSettings> change) {
        return queue(name, change);
    }

    DistributedQueue<String> queue(String queue, UnaryOperator<QueueSettings> change) {
        cluster.node(1).createQueue(change.apply(QueueSettings.of(queue, "string")));
        return cluster.node(1).queue(queue, Codecs.string());
    }

    Session session(String... options) throws JMSException {
        return cluster.jms(1, options).createSession();
    }

    Session session(int mode, String... options) throws JMSException {
        return cluster.jms(1, options).createSession(mode);
    }

    MessageProducer producer(Session session) throws JMSException {
        return session.createProducer(session.createQueue(name));
    }

    MessageConsumer consumer(Session session) throws JMSException {
        return session.createConsumer(session.createQueue(name));
    }

    /** The links of the test's queue, as an operator sees them. */
    List<ClientLink> links(int node, ClientLink.Role role) {
        return cluster.server(node).connections().stream()
                .flatMap(connection -> connection.links().stream())
                .filter(link -> link.role() == role && link.address().equals(name))
                .toList();
    }

    static void send(Session session, MessageProducer producer, List<String> texts) throws JMSException {
        for (String text : texts) {
            producer.send(session.createTextMessage(text));
        }
    }

    static Message next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(HANG);
        assertThat(message).isNotNull();
        return message;
    }

    static String text(Message message) throws JMSException {
        return message.getBody(String.class);
    }

    static List<String> receive(MessageConsumer consumer, int count) throws JMSException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            texts.add(text(next(consumer)));
        }
        return texts;
    }

    static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    static void offerToGroup(DistributedQueue<String> queue, String group, List<String> texts) {
        queue.offerAll(texts, text -> OfferOptions.NONE.withOrderingKey(group));
    }

    static List<QueueElement<String>> elements(DistributedQueue<String> queue, ElementState state) {
        return queue.admin().list(state, 0, QueueAdmin.MAX_PAGE).elements();
    }

    static void awaitInFlight(DistributedQueue<String> queue, int count) {
        await().until(() -> elements(queue, ElementState.IN_FLIGHT).size() == count);
    }

    static void assertGone(DistributedQueue<String> queue) {
        for (ElementState state : ElementState.values()) {
            assertThat(elements(queue, state)).as(state.name()).isEmpty();
        }
    }
}
