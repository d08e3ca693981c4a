package io.ngrid.jms;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** The service object of one bundle. */
final class BundleFactory implements QueueConnectionFactory, TopicConnectionFactory {
    private final ConnectionPool pool;

    BundleFactory(ConnectionPool pool) {
        this.pool = pool;
    }

    /** Spring keys a transaction by the factory. Behind a proxy of Blueprint, this one may be replaced before its end. */
    @Override
    public int hashCode() {
        return 1;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BundleFactory factory && factory.pool.equals(pool);
    }

    private LentConnection lend(@Nullable String user, @Nullable String password) throws JMSException {
        return new LentConnection(pool, pool.borrow(Login.of(user, password)));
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
