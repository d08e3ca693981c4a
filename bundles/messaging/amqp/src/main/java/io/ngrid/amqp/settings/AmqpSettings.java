package io.ngrid.amqp.settings;

import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ConfigKey.Section;
import io.ngrid.spi.settings.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Declares the keys of {@code io.ngrid.amqp.cfg}, with their defaults, ranges and meanings. After a change, run {@code itests/bin/generate}. */
public final class AmqpSettings {
    /** The default of {@link #PORT}. */
    public static final int DEFAULT_PORT = 5672;

    /** The value of {@link #PORT} for the word {@code off}. */
    public static final int OFF = -1;

    /** Addresses in which {@code *} stands for any text. */
    public static final Value<List<String>> PATTERNS =
            Value.wordOr("none", List.of(), Value.list("patterns, separated by commas", ",;"));

    private static final String PATTERNS_RANGE = "patterns, `none`";

    public static final AmqpOption<String> HOST =
            AmqpOption.of("host", Value.text("a host name or address"), "127.0.0.1", "local name or address");
    public static final AmqpOption<Integer> PORT = AmqpOption.of(
            "port",
            Value.wordOr("off", OFF, Value.number(0, 65_535).map(Math::toIntExact)),
            String.valueOf(DEFAULT_PORT),
            "0 to 65535, `off`");
    public static final AmqpOption<Optional<Path>> TLS_CERTIFICATE = AmqpOption.file("tls.certificate");
    public static final AmqpOption<Optional<Path>> TLS_KEY = AmqpOption.file("tls.key");
    public static final AmqpOption<Optional<Path>> TLS_TRUSTED = AmqpOption.file("tls.trusted");
    public static final AmqpOption<Optional<Path>> TLS_PASSWORD_FILE = AmqpOption.file("tls.password.file");
    public static final AmqpOption<Optional<List<String>>> TLS_PROTOCOLS =
            AmqpOption.optional("tls.protocols", Value.JDK_NAMES, "JDK names");
    public static final AmqpOption<Optional<List<String>>> TLS_CIPHERS =
            AmqpOption.optional("tls.ciphers", Value.JDK_NAMES, "JDK names");
    public static final AmqpOption<Boolean> INSECURE = AmqpOption.flag("insecure", false);

    public static final AmqpOption<Duration> LOGIN_CHECK_INTERVAL =
            AmqpOption.duration("login.check.interval", "10s", "0", "1d");
    public static final AmqpOption<Boolean> AUTO_CREATE = AmqpOption.flag("auto.create", true);

    public static final AmqpOption<Boolean> DEDUPLICATE_BY_MESSAGE_ID =
            AmqpOption.flag("deduplicate.by.message.id", false);
    public static final AmqpOption<List<String>> TEXT_AS_DATA =
            AmqpOption.of("text.as.data", PATTERNS, "none", PATTERNS_RANGE);
    public static final AmqpOption<Duration> REDELIVERY_DELAY =
            AmqpOption.duration("redelivery.delay", "100ms", "0", "1d");
    public static final AmqpOption<Duration> REDELIVERY_DELAY_MAX =
            AmqpOption.of("redelivery.delay.max", Value.duration("0", "1d"), "30s", "`redelivery.delay` to `1d`");
    public static final AmqpOption<Duration> REDELIVERY_DELAY_FIRST =
            AmqpOption.duration("redelivery.delay.first", "0", "0", "1d");
    public static final AmqpOption<Duration> LEASE = AmqpOption.duration("lease", "10s", "1s", "1h");
    public static final AmqpOption<Duration> HANDSHAKE_TIMEOUT =
            AmqpOption.duration("handshake.timeout", "10s", "100ms", "1h");
    public static final AmqpOption<Duration> IDLE_TIMEOUT = AmqpOption.duration("idle.timeout", "30s", "200ms", "1h");
    public static final AmqpOption<Duration> TRANSACTION_TIMEOUT =
            AmqpOption.duration("transaction.timeout", "5m", "100ms", "1d");
    public static final AmqpOption<Duration> OUTAGE_TIMEOUT = AmqpOption.duration("outage.timeout", "30s", "0", "1d");

