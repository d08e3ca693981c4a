package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.Handback;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("jms")
class LinksOnThreeNodesTest extends LinksFixture {
    private static final Duration LEASE = Duration.ofSeconds(12);

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory,
                3,
                server -> server.settings(Map.of("lease", LEASE.toMillis() + "ms")),
                node -> node.electionTimeout(Timeouts.SHORT_ELECTION).handback(Handback.OFF));
    }

    private int leader() {
        await().until(() ->
                IntStream.rangeClosed(1, 3).allMatch(node -> cluster.node(node).canServe())
                        && cluster.node(1).leader().isPresent());
        String id = cluster.node(1).leader().orElseThrow().toString();
        return Integer.parseInt(id.substring(id.length() - 1));
    }

    @Test
    void consumersOnAllNodesShareATrickle() throws Exception {
        DistributedQueue<String> queue = queue();
        List<AtomicInteger> counts = new ArrayList<>();
        BlockingQueue<Message> received = new LinkedBlockingQueue<>();
        for (int node : List.of(1, 1, 2, 3)) {
            AtomicInteger count = new AtomicInteger();
            String prefetch = "jms.prefetchPolicy.all=" + (counts.isEmpty() ? 1_000 : 1);
            counts.add(count);
            consumer(cluster.jms(node, prefetch).createSession()).setMessageListener(message -> {
                count.incrementAndGet();
                received.add(message);
            });
        }
        for (String text : numbers(0, 36)) {
            // Only waiting consumers take turns: a new receive takes a ready element at once [S5].
            await().until(() -> waiters(1) == 2 && waiters(2) == 1 && waiters(3) == 1);
            queue.add(text);
            assertThat(received.poll(HANG, TimeUnit.MILLISECONDS)).isNotNull();
        }
        // Each node gets a third. The margin allows for an election, which restarts the rotation.
        assertThat(counts.subList(0, 2)).allMatch(count -> Math.abs(count.get() - 6) <= 2);
        assertThat(counts.subList(2, 4)).allMatch(count -> Math.abs(count.get() - 12) <= 2);
    }

    @Test
    void aReceiveThatHasTimedOutKeepsItsTurn() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(cluster.uri(1));
        Session session = connection.createSession();
        MessageConsumer first = consumer(session);
        await().until(() -> waiters(1) == 1);
        consumer(session);
        await().until(() -> waiters(1) == 2);

        assertThat(first.receive(500)).isNull();
        connection.createSession().close(); // after this round trip, the server has the new credit
        await().until(() -> waiters(1) == 2);
        queue.add("job");

        assertThat(text(next(first))).isEqualTo("job");
    }

    private long waiters(int node) {
        return ((NodeAdmin) cluster.node(node))
                .statusNow().queues().stream()
                        .filter(view -> view.name().equals(name))
                        .mapToLong(NodeStatus.QueueView::waiters)
                        .sum();
    }

    @Test
    void receiveNoWaitSeesWhatAnotherNodeHasAccepted() throws Exception {
        queue();
        int leader = leader();
        Session sending = cluster.jms(leader).createSession();
        MessageProducer producer = producer(sending);
        for (String selector : List.of("", "JMSPriority = 4")) {
            Session session = cluster.jms(leader % 3 + 1, NO_PREFETCH).createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue(name), selector);
            for (String text : numbers(0, 30)) {
                send(sending, producer, List.of(text));
                assertThat(text(consumer.receiveNoWait())).isEqualTo(text);
            }
        }
    }

    /** One follower gets its entries a few milliseconds late, so it attaches with the previous codec. */
    @Test
    void linksOnFollowersUseTheCodecThatAQueueHasJustGot() throws Exception {
        int leader = leader();
        List<Session> onFollowers = List.of(
                cluster.jms(leader % 3 + 1).createSession(),
                cluster.jms((leader + 1) % 3 + 1).createSession());
        cluster.node(leader).createQueue(QueueSettings.of(name, "string"));

        for (int round = 0; round < 12; round++) {
            Session session = onFollowers.get(round / 2 % 2);
            String text = "text " + round;
            cluster.node(leader).changeQueue(QueueSettings.of(name, "ngrid.amqp"));
            IntStream.rangeClosed(1, 3).forEach(node -> cluster.node(node).catchUp());

            cluster.node(leader).changeQueue(QueueSettings.of(name, "string"));

            DistributedQueue<String> queue = cluster.node(leader).queue(name, Codecs.string());
            if (round % 2 == 0) {
                try (MessageProducer producer = producer(session)) {
                    send(session, producer, List.of(text));
                }
                assertThat(queue.poll()).isEqualTo(text);
            } else {
                try (MessageConsumer consumer = consumer(session)) {
                    queue.add(text);
                    assertThat(text(next(consumer))).isEqualTo(text);
                }
            }
        }
    }

    @Test
    void aConnectionSurvivesAnElection() throws Exception {
        queue();
        int leader = leader();
        Connection connection = cluster.jms(leader % 3 + 1, "jms.forceAsyncSend=true");
        List<JMSException> errors = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(errors::add);
        Session sending = connection.createSession();
        MessageProducer producer = producer(sending);
        Session receiving = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(receiving);

        send(sending, producer, numbers(0, 500));
        assertThat(receive(consumer, 100)).isEqualTo(numbers(0, 100));
        cluster.stopNode(leader);
        send(sending, producer, numbers(500, 1_000));
        assertThat(receive(consumer, 900)).isEqualTo(numbers(100, 1_000));
        receiving.commit();
        cluster.startNode(leader);

        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(errors).isEmpty();
        leader();
    }

    @Test
    void leasesAndTransactionsSurviveARestartOfTheNode() throws Exception {
        queue().add("held");
        int leader = leader();
        int own = leader % 3 + 1;
        DistributedQueue<String> queue = cluster.node(leader).queue(name, Codecs.string());
        Session session = cluster.jms(own).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        MessageProducer producer = producer(session);
        next(consumer);

        cluster.stopNode(own);
        send(session, producer, List.of("result"));
        AtomicReference<Duration> previous = new AtomicReference<>(remaining(queue));
        cluster.startNode(own);
        await().until(() -> {
            Duration now = remaining(queue);
            return now.compareTo(previous.getAndSet(now).plusSeconds(1)) > 0;
        });

        session.commit();
        assertThat(receive(consumer, 1)).containsExactly("result");
        session.commit();
        assertGone(queue);
    }

    private static Duration remaining(DistributedQueue<String> queue) {
        QueueElement<String> held = elements(queue, ElementState.IN_FLIGHT).get(0);
        assertThat(held.attempts()).isEqualTo(1);
        return held.remaining().orElseThrow();
    }
}
