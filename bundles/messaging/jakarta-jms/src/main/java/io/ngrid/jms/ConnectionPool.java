package io.ngrid.jms;

import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one bundle. Each is lent to one caller at a time, because client IDs, {@code start}, {@code stop},
 * exception listeners and {@code noLocal} belong to a connection. Thread-safe; no connection is closed under the lock.
 */
final class ConnectionPool {
    private final Connector connector;
    private final int idleMax;
    private final Deque<SessionCache> idle = new ArrayDeque<>();
    private final Set<SessionCache> open = new HashSet<>();
    private boolean closed;

    ConnectionPool(Connector connector, int idleMax) {
        this.connector = connector;
        this.idleMax = idleMax;
    }

    SessionCache borrow(Login login) throws JMSException {
        for (SessionCache cached = takeIdle(login); cached != null; cached = takeIdle(login)) {
            if (cached.isUsable() && cached.hasValidLogin(connector)) {
                return cached;
            }
            discard(cached);
        }
        return open(login);
    }

    private synchronized @Nullable SessionCache takeIdle(Login login) {
        for (Iterator<SessionCache> candidates = idle.iterator(); candidates.hasNext(); ) {
            SessionCache candidate = candidates.next();
            if (candidate.login().equals(login)) {
                candidates.remove();
                return candidate;
            }
        }
        return null;
    }

    /** Returns an unused connection. */
    SessionCache open(Login login) throws JMSException {
        SessionCache created = connector.open(login);
        synchronized (this) {
            if (!closed) {
                open.add(created);
                return created;
            }
        }
        created.close();
        throw withdrawn();
    }

    /** Takes back a connection that is stopped, and has no listener, consumer or client ID. */
    void release(SessionCache connection) {
        SessionCache surplus;
        synchronized (this) {
            if (closed) {
                return;
            }
            idle.addFirst(connection);
            surplus = idle.size() > idleMax ? idle.removeLast() : null;
        }
        if (surplus != null) {
            discard(surplus);
        }
    }

    void discard(SessionCache connection) {
        synchronized (this) {
            open.remove(connection);
        }
        connection.close();
    }

    /** Closes all connections, including the lent ones, and then passes on the exception listener of each. */
    void close(Consumer<ExceptionListener> affected) {
        List<SessionCache> all;
        synchronized (this) {
            closed = true;
            all = new ArrayList<>(open);
            open.clear();
            idle.clear();
        }
        for (SessionCache connection : all) {
            ExceptionListener listener = connection.listener();
            connection.close();
            if (listener != null) {
                affected.accept(listener);
            }
        }
    }

    static JMSException withdrawn() {
        return new IllegalStateException("This connection factory of NGrid is closed, because NGrid's JMS bundle or"
                + " the application's bundle has stopped, its file in etc has changed, or its roles have lost their"
                + " permissions. Get the service again.");
    }
}
