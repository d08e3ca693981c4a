package io.ngrid.jms.client;

import io.ngrid.jms.provider.NGridProvider;
import io.ngrid.jms.provider.ServerOptions;
import io.ngrid.jms.provider.SingleUseFactory;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.policy.JmsDefaultDeserializationPolicy;
import org.apache.qpid.jms.util.PropertyUtil;
import org.jspecify.annotations.Nullable;

/**
 * The parsed argument of a {@link NGridConnectionFactory}. No error repeats a value, because it may be a password.
 *
 * @param jms the options of the connection, without their prefix
 * @param failover the options of the provider, without their prefix
 * @param server the options of each address
 */
record Addresses(List<URI> servers, Map<String, String> jms, Map<String, String> failover, Map<String, String> server) {
    private static final String FORM =
            "Write them as amqp://HOST:PORT,amqp://HOST:PORT?OPTION=VALUE&OPTION=VALUE, with amqps for TLS.";

    static Addresses parse(@Nullable String text) {
        if (text == null || text.matches(".*\\?.*,\\s*amqps?://.*")) {
            throw new IllegalArgumentException(
                    "The addresses of NGrid are " + (text == null ? "null. " : "mixed with options. ") + FORM);
        }
        String[] parts = text.split("\\?", 2);
        List<URI> servers =
                Arrays.stream(parts[0].split(",", -1)).map(Addresses::server).toList();

        Map<String, String> jms = new TreeMap<>();
        jms.putAll(SingleUseFactory.DEFAULTS);
        // With these, a client leaves a frozen node, and skips it, within 15 s. Proton can take twice its idle timeout.
        jms.put("connectTimeout", "5000");
        Map<String, String> server = new TreeMap<>(Map.of(
                "amqp.idleTimeout",
                "6000",
                "transport.connectTimeout",
                "5000",
                "transport.useEpoll",
                "false",
                "transport.useKQueue",
                "false"));
        Map<String, String> failover =
                new TreeMap<>(Map.of("maxReconnectDelay", "500", "startupMaxReconnectAttempts", "10"));
        // As in Qpid JMS, the system property applies unless the option is set.
        String allowed = System.getProperty(JmsDefaultDeserializationPolicy.ALLOWLIST_PROPERTY);
        if (allowed != null) {
            jms.merge("deserializationPolicy.allowList", allowed, (defaults, more) -> defaults + "," + more);
        }
        String query = parts.length == 2 ? parts[1] : "";
        options(query).forEach((key, value) -> {
            Object serverOption = ServerOptions.probe(key);
            if (key.startsWith("jms.")) {
                jms.put(checked(new JmsConnectionFactory(), key, value), value);
            } else if (key.startsWith("failover.")) {
                // A provider starts no thread until it is used.
                failover.put(checked(new NGridProvider(List.of(), Map.of(), Map.of()), key, value), value);
            } else if (serverOption != null) {
                var _ = checked(serverOption, key, value);
                server.put(key, value);
            } else {
                boolean mayBeSecret = query.toLowerCase(Locale.ROOT).contains("password");
                throw new IllegalArgumentException((mayBeSecret ? "An option" : "The option " + key)
                        + " does not start with jms., failover., amqp. or transport. Within a value, write & as %26.");
            }
        });
        jms.replaceAll(
                (name, value) -> name.startsWith("deserializationPolicy.") ? value.replaceAll("\\s", "") : value);
        return new Addresses(servers, jms, failover, server);
    }

    private static URI server(String address) {
        if (!address.strip().matches("amqps?://([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?/?")) {
            throw new IllegalArgumentException(
                    "The addresses of NGrid are invalid. " + FORM + " Pass the user and password as arguments.");
        }
        URI server = URI.create(address.strip().replaceFirst("/$", ""));
        if (server.getHost() == null) {
            throw new IllegalArgumentException(
                    "The host of " + server
                            + " is no valid DNS name, which has only letters, digits, hyphens and dots, and no underscores. Use an alias of the host, or its IP address.");
        }
        return server;
    }

    private static Map<String, String> options(String query) {
        try {
            return PropertyUtil.parseQuery(query);
        } catch (Exception e) {
            throw new IllegalArgumentException("The options after NGrid's addresses are not URL-encoded. " + FORM);
        }
    }

    /** Returns the key without its prefix. Qpid JMS would take a misspelt boolean for false. */
    private static String checked(Object target, String key, @Nullable String value) {
        String name = key.substring(key.indexOf('.') + 1);
        if (value == null
                || !PropertyUtil.setProperty(target, name, value)
                || (isFlag(target, name) && !value.matches("(?i)true|false"))) {
            throw new IllegalArgumentException(
                    "Qpid JMS has no option " + key.replaceFirst("(?is)(password).*", "$1") + ", or refuses its value");
        }
        return name;
    }

    private static boolean isFlag(Object target, String name) {
        return Arrays.stream(target.getClass().getMethods())
                .anyMatch(method -> method.getName().equalsIgnoreCase("is" + name));
    }

    @Override
    public String toString() {
        return servers.toString();
    }
}
