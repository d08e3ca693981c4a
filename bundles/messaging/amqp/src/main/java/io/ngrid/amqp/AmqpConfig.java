package io.ngrid.amqp;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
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
 * The immutable, validated configuration of an {@link AmqpServer}. Every setting but the authenticator has a default.
 *
 * @since 1.5
 */
public final class AmqpConfig {
    /** The default TCP port. */
    public static final int DEFAULT_PORT = 5672;

    /** The port of a server that opens only the loopback port of its {@link LocalLogin}s. */
    public static final int OFF = -1;

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final Authenticator authenticator;
    private final Grants grants;
    private final List<Map<String, String>> policies;
    private final String host;
    private final int port;
    private final boolean insecure;
    private final @Nullable Path tlsCertificate;
    private final @Nullable Path tlsKey;
    private final @Nullable Path tlsTrusted;
    private final @Nullable Path tlsPasswordFile;
    private final List<String> tlsProtocols;
    private final List<String> tlsCiphers;
    private final int frameSizeMax;
    private final int messageSizeMax;
    private final long bufferMax;
    private final int connectionsMax;
    private final int handshakesMax;
    private final int sessionsMax;
    private final int linksMax;
    private final int transactionsMax;
    private final int temporaryMax;
    private final long subscriberBacklogMax;
    private final int selectorLengthMax;
    private final Duration handshakeTimeout;
    private final Duration idleTimeout;
    private final Duration outageTimeout;
    private final Duration transactionTimeout;
    private final Duration lease;
    private final Duration redeliveryDelay;
    private final Duration redeliveryDelayMax;
    private final Duration redeliveryDelayFirst;
    private final boolean deduplicateByMessageId;
    private final List<String> textAsData;
    private final boolean autoCreate;
    private final Duration loginCheckInterval;

    private AmqpConfig(Builder builder) {
        host = builder.host;
        port = (int) inRange("port", builder.port, OFF, 65_535);
        insecure = builder.insecure;
        tlsCertificate = builder.tlsCertificate;
        tlsKey = builder.tlsKey;
        tlsTrusted = builder.tlsTrusted;
        tlsPasswordFile = builder.tlsPasswordFile;
        tlsProtocols = builder.tlsProtocols;
        tlsCiphers = builder.tlsCiphers;
        frameSizeMax = (int) inRange("frame.size.max", builder.frameSizeMax, 4 << 10, 1 << 20);
        messageSizeMax = (int) inRange("message.size.max", builder.messageSizeMax, 1 << 10, 16 << 20);
        bufferMax = inRange(
                "buffer.max",
                builder.bufferMax == null
                        ? defaultBuffer(Runtime.getRuntime().maxMemory(), messageSizeMax)
                        : builder.bufferMax,
                4L * messageSizeMax,
                1L << 40);
        connectionsMax = (int) inRange("connections.max", builder.connectionsMax, 1, 1_000_000);
        handshakesMax = (int) inRange("handshakes.max", builder.handshakesMax, 1, 1_000_000);
        sessionsMax = (int) inRange("sessions.max", builder.sessionsMax, 1, 32_768);
        linksMax = (int) inRange("links.max", builder.linksMax, 1, 65_536);
        transactionsMax = (int) inRange("transactions.max", builder.transactionsMax, 1, 65_536);
        temporaryMax = (int) inRange("temporary.max", builder.temporaryMax, 0, 65_536);
        subscriberBacklogMax = inRange("subscriber.backlog.max", builder.subscriberBacklogMax, 1 << 16, 1L << 40);
        selectorLengthMax = (int) inRange("selector.length.max", builder.selectorLengthMax, 1, 3_000);
        handshakeTimeout = inRange("handshake.timeout", builder.handshakeTimeout, Duration.ofMillis(100), HOUR);
        idleTimeout = inRange("idle.timeout", builder.idleTimeout, Duration.ofMillis(200), HOUR);
        outageTimeout = inRange("outage.timeout", builder.outageTimeout, Duration.ZERO, DAY);
        transactionTimeout = inRange("transaction.timeout", builder.transactionTimeout, Duration.ofMillis(100), DAY);
        lease = inRange("lease", builder.lease, Duration.ofSeconds(1), HOUR);
        redeliveryDelay = inRange("redelivery.delay", builder.redeliveryDelay, Duration.ZERO, DAY);
        redeliveryDelayMax = inRange("redelivery.delay.max", builder.redeliveryDelayMax, redeliveryDelay, DAY);
        redeliveryDelayFirst = inRange("redelivery.delay.first", builder.redeliveryDelayFirst, Duration.ZERO, DAY);
        deduplicateByMessageId = builder.deduplicateByMessageId;
        textAsData = checkedPatterns("text.as.data", builder.textAsData);
        autoCreate = builder.autoCreate;
        loginCheckInterval = inRange("login.check.interval", builder.loginCheckInterval, Duration.ZERO, DAY);
        if (host.isBlank()) {
            throw invalid("host", host, "a host name or address");
        }
        if (tlsCertificate == null && (tlsKey != null || tlsTrusted != null)) {
            throw new ConfigurationException((tlsKey != null ? "tls.key" : "tls.trusted")
                    + " has no effect without tls.certificate: set it to the server's certificate file");
        }
        if (port != OFF && tlsCertificate == null && !insecure && isBeyondLoopback(host)) {
            throw new ConfigurationException("host = " + Printable.value(host)
                    + " would expose passwords and messages beyond loopback: set tls.certificate, or insecure = true"
                    + " on a trusted network");
        }
        if (builder.authenticator == null && port != OFF) {
            throw new ConfigurationException(
                    "The AMQP server has no authenticator, and every connection must log in: call authenticator()");
        }
        authenticator = builder.authenticator != null ? builder.authenticator : (user, password) -> Set.of();
        grants = builder.grants.validated();
        policies = List.copyOf(builder.policies);
    }

