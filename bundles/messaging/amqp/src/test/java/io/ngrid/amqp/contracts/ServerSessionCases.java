package io.ngrid.amqp.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.links.Caller;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** How the sessions of a connection consumer's pool run, acknowledge and close. */
abstract class ServerSessionCases extends Contract {
    enum Ending {
        CONSUMER_CLOSE,
        SESSION_CLOSE,
        CONNECTION_CLOSE,
        CONNECTION_STOP
    }

    enum Failure {
        RECOVERY_IN_AUTOMATIC_MODE,
        EXCEPTION_BEFORE_THE_ACKNOWLEDGEMENT
    }

    private final Inbox inbox = new Inbox();

    private ConnectionConsumer serve(Session worker, MessageListener listener) throws JMSException {
        return connection()
                .createConnectionConsumer(worker.createQueue(name), null, new SessionPool(worker, listener), 1);
    }

    @Case(session = "setMessageListener(MessageListener) getMessageListener() run()")
    void aSessionListenerEndsWithItsSession() throws Exception {
        Session worker = newSession(Mode.AUTO);
        worker.setMessageListener(inbox);
        assertThat(worker.getMessageListener()).isSameAs(inbox);

        worker.run();
        worker.close();

        assertThat(inbox.size()).isZero();
        assertThat(newSession(Mode.AUTO).getMessageListener()).isNull();
    }

