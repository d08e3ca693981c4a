package io.ngrid.amqp.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.links.Caller;
import io.ngrid.api.DistributedQueue;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A connection consumer loses neither a message nor an attempt if its pool fails or blocks. */
abstract class PoolFailureCases extends Contract {
    enum Passing {
        NULL,
        CLOSED_SESSION,
        SESSION_WITHOUT_A_LISTENER,
        UNCHECKED_EXCEPTION
    }

    enum Lasting {
        POOL_THROWS,
        START_THROWS,
        WRAPPED_SESSION,
        TRANSACTED_SESSION
    }

    enum Ending {
        CONSUMER_CLOSE,
        CONNECTION_CLOSE,
        CONNECTION_STOP
    }

    private interface Start {
        void run() throws JMSException;
    }

    private record Scripted(Session session, Start action) implements ServerSession {
        @Override
        public Session getSession() {
            return session;
        }

        @Override
        public void start() throws JMSException {
            action.run();
        }
    }

    private final Inbox inbox = new Inbox();

    private SessionPool pool() throws JMSException {
        return new SessionPool(newSession(Mode.AUTO), inbox);
    }

    private static ServerSession refuse() throws JMSException {
        throw new JMSException("the pool has stopped");
    }

    @Case(session = "run()")
    void thePoolIsAskedAgainAfterAPassingFailure(Passing failure) throws Exception {
        stored("a", "b");
        SessionPool pool = pool();
        Session bare = CallRecorder.original(newSession(Mode.AUTO));
        Session closed = CallRecorder.original(newSession(Mode.AUTO));
        closed.close();
        AtomicBoolean hasFailed = new AtomicBoolean();
        ServerSessionPool failing = () -> switch (failure) {
            case NULL -> null;
            case CLOSED_SESSION -> new Scripted(closed, () -> {});
            case SESSION_WITHOUT_A_LISTENER -> new Scripted(bare, bare::run);
            case UNCHECKED_EXCEPTION -> throw new PlannedException();
        };

        connection()
                .createConnectionConsumer(
                        queue(), null, () -> (hasFailed.getAndSet(true) ? pool : failing).getServerSession(), 1);

        assertThat(delivery(inbox.next())).isEqualTo("a#1");
        assertThat(delivery(inbox.next())).isEqualTo("b#1");
    }

    @Case(connectionConsumer = "getServerSessionPool()")
    void aLastingFailureClosesTheConsumerAndIsReported(Lasting failure) throws Exception {
        stored("job");
        CompletableFuture<JMSException> reported = new CompletableFuture<>();
        connection().setExceptionListener(reported::complete);
        Session wrapped = newSession(Mode.AUTO);
        SessionPool transacted = new SessionPool(newSession(Mode.TRANSACTED), inbox);
        ServerSessionPool failing = () -> switch (failure) {
            case POOL_THROWS -> refuse();
            case START_THROWS -> new Scripted(CallRecorder.original(wrapped), PoolFailureCases::refuse);
            case WRAPPED_SESSION -> new Scripted(wrapped, () -> {});
            case TRANSACTED_SESSION -> transacted.getServerSession();
        };

        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, failing, 1);

        assertThat(result(reported))
                .hasMessageContaining(
                        switch (failure) {
                            case WRAPPED_SESSION -> "ServerSession";
                            case TRANSACTED_SESSION -> "CLIENT_ACKNOWLEDGE";
                            case POOL_THROWS, START_THROWS -> "the pool has stopped";
                        });
        assertRefused(IllegalStateException.class, consumer::getServerSessionPool);
        assertThat(delivery(consumer(session()).receive(HANG))).isEqualTo("job#1");
    }

    private ThrowingCallable end(Ending ending, ConnectionConsumer consumer) throws JMSException {
        return switch (ending) {
            case CONSUMER_CLOSE -> consumer::close;
            case CONNECTION_CLOSE -> connection()::close;
            case CONNECTION_STOP -> connection()::stop;
        };
    }

    private void assertUndelivered() throws JMSException {
        connection().close();
        JMSContext next = factory.createContext();
        assertThat(delivery(next.createConsumer(next.createQueue(name)).receive(HANG)))
                .isEqualTo("job#1");
        assertThat(inbox.size()).isZero();
    }

    @Case
    void aCloseOrStopWaitsForABlockedPool(Ending ending) throws Exception {
        stored("job");
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        CompletableFuture<ServerSession> free = new CompletableFuture<>();
        ServerSession worker = pool().getServerSession();
        ServerSessionPool exhausted = () -> {
            asked.complete(true);
            return free.join();
        };
        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, exhausted, 1);
        result(asked);

        Caller closer = begin(end(ending, consumer));
        boolean hasWaited = !closer.hasEnded();
        free.complete(worker);

        assertThat(hasWaited).isTrue();
        assertThat(closer.join()).isNull();
        assertUndelivered();
    }

    @Case(session = "run()")
    void aSessionThatRunsAfterACloseOrStopGetsNothing(Ending ending) throws Exception {
        stored("job");
        Session worker = factory.createConnection().createSession();
        worker.setMessageListener(inbox);
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        ServerSession late = new Scripted(CallRecorder.original(worker), () -> started.complete(true));
        ConnectionConsumer consumer = connection().createConnectionConsumer(queue(), null, () -> late, 1);
        result(started);

        assertThat(new Caller(end(ending, consumer)).join()).isNull();
        worker.run();

        assertUndelivered();
    }

    @Case(session = "run()")
    void aPoolWithoutThreadsRunsEachMessageSeparately() throws Exception {
        DistributedQueue<String> jobs = stored("a", "b", "c");
        Session worker = newSession(Mode.AUTO);
        AtomicInteger runs = new AtomicInteger();
        worker.setMessageListener(inbox);
        ServerSession inline = new Scripted(CallRecorder.original(worker), () -> {
            runs.incrementAndGet();
            worker.run();
        });

        connection().createConnectionConsumer(queue(), null, () -> inline, 10);

        inbox.expect("a", "b", "c");
        assertThat(runs).hasValue(3);
        awaitHolds(jobs);
    }

    @Case(session = "run()")
    void anExhaustedPoolDelaysNoOtherConsumer() throws Exception {
        stored("job");
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        CompletableFuture<ServerSession> free = new CompletableFuture<>();
        ServerSession worker = pool().getServerSession();
        ServerSessionPool exhausted = () -> {
            asked.complete(true);
            return free.join();
        };
        try {
            connection().createConnectionConsumer(queue(), null, exhausted, 1);
            result(asked);

            newSession(Mode.AUTO).createConsumer(topic()).setMessageListener(inbox);
            send(topic(), "news");
            inbox.expect("news");
        } finally {
            free.complete(worker);
        }
        inbox.expect("job");
    }
}
