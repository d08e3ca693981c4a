package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DistributedQueue;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asynchronous sends and large buffers through NGrid's factory. */
class PipelinedJmsTest extends LinksFixture {
    /** Records the outcomes in the order of their callbacks. */
    private static final class Outcomes implements CompletionListener {
        final Queue<String> all = new ConcurrentLinkedQueue<>();
        final Queue<String> confirmed = new ConcurrentLinkedQueue<>();

        @Override
        public void onCompletion(Message message) {
            confirmed.add(assertDoesNotThrow(() -> text(message)));
            all.add(assertDoesNotThrow(() -> text(message)));
        }

        @Override
        public void onException(Message message, Exception failure) {
            all.add(assertDoesNotThrow(() -> text(message)));
        }
    }

    private Cutter network;
    private Connection proxied;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    private Connection connectThroughNetwork() throws Exception {
        network = new Cutter(cluster.server(1).port());
        proxied = cluster.ngrid(network.uri());
        return proxied;
    }

    @AfterEach
    void disconnect() throws Exception {
        if (proxied != null) {
            proxied.close();
            network.close();
        }
    }

    @Test
    void aLostConnectionLeavesNoGapAmongItsSends() throws Exception {
        Connection connection = connectThroughNetwork();
        List<DistributedQueue<String>> queues = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            queues.add(queue(name + round, settings -> settings));
            Outcomes outcomes = new Outcomes();
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue(name + round));
            List<String> texts = numbers(0, 500 + 50 * round);
            for (String text : texts) {
                producer.send(session.createTextMessage(text), outcomes);
            }
            network.cutAfterPendingBytes(connection);
            await().until(() -> outcomes.all.size() == texts.size());
        }
        for (DistributedQueue<String> queue : queues) {
            List<String> stored = List.copyOf(queue);
            assertThat(stored).isEqualTo(numbers(0, stored.size()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 5_000})
    void sendsKeepTheirOrderAmongBlockingOnes(int blockingEvery) throws Exception {
        name += blockingEvery;
        DistributedQueue<String> queue = queue();
        List<String> all = numbers(0, Math.min(2_000, 30 * blockingEvery));
        List<String> asynchronous = new ArrayList<>();
        Outcomes outcomes = new Outcomes();
        try (Session session = cluster.ngrid(cluster.uri(1)).createSession()) {
            MessageProducer producer = producer(session);
            for (String text : all) {
                if (Integer.parseInt(text) % blockingEvery == 0) {
                    producer.send(session.createTextMessage(text));
                } else {
                    asynchronous.add(text);
                    producer.send(session.createTextMessage(text), outcomes);
                }
            }
        }
        assertThat(List.copyOf(outcomes.confirmed)).isEqualTo(asynchronous);
        assertThat(List.copyOf(queue)).isEqualTo(all);
    }

    @Test
    void theConfirmationOfOneProducerDoesNotCompleteTheSendOfAnother() throws Exception {
        queue(settings -> settings.withCapacity(1)).add("occupant");
        queue(name + "-free", settings -> settings);
        Outcomes outcomes = new Outcomes();
        Session session =
                cluster.ngrid(cluster.uri(1) + "?jms.closeTimeout=200").createSession();
        MessageProducer free = session.createProducer(session.createQueue(name + "-free"));
        producer(session).send(session.createTextMessage("waiting"), outcomes);
        free.send(session.createTextMessage("stored"), outcomes);
        free.send(session.createTextMessage("confirmed after it"));

        session.close();

        await().until(() -> outcomes.all.size() == 2);
        assertThat(outcomes.confirmed).containsExactly("stored");
    }

    @Test
    void aFullQueueBlocksTheSenderAndAFailoverReportsEverySendOnce() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(600));
        Outcomes outcomes = new Outcomes();
        Connection connection = connectThroughNetwork();
        Session session = connection.createSession();
        MessageProducer producer = producer(session);
        AtomicInteger returned = new AtomicInteger();
        Caller sender = new Caller(() -> {
            for (String text : numbers(0, 2_000)) {
                producer.send(session.createTextMessage(text), outcomes);
                returned.incrementAndGet();
            }
        });
        await().until(() -> outcomes.confirmed.size() == 600);
        sender.awaitBlocked();
        assertThat(returned).hasValueLessThanOrEqualTo(600 + 500);

        network.cutAfterPendingBytes(connection);

        List<String> stored = new ArrayList<>();
        await().until(() -> {
            queue.drainTo(stored);
            return outcomes.all.size() >= 2_000;
        });
        queue.drainTo(stored);
        assertThat(sender.join()).isNull();
        assertThat(List.copyOf(outcomes.all)).isEqualTo(numbers(0, 2_000));
        assertThat(stored)
                .doesNotHaveDuplicates()
                .filteredOn(Set.copyOf(outcomes.confirmed)::contains)
                .isEqualTo(List.copyOf(outcomes.confirmed));
    }

    @Test
    void aListenerCanRepeatASendThatAFailoverHasLeftUnconfirmed() throws Exception {
        queue(settings -> settings.withCapacity(1)).add("occupant");
        DistributedQueue<String> repeated = queue(name + "-repeated", settings -> settings);
        Outcomes outcomes = new Outcomes();
        Connection connection = connectThroughNetwork();
        Session session = connection.createSession();
        MessageProducer repeater = session.createProducer(session.createQueue(name + "-repeated"));
        Queue<String> codes = new ConcurrentLinkedQueue<>();
        CompletionListener repeats = new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                codes.add("none");
            }

            @Override
            public void onException(Message message, Exception failure) {
                codes.add(String.valueOf(((JMSException) failure).getErrorCode()));
                assertDoesNotThrow(() -> repeater.send(message, outcomes));
            }
        };
        MessageProducer producer = producer(session);
        for (String text : numbers(0, 3)) {
            producer.send(session.createTextMessage(text), repeats);
        }

        network.cutAfterPendingBytes(connection);

        await().until(() -> outcomes.all.size() == 3);
        assertThat(outcomes.confirmed).containsExactlyElementsOf(numbers(0, 3));
        assertThat(repeated).containsExactlyElementsOf(numbers(0, 3));
        assertThat(codes).containsOnly(NGridConnectionFactory.OUTCOME_UNKNOWN);
    }

    @Test
    void aProducerWithoutMessageIdsStaysOpenUntilAllItsSendsAreConfirmed() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        Outcomes outcomes = new Outcomes();
        Session session = cluster.ngrid(cluster.uri(1)).createSession();
        MessageProducer producer = producer(session);
        producer.setDisableMessageID(true);
        queue.add("occupant");
        for (String text : numbers(0, 3)) {
            producer.send(session.createTextMessage(text), outcomes);
        }
        Caller closer = new Caller(producer::close).awaitBlocked();

        await().until(() -> {
            queue.poll();
            return outcomes.all.size() == 3;
        });
        assertThat(closer.join()).isNull();
        assertThat(outcomes.confirmed).containsExactlyElementsOf(numbers(0, 3));
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, 1000",
        "'', true, 100",
        "?jms.prefetchPolicy.all=100, false, 100",
        "?jms.prefetchPolicy.topicPrefetch=5, false, 100"
    })
    void onlyADefaultBufferThatTheServerLimitsIsLarge(String options, boolean temporary, int credit) throws Exception {
        queue();
        try (Session session = cluster.ngrid(cluster.uri(1) + options).createSession()) {
            var source = temporary ? session.createTemporaryQueue() : session.createQueue(name);
            name = source.getQueueName();
            session.createConsumer(source);
            await().untilAsserted(() -> assertThat(links(1, ClientLink.Role.CONSUMER))
                    .extracting(link -> (int) link.credit())
                    .containsExactly(credit));
        }
    }

    @Test
    void aConsumerThatWasQuickLeavesLargeMessagesToOthers() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 500));
        String large = "x".repeat(512 << 10);
        for (int i = 0; i < 50; i++) {
            queue.add(large);
        }
        Connection connection = cluster.ngrid(cluster.uri(1));
        assertThat(receive(consumer(connection.createSession()), 501)).endsWith(large);

        // The first consumer keeps at most 12 MiB and one message.
        assertThat(receive(consumer(connection.createSession()), 24))
                .hasSize(24)
                .allMatch(large::equals);
    }
}
