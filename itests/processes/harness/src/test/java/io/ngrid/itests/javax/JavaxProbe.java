package io.ngrid.itests.javax;

import java.io.Serializable;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import javax.jms.Connection;
import javax.jms.ConnectionFactory;
import javax.jms.JMSException;
import javax.jms.ObjectMessage;
import javax.jms.Queue;
import javax.jms.Session;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/**
 * An application of {@code javax.jms} 1.1. Its methods are shell commands in the scope of its bundle's name. They take the name of a
 * factory, and return what they have observed.
 */
public final class JavaxProbe implements BundleActivator {
    private static final long WAIT_MILLIS = 120_000;

    private record Letter(String text) implements Serializable {}

    private interface Use {
        String of(Connection connection) throws JMSException;
    }

    private final Map<String, Connection> held = new HashMap<>();
    private BundleContext context;

    @Override
    @SuppressWarnings("JdkObsolete") // OSGi takes a Dictionary
    public void start(BundleContext bundle) {
        context = bundle;
        String[] functions = {"send", "id", "object", "hold", "held"};
        Map<String, Object> commands =
                Map.of("osgi.command.scope", bundle.getBundle().getSymbolicName(), "osgi.command.function", functions);
        bundle.registerService(Object.class, this, new Hashtable<>(commands));
    }

    @Override
    public void stop(BundleContext bundle) {}

    private Connection connect(String factory) throws InvalidSyntaxException, JMSException {
        return context.getServiceReferences(ConnectionFactory.class, "(name=" + factory + ")").stream()
                .map(context::getService)
                .findFirst()
                .orElseThrow(() -> new JMSException("no such factory"))
                .createConnection();
    }

    private String with(String factory, Use use) throws InvalidSyntaxException {
        try (Connection connection = connect(factory)) {
            return use.of(connection);
        } catch (JMSException e) {
            return e.toString();
        }
    }

    public String send(String factory, String queue, String text) throws InvalidSyntaxException {
        return with(factory, connection -> {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue(queue)).send(session.createTextMessage(text));
            return "sent";
        });
    }

    public String id(String factory) throws InvalidSyntaxException {
        return with(factory, connection -> "id=" + connection.getClientID());
    }

    /** Sends and receives an object that only this bundle can load. */
    public String object(String factory) throws InvalidSyntaxException {
        return with(factory, connection -> {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            Queue queue = session.createTemporaryQueue();
            session.createProducer(queue).send(session.createObjectMessage(new Letter("hello")));
            connection.start();
            Thread thread = Thread.currentThread();
            ClassLoader previous = thread.getContextClassLoader();
            thread.setContextClassLoader(JavaxProbe.class.getClassLoader());
            try {
                return "" + ((ObjectMessage) session.createConsumer(queue).receive(WAIT_MILLIS)).getObject();
            } finally {
                thread.setContextClassLoader(previous);
            }
        });
    }

    /** Opens a connection for {@link #held}. */
    public synchronized String hold(String factory) throws InvalidSyntaxException, JMSException {
        held.put(factory, connect(factory));
        return held(factory);
    }

    public synchronized String held(String factory) {
        try {
            held.get(factory).start();
            return "open";
        } catch (JMSException e) {
            return "closed";
        }
    }
}
