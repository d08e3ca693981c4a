package io.ngrid.jms.client;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnectionFactory;
import java.util.Collections;
import java.util.Hashtable;
import java.util.stream.Stream;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NamingException;
import javax.naming.RefAddr;
import javax.naming.Reference;
import javax.naming.StringRefAddr;
import javax.naming.spi.ObjectFactory;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.jspecify.annotations.Nullable;

/**
 * Creates connection factories, queues and topics from JNDI references, such as the resources of Tomcat. A connection factory has the
 * attributes {@code addresses}, {@code user} and {@code password}. A queue or topic has the attribute {@code physicalName}.
 *
 * @since 1.9
 */
public final class NGridObjectFactory implements ObjectFactory {
    private static final String ADDRESSES = "addresses";
    private static final String USER = "user";
    private static final String PASSWORD = "password";
    private static final String CLIENT_ID_IS_DEFAULT = "clientIdIsDefault";

    /** JNDI calls this constructor. */
    public NGridObjectFactory() {}

    static Reference reference(
            @Nullable String addresses, @Nullable String user, @Nullable String password, boolean clientIdIsDefault) {
        Reference reference =
                new Reference(NGridConnectionFactory.class.getName(), NGridObjectFactory.class.getName(), null);
        if (addresses != null) {
            reference.add(new StringRefAddr(ADDRESSES, addresses));
        }
        if (user != null) {
            reference.add(new StringRefAddr(USER, user));
        }
        if (password != null) {
            reference.add(new StringRefAddr(PASSWORD, password));
        }
        if (clientIdIsDefault) {
            reference.add(new StringRefAddr(CLIENT_ID_IS_DEFAULT, "true"));
        }
        return reference;
    }

    @Override
    public @Nullable Object getObjectInstance(
            @Nullable Object object,
            @Nullable Name name,
            @Nullable Context context,
            @Nullable Hashtable<?, ?> environment)
            throws NamingException {
        if (!(object instanceof Reference reference)) {
            return null;
        }
        String type = reference.getClassName();
        if (type.equals(Queue.class.getName())) {
            return new JmsQueue(physicalName(reference, name));
        } else if (type.equals(Topic.class.getName())) {
            return new JmsTopic(physicalName(reference, name));
        } else if (Stream.of(
                        NGridConnectionFactory.class,
                        ConnectionFactory.class,
                        QueueConnectionFactory.class,
                        TopicConnectionFactory.class)
                .noneMatch(known -> known.getName().equals(type))) {
            throw new ConfigurationException("The resource " + name + " has the type " + type
                    + ". This library provides " + ConnectionFactory.class.getName() + ", " + Queue.class.getName()
                    + " and " + Topic.class.getName() + ".");
        }
        refuseForeignAttributes(reference, name);
        try {
            NGridConnectionFactory factory = new NGridConnectionFactory(
                    required(reference, ADDRESSES, name), attribute(reference, USER), attribute(reference, PASSWORD));
            if (Boolean.parseBoolean(attribute(reference, CLIENT_ID_IS_DEFAULT))) {
                factory.makeClientIdDefault();
            }
            return factory;
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("The resource " + name + " is invalid. " + e.getMessage());
        }
    }

    /** Containers add attributes of their own, so only those of other brokers can be recognized as mistakes. */
    private static void refuseForeignAttributes(Reference reference, @Nullable Name name) throws NamingException {
        for (RefAddr attribute : Collections.list(reference.getAll())) {
            if (attribute.getType().matches("(?i)userName|clientID|brokerURL|remoteURI")) {
                throw new ConfigurationException(
                        "The resource " + name + " has the unknown attribute " + attribute.getType()
                                + ". Use addresses, user and password. Options follow the addresses, as in amqp://node-1?jms.clientID=shop.");
            }
        }
    }

    /** A container leaves a variable that is not set in the text, which would name another destination. */
    private static String physicalName(Reference reference, @Nullable Name name) throws NamingException {
        String value = required(reference, "physicalName", name);
        if (value.contains("${")) {
            throw new ConfigurationException("The resource " + name + " has the physicalName " + value
                    + ", whose variable the container has not replaced. Set that variable.");
        }
        return value;
    }

    private static String required(Reference reference, String attribute, @Nullable Name name) throws NamingException {
        String value = attribute(reference, attribute);
        if (value == null) {
            throw new ConfigurationException("The resource " + name + " needs the attribute " + attribute + ".");
        }
        return value;
    }

    private static @Nullable String attribute(Reference reference, String name) {
        return reference.get(name) instanceof StringRefAddr attribute ? (String) attribute.getContent() : null;
    }
}
