package io.ngrid.jms;

import io.ngrid.jms.provider.NGridProvider;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.jms.JmsConnection;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.pool.PooledConnection;

/** A real connection with its idle sessions and their producers. */
final class SessionCache extends PooledConnection {
    /** Frameworks borrow a connection for every message, and a realm may be a remote server. */
    private static final long LOGIN_TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final JmsConnection real;
    private final NGridProvider provider;
    private final Login login;
    private volatile long loginCheckedNanos = System.nanoTime();

    SessionCache(JmsConnection real, NGridProvider provider, Login login) throws JMSException {
        super(real);
        this.real = real;
        this.provider = provider;
        this.login = login;
        setIdleTimeout(0);
        setMaxSessionsPerConnection(-1);
        // The superclass would close the connection after any error, even that of a single consumer.
        real.setExceptionListener(null);
    }

    JmsConnection real() {
        return real;
    }

    NGridProvider provider() {
        return provider;
    }

    @Override
    @SuppressWarnings(
            "UnsynchronizedOverridesSynchronized") // the superclass's method runs on another thread, which takes the
    // lock
    public void close() {
        try {
            provider.closes().close(real, super::close);
        } catch (JMSException withinListener) {
            super.close();
        }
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

    /** Checks the password again, unless that was just done. It blocks. */
    boolean hasValidLogin(Connector connector) {
        long now = System.nanoTime();
        if (now - loginCheckedNanos < LOGIN_TRUSTED_NANOS) {
            return true;
        }
        loginCheckedNanos = now;
        return connector.isValid(login);
    }

    boolean isUsable() {
        return !real.isClosed() && !real.isFailed();
    }
}