    public static final AmqpOption<Integer> FRAME_SIZE_MAX = AmqpOption.intSize("frame.size.max", "64KB", "4K", "1M");
    public static final AmqpOption<Integer> MESSAGE_SIZE_MAX =
            AmqpOption.intSize("message.size.max", "8MB", "1K", "16M");
    public static final AmqpOption<Optional<Long>> BUFFER_MAX =
            AmqpOption.optional("buffer.max", AmqpOption.sizes("0", "1T"), "4 times `message.size.max` to 1T");
    public static final AmqpOption<Integer> CONNECTIONS_MAX = AmqpOption.number("connections.max", 4_096, 1, 1_000_000);
    public static final AmqpOption<Integer> HANDSHAKES_MAX = AmqpOption.number("handshakes.max", 256, 1, 1_000_000);
    public static final AmqpOption<Integer> SESSIONS_MAX = AmqpOption.number("sessions.max", 1_024, 1, 32_768);
    public static final AmqpOption<Integer> LINKS_MAX = AmqpOption.number("links.max", 2_048, 1, 65_536);
    public static final AmqpOption<Integer> TRANSACTIONS_MAX = AmqpOption.number("transactions.max", 1_024, 1, 65_536);
    public static final AmqpOption<Integer> TEMPORARY_MAX = AmqpOption.number("temporary.max", 500, 0, 65_536);
    public static final AmqpOption<Long> SUBSCRIBER_BACKLOG_MAX =
            AmqpOption.size("subscriber.backlog.max", "1GB", "64K", "1T");
    public static final AmqpOption<Integer> SELECTOR_LENGTH_MAX =
            AmqpOption.number("selector.length.max", 2_048, 1, 3_000);