    @Case(session = "run()")
    void aServerSessionConsumesInEachMode(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored("a", "b");
        Session worker = newSession(mode);

        serve(worker, listener(job -> {
            inbox.onMessage(job);
            mode.succeed(worker, job);
        }));

        inbox.expect("a", "b");
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void aFailureInAServerSessionCountsAnAttempt(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored("job");
        Session worker = newSession(mode);

        serve(worker, listener(job -> {
            inbox.onMessage(job);
            if (job.getJMSRedelivered()) {
                mode.succeed(worker, job);
            } else {
                mode.fail(worker);
            }
        }));

        assertThat(delivery(inbox.next())).isEqualTo("job#1");
        assertThat(delivery(inbox.next())).isEqualTo("job#2");
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void anErrorInAServerSessionCountsAnAttempt() throws Exception {
        DistributedQueue<String> jobs =
                nativeQueue(name, settings -> settings.with(DeliverySettings.UNSET.withMaxDeliveries(2)));
        jobs.add("poison");

        serve(newSession(Mode.AUTO), job -> {
            inbox.onMessage(job);
            throw new NoClassDefFoundError("a class of the handler");
        });

        await().until(() -> elements(jobs, ElementState.DEAD).equals(List.of("poison")));
        assertThat(inbox.size()).isEqualTo(2);
    }

    @Case(session = "run()")
    void onlyTheAutomaticModesAcknowledgeWhenTheListenerReturns(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored("job");
        serve(newSession(mode), inbox);
        inbox.expect("job");

        connection().close();

        if (mode == Mode.AUTO || mode == Mode.DUPS_OK) {
            assertHolds(jobs);
        } else {
            JMSContext next = factory.createContext();
            assertThat(delivery(next.createConsumer(next.createQueue(name)).receive(HANG)))
                    .isEqualTo("job#2");
        }
    }

    @Case(session = "run()")
    void aServerSessionMayBelongToAnotherConnection(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored("a", "b");
        Connection other = factory.createConnection();
        other.start();
        Session worker = other.createSession(mode.value);

        serve(worker, listener(job -> {
            inbox.onMessage(job);
            mode.succeed(worker, job);
        }));

        inbox.expect("a", "b");
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void serverSessionsRunConcurrently() throws Exception {
        DistributedQueue<String> jobs = stored(numbers(0, 4));
        CountDownLatch missing = new CountDownLatch(4);
        MessageListener meeting = listener(job -> {
            missing.countDown();
            assertThat(missing.await(HANG, TimeUnit.MILLISECONDS))
                    .as("all sessions run")
                    .isTrue();
        });
        SessionPool pool = new SessionPool(newSession(Mode.AUTO), meeting);
        for (int i = 1; i < 4; i++) {
            pool.add(newSession(Mode.AUTO), meeting);
        }

        connection().createConnectionConsumer(queue(), null, pool, 1);

        await().until(() -> missing.getCount() == 0);
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void aRunningServerSessionFinishes(Ending ending) throws Exception {
        DistributedQueue<String> jobs = stored();
        DistributedQueue<String> results = nativeQueue(name + "-results", settings -> settings);
        Session worker = newSession(Mode.AUTO);
        CompletableFuture<Caller> closer = new CompletableFuture<>();
        ConnectionConsumer consumer = serve(worker, listener(job -> {
            inbox.onMessage(job);
            Caller caller = result(closer);
            worker.createProducer(worker.createQueue(name + "-results")).send(job);
            assertThat(caller.hasEnded()).as("has ended before the listener").isFalse();
        }));
        jobs.add("job");
        inbox.expect("job");

        closer.complete(begin(
                switch (ending) {
                    case CONSUMER_CLOSE -> consumer::close;
                    case SESSION_CLOSE -> worker::close;
                    case CONNECTION_CLOSE -> connection()::close;
                    case CONNECTION_STOP -> connection()::stop;
                }));

        assertThat(result(closer).join()).isNull();
        assertHolds(results, "job");
        awaitHolds(jobs);
    }

    @Case(connection = "close()")
    void aCloseWithABacklogReturnsExactlyTheUnhandledMessages() throws Exception {
        DistributedQueue<String> jobs = stored();
        CompletableFuture<Caller> closer = new CompletableFuture<>();
        serve(newSession(Mode.AUTO), listener(job -> {
            inbox.onMessage(job);
            if (text(job).equals("9")) {
                closer.complete(begin(connection()::close));
            }
        }));

        jobs.addAll(List.of(numbers(0, 30)));

        assertThat(result(closer).join()).isNull();
        assertHolds(jobs, numbers(10, 30));
    }

    @Case(connection = "stop() close()", session = "close()")
    void aServerSessionCannotWaitForItself() throws Exception {
        DistributedQueue<String> jobs = stored();
        Session worker = newSession(Mode.AUTO);
        serve(worker, listener(job -> {
            assertRefused(IllegalStateException.class, connection()::stop, connection()::close, worker::close);
            inbox.onMessage(job);
        }));

        jobs.add("job");

        inbox.expect("job");
        awaitHolds(jobs);
    }

    @Case(connectionConsumer = "close()")
    void aListenerMayCloseItsConnectionConsumer() throws Exception {
        DistributedQueue<String> jobs = stored("a", "b");
        CompletableFuture<ConnectionConsumer> consumer = new CompletableFuture<>();

        consumer.complete(serve(newSession(Mode.AUTO), listener(job -> {
            result(consumer).close();
            inbox.onMessage(job);
        })));

        inbox.expect("a");
        awaitHolds(jobs, "b");
    }

    @Case(connectionConsumer = "close()")
    void aSessionCanAcknowledgeAfterTheConsumerHasClosed(ServerMode server) throws Exception {
        Mode mode = server.mode;
        DistributedQueue<String> jobs = stored("job");
        Session worker = newSession(mode);
        ConnectionConsumer consumer = serve(worker, inbox);
        Message job = inbox.next();

        consumer.close();
        mode.succeed(worker, job);

        connection().close();
        awaitHolds(jobs);
    }

    @Case(session = "close()")
    void closingAServerSessionCountsAnAttemptForItsUnacknowledgedMessage() throws Exception {
        stored("job");
        Session client = newSession(Mode.CLIENT);
        SessionPool pool = new SessionPool(client, inbox);
        pool.add(newSession(Mode.AUTO), inbox);
        connection().createConnectionConsumer(queue(), null, pool, 1);

        assertThat(delivery(inbox.next())).isEqualTo("job#1");
        client.close();
        assertThat(delivery(inbox.next())).isEqualTo("job#2");
    }

    @Case(session = "run()")
    void otherFailuresCountAnAttemptToo(Failure failure) throws Exception {
        stored("job");
        Session worker = newSession(
                switch (failure) {
                    case RECOVERY_IN_AUTOMATIC_MODE -> Mode.AUTO;
                    case EXCEPTION_BEFORE_THE_ACKNOWLEDGEMENT -> Mode.CLIENT;
                });

        serve(worker, listener(job -> {
            if (job.getJMSRedelivered()) {
                inbox.onMessage(job);
            } else if (failure == Failure.RECOVERY_IN_AUTOMATIC_MODE) {
                worker.recover();
            } else {
                throw new PlannedException();
            }
        }));

        assertThat(delivery(inbox.next())).isEqualTo("job#2");
    }
}
