package io.ngrid.jms.client;

import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.apache.qpid.jms.jndi.LazyCreateContext;
import org.apache.qpid.jms.jndi.ReadOnlyContext;
import org.jspecify.annotations.Nullable;

/**
 * Provides a read-only JNDI context from {@code jndi.properties}. It opens no connection.
 *
 * <pre>{@code
 * java.naming.factory.initial = io.ngrid.jms.client.NGridInitialContextFactory
 * java.naming.provider.url = amqp://a,amqp://b
 * java.naming.security.principal = shop
 * java.naming.security.credentials = secret
 * queue.jms/orders = orders
 * }</pre>
 *
 * @since 1.9
 */
public final class NGridInitialContextFactory implements InitialContextFactory {
    private static final String FACTORY_PREFIX = "connectionfactory.";
    private static final List<String> DEFAULT_NAMES =
            List.of("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory");

    /** Only a whole value refers to a variable, so that a password can contain any characters. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)}");

    /** JNDI calls this constructor. */
    public NGridInitialContextFactory() {}

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
        Map<String, Object> bindings = new HashMap<>();
        if (environment.containsKey(Context.PROVIDER_URL)) {
            NGridConnectionFactory factory = factory(environment, Context.PROVIDER_URL);
            DEFAULT_NAMES.forEach(name -> bindings.put(name, factory));
        }
        for (Object each : environment.keySet()) {
            String key = each.toString();
            String name = key.substring(key.indexOf('.') + 1);
            if (key.toLowerCase(Locale.ROOT).startsWith(FACTORY_PREFIX)) {
                bindings.put(name, factory(environment, key));
            } else if (key.startsWith("queue.")) {
                bindings.put(name, new JmsQueue(value(environment, key).strip()));
            } else if (key.startsWith("topic.")) {
                bindings.put(name, new JmsTopic(value(environment, key).strip()));
            }
        }
        bindings.put("dynamicQueues", new Destinations(true));
        bindings.put("dynamicTopics", new Destinations(false));
        return new ReadOnlyContext(environment, bindings);
    }

    private static NGridConnectionFactory factory(Map<?, ?> environment, String key) throws NamingException {
        try {
            return new NGridConnectionFactory(
                    value(environment, key).strip(),
                    optional(environment, Context.SECURITY_PRINCIPAL),
                    optional(environment, Context.SECURITY_CREDENTIALS));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("The JNDI property " + key + " is invalid. " + e.getMessage());
        }
    }

    private static @Nullable String optional(Map<?, ?> environment, String key) throws NamingException {
        return environment.containsKey(key) ? value(environment, key) : null;
    }

    private static String value(Map<?, ?> environment, String key) throws NamingException {
        String text = environment.get(key) instanceof char[] characters
                ? new String(characters)
                : String.valueOf(environment.get(key));
        Matcher variable = VARIABLE.matcher(text.strip());
        String value =
                variable.matches() ? System.getProperty(variable.group(1), System.getenv(variable.group(1))) : text;
        if (value == null) {
            throw new ConfigurationException("The JNDI property " + key
                    + " refers to a system property or environment variable that is not set.");
        }
        return value;
    }

    /** A context in which every name is a destination. */
    @SuppressWarnings("unchecked") // the superclass returns raw types
    private static final class Destinations extends LazyCreateContext {
        private static final long serialVersionUID = 1;

        private final boolean areQueues;

        Destinations(boolean areQueues) {
            this.areQueues = areQueues;
        }

        @Override
        protected Object createEntry(String name) {
            return areQueues ? new JmsQueue(name) : new JmsTopic(name);
        }
    }
}
