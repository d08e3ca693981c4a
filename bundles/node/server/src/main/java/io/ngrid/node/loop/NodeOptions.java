package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.Value;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys of {@link NGridConfig#options}. They are defined here so that a new key does not change the API bundle. */
public final class NodeOptions {
    private static final Duration DOWNTIME_LIMIT = Duration.ofDays(3650);

    /** The longest downtime that counts as log time [T4]. */
    static final Option<Duration> DOWNTIME_MAX = new Option<>(
            "downtime.max", new Value<>("0 to 3650d, as " + Value.DURATION.allowed(), NodeOptions::downtime));

    /** This node's limit on the element state of queues [Q33]. */
    static final Option<Long> QUEUES_MEMORY_MAX = new Option<>("queues.memory.max", Value.size(65_536, 1L << 40));

    /** All options. */
    public static final List<Option<?>> ALL = List.of(DOWNTIME_MAX, QUEUES_MEMORY_MAX);

    private NodeOptions() {}

    /** A key and the type of its values. */
    public record Option<T>(String key, Value<T> kind) {
        /** Accepts the same values as {@link #kind}, and returns them unparsed. */
        public Value<String> text() {
            return new Value<>(kind.allowed(), text -> {
                var unused = kind.reader().apply(text);
                return text;
            });
        }

        /** The configured value, or null if there is none. */
        @Nullable
        T in(NGridConfig config) {
            String text = config.options().getOrDefault(key, "").strip();
            try {
                return text.isEmpty() ? null : kind.reader().apply(text);
            } catch (IllegalArgumentException e) {
                throw new ConfigurationException(
                        key + " = " + Printable.of(text) + " is not allowed: " + kind.allowed(), e);
            }
        }
    }

    /** Throws a {@link ConfigurationException} for an unknown key or an invalid value. */
    public static void check(NGridConfig config) {
        List<String> keys = ALL.stream().map(Option::key).toList();
        for (String key : config.options().keySet()) {
            if (!keys.contains(key)) {
                throw new ConfigurationException(
                        "option " + Printable.of(key) + " is unknown; allowed: " + String.join(", ", keys));
            }
        }
        ALL.forEach(option -> option.in(config));
    }

    private static Duration downtime(String text) {
        Duration value = Value.DURATION.reader().apply(text);
        if (value.compareTo(DOWNTIME_LIMIT) > 0) {
            throw new IllegalArgumentException("too long");
        }
        return value;
    }
}
