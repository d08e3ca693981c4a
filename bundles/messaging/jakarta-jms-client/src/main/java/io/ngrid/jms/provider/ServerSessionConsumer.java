package io.ngrid.jms.provider;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.policy.JmsDefaultPresettlePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the messages of an ordinary consumer, one at a time, to the sessions of an application's pool. The connection consumer of Qpid JMS
 * accepts no wrapped session, acknowledges a message outside the transaction of its session, and lets a close overtake a listener. Thread-safe.
 */
public final class ServerSessionConsumer implements ConnectionConsumer, MessageListener {
    private static final Logger LOG = LoggerFactory.getLogger(ServerSessionConsumer.class);

    /** The delay after the pool has had no usable session. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    /** Creates the consumer that receives the messages. */
    public interface Source {
        MessageConsumer open(Session session) throws JMSException;
    }

    private final Session session;
    private final JmsSession realSession;
    private final Assignments assignments;
    private final JmsMessageConsumer consumer;
    private final ServerSessionPool pool;
    private volatile boolean closed;

    private ServerSessionConsumer(Session session, Source source, ServerSessionPool pool) throws JMSException {
        ClosingProxy.Unwrapped unwrapped = ClosingProxy.unwrap(session);
        this.session = session;
        this.realSession = unwrapped.session();
        this.assignments = unwrapped.assignments();
        this.pool = pool;
        // A presettled message could not return after a failure. Each session has its own copy of this policy.
        if (realSession.getPresettlePolicy() instanceof JmsDefaultPresettlePolicy policy) {
            policy.setPresettleAll(false);
            policy.setPresettleConsumers(false);
            policy.setPresettleQueueConsumers(false);
            policy.setPresettleTopicConsumers(false);
        }
        this.consumer = (JmsMessageConsumer) source.open(realSession);
    }

    /** @param connection the connection as the application sees it, so that its close also closes this consumer */
    public static ConnectionConsumer open(Connection connection, ServerSessionPool pool, Source source)
            throws JMSException {
        Session session = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        try {
            // Opening the consumer can create or replace a durable subscription, so this check comes first.
            // The call may also lack a client ID, for which JMS specifies this type of exception.
            if (pool == null) {
                throw new IllegalStateException(
                        "A ConnectionConsumer needs a ServerSessionPool, but the argument is null");
            }
            ServerSessionConsumer opened = new ServerSessionConsumer(session, source, pool);
            opened.consumer.setMessageListener(opened);
            return opened;
        } catch (JMSException | RuntimeException e) {
            try (session) {
                throw e;
            }
        }
    }

    @Override
    public ServerSessionPool getServerSessionPool() throws JMSException {
        if (closed || realSession.isClosed()) {
            throw new IllegalStateException("The ConnectionConsumer is closed");
        }
        return pool;
    }

    /** Blocks until a listener has started with the message. Otherwise the message returns to the head of the consumer's buffer. */
    @Override
    public void onMessage(Message copy) {
        Prefetched message = Objects.requireNonNull(ListenerWatch.current());
        awaitGroup(message);
        if (mayDeliver(message) && assign(message, (JmsMessage) copy)) {
            return;
        }
        await(new CompletableFuture<>(), Limit.after(RETRY_DELAY), () -> !mayDeliver(message));
        if (isStopped()) {
            consumer.stop(); // it would otherwise offer the message again until the stop reaches its session
        }
        message.setEnqueueFirst(true);
        consumer.onInboundMessage(message);
    }

    /** The sessions run in parallel, so a group keeps its order only if they hold one of its messages at a time. */
    private void awaitGroup(Prefetched message) {
        if (message.group() != null) {
            assignments
                    .matching(earlier -> owns(earlier) && earlier.message.isInGroupOf(message))
                    .forEach(earlier -> await(earlier.settled, Limit.NONE, () -> !mayDeliver(message)));
        }
    }

    /** Returns whether a listener has started. */
    private boolean assign(Prefetched message, JmsMessage copy) {
        Assignment assignment = null;
        try {
            ServerSession server = pool.getServerSession();
            if (server == null) {
                return false;
            }
            Session target = server.getSession();
            ClosingProxy.Unwrapped unwrapped = ClosingProxy.unwrap(target);
            if (unwrapped.session().isTransacted()) {
                throw new JMSException(
                        "A ServerSession has returned a transacted session, but a ConnectionConsumer cannot"
                                + " acknowledge its message in that transaction. Use a MessageConsumer of the transacted session,"
                                + " or server sessions with CLIENT_ACKNOWLEDGE.");
            }
            assignment = new Assignment(this, message, copy, unwrapped.session());
            assignments.add(assignment);
            if (!unwrapped.assignments().equals(assignments)) { // the session belongs to another connection
                unwrapped.assignments().add(assignment);
            }
            server.start();
            await(assignment.started, Limit.NONE, () -> !mayDeliver(message) || isClosed(target));
        } catch (JMSException e) {
            if (!closed && !message.buffer.isClosing()) {
                poolFailed(message, e);
            }
        } catch (RuntimeException | Error e) {
            LOG.warn(
                    "The ServerSessionPool for {} has failed. Its ConnectionConsumer tries again.",
                    message.getConsumerInfo().getDestination(),
                    e);
        }
        if (assignment == null) {
            return false;
        }
        assignment.cancel();
        return assignment.started.join();
    }

    private void poolFailed(Prefetched message, JMSException cause) {
        LOG.warn(
                "The ConnectionConsumer of {} closes and returns its messages, because its ServerSessionPool has failed",
                message.getConsumerInfo().getDestination(),
                cause);
        closed = true;
        Closes.inBackground(this::close);
        realSession.getConnection().onAsyncException(cause);
    }

    /** A pooled session can be closed while its real session stays open. */
    private static boolean isClosed(Session session) {
        try {
            session.getMessageListener();
            return false;
        } catch (JMSException e) {
            return true;
        }
    }

    private static void await(CompletableFuture<?> event, Limit limit, BooleanSupplier isObsolete) {
        if (!isObsolete.getAsBoolean()) {
            Limit obsolete = Limit.after(interrupted -> isObsolete.getAsBoolean(), Duration.ZERO, "it is obsolete");
            var _ = new Lifetime().await(limit.or(obsolete), result -> {
                var _ = event.thenRun(result::onSuccess);
            });
        }
    }

    boolean mayDeliver(Prefetched message) {
        return !isStopped() && message.isDeliverable();
    }

    /** Whether this consumer is closed or its connection is stopped. Both wait for the running listeners. */
    boolean isStopped() {
        return closed || !realSession.getConnection().isStarted();
    }

    private boolean owns(Assignment assignment) {
        return assignment.consumer.equals(this);
    }

    @Override
    public void close() throws JMSException {
        closed = true;
        Prefetched dispatching = ListenerWatch.current();
        if (Assignment.current() != null || (dispatching != null && dispatching.isForServerSession())) {
            Closes.inBackground(this::close); // the close may have to wait for the caller
            return;
        }
        consumer.stop();
        assignments.awaitListeners(this::owns);
        List<Assignment> held = assignments.matching(assignment -> owns(assignment) && !assignment.settled.isDone());
        if (held.isEmpty()) {
            session.close();
            return;
        }
        // The server sessions can still acknowledge these messages, which needs the session that has received
        // them.
        consumer.close();
        var _ = CompletableFuture.allOf(
                        held.stream().map(assignment -> assignment.settled).toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> Closes.inBackground(session::close));
    }
}
