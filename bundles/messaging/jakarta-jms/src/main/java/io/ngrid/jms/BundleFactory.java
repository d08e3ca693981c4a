package io.ngrid.jms;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import java.util.Objects;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** The service object of one bundle, or of one file of pax-jms. */
final class BundleFactory implements QueueConnectionFactory, TopicConnectionFactory {
    private final ConnectionPool pool;
    private final Login defaultLogin;
    private final @Nullable String clientId;

    BundleFactory(ConnectionPool pool, Login defaultLogin, @Nullable String clientId) {
        this.pool = pool;
        this.defaultLogin = defaultLogin;
        this.clientId = clientId;
    }

    /** Spring keys a transaction by the factory. Behind a proxy of Blueprint, this one may be replaced before its end. */
    @Override
    public int hashCode() {
        return 1;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BundleFactory factory
                && factory.pool.equals(pool)
                && factory.defaultLogin.equals(defaultLogin)
                && Objects.equals(factory.clientId, clientId);
    }

    private LentConnection lend(@Nullable String user, @Nullable String password) throws JMSException {
        Login login = Login.of(user, password);
        SessionCache borrowed = pool.borrow(login.equals(Login.NONE) ? defaultLogin : login);
        LentConnection connection = new LentConnection(pool, borrowed);
        if (clientId != null) {
            try {
                connection.setClientID(clientId);
            } catch (JMSException e) {
                pool.discard(borrowed);
                throw e;
            }
        }
        return connection;
    }

    @Override
    public Connection createConnection() throws JMSException {
        return lend(null, null);
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return lend(user, password);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return lend(null, null);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return lend(user, password);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return lend(null, null);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return lend(user, password);
    }

    @Override
    public JMSContext createContext() {
        return createContext(null, null);
    }

    @Override
    public JMSContext createContext(int mode) {
        return createContext(null, null, mode);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password) {
        return createContext(user, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int mode) {
        if (mode < JMSContext.SESSION_TRANSACTED || mode > JMSContext.DUPS_OK_ACKNOWLEDGE) {
            throw new JMSRuntimeException(mode + " is not a session mode; use a constant of JMSContext");
        }
        try {
            return LentContext.on(lend(user, password), mode);
        } catch (JMSException e) {
            throw JmsExceptionSupport.createRuntimeException(e);
        }
    }
}