    private static long inRange(String key, long value, long min, long max) {
        if (value < min || value > max) {
            throw invalid(key, value, min + " to " + max);
        }
        return value;
    }

    private static Duration inRange(String key, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw invalid(key, Printable.duration(value), Printable.duration(min) + " to " + Printable.duration(max));
        }
        return value;
    }

    /** Refuses the syntax of other brokers, which would silently match nothing. */
    static List<String> checkedPatterns(String key, List<String> patterns) {
        for (String pattern : patterns) {
            if (pattern.matches("(queue|topic):.*|(.*\\.)?[>#]")) {
                throw new ConfigurationException(key + " = " + Printable.value(pattern)
                        + " is not allowed: a pattern applies to queues and topics alike, and its only wildcard is *");
            }
        }
        return patterns;
    }

    private static SettingException invalid(String key, Object value, String allowed) {
        return new SettingException(
                "", key, "= " + Printable.value(value) + " is not allowed; allowed: " + allowed, null);
    }

    /** A name that cannot be resolved now is checked when the server opens its port. */
    private static boolean isBeyondLoopback(String host) {
        try {
            return !InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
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
     * Returns the addresses for which a role has a permission.
     *
     * @param role the role; its case is ignored, but the permissions of {@code admin} and {@code manager} go only to these spellings
     * @return patterns in which {@code *} stands for any text
     */
    public List<String> patterns(String role, Permission permission) {
        return grants.patterns(role, permission);
    }

    /**
     * Returns how often the logins of open connections are checked again. Zero turns the checks off. The key is {@code login.check.interval}.
     *
     * @since 1.6
     */
    public Duration loginCheckInterval() {
        return loginCheckInterval;
    }

    /** Returns the name or address on which the server listens. Beyond loopback, it requires TLS or {@code insecure}. The key is {@code host}. */
    public String host() {
        return host;
    }

    /**
     * Returns the TCP port: 0 selects a free one, and {@link AmqpConfig#OFF} leaves only the loopback port of
     * {@link LocalLogin}s. The key is {@code port}.
     */
    public int port() {
        return port;
    }

    /** Returns whether passwords and messages may travel unencrypted beyond loopback. The key is {@code insecure}. */
    public boolean insecure() {
        return insecure;
    }

    /** Returns the PEM or PKCS12 file with the server's certificate and intermediates, which enables TLS. The key is {@code tls.certificate}. */
    public Optional<Path> tlsCertificate() {
        return Optional.ofNullable(tlsCertificate);
    }

    /** Returns the file with the private key, if the certificate's file does not contain it. The key is {@code tls.key}. */
    public Optional<Path> tlsKey() {
        return Optional.ofNullable(tlsKey);
    }

    /**
     * Returns the file of trusted authorities. If it is set, clients of the configured port need a certificate from one
     * of them, in addition to their password. The key is {@code tls.trusted}.
     */
    public Optional<Path> tlsTrusted() {
        return Optional.ofNullable(tlsTrusted);
    }

    /** Returns the file whose first line is the PKCS12 password. The key is {@code tls.password.file}. */
    public Optional<Path> tlsPasswordFile() {
        return Optional.ofNullable(tlsPasswordFile);
    }

    /** Returns the allowed TLS versions; none means the JDK's defaults. The key is {@code tls.protocols}. */
    public List<String> tlsProtocols() {
        return tlsProtocols;
    }

    /** Returns the allowed cipher suites; none means the JDK's defaults. The key is {@code tls.ciphers}. */
    public List<String> tlsCiphers() {
        return tlsCiphers;
    }

    /** Returns the size of the largest frame, in bytes. The key is {@code frame.size.max}. */
    public int frameSizeMax() {
        return frameSizeMax;
    }

    /** Returns the size of the largest encoded message that a client may send, in bytes. The key is {@code message.size.max}. */
    public int messageSizeMax() {
        return messageSizeMax;
    }

    /** An eighth of a large heap, and a quarter of a small one, but never less than the range of the setting allows. */
    static long defaultBuffer(long heapBytes, int messageSizeMax) {
        long share = Math.max(Math.min(64 << 20, heapBytes / 4), Math.min(256 << 20, heapBytes / 8));
        return Math.max(share, 4L * messageSizeMax);
    }

    /** Returns the limit on the bytes of the messages that all connections together keep in memory. The key is {@code buffer.max}. */
    public long bufferMax() {
        return bufferMax;
    }

    /** Returns the limit on connections, excluding those that use a {@link LocalLogin}. The key is {@code connections.max}. */
    public int connectionsMax() {
        return connectionsMax;
    }

    /** Returns the limit on connections that have not logged in yet, for each port. The key is {@code handshakes.max}. */
    public int handshakesMax() {
        return handshakesMax;
    }

    /** Returns the limit on the sessions of a connection. The key is {@code sessions.max}. */
    public int sessionsMax() {
        return sessionsMax;
    }

    /** Returns the limit on the links of a connection. The key is {@code links.max}. */
    public int linksMax() {
        return linksMax;
    }

    /** Returns the limit on the open transactions of a connection. The key is {@code transactions.max}. */
    public int transactionsMax() {
        return transactionsMax;
    }

    /** Returns the limit on the temporary destinations and non-durable subscriptions of a connection. The key is {@code temporary.max}. */
    public int temporaryMax() {
        return temporaryMax;
    }

    /**
     * Returns the limit on the bytes of the messages that a non-durable subscription holds. Beyond it, the oldest are dropped.
     * The key is {@code subscriber.backlog.max}.
     *
     * @since 1.6
     */
    public long subscriberBacklogMax() {
        return subscriberBacklogMax;
    }

    /** Returns the limit on the characters of a subscription's selector. The key is {@code selector.length.max}. */
    public int selectorLengthMax() {
        return selectorLengthMax;
    }

    /** Returns the time in which a client must finish TLS, log in and open its connection. The key is {@code handshake.timeout}. */
    public Duration handshakeTimeout() {
        return handshakeTimeout;
    }

    /** Returns the time after which the server ends a silent connection. The key is {@code idle.timeout}. */
    public Duration idleTimeout() {
        return idleTimeout;
    }

    /**
     * Returns how long the node may be stopped or without a quorum before the server closes and refuses connections, so
     * that clients fail over. With 0 they wait, as those that use a {@link LocalLogin} always do. The key is {@code outage.timeout}.
     */
    public Duration outageTimeout() {
        return outageTimeout;
    }

    /** Returns the time after its first message at which an open transaction is rolled back. The key is {@code transaction.timeout}. */
    public Duration transactionTimeout() {
        return transactionTimeout;
    }

    /**
     * Returns the lease that the server renews for the messages that a client holds. If the server's process dies, they
     * return to their queues after this time, or after 10 s if that is shorter. The key is {@code lease}.
     */
    public Duration lease() {
        return lease;
    }

    /**
     * Returns the delay after the second failed delivery of a message, which doubles with each further one.
     * The key is {@code redelivery.delay}.
     */
    public Duration redeliveryDelay() {
        return redeliveryDelay;
    }

    /** Returns the longest delay after a failed delivery. The key is {@code redelivery.delay.max}. */
    public Duration redeliveryDelayMax() {
        return redeliveryDelayMax;
    }

    /**
     * Returns the delay after the first failed delivery of a message. The key is {@code redelivery.delay.first}.
     *
     * @since 1.9
     */
    public Duration redeliveryDelayFirst() {
        return redeliveryDelayFirst;
    }

    /**
     * Returns whether a message without a deduplication property is deduplicated by its message ID. The key is {@code deduplicate.by.message.id}.
     */
    public boolean deduplicateByMessageId() {
        return deduplicateByMessageId;
    }

    /**
     * Returns the addresses from which clients other than JMS receive text and JSON as a data section with a content type,
     * instead of as an AMQP string. The key is {@code text.as.data}.
     *
     * @return patterns in which {@code *} stands for any text
     * @since 1.11
     */
    public List<String> textAsData() {
        return textAsData;
    }

    /** Returns whether clients with the permission create queues and topics by using them. The key is {@code auto.create}. */
    public boolean autoCreate() {
        return autoCreate;
    }

    /** A builder for {@link AmqpConfig}. It is not thread-safe. */
    public static final class Builder {
        private final Grants grants = new Grants();
        private final List<Map<String, String>> policies = new ArrayList<>();
        private Policies checked = Policies.NONE;
        private @Nullable Authenticator authenticator;
        private String host = "127.0.0.1";
        private int port = DEFAULT_PORT;
        private boolean insecure;
        private @Nullable Path tlsCertificate;
        private @Nullable Path tlsKey;
        private @Nullable Path tlsTrusted;
        private @Nullable Path tlsPasswordFile;
        private List<String> tlsProtocols = List.of();
        private List<String> tlsCiphers = List.of();
        private long frameSizeMax = 64 << 10;
        private long messageSizeMax = 8 << 20;
        private @Nullable Long bufferMax;
        private int connectionsMax = 4_096;
        private int handshakesMax = 256;
        private int sessionsMax = 1_024;
        private int linksMax = 2_048;
        private int transactionsMax = 1_024;
        private int temporaryMax = 500;
        private long subscriberBacklogMax = 1L << 30;
        private int selectorLengthMax = 2_048;
        private Duration handshakeTimeout = Duration.ofSeconds(10);
        private Duration idleTimeout = Duration.ofSeconds(30);
        private Duration outageTimeout = Duration.ofSeconds(30);
        private Duration transactionTimeout = Duration.ofMinutes(5);
        private Duration lease = Duration.ofSeconds(10);
        private Duration redeliveryDelay = Duration.ofMillis(100);
        private Duration redeliveryDelayMax = Duration.ofSeconds(30);
        private Duration redeliveryDelayFirst = Duration.ZERO;
        private boolean deduplicateByMessageId;
        private List<String> textAsData = List.of();
        private boolean autoCreate = true;
        private Duration loginCheckInterval = Duration.ofSeconds(10);

        private Builder() {}

        /** Sets the authenticator that checks logins. It is required unless the port is {@link AmqpConfig#OFF}. */
        public Builder authenticator(Authenticator value) {
            authenticator = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets the addresses for which a role has a permission, in place of the previous ones.
         *
         * @param role the role, in any case
         * @param patterns addresses in which {@code *} stands for any text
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

        /**
         * Sets {@code login.check.interval}; see {@link AmqpConfig#loginCheckInterval()}.
         *
         * @since 1.6
         */
        public Builder loginCheckInterval(Duration value) {
            loginCheckInterval = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code host}; see {@link AmqpConfig#host()}. */
        public Builder host(String value) {
            host = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code port}; see {@link AmqpConfig#port()}. */
        public Builder port(int value) {
            port = value;
            return this;
        }

        /** Sets {@code insecure}; see {@link AmqpConfig#insecure()}. */
        public Builder insecure(boolean value) {
            insecure = value;
            return this;
        }

        /** Sets {@code tls.certificate}; see {@link AmqpConfig#tlsCertificate()}. */
        public Builder tlsCertificate(Path value) {
            tlsCertificate = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code tls.key}; see {@link AmqpConfig#tlsKey()}. */
        public Builder tlsKey(Path value) {
            tlsKey = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code tls.trusted}; see {@link AmqpConfig#tlsTrusted()}. */
        public Builder tlsTrusted(Path value) {
            tlsTrusted = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code tls.password.file}; see {@link AmqpConfig#tlsPasswordFile()}. */
        public Builder tlsPasswordFile(Path value) {
            tlsPasswordFile = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code tls.protocols}; see {@link AmqpConfig#tlsProtocols()}. */
        public Builder tlsProtocols(String... value) {
            tlsProtocols = List.of(value);
            return this;
        }

        /** Sets {@code tls.ciphers}; see {@link AmqpConfig#tlsCiphers()}. */
        public Builder tlsCiphers(String... value) {
            tlsCiphers = List.of(value);
            return this;
        }

        /** Sets {@code frame.size.max}; see {@link AmqpConfig#frameSizeMax()}. */
        public Builder frameSizeMax(long value) {
            frameSizeMax = value;
            return this;
        }

        /** Sets {@code message.size.max}; see {@link AmqpConfig#messageSizeMax()}. */
        public Builder messageSizeMax(long value) {
            messageSizeMax = value;
            return this;
        }

        /** Sets {@code buffer.max}; see {@link AmqpConfig#bufferMax()}. */
        public Builder bufferMax(long value) {
            bufferMax = value;
            return this;
        }

        /** Sets {@code connections.max}; see {@link AmqpConfig#connectionsMax()}. */
        public Builder connectionsMax(int value) {
            connectionsMax = value;
            return this;
        }

        /** Sets {@code handshakes.max}; see {@link AmqpConfig#handshakesMax()}. */
        public Builder handshakesMax(int value) {
            handshakesMax = value;
            return this;
        }

        /** Sets {@code sessions.max}; see {@link AmqpConfig#sessionsMax()}. */
        public Builder sessionsMax(int value) {
            sessionsMax = value;
            return this;
        }

        /** Sets {@code links.max}; see {@link AmqpConfig#linksMax()}. */
        public Builder linksMax(int value) {
            linksMax = value;
            return this;
        }

        /** Sets {@code transactions.max}; see {@link AmqpConfig#transactionsMax()}. */
        public Builder transactionsMax(int value) {
            transactionsMax = value;
            return this;
        }

        /** Sets {@code temporary.max}; see {@link AmqpConfig#temporaryMax()}. */
        public Builder temporaryMax(int value) {
            temporaryMax = value;
            return this;
        }

        /**
         * Sets {@code subscriber.backlog.max}; see {@link AmqpConfig#subscriberBacklogMax()}.
         *
         * @since 1.6
         */
        public Builder subscriberBacklogMax(long value) {
            subscriberBacklogMax = value;
            return this;
        }

        /** Sets {@code selector.length.max}; see {@link AmqpConfig#selectorLengthMax()}. */
        public Builder selectorLengthMax(int value) {
            selectorLengthMax = value;
            return this;
        }

        /** Sets {@code handshake.timeout}; see {@link AmqpConfig#handshakeTimeout()}. */
        public Builder handshakeTimeout(Duration value) {
            handshakeTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code idle.timeout}; see {@link AmqpConfig#idleTimeout()}. */
        public Builder idleTimeout(Duration value) {
            idleTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code outage.timeout}; see {@link AmqpConfig#outageTimeout()}. */
        public Builder outageTimeout(Duration value) {
            outageTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code transaction.timeout}; see {@link AmqpConfig#transactionTimeout()}. */
        public Builder transactionTimeout(Duration value) {
            transactionTimeout = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code lease}; see {@link AmqpConfig#lease()}. */
        public Builder lease(Duration value) {
            lease = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code redelivery.delay}; see {@link AmqpConfig#redeliveryDelay()}. */
        public Builder redeliveryDelay(Duration value) {
            redeliveryDelay = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code redelivery.delay.max}; see {@link AmqpConfig#redeliveryDelayMax()}. */
        public Builder redeliveryDelayMax(Duration value) {
            redeliveryDelayMax = Objects.requireNonNull(value);
            return this;
        }

        /**
         * Sets {@code redelivery.delay.first}; see {@link AmqpConfig#redeliveryDelayFirst()}.
         *
         * @since 1.9
         */
        public Builder redeliveryDelayFirst(Duration value) {
            redeliveryDelayFirst = Objects.requireNonNull(value);
            return this;
        }

        /** Sets {@code deduplicate.by.message.id}; see {@link AmqpConfig#deduplicateByMessageId()}. */
        public Builder deduplicateByMessageId(boolean value) {
            deduplicateByMessageId = value;
            return this;
        }

        /**
         * Sets {@code text.as.data}; see {@link AmqpConfig#textAsData()}.
         *
         * @since 1.11
         */
        public Builder textAsData(String... patterns) {
            textAsData = List.of(patterns);
            return this;
        }

        /** Sets {@code auto.create}; see {@link AmqpConfig#autoCreate()}. */
        public Builder autoCreate(boolean value) {
            autoCreate = value;
            return this;
        }

        /**
         * Sets values by the keys and in the syntax of {@code io.ngrid.amqp.cfg}. An empty value changes nothing,
         * except that an empty permission grants nothing. Unlike in the file, {@code admin} and {@code manager} keep the default
         * permissions for which there is no key.
         *
         * @throws ConfigurationException if a key is unknown or a value is malformed
         */
        public Builder settings(Map<String, String> settings) {
            AmqpSettings.read(settings, this, grants);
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