    /** All keys, in the order of the manual and of the shipped file. */
    public static final List<Section<Map<String, Object>>> SECTIONS = List.of(
            new Section<>(
                    "Address and encryption",
                    HOST.described("Listen address. Beyond loopback it requires TLS or `insecure`."),
                    PORT.described("TCP port; 0 picks a free one. With `off`, the server serves only this"
                            + " container's JMS factories."),
                    TLS_CERTIFICATE.described("The server's certificate, in [PEM or PKCS12](#tls). It enables"
                            + " [TLS](../operate/tls.md#tls-for-amqp-and-jms)."),
                    TLS_KEY.described("The private key, if not in `tls.certificate`."),
                    TLS_TRUSTED.described("If set, clients also need a certificate from one of these CAs."),
                    TLS_PASSWORD_FILE.described("A file whose first line is the PKCS12 password."),
                    TLS_PROTOCOLS.described("Allowed TLS versions. Empty: the JDK's defaults."),
                    TLS_CIPHERS.described("Allowed cipher suites. Empty: the JDK's defaults."),
                    INSECURE.described("Allows unencrypted passwords and messages beyond loopback. Use it only on a"
                            + " trusted network.")),
            new Section<>(
                    "Logins and permissions",
                    ConfigKey.<Map<String, Object>>readSeparately("realm")
                            .byDefault("karaf")
                            .within("name")
                            .described("The JAAS realm that checks users. The users of the realm `karaf` are in"
                                    + " `users.properties`."),
                    LOGIN_CHECK_INTERVAL.described(
                            "How often the logins of open connections are checked again. `0` turns the"
                                    + " checks off."),
                    shippedPermission(
                            "role.admin.send",
                            "The queues and topics that an admin may send to; `*` matches any characters. Add"
                                    + " lines for your own roles, such as `role.shop.send = orders.*, invoices`."),
                    shippedPermission(
                            "role.admin.consume",
                            "The queues and topics that an admin may consume from, browse or subscribe to."),
                    shippedPermission("role.admin.create", "The queues, topics and maps that an admin may create."),
                    shippedPermission(
                            "role.admin.manage",
                            "The queues that an admin may purge or pause through `ngrid-client`, or whose elements it may"
                                    + " move, delete or cancel."),
                    shippedPermission("role.admin.read", "The maps that an admin may read through `ngrid-client`."),
                    shippedPermission(
                            "role.admin.write", "The maps that an admin may change and read through `ngrid-client`."),
                    shippedPermission("role.admin.lock", "The locks that an admin may hold through `ngrid-client`."),
                    shippedPermission("role.manager.send", "The queues and topics that a manager may send to."),
                    shippedPermission("role.manager.consume", "The queues and topics that a manager may consume from."),
                    AUTO_CREATE.described(
                            "Whether a client with the permission creates a queue or topic by using it.")),
            new Section<>(
                    "Deliveries and timeouts",
                    DEDUPLICATE_BY_MESSAGE_ID.described(
                            "Whether a message without a deduplication property is deduplicated by its"
                                    + " message ID."),
                    TEXT_AS_DATA.described(
                            "The queues and topics from which clients other than JMS receive text and JSON as a"
                                    + " [data section](../jms/data-sections.md), which Spring AMQP and Vert.x need."
                                    + " `*` matches any characters."),
                    REDELIVERY_DELAY.described(
                            "The delay after a message's second failed delivery. It doubles with each"
                                    + " further one."),
                    REDELIVERY_DELAY_MAX.described("The limit up to which `redelivery.delay` doubles."),
                    REDELIVERY_DELAY_FIRST.described(
                            "The delay after a message's first failed delivery. The other `redelivery` keys do not affect it."),
                    LEASE.described("The time until held messages return if the server's process dies. A value"
                            + " above `10s` acts as `10s`."),
                    HANDSHAKE_TIMEOUT.described("The time for TLS, the login and opening the connection."),
                    IDLE_TIMEOUT.described("The silence after which a connection is closed."),
                    TRANSACTION_TIMEOUT.described(
                            "The time after its first send at which an open transaction is rolled back."),
                    OUTAGE_TIMEOUT.described(
                            "How long the node may be unable to commit before remote clients are closed and"
                                    + " refused, so that they fail over. With `0`, they wait.")),
            new Section<>(
                    "Limits",
                    FRAME_SIZE_MAX.described("The largest frame."),
                    MESSAGE_SIZE_MAX.described("The largest encoded message."),
                    BUFFER_MAX.described(
                            "Memory for the messages of all connections. Empty: an eighth of the heap, from"
                                    + " 64M to 256M, or [less](../operate/sizing.md#small-heaps) with a heap below 256M."),
                    CONNECTIONS_MAX.described(
                            "The maximum number of connections, excluding the JMS factories' own logins."),
                    HANDSHAKES_MAX.described("The maximum number of connections that have not logged in, per port."),
                    SESSIONS_MAX.described("The maximum number of sessions of a connection."),
                    LINKS_MAX.described("The maximum number of producers and consumers of a connection."),
                    TRANSACTIONS_MAX.described("The maximum number of open transactions of a connection."),
                    TEMPORARY_MAX.described(
                            "The maximum number of temporary destinations and non-durable subscriptions of"
                                    + " a connection."),
                    SUBSCRIBER_BACKLOG_MAX.described(
                            "Size of the messages that a non-durable subscription holds. Beyond it, the"
                                    + " oldest are dropped."),
                    SELECTOR_LENGTH_MAX.described(
                            "The maximum number of characters of a subscription's selector. Other selectors"
                                    + " have [fixed limits](limits.md#amqp).")));

    private AmqpSettings() {}

    private static ConfigKey<Map<String, Object>> shippedPermission(String key, String meaning) {
        return ConfigKey.<Map<String, Object>>readSeparately(key)
                .byDefault("none")
                .shippedAs("*")
                .within(PATTERNS_RANGE)
                .described(meaning);
    }
}
