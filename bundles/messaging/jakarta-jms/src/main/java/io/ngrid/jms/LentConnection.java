package io.ngrid.jms;

import io.ngrid.jms.provider.Closes;
import io.ngrid.jms.provider.ClosingProxy;
import io.ngrid.jms.provider.NGridProvider;
import io.ngrid.jms.provider.ServerSessionConsumer;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolConnection;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an application receives: a connection of the {@link ConnectionPool} that behaves like a new one. */
final class LentConnection extends JmsPoolConnection {
    private static final Logger LOG = LoggerFactory.getLogger(LentConnection.class);

    private final ConnectionPool pool;
    private final AtomicBoolean returned = new AtomicBoolean();
    private final Map<JmsPoolSession, JmsSession> realSessions = new ConcurrentHashMap<>();
    private volatile SessionCache cache;
    private volatile boolean used;
    private volatile boolean identified;

    /** The close of a session can report a failed send. The cache ignores exceptions, so the close of the connection throws it. */
    private volatile @Nullable JMSException sessionFailure;

    LentConnection(ConnectionPool pool, SessionCache cache) {
        super(cache);
        this.pool = pool;
        this.cache = cache;
        cache.incrementReferenceCount();
    }

    JmsConnection real() {
        return cache.real();
    }

    NGridProvider provider() {
        return cache.provider();
    }

    /** Records a use that has not passed through this object. */
    void markUsed() {
        used = true;
    }

    /** The ID is sent when a connection opens, and is released when it closes. Such a connection is never reused. */
    @Override
    public synchronized void setClientID(String clientId) throws JMSException {
        checkClosed();
        if (used || identified) {
            throw new IllegalStateException("The client ID must be set once, before the connection is used");
        }
        if (cache.real().isConnected()) {
            SessionCache previous = cache;
            SessionCache fresh = pool.open(previous.login());
            fresh.real().setExceptionListener(previous.real().getExceptionListener());
            fresh.incrementReferenceCount();
            cache = fresh;
            connection = fresh;
            previous.decrementReferenceCount();
            giveBack(previous);
        }
        identified = true;
        cache.real().setClientID(clientId);
    }

    /** Frameworks set their ID only if there is none, so the generated one of a reused connection stays hidden. */
    @Override
    public @Nullable String getClientID() throws JMSException {
        checkClosed();
        return used || identified ? cache.real().getClientID() : null;
    }

    @Override
    public void start() throws JMSException {
        checkClosed();
        used = true;
        cache.real().start();
    }

    @Override
    public void stop() throws JMSException {
        checkClosed();
        provider().closes().stop(cache.real()::stop);
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        checkClosed();
        return cache.real().getExceptionListener();
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) throws JMSException {
        checkClosed();
        cache.real().setExceptionListener(listener);
    }

    @Override
    public Session createSession(boolean transacted, int mode) throws JMSException {
        used = true;
        JmsPoolSession session;
        try {
            session = (JmsPoolSession) super.createSession(transacted, mode);
        } catch (IllegalStateException e) {
            // The session cache wraps all failures, even a refused login.
            throw e.getCause() instanceof JMSException cause ? cause : e;
        }
        JmsSession real = (JmsSession) session.getInternalSession();
        real.setMessageListener(null); // the cache keeps the listener of the previous user
        realSessions.put(session, real);
        AtomicBoolean released = new AtomicBoolean();
        UnaryOperator<MessageProducer> producers =
                pooled -> LentProducer.of(pooled, () -> provider().awaitCompletionListeners(real));
        return ClosingProxy.of(session, real, provider(), producers, () -> {
            Closes.checkNotInServerSession(real);
            if (!returned.get() && !released.getAndSet(true)) { // otherwise the real session may have its next user
                provider().closes().release(real, () -> session.internalClose(!isReusable(real)));
            }
        });
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Destination destination, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(this, sessions, session -> session.createConsumer(destination, selector));
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Queue queue, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(this, sessions, session -> session.createConsumer(queue, selector));
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Topic topic, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(this, sessions, session -> session.createConsumer(topic, selector));
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(
                this, sessions, session -> session.createDurableConsumer(topic, name, selector, false));
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(
                this, sessions, session -> session.createSharedConsumer(topic, name, selector));
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(
            Topic topic, String name, String selector, ServerSessionPool sessions, int max) throws JMSException {
        return ServerSessionConsumer.open(
                this, sessions, session -> session.createSharedDurableConsumer(topic, name, selector));
    }

    @Override
    public void onSessionClosed(JmsPoolSession session) {
        super.onSessionClosed(session);
        JmsSession real = realSessions.remove(session);
        if (real == null || isReusable(real)) {
            return;
        }
        Closes closes = provider().closes();
        try {
            closes.close(real);
        } catch (IllegalStateException e) {
            if (!real.isClosed()) { // the caller is its listener
                Closes.inBackground(() -> closes.close(real));
            }
        } catch (JMSException e) {
            sessionFailure = e;
        }
    }

    /**
     * A cached session would keep its unacknowledged messages, and its next user would acknowledge them unseen. Also, only a real close waits
     * for completion listeners.
     */
    private boolean isReusable(JmsSession real) {
        return (real.isTransacted() || real.isAutoAcknowledge()) && !provider().hasCompletionListeners(real);
    }

    @Override
    public void close() throws JMSException {
        if (!returned.get()) {
            Closes.checkNotInListener(cache.real());
            closeOnce();
        }
    }

    /** The lock keeps a second caller from stopping the listeners of the connection's next user. */
    private void closeOnce() throws JMSException {
        synchronized (returned) {
            if (returned.get()) {
                return;
            }
            provider().closes().release(cache.real(), () -> {
                if (cache.isUsable() && cache.real().isStarted()) {
                    stopUnlessFailed();
                }
                returned.set(true);
                super.close();
            });
            try {
                provider().confirmSends();
                if (sessionFailure != null) {
                    throw sessionFailure;
                }
            } finally {
                if (identified) {
                    pool.discard(cache);
                } else {
                    giveBack(cache);
                }
            }
        }
    }

    private void stopUnlessFailed() throws JMSException {
        try {
            cache.real().stop();
        } catch (JMSException e) {
            if (cache.isUsable()) {
                throw e;
            }
        }
    }

    /** An unopened connection is not kept, because it has no sessions to reuse. */
    private void giveBack(SessionCache lent) {
        try {
            lent.real().setExceptionListener(null);
        } catch (JMSException e) {
            LOG.debug("a connection failed before its return", e);
        }
        if (lent.isUsable() && lent.real().isConnected()) {
            pool.release(lent);
        } else {
            pool.discard(lent);
        }
    }
}
