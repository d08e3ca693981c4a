package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends and consumers that wait on a follower: what they write to the log, and when they continue. */
@Tag("jms")
class WaitingTest extends LinksFixture {
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** A consumer that holds a message renews its lease every 2 s, so the log cannot be quiet for as long. */
    private static final Duration BETWEEN_RENEWALS = Duration.ofMillis(1_500);

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 3);
    }

    @Test
    void aSendToAFullQueueWritesNothing() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("first");
        Session session = session();
        assertWaitsQuietly(queue, sendInBackground(session, session.createQueue(name), List.of("second")));
        assertThat(queue).containsExactly("second");
    }

    @Test
    void aSendThatLacksBytesWritesNothing() throws Exception {
        DistributedQueue<String> queue =
                queue(settings -> settings.with(DeliverySettings.UNSET.withCapacityBytes(10_000L)));
        queue.add("x".repeat(6_000));
        Session session = session();
        assertWaitsQuietly(queue, sendInBackground(session, session.createQueue(name), List.of("y".repeat(6_000))));
    }

    @Test
    void aPublicationToAFullSubscriptionWritesNothing() throws Exception {
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        DistributedQueue<String> subscription = queue(
                name + ".slow", settings -> settings.withCapacity(1).with(DeliverySettings.UNSET.withTopic(name)));
        subscription.add("first");
        Session session = session();
        assertWaitsQuietly(subscription, sendInBackground(session, session.createTopic(name), List.of("second")));
    }

    @Test
    void aCommitThatFitsOnlyPartlyWritesNothing() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(3));
        queue.add("first");
        Session session = session(Session.SESSION_TRANSACTED);
        assertWaitsQuietly(queue, sendInBackground(session, session.createQueue(name), numbers(0, 3)));
        assertThat(queue).containsExactlyElementsOf(numbers(0, 3));
    }

    @Test
    void aConsumerThatHoldsAGroupWritesNothingUntilAMessageFollows() throws Exception {
        DistributedQueue<String> queue = queue();
        offerToGroup(queue, "group", List.of("first"));
        MessageConsumer consumer = consumer(session(Session.CLIENT_ACKNOWLEDGE));
        assertThat(text(next(consumer))).isEqualTo("first");
        awaitQuietLog(BETWEEN_RENEWALS);

        offerToGroup(queue, "group", List.of("second"));
        awaitInFlight(queue, 2); // without a drain
        assertThat(text(next(consumer))).isEqualTo("second");
    }

    @Test
    void sendersOnAllNodesTakeTurns() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("first");
        for (int node = 1; node <= 3; node++) {
            Session session = cluster.jms(node).createSession();
            var _ = sendInBackground(session, session.createQueue(name), Collections.nCopies(3, "from " + node));
        }
        List<String> taken = new ArrayList<>();
        while (taken.size() < 7) {
            await().until(() -> queue.size() == 1 && allWaiters() == 3);
            taken.add(queue.take());
        }
        assertThat(taken.subList(1, 4)).containsExactlyInAnyOrder("from 1", "from 2", "from 3");
        assertThat(taken.subList(4, 7)).isEqualTo(taken.subList(1, 4));
        cluster.node(1).deleteQueue(name, true);
    }

    @Test
    void singleSendsOnAllNodesDoNotStarveACommit() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(5));
        queue.addAll(numbers(0, 5));
        for (int node = 1; node <= 3; node++) {
            Session single = cluster.jms(node).createSession();
            var _ = sendInBackground(single, single.createQueue(name), Collections.nCopies(40, "single"));
        }
        Session session = session(Session.SESSION_TRANSACTED);
        var _ = sendInBackground(session, session.createQueue(name), Collections.nCopies(4, "commit"));

        List<String> taken = new ArrayList<>();
        while (taken.size() < 40 && !taken.contains("commit")) {
            // This consumer is slower than the senders, so each free place finds all of them waiting.
            await().until(() -> allWaiters() == 4 || queue.contains("commit"));
            taken.add(queue.take());
        }

        assertThat(taken).contains("commit");
        for (int left = 5 + 3 * 40 + 4 - taken.size(); left > 0; left--) {
            queue.take();
        }
    }

    @Test
    void aWaitingSendSurvivesARestartOfItsNode() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("first");
        Session session = cluster.jms(2).createSession();
        Future<?> sent = sendInBackground(session, session.createQueue(name), List.of("second"));
        await().until(() -> allWaiters() == 1);

        cluster.stopNode(2);
        cluster.startNode(2);
        assertThat(queue.take()).isEqualTo("first");
        sent.get();
        assertThat(queue).containsExactly("second");
    }

    @Test
    void anAnonymousProducerSlowsDownWithoutRejectionsWhileItsQueueIsConsumed() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(100));
        Connection connection = cluster.jms(1, "jms.forceAsyncSend=true");
        List<JMSException> errors = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(errors::add);
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(null);
        FutureTask<Boolean> sent = new FutureTask<>(() -> {
            for (String text : numbers(0, 2_000)) {
                producer.send(session.createQueue(name), session.createTextMessage(text));
            }
            return true;
        });
        new Thread(sent).start();
        List<String> taken = new ArrayList<>();
        while (taken.size() < 2_000) {
            taken.addAll(queue.pollBatch(50, Duration.ofMillis(HANG)));
        }
        assertThat(sent.get()).isTrue();
        assertThat(taken).isEqualTo(numbers(0, 2_000));
        assertThat(errors).isEmpty();
    }

    private void assertWaitsQuietly(DistributedQueue<String> queue, Future<?> sent) throws Exception {
        await().until(() -> waiters(1, queue.name()) == 1);
        awaitQuietLog(QUIET);
        assertThat(sent).isNotDone();
        queue.take();
        sent.get();
    }

    private void awaitQuietLog(Duration time) {
        long[] last = {0};
        await().during(time).until(() -> {
            long before = last[0];
            last[0] = ((NodeAdmin) cluster.node(3)).status().log().lastIndex();
            return last[0] == before;
        });
    }

    private long allWaiters() {
        return waiters(1, name) + waiters(2, name) + waiters(3, name);
    }

    private long waiters(int node, String queue) {
        return ((NodeAdmin) cluster.node(node))
                .statusNow().queues().stream()
                        .filter(view -> view.name().equals(queue))
                        .mapToLong(view -> view.waiters())
                        .sum();
    }

    private static Future<?> sendInBackground(Session session, Destination destination, List<String> texts)
            throws JMSException {
        MessageProducer producer = session.createProducer(destination);
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            send(session, producer, texts);
            if (session.getTransacted()) {
                session.commit();
            }
            return true;
        });
        new Thread(task).start();
        return task;
    }
}
