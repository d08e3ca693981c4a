package io.ngrid.jms;

import io.ngrid.jms.provider.SingleUseFactory;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.policy.JmsDefaultDeserializationPolicy;
import org.apache.qpid.jms.policy.JmsDefaultMessageIDPolicy;
import org.apache.qpid.jms.policy.JmsDefaultPrefetchPolicy;
import org.apache.qpid.jms.policy.JmsDefaultPresettlePolicy;
import org.apache.qpid.jms.policy.JmsDefaultRedeliveryPolicy;
import org.apache.qpid.jms.util.PropertyUtil;

/** Reads the {@code jms.} keys by the types of their setters, because Qpid JMS takes any misspelt boolean for false. */
final class QpidOptions {
    private static final String PREFIX = "jms.";
    private static final Map<String, Class<?>> OWNERS = Map.of(
            "", JmsConnectionFactory.class,
            "deserializationPolicy.", JmsDefaultDeserializationPolicy.class,
            "messageIDPolicy.", JmsDefaultMessageIDPolicy.class,
            "prefetchPolicy.", JmsDefaultPrefetchPolicy.class,
            "presettlePolicy.", JmsDefaultPresettlePolicy.class,
            "redeliveryPolicy.", JmsDefaultRedeliveryPolicy.class);

    /** They would apply to all applications, or redirect the credential. */
    private static final Set<String> RESERVED = Set.of("jms.clientid", "jms.username", "jms.password", "jms.remoteuri");

    private static final Value<String> PACKAGES = Value.list("packages or classes, separated by commas", ",;")
            .map(names -> String.join(",", new TreeSet<>(names)));

    private QpidOptions() {}

    /** Reads all remaining keys of a file. Returns the options, including NGrid's defaults. */
    static Map<String, String> read(ConfigFile file) {
        Map<String, String> options = new TreeMap<>(SingleUseFactory.DEFAULTS);
        TreeMap<String, Class<?>> types = types();
        for (String key : file.otherKeys()) {
            // Both errors omit the value, which may be a password.
            if (RESERVED.contains(key.toLowerCase(Locale.ROOT))) {
                throw file.error(key, "cannot be set for all applications; remove it", null);
            }
            Class<?> type = types.get(key);
            if (type == null) {
                throw file.error(
                        key,
                        "is not a known key; allowed: the keys name, jakarta.name, roles and pool.idle.max, and the"
                                + " options of Qpid JMS that start with " + PREFIX,
                        null);
            }
            String option = types.ceilingKey(key).substring(PREFIX.length());
            Object value = file.read(key, kind(option, type));
            if (value != null) {
                if (!PropertyUtil.setProperty(new JmsConnectionFactory(), option, value.toString())) {
                    throw file.refused(key, value, "the values that Qpid JMS documents for this option");
                }
                options.put(option, value.toString());
            }
        }
        return Collections.unmodifiableMap(options);
    }

    private static Value<?> kind(String option, Class<?> type) {
        if (type == boolean.class) {
            return Value.FLAG;
        }
        if (type == String.class) {
            return option.endsWith("List") ? PACKAGES : Value.text("text");
        }
        return option.startsWith("prefetchPolicy.")
                ? Value.number(0, Integer.MAX_VALUE)
                : new Value<>("a whole number without a unit; times are in milliseconds", Long::valueOf);
    }

    /** The type of each key. The map ignores case, and keeps the spelling that Qpid JMS needs. */
    private static TreeMap<String, Class<?>> types() {
        TreeMap<String, Class<?>> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        OWNERS.forEach((path, owner) -> {
            for (Method setter : owner.getMethods()) {
                String name = setter.getName();
                Class<?> type = setter.getParameterCount() == 1 ? setter.getParameterTypes()[0] : Object.class;
                if (name.startsWith("set") && (type.isPrimitive() || type == String.class)) {
                    String key = PREFIX + path + Character.toLowerCase(name.charAt(3)) + name.substring(4);
                    types.merge(key, type, (one, other) -> String.class); // an outcome is a number or a name
                }
            }
        });
        return types;
    }
}
