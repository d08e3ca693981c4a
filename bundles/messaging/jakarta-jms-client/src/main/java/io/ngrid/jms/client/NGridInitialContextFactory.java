package io.ngrid.jms.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import javax.naming.spi.NamingManager;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.apache.qpid.jms.jndi.ReadOnlyContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    private static final Logger LOG = LoggerFactory.getLogger(NGridInitialContextFactory.class);
    private static final String FACTORY_PREFIX = "connectionfactory.";
    private static final List<String> DEFAULT_NAMES =
            List.of("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory");

    /** The properties of one factory, with its name, and those of all factories, as Qpid JMS and ActiveMQ spell them. */
    private static final Pattern OWN_PROPERTY =
            Pattern.compile("(?i:property\\.connectionfactory|connection(?=\\..*\\.clientID$))\\.(.+)");

    private static final Pattern COMMON_PROPERTY =
            Pattern.compile("(?:(?i:default\\.connectionfactory\\.)|(?=clientID$))(.+)");

    /** JNDI calls this constructor. */
    public NGridInitialContextFactory() {}

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
        Map<String, Object> bindings = new HashMap<>();
        Map<String, String> factoryKeys = new HashMap<>();
        if (environment.containsKey(Context.PROVIDER_URL)) {
            DEFAULT_NAMES.forEach(name -> factoryKeys.put(name, Context.PROVIDER_URL));
        }
        for (Object each : environment.keySet()) {
            String key = each.toString();
            String name = key.substring(key.indexOf('.') + 1);
            if (key.toLowerCase(Locale.ROOT).startsWith(FACTORY_PREFIX)) {
                factoryKeys.put(name, key);
            } else if (key.startsWith("queue.")) {
                if (environment.containsKey("topic." + name)) {
                    LOG.warn("The JNDI properties {} and topic.{} bind the same name. Remove one of them.", key, name);
                }
                bindings.put(name, new JmsQueue(value(environment, key).strip()));
            } else if (key.startsWith("topic.")) {
                bindings.put(name, new JmsTopic(value(environment, key).strip()));
            }
        }
        warnOfUnusedProperties(environment, factoryKeys.keySet());
        // The default names share one factory, unless their properties differ.
        Map<List<String>, NGridConnectionFactory> factories = new HashMap<>();
        for (Map.Entry<String, String> each : factoryKeys.entrySet()) {
            String options = options(environment, each.getKey(), factoryKeys.keySet());
            List<String> definition = List.of(each.getValue(), options);
            if (!factories.containsKey(definition)) {
                factories.put(definition, factory(environment, each.getValue(), options));
            }
            bindings.putIfAbsent(each.getKey(), factories.get(definition));
        }
        bindings.put("dynamicQueues", new Destinations(true));
        bindings.put("dynamicTopics", new Destinations(false));
        return new Folder(environment, "", bindings);
    }

    /** Release 1.9.0 ignored these properties, so a refusal could stop a program that works. */
    private static void warnOfUnusedProperties(Map<?, ?> environment, Set<String> factories) {
        for (Object key : environment.keySet()) {
            Matcher own = OWN_PROPERTY.matcher(key.toString());
            if (own.matches() && owner(own.group(1), factories).isEmpty()) {
                LOG.warn("The JNDI property {} is ignored, because it names none of the factories {}.", key, factories);
            }
        }
    }

    /** Returns the properties of a factory as options of its addresses. */
    private static String options(Map<?, ?> environment, String factory, Set<String> factories) throws NamingException {
        Map<String, String> keys = new TreeMap<>();
        for (Object each : environment.keySet()) {
            String key = each.toString();
            Matcher own = OWN_PROPERTY.matcher(key);
            Matcher common = COMMON_PROPERTY.matcher(key);
            if (own.matches() && owner(own.group(1), factories).equals(Optional.of(factory))) {
                keys.put(optionName(own.group(1).substring(factory.length() + 1), key), key);
            } else if (common.matches()) {
                keys.putIfAbsent(optionName(common.group(1), key), key);
            }
        }
        StringJoiner options = new StringJoiner("&");
        for (Map.Entry<String, String> each : keys.entrySet()) {
            String value = value(environment, each.getValue()).strip();
            if (!value.isEmpty()) {
                options.add("jms." + each.getKey() + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
            }
        }
        return options.toString();
    }

    /** Qpid JMS also accepts a property with an upper-case initial. */
    private static String optionName(String property, String key) throws ConfigurationException {
        if (property.isEmpty() || property.equalsIgnoreCase("remoteURI")) {
            throw new ConfigurationException("The JNDI property " + key
                    + " is not supported. Set the addresses of a factory with connectionfactory.NAME.");
        }
        return Character.toLowerCase(property.charAt(0)) + property.substring(1);
    }

    /** The names of both factories and properties can contain dots, so the longest name wins. */
    private static Optional<String> owner(String nameAndProperty, Set<String> factories) {
        return factories.stream()
                .filter(name -> nameAndProperty.startsWith(name + "."))
                .max(Comparator.comparingInt(String::length));
    }

    private static NGridConnectionFactory factory(Map<?, ?> environment, String key, String options)
            throws NamingException {
        String own = value(environment, key).strip();
        String addresses = own;
        if (!options.isEmpty()) {
            // The options in the addresses come last, and so win.
            String[] parts = addresses.split("\\?", 2);
            addresses = parts[0] + "?" + options + (parts.length == 2 ? "&" + parts[1] : "");
        }
        try {
            NGridConnectionFactory factory = new NGridConnectionFactory(addresses);
            if (factory.option("clientID") != null
                    && !Addresses.parse(own).jms().containsKey("clientID")) {
                factory.makeClientIdDefault();
            }
            if (factory.option("username") == null) {
                factory.setUser(optional(environment, Context.SECURITY_PRINCIPAL));
            }
            if (factory.option("password") == null) {
                factory.setPassword(optional(environment, Context.SECURITY_CREDENTIALS));
            }
            return factory;
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("The JNDI property " + key
                    + (options.isEmpty() ? "" : " or a property of its factory") + " is invalid. " + e.getMessage());
        }
    }

    private static @Nullable String optional(Map<?, ?> environment, String key) throws NamingException {
        return environment.containsKey(key) ? value(environment, key) : null;
    }

    private static String value(Map<?, ?> environment, String key) throws NamingException {
        String text = environment.get(key) instanceof char[] characters
                ? new String(characters)
                : String.valueOf(environment.get(key));
        boolean isPassword = key.equals(Context.SECURITY_CREDENTIALS) || key.endsWith(".password");
        return isPassword ? Variables.expandWhole(key, text) : Variables.expand(key, text);
    }

    /** The text of a name would quote a component that contains a slash. */
    private static String unquoted(Name name) {
        return String.join("/", Collections.list(name.getAll()));
    }

    /** A context that finds only whole names. Its superclass would return the object {@code a} for the name {@code a/b}. */
    @SuppressWarnings({"unchecked", "BanJNDI"
    }) // the superclass returns raw types, and resolves URLs as it does in Qpid JMS
    private static final class Folder extends ReadOnlyContext {
        private static final long serialVersionUID = 1;

        /** The superclass would keep only one of the names {@code a} and {@code a/b}. */
        Folder(Hashtable<?, ?> environment, String fullName, Map<String, Object> objects) {
            super(environment, Map.of(), fullName);
            Map<String, Map<String, Object>> folders = new HashMap<>();
            objects.forEach((name, object) -> {
                String[] path = name.split("/", 2);
                if (path.length == 1) {
                    bindings.put(name, object);
                } else {
                    folders.computeIfAbsent(path[0], first -> new HashMap<>()).put(path[1], object);
                }
            });
            folders.forEach((name, content) -> {
                Folder folder = new Folder(environment, fullName.isEmpty() ? name : fullName + "/" + name, content);
                bindings.putIfAbsent(name, folder);
                folder.treeBindings.forEach((below, object) -> treeBindings.put(name + "/" + below, object));
            });
            treeBindings.putAll(bindings);
        }

        @Override
        public Object lookup(Name name) throws NamingException {
            return lookup(unquoted(name));
        }

        @Override
        public Object lookup(String name) throws NamingException {
            Object bound = name.isEmpty() ? this : treeBindings.get(name);
            String[] path = name.split("/", 2);
            if (bound != null) {
                return bound;
            } else if (path.length == 2 && bindings.get(path[0]) instanceof Destinations dynamic) {
                return dynamic.lookup(path[1]);
            } else if (name.indexOf(':') > 0
                    && NamingManager.getURLContext(name.substring(0, name.indexOf(':')), environment) != null) {
                return super.lookup(name);
            }
            throw new NameNotFoundException(name);
        }
    }

    /** A context in which every name is a destination. */
    @SuppressWarnings({"unchecked", "BanJNDI"
    }) // the superclass returns raw types, and a lookup only creates a destination
    private static final class Destinations extends ReadOnlyContext {
        private static final long serialVersionUID = 1;

        private final boolean areQueues;

        Destinations(boolean areQueues) {
            this.areQueues = areQueues;
        }

        @Override
        public Object lookup(Name name) {
            return lookup(unquoted(name));
        }

        @Override
        public Object lookup(String name) {
            if (name.isEmpty()) {
                return this;
            }
            return areQueues ? new JmsQueue(name) : new JmsTopic(name);
        }
    }
}
