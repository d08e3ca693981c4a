package io.ngrid.jms;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import jakarta.jms.ConnectionFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.util.PropertyUtil;

/**
 * The content of {@code io.ngrid.jms.cfg}, which the bundles of both JMS APIs read.
 *
 * @param name the name of this bundle's factory
 * @param roles the roles of the connections that name no user
 * @param idleMax how many closed connections of a bundle are kept for reuse
 * @param options the options of Qpid JMS, without their prefix
 */
record JmsSettings(String name, Set<String> roles, int idleMax, Map<String, String> options) {
    static final boolean JAKARTA = ConnectionFactory.class.getName().startsWith("jakarta");
    private static final String OPTION = "jms.";
    private static final String ALLOW_LIST = "deserializationPolicy.allowList";

    /** They would apply to all applications, or redirect the credential. */
    private static final Set<String> RESERVED = Set.of("clientID", "username", "password", "remoteURI");

    /** Throws {@link ConfigurationException} for an unknown key or an invalid value. */
    static JmsSettings parse(Dictionary<String, ?> file) {
        String name = JAKARTA ? "ngrid-jakarta" : "ngrid";
        Set<String> roles = Set.of("admin");
        int idleMax = 8;
        Map<String, String> options = new HashMap<>(Map.of(ALLOW_LIST, "java.lang,java.math,java.time,java.util"));
        for (String key : Collections.list(file.keys())) {
            String value = String.valueOf(file.get(key)).strip();
            if (value.isEmpty() || key.matches("(service|felix|org\\.apache\\.karaf)\\..*")) {
                continue;
            }
            switch (key) {
                case "name", "jakarta.name" -> {
                    require(value.matches("[A-Za-z0-9._-]+"), key, value, "the characters A-Z a-z 0-9 . _ -");
                    name = key.equals("name") == JAKARTA ? name : value;
                }
                case "roles" -> {
                    roles = Arrays.stream(value.split("\\s*,\\s*", -1)).collect(Collectors.toUnmodifiableSet());
                    require(!roles.contains(""), key, value, "names of roles, separated by commas");
                }
                case "pool.idle.max" -> {
                    require(value.matches("\\d{1,3}"), key, value, "0 to 999");
                    idleMax = Integer.parseInt(value);
                }
                default -> addOption(options, key, value.replaceAll("\\s*,\\s*", ","));
            }
        }
        return new JmsSettings(name, roles, idleMax, Map.copyOf(options));
    }

    private static void addOption(Map<String, String> options, String key, String value) {
        String option = key.startsWith(OPTION) ? key.substring(OPTION.length()) : "";
        // Without the value, which may be a password.
        if (RESERVED.contains(option)) {
            throw new ConfigurationException(key + " cannot be set for all applications; remove it");
        }
        if (option.isEmpty() || !PropertyUtil.setProperty(new JmsConnectionFactory(), option, value)) {
            throw new ConfigurationException(Printable.value(key)
                    + " is not a known key, or its value is invalid; allowed: the keys name, jakarta.name, roles and"
                    + " pool.idle.max, and the options of Qpid JMS that start with jms.");
        }
        options.put(option, value);
    }

    private static void require(boolean valid, String key, String value, String allowed) {
        if (!valid) {
            throw new ConfigurationException(
                    key + " = " + Printable.value(value) + " is not allowed; allowed: " + allowed);
        }
    }
}
