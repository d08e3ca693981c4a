package io.ngrid.jms.provider;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** Wraps a connection, session or context for an application, so that it closes by the rules of {@link Closes}. Thread-safe. */
public final class ClosingProxy implements InvocationHandler {
    private final Object real;
    private final NGridProvider provider;
    private final Supplier<@Nullable JmsSession> session;
    private final Closes.Action close;
    private final UnaryOperator<MessageProducer> producers;

    /** The threads that are within a method of a context. */
    private final Set<Thread> callers;

    private volatile boolean closed;

    private ClosingProxy(
            Object real,
            NGridProvider provider,
            Supplier<@Nullable JmsSession> session,
            Set<Thread> callers,
            UnaryOperator<MessageProducer> producers,
            Closes.Action close) {
        this.producers = producers;
        this.real = real;
        this.provider = provider;
        this.session = session;
        this.callers = callers;
        this.close = close;
    }

    /** Returns a connection that is also a {@link QueueConnection} and a {@link TopicConnection}. */
    public static Connection of(JmsConnection real, NGridProvider provider) {
        Closes.Action close = () -> provider.closes().close(real, () -> {
            real.close();
            provider.confirmSends();
        });
        return (Connection) new ClosingProxy(real, provider, () -> null, Set.of(), UnaryOperator.identity(), close)
                .as(QueueConnection.class, TopicConnection.class);
    }

    /**
     * Returns a session that is also a {@link QueueSession} and a {@link TopicSession}.
     *
     * @param outer the real session, or a pool's wrapper of it
     * @param producers wraps each producer that the session creates
     */
    public static Session of(
            Session outer,
            JmsSession real,
            NGridProvider provider,
            UnaryOperator<MessageProducer> producers,
            Closes.Action close) {
        return (Session) new ClosingProxy(outer, provider, () -> real, Set.of(), producers, close)
                .as(QueueSession.class, TopicSession.class);
    }

    /** Wraps a context of Qpid JMS. */
    public static JMSContext of(JMSContext real, NGridProvider provider) {
        Set<Thread> callers = ConcurrentHashMap.newKeySet();
        // Qpid JMS counts every call, so a second one would close the connection of another context.
        AtomicBoolean isOpen = new AtomicBoolean(true);
        Closes.Action close = () -> provider.closes().close(real, callers, () -> {
            synchronized (isOpen) {
                if (isOpen.getAndSet(false)) {
                    real.close();
                }
            }
        });
        return (JMSContext) new ClosingProxy(
                        real, provider, () -> QpidSessionAccess.session(real), callers, UnaryOperator.identity(), close)
                .as(JMSContext.class);
    }

    /** A session of Qpid JMS, with the assignments of its connection. */
    record Unwrapped(JmsSession session, Assignments assignments) {}

    static Unwrapped unwrap(@Nullable Session session) throws JMSException {
        if (session != null
                && Proxy.isProxyClass(session.getClass())
                && Proxy.getInvocationHandler(session) instanceof ClosingProxy handler) {
            return new Unwrapped(Objects.requireNonNull(handler.session.get()), handler.provider.assignments);
        }
        throw new JMSException("A ServerSession has returned a session that NGrid has not created: " + session
                + ". Return the result of createSession on NGrid's connection, without a wrapper.");
    }

    private Object as(Class<?>... types) {
        return Proxy.newProxyInstance(ClosingProxy.class.getClassLoader(), types, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        // Qpid JMS would let a closed context use the connection that it shares with others.
        if (closed
                && method.getDeclaringClass() == JMSContext.class
                && !method.getName().equals("close")) {
            throw new IllegalStateRuntimeException("The JMSContext is closed");
        }
        switch (method.getName()) {
            case "equals" -> {
                return proxy == arguments[0];
            }
            case "getClientID" -> {
                // This does not open the connection, because a pool asks for the ID before it sets another one.
                Object id = forward(method, arguments);
                return id != null ? id : provider.defaultClientId();
            }
            case "close" -> close();
            case "stop" -> provider.closes().stop(this::stop);
            case "commit", "rollback" -> endTransaction(method, arguments);
            case "run" -> {
                var _ = forward(method, arguments); // throws if the session is closed
                provider.closes().runAssignments(Objects.requireNonNull(session.get()));
            }
            default -> {
                if (method.getReturnType() == ConnectionConsumer.class) {
                    return connectionConsumer((Connection) proxy, method.getName(), arguments);
                }
                return wrapped(forward(method, arguments));
            }
        }
        return null;
    }

    /** All of these methods end with the selector, the pool, and a maximum number of messages per session, which one message never exceeds. */
    private static ConnectionConsumer connectionConsumer(Connection connection, String method, Object[] arguments)
            throws JMSException {
        String selector = (String) arguments[arguments.length - 3];
        ServerSessionPool pool = (ServerSessionPool) arguments[arguments.length - 2];
        return ServerSessionConsumer.open(connection, pool, session -> switch (method) {
            case "createDurableConnectionConsumer" ->
                session.createDurableConsumer((Topic) arguments[0], (String) arguments[1], selector, false);
            case "createSharedConnectionConsumer" ->
                session.createSharedConsumer((Topic) arguments[0], (String) arguments[1], selector);
            case "createSharedDurableConnectionConsumer" ->
                session.createSharedDurableConsumer((Topic) arguments[0], (String) arguments[1], selector);
            default -> session.createConsumer((Destination) arguments[0], selector);
        });
    }

    /** An idle listener container commits after each empty receive. A failure would make it replace its connection during a failover. */
    private void endTransaction(Method method, Object[] arguments) throws Throwable {
        JmsSession current = session.get();
        boolean isEmpty = current != null && QpidSessionAccess.hasEmptyTransaction(current) && !current.isClosed();
        TransactedSends.Transaction sent =
                current == null ? null : provider.transactedSends().current(QpidSessionAccess.id(current));
        try {
            var _ = forward(method, arguments);
        } catch (TransactionRolledBackException | TransactionRolledBackRuntimeException e) {
            TransactionRolledBackException explained = sent == null ? null : sent.explain(e);
            if (explained != null || !isEmpty) {
                if (current != null) {
                    provider.awaitReconnection(current);
                }
                throw explained == null
                        ? e
                        : e instanceof JMSException ? explained : JmsExceptionSupport.createRuntimeException(explained);
            }
        } finally {
            if (current != null) {
                provider.awaitCompletionsOfTransaction(current);
            }
        }
    }

    private void stop() throws JMSException {
        if (real instanceof JMSContext context) {
            context.stop();
        } else {
            ((Connection) real).stop();
        }
    }

    private void close() throws JMSException {
        try {
            if (!closed) {
                close.run();
                closed = true;
            }
        } catch (JMSException e) {
            if (real instanceof JMSContext) {
                throw JmsExceptionSupport.createRuntimeException(e);
            }
            throw e;
        }
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
        boolean isContext = real instanceof JMSContext && callers.add(Thread.currentThread());
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        } finally {
            if (isContext) {
                callers.remove(Thread.currentThread());
            }
        }
    }

    private @Nullable Object wrapped(@Nullable Object result) {
        if (result instanceof JmsSession created) {
            return of(
                    created,
                    created,
                    provider,
                    producers,
                    () -> provider.closes().close(created));
        } else if (result instanceof MessageProducer created) {
            return producers.apply(created);
        }
        return result instanceof JMSContext sibling ? of(sibling, provider) : result;
    }
}
