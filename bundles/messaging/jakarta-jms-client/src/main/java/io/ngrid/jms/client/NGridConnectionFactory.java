package io.ngrid.jms.client;

import io.ngrid.jms.provider.ClosingProxy;
import io.ngrid.jms.provider.NGridProvider;
import io.ngrid.jms.provider.SingleUseFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.naming.Reference;
import javax.naming.Referenceable;
import org.apache.qpid.jms.JmsConnection;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the AMQP servers of an NGrid cluster, and fails over between them. It does not pool its connections. Thread-safe.
 *
 * <pre>{@code
 * ConnectionFactory factory = new NGridConnectionFactory("amqp://a,amqp://b", "shop", password);
 * }</pre>
 *
 * <p>It is also a bean, and can be stored in JNDI. Its serialized form and its reference contain the password.
 */
public final class NGridConnectionFactory
        implements QueueConnectionFactory, TopicConnectionFactory, Serializable, Referenceable {
    /** The {@linkplain JMSException#getErrorCode error code} of a send or commit of which either all or nothing has taken effect. */
    public static final String OUTCOME_UNKNOWN = NGridProvider.OUTCOME_UNKNOWN;

    private static final String NO_ADDRESSES =
            "The connection factory of NGrid has no addresses. Set its property addresses, as in amqp://node-1:5672,amqp://node-2:5672.";

    private static final long serialVersionUID = 1;

    private interface Opener {
        Connection open(SingleUseFactory factory) throws JMSException;
    }

    /** The addresses with their options. */
    private volatile @Nullable String addresses;

    /** The default user. */
    private volatile @Nullable String user;

    /** The default user's password. */
    private volatile @Nullable String password;

    /**
     * Whether {@code setClientID} may replace the option {@code jms.clientID}, because a JNDI property has supplied it. The ID stays in
     * the addresses, where release 1.10.0 finds it in a stored factory.
     */
    private volatile boolean clientIdIsDefault;

    private transient volatile @Nullable Servers servers;

    /**
     * Creates a factory for a container that sets its properties. It needs {@link #setAddresses} before its first use.
     *
     * @since 1.9
     */
    public NGridConnectionFactory() {}

    /**
     * Creates a factory for callers that pass their own user and password, or set the options {@code jms.username} and {@code jms.password}.
     *
     * @param addresses as for {@link #NGridConnectionFactory(String, String, String)}
     */
    public NGridConnectionFactory(String addresses) {
        this(addresses, null, null);
    }

    /**
     * Creates a factory with a default login. It opens no connection yet.
     *
     * @param addresses the servers in the order in which to try them, such as {@code amqp://a,amqps://b:5671}. Options of Qpid JMS may
     *     follow the last one after a {@code ?}, and apply to all.
     * @param user the user of the connections that name none
     * @param password that user's password
     * @throws IllegalArgumentException if an address or option is invalid
     */
    public NGridConnectionFactory(String addresses, @Nullable String user, @Nullable String password) {
        setAddresses(addresses);
        this.user = user;
        this.password = password;
    }

    /**
     * Returns the addresses as they were set.
     *
     * @return the addresses with their options, or null
     * @since 1.9
     */
    public @Nullable String getAddresses() {
        return addresses;
    }

    /**
     * Sets the servers of later connections. After a change, {@link #isConnected} counts only those.
     *
     * @param addresses as for {@link #NGridConnectionFactory(String, String, String)}
     * @throws IllegalArgumentException if an address or option is invalid
     * @since 1.9
     */
    public synchronized void setAddresses(String addresses) {
        if (servers == null || !Objects.equals(this.addresses, addresses)) {
            this.servers = new Servers(Addresses.parse(addresses));
        }
        clientIdIsDefault = clientIdIsDefault && addresses.equals(this.addresses);
        this.addresses = addresses;
    }

    void makeClientIdDefault() {
        clientIdIsDefault = true;
    }

    /**
     * Returns the default user.
     *
     * @return the user as it was set, or null
     * @since 1.9
     */
    public @Nullable String getUser() {
        return user;
    }

    /**
     * Sets the user of later connections that name none.
     *
     * @param user null for the option {@code jms.username}
     * @since 1.9
     */
    public void setUser(@Nullable String user) {
        this.user = user;
    }

    /**
     * Sets the default user's password. It has no getter, because management tools display the properties of beans.
     *
     * @param password null for the option {@code jms.password}
     * @since 1.9
     */
    public void setPassword(@Nullable String password) {
        this.password = password;
    }

    /**
     * Returns whether one of this factory's connections currently has a node. A connection counts from its first use until it is
     * closed, except while it reconnects. This method does not block.
     *
     * @since 1.9
     */
    public boolean isConnected() {
        Servers current = servers;
        return current != null && current.isConnected();
    }

    @Override
    public Reference getReference() {
        return NGridObjectFactory.reference(addresses, user, password, clientIdIsDefault);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (addresses != null) {
            setAddresses(addresses);
        }
    }

    private @Nullable String defaultUser() {
        return user != null ? user : option("username");
    }

    private @Nullable String defaultPassword() {
        return password != null ? password : option("password");
    }

    /** Returns the option {@code jms.NAME} of the addresses, or null. */
    @Nullable
    String option(String name) {
        Servers current = servers;
        return current == null ? null : current.addresses.jms().get(name);
    }

    @Override
    public Connection createConnection() throws JMSException {
        return createConnection(defaultUser(), defaultPassword());
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return open(Connection.class, factory -> factory.createConnection(user, password));
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return createQueueConnection(defaultUser(), defaultPassword());
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return open(QueueConnection.class, factory -> factory.createQueueConnection(user, password));
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return createTopicConnection(defaultUser(), defaultPassword());
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return open(TopicConnection.class, factory -> factory.createTopicConnection(user, password));
    }

    @Override
    public JMSContext createContext() {
        return createContext(defaultUser(), defaultPassword());
    }

    @Override
    public JMSContext createContext(int mode) {
        return createContext(defaultUser(), defaultPassword(), mode);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password) {
        return createContext(user, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int mode) {
        Servers current = servers;
        if (current == null) {
            throw new JMSRuntimeException(NO_ADDRESSES);
        }
        NGridProvider provider = current.newProvider();
        return ClosingProxy.of(singleUse(current, provider).createContext(user, password, mode), provider);
    }

    private <T extends Connection> T open(Class<T> type, Opener opener) throws JMSException {
        Servers current = servers;
        if (current == null) {
            throw new JMSException(NO_ADDRESSES);
        }
        NGridProvider provider = current.newProvider();
        Connection real = opener.open(singleUse(current, provider));
        return type.cast(ClosingProxy.of((JmsConnection) real, provider));
    }

    private SingleUseFactory singleUse(Servers current, NGridProvider provider) {
        Map<String, String> options = new HashMap<>(current.addresses.jms());
        if (clientIdIsDefault) {
            provider.useClientIdByDefault(options.remove("clientID"));
        }
        return new SingleUseFactory(provider, options);
    }

    @Override
    public String toString() {
        Servers current = servers;
        return "NGridConnectionFactory" + (current == null ? "[]" : current.addresses);
    }
}
