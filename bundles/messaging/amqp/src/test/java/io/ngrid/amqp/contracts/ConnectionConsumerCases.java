package io.ngrid.amqp.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.links.Caller;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Which messages a connection consumer passes to its pool, and when. */
abstract class ConnectionConsumerCases extends Contract {
    private final Inbox inbox = new Inbox();

    private SessionPool pool() throws JMSException {
        return new SessionPool(newSession(Mode.AUTO), inbox);
    }

    @Case(
            connection = "createConnectionConsumer(Destination,String,ServerSessionPool,int)",
            session = "run()",
            connectionConsumer = "getServerSessionPool()")
    void aBacklogBeyondThePrefetchReachesThePool() throws Exception {
        DistributedQueue<String> jobs = stored(numbers(0, 120));
        SessionPool pool = pool();

        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, pool, 10);

        assertThat(consumer.getServerSessionPool()).isSameAs(pool);
        inbox.expect(numbers(0, 120));
        awaitHolds(jobs);
    }

    @Case(connection = "createConnectionConsumer(Queue,String,ServerSessionPool,int)")
    void aQueueConnectionPassesOnItsMatches() throws Exception {
        QueueConnection connection = ((QueueConnectionFactory) factory).createQueueConnection();
        SessionPool pool = new SessionPool(connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE), inbox);
        connection.createConnectionConsumer(queue(), RED, pool, 1);
        connection.start();

        send(queue(), "blue", "red");

        inbox.expect("red");
        expect(consumer(session()), "blue");
    }

    @Case(connection = "createConnectionConsumer(Topic,String,ServerSessionPool,int)")
    void aTopicConnectionPassesOnItsMatches() throws Exception {
        TopicConnection connection = ((TopicConnectionFactory) factory).createTopicConnection();
        SessionPool pool = new SessionPool(connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE), inbox);
        connection.createConnectionConsumer(topic(), RED, pool, 1);
        connection.start();

        send(topic(), "blue", "red");

        inbox.expect("red");
    }

    @Case(connection = "createDurableConnectionConsumer(Topic,String,String,ServerSessionPool,int)")
    void aDurableSubscriptionOutlivesItsConnectionConsumer() throws Exception {
        identify();
        connection()
                .createDurableConnectionConsumer(topic(), name, RED, pool(), 1)
                .close();
        send(topic(), "blue", "red");

        connection().createDurableConnectionConsumer(topic(), name, RED, pool(), 1);

        inbox.expect("red");
    }

    @Case(connection = "createSharedDurableConnectionConsumer(Topic,String,String,ServerSessionPool,int)")
    void aSharedDurableSubscriptionOutlivesItsConnectionConsumer() throws Exception {
        connection()
                .createSharedDurableConnectionConsumer(topic(), name, RED, pool(), 1)
                .close();
        send(topic(), "blue", "red");

        connection().createSharedDurableConnectionConsumer(topic(), name, RED, pool(), 1);

        inbox.expect("red");
    }

    @Case(connection = "createSharedConnectionConsumer(Topic,String,String,ServerSessionPool,int)")
    void aConnectionConsumerJoinsASharedSubscription() throws Exception {
        MessageConsumer first = session().createSharedConsumer(topic(), name, RED);
        send(topic(), "blue", "red");

        connection().createSharedConnectionConsumer(topic(), name, RED, pool(), 1);
        first.close();

        inbox.expect("red");
    }

    @Case(connection = "createConnectionConsumer(Destination,String,ServerSessionPool,int)")
    void invalidArgumentsAreRefused() throws Exception {
        SessionPool pool = pool();

        assertRefused(
                InvalidSelectorException.class,
                () -> connection().createConnectionConsumer(queue(), "label =", pool, 1));
        assertRefused(
                InvalidDestinationException.class,
                () -> connection().createConnectionConsumer(session().createQueue("a,b"), null, pool, 1));
    }

    @Case(connection = "stop() start()")
    void aStoppedConnectionPassesNothingOn() throws Exception {
        DistributedQueue<String> jobs = stored();
        connection().createConnectionConsumer(queue(), null, pool(), 1);
        connection().stop();

        jobs.add("a");
        awaitPrefetch(jobs);
        send(queue(), "b");
        assertThat(inbox.size()).isZero();

        connection().start();
        inbox.expect("a", "b");
    }

    @Case(connectionConsumer = "close()")
    void aCloseReturnsPrefetchedMessagesWithoutAnAttempt() throws Exception {
        DistributedQueue<String> jobs = stored("job");
        connection().stop();
        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, pool(), 1);
        awaitPrefetch(jobs);

        consumer.close();
        consumer.close();

        connection().start();
        assertThat(delivery(consumer(session()).receive(HANG))).isEqualTo("job#1");
        assertThat(inbox.size()).isZero();
    }

    @Case(connection = "close()")
    void aConnectionConsumerEndsWithItsConnection() throws Exception {
        DistributedQueue<String> jobs = stored("job");
        connection().stop();
        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, pool(), 1);
        awaitPrefetch(jobs);

        connection().close();

        assertHolds(jobs, "job");
        assertRefused(IllegalStateException.class, consumer::getServerSessionPool);
    }

    @Case(connection = "stop() start()")
    void aStopWithABacklogKeepsTheOrder() throws Exception {
        stored(numbers(0, 20));
        CompletableFuture<Caller> stopper = new CompletableFuture<>();
        SessionPool pool = new SessionPool(newSession(Mode.AUTO), listener(job -> {
            inbox.onMessage(job);
            if (text(job).equals("9")) {
                stopper.complete(begin(connection()::stop));
            }
        }));
        connection().createConnectionConsumer(queue(), null, pool, 1);
        assertThat(result(stopper).join()).isNull();
        assertThat(inbox.size()).isEqualTo(10);

        connection().start();

        for (String text : numbers(0, 20)) {
            assertThat(delivery(inbox.next())).isEqualTo(text + "#1");
        }
    }

    @Case(session = "run()")
    void aGroupKeepsItsOrderAmongParallelSessionsAndAfterAFailure(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored();
        jobs.offerAll(List.of(numbers(0, 6)), text -> OfferOptions.NONE.withOrderingKey("group"));
        SessionPool pool = new SessionPool();
        for (int i = 0; i < 3; i++) {
            Session worker = newSession(mode);
            pool.add(worker, listener(job -> {
                inbox.onMessage(job);
                if (delivery(job).equals("2#1")) {
                    mode.fail(worker);
                } else {
                    mode.succeed(worker, job);
                }
            }));
        }

        connection().createConnectionConsumer(queue(), null, pool, 1);

        inbox.expect("0", "1", "2", "2", "3", "4", "5");
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void aFailoverRepeatsOnlyTheMessageThatWasBeingHandled() throws Exception {
        DistributedQueue<String> jobs = stored("a", "b", "c");
        CompletableFuture<Boolean> restored = new CompletableFuture<>();
        SessionPool pool = new SessionPool(newSession(Mode.AUTO), listener(job -> {
            inbox.onMessage(job);
            result(restored);
        }));
        connection().createConnectionConsumer(queue(), null, pool, 1);
        inbox.expect("a");

        node.restartServer();
        send(queue(), "d");
        restored.complete(true);

        assertThat(delivery(inbox.next())).isEqualTo("a#2");
        inbox.expect("b", "c", "d");
        awaitHolds(jobs);
    }
}
