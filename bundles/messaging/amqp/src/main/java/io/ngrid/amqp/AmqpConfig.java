package io.ngrid.amqp;

import io.ngrid.amqp.settings.AmqpOption;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Value;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The immutable, validated configuration of an {@link AmqpServer}. Every setting but the authenticator has a default. {@link Builder#settings}
 * takes the keys of {@code io.ngrid.amqp.cfg}, which the configuration reference lists.
 *
 * @since 1.5
 */
public final class AmqpConfig {
    /** The default TCP port. */
    public static final int DEFAULT_PORT = AmqpSettings.DEFAULT_PORT;

    /** The port of a server that opens only the loopback port of its {@link LocalLogin}s. */
    public static final int OFF = AmqpSettings.OFF;

    private final Map<String, Object> values;
    private final Authenticator authenticator;
    private final Grants grants;
    private final List<Map<String, String>> policies;

    private AmqpConfig(Builder builder) {
        values = Map.copyOf(builder.values);
        checkRanges();
        checkPatterns(AmqpSettings.TEXT_AS_DATA.key(), get(AmqpSettings.TEXT_AS_DATA));
        checkEncryption();
        if (builder.authenticator == null && get(AmqpSettings.PORT) != OFF) {
            throw new ConfigurationException(
                    "The AMQP server has no authenticator, and every connection must log in: call authenticator()");
        }
        authenticator = builder.authenticator != null ? builder.authenticator : (_, _) -> Set.of();
        grants = builder.grants.validated();
        policies = List.copyOf(builder.policies);
    }

    /** The parsers have checked all other ranges. The port has a setter, and the other two depend on further settings. */
    private void checkRanges() {
        int port = get(AmqpSettings.PORT);
        if (port < OFF || port > 65_535) {
            throw invalid(AmqpSettings.PORT, port, OFF + " to 65535");
        }
        long leastBuffer = 4L * get(AmqpSettings.MESSAGE_SIZE_MAX);
        if (bufferMax() < leastBuffer) {
            throw invalid(
                    AmqpSettings.BUFFER_MAX,
                    bufferMax(),
                    "at least " + leastBuffer + ", which is 4 times message.size.max");
        }
        Duration delay = get(AmqpSettings.REDELIVERY_DELAY);
        Duration maxDelay = get(AmqpSettings.REDELIVERY_DELAY_MAX);
        if (maxDelay.compareTo(delay) < 0) {
            throw invalid(
                    AmqpSettings.REDELIVERY_DELAY_MAX,
                    Printable.duration(maxDelay),
                    "at least " + Printable.duration(delay) + ", which is redelivery.delay");
        }
    }

    private void checkEncryption() {
        if (get(AmqpSettings.TLS_CERTIFICATE).isPresent()) {
            return;
        }
        for (AmqpOption<Optional<Path>> file : List.of(AmqpSettings.TLS_KEY, AmqpSettings.TLS_TRUSTED)) {
            if (get(file).isPresent()) {
                throw new ConfigurationException(
                        file.key() + " has no effect without tls.certificate: set it to the server's certificate file");
            }
        }
        String host = get(AmqpSettings.HOST);
        if (get(AmqpSettings.PORT) != OFF && !get(AmqpSettings.INSECURE) && isBeyondLoopback(host)) {
            throw new ConfigurationException("host = " + Printable.value(host)
                    + " would expose passwords and messages beyond loopback: set tls.certificate, or insecure = true"
                    + " on a trusted network");
        }
    }

    /** Refuses the syntax of other brokers, which would silently match nothing. */
    static void checkPatterns(String key, List<String> patterns) {
        for (String pattern : patterns) {
            if (pattern.matches("(queue|topic):.*|(.*\\.)?[>#]")) {
                throw new ConfigurationException(key + " = " + Printable.value(pattern)
                        + " is not allowed: a pattern applies to queues and topics alike, and its only wildcard is *");
            }
        }
    }

    private static SettingException invalid(AmqpOption<?> option, Object value, String allowed) {
        return new SettingException(
                "", option.key(), "= " + Printable.value(value) + " is not allowed; allowed: " + allowed, null);
    }

    /** A name that cannot be resolved now is checked when the server opens its port. */
    private static boolean isBeyondLoopback(String host) {
        try {
            return !InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /**
     * Returns a builder with the defaults. The role {@code admin} may do everything, and {@code manager} may send and
     * consume.
     */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the authenticator that checks logins. */
    public Authenticator authenticator() {
        return authenticator;
    }

    /**
     * Returns the policies; see {@link Builder#policy}.
     *
     * @return the keys of each, including {@code pattern}
     * @since 1.6
     */
    public List<Map<String, String>> policies() {
        return policies;
    }

    /**
     * Returns the addresses or names for which a role has a permission.
     *
     * @param role the role; its case is ignored, but the permissions of {@code admin} and {@code manager} go only to these spellings
     * @return patterns in which {@code *} stands for any text
     */
    public List<String> patterns(String role, Permission permission) {
        return grants.patterns(role, permission);
    }

    /** Returns the value of a setting. This method is public only for the server's other packages, and can change in any release. */
    public <T> T get(AmqpOption<T> option) {
        return option.in(values);
    }

    /** Returns the limit on the bytes of the messages that all connections together keep in memory. The key is {@code buffer.max}. */
    public long bufferMax() {
        return get(AmqpSettings.BUFFER_MAX)
                .orElseGet(() -> defaultBuffer(Runtime.getRuntime().maxMemory(), get(AmqpSettings.MESSAGE_SIZE_MAX)));
    }

    /** An eighth of a large heap, and a quarter of a small one, but never less than the range of the setting allows. */
    static long defaultBuffer(long heapBytes, int messageSizeMax) {
        long share = Math.max(Math.min(64 << 20, heapBytes / 4), Math.min(256 << 20, heapBytes / 8));
        return Math.max(share, 4L * messageSizeMax);
    }

    /** A builder for {@link AmqpConfig}. It is not thread-safe. */
    public static final class Builder {
        private final Map<String, Object> values = new HashMap<>();
        private final Grants grants = new Grants();
        private final List<Map<String, String>> policies = new ArrayList<>();
        private Policies checked = Policies.NONE;
        private @Nullable Authenticator authenticator;

        private Builder() {}

        /** Sets the authenticator that checks logins. It is required unless the port is {@link AmqpConfig#OFF}. */
        public Builder authenticator(Authenticator value) {
            authenticator = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the addresses or names for which a role has a permission, in place of the previous ones.
         *
         * @param role the role, in any case
         * @param patterns addresses or names in which {@code *} stands for any text
         */
        public Builder role(String role, Permission permission, String... patterns) {
            grants.put(role, permission, List.of(patterns));
            return this;
        }

        /**
         * Adds a policy, which gives settings to the queues and subscriptions that clients create. The most specific pattern wins.
         *
         * @param pattern an address, with {@code *} for any text
         * @param settings keys of a policy's file, such as {@code max.deliveries}, with their values
         * @throws ConfigurationException if a key or value is invalid, or another policy has the pattern
         * @since 1.6
         */
        public Builder policy(String pattern, Map<String, String> settings) {
            Map<String, String> keys = new HashMap<>(settings);
            keys.put("pattern", pattern);
            checked = checked.with(Policy.read(new ConfigFile(keys)));
            policies.add(Map.copyOf(keys));
            return this;
        }

        /** Sets the TCP port: 0 selects a free one, and {@link AmqpConfig#OFF} leaves only the loopback port of {@link LocalLogin}s. */
        public Builder port(int value) {
            values.put(AmqpSettings.PORT.key(), value);
            return this;
        }

        /**
         * Sets the addresses from which clients other than JMS receive text and JSON as a data section with a content type, instead of as an
         * AMQP string.
         *
         * @param patterns addresses in which {@code *} stands for any text
         * @since 1.11
         */
        public Builder textAsData(String... patterns) {
            values.put(AmqpSettings.TEXT_AS_DATA.key(), List.of(patterns));
            return this;
        }

        /**
         * Sets values by the keys and in the syntax of {@code io.ngrid.amqp.cfg}. An empty value changes nothing,
         * except that an empty permission grants nothing. Unlike in the file, {@code admin} and {@code manager} keep the default
         * permissions for which there is no key.
         *
         * @throws ConfigurationException if a key is unknown or a value is malformed or out of its range
         */
        public Builder settings(Map<String, String> settings) {
            // The properties that Karaf adds stay, because they lead to the file and its unset variables.
            Map<String, String> stripped = new HashMap<>();
            settings.forEach((key, value) -> stripped.put(key.strip(), value));
            ConfigFile file = new ConfigFile(stripped);
            AmqpSettings.SECTIONS.forEach(
                    section -> section.keys().forEach(key -> key.reader().accept(file, values)));
            // The key has no effect, so it is in no section. The files of earlier releases have it.
            var _ = file.read("strict.access", Value.TEXT);
            file.otherKeys().forEach(key -> grants.read(file, key));
            return this;
        }

        /**
         * Validates the settings, which may look up the host name.
         *
         * @throws ConfigurationException if a setting is invalid; the message names the first one
         */
        public AmqpConfig build() {
            return new AmqpConfig(this);
        }
    }
}
