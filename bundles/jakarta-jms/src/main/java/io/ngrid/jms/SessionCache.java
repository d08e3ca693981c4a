package io.ngrid.jms;

import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import org.apache.qpid.jms.JmsConnection;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.pool.PooledConnection;

/** A real connection with its idle sessions and their producers. */
final class SessionCache extends PooledConnection {
    private final JmsConnection real;
    private final Login login;

    SessionCache(JmsConnection real, Login login) throws JMSException {
        super(real);
        this.real = real;
        this.login = login;
        setIdleTimeout(0);
        setMaxSessionsPerConnection(-1);
        // The superclass would close the connection after any error, even that of a single consumer.
        real.setExceptionListener(null);
    }

    JmsConnection real() {
        return real;
    }

    Login login() {
        return login;
    }

    /** Returns the application's listener, unless the connection has ended. */
    @Nullable
    ExceptionListener listener() {
        try {
            return real.getExceptionListener();
        } catch (JMSException ended) {
            return null;
        }
    }

    boolean isUsable() {
        return !real.isClosed() && !real.isFailed();
    }
}
