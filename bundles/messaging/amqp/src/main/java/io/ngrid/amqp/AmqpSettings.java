package io.ngrid.amqp;

import io.ngrid.amqp.AmqpConfig.Builder;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ConfigKey.Section;
import io.ngrid.spi.settings.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Declares the keys of {@code io.ngrid.amqp.cfg}, and reads them into a builder. {@link AmqpConfig} has the defaults, and checks the ranges.
 * After a change, run {@code itests/bin/generate}.
 */
final class AmqpSettings {
    private static final Pattern ROLE_KEY =
            Pattern.compile("role\\.(.+)\\.(send|consume|create)", Pattern.CASE_INSENSITIVE);
    private static final Value<Integer> NUMBER = new Value<>("a whole number of up to 9 digits", Integer::valueOf);
    private static final Value<Long> SIZE = Value.size(0, Long.MAX_VALUE);
    private static final Value<String[]> JDK_NAMES = Value.JDK_NAMES.map(names -> names.toArray(String[]::new));
    private static final Value<Integer> PORT =
            Value.wordOr("off", AmqpConfig.OFF, Value.number(0, 65_535).map(Math::toIntExact));
    private static final Value<List<String>> PATTERNS =
            Value.wordOr("none", List.of(), Value.list("patterns, separated by commas", ",;"));

    private static final AmqpConfig DEFAULTS =
            AmqpConfig.builder().authenticator((user, password) -> Set.of()).build();

    /** All keys, in the order of the manual and of the shipped file. */
    static final List<Section<Builder>> SECTIONS = List.of(
            new Section<>(
                    "Address and encryption",
                    ConfigKey.of("host", Value.text("a host name or address"), Builder::host)
                            .byDefault(DEFAULTS.host())
                            .within("local name or address")
                            .described("Listen address. Beyond loopback it requires TLS or `insecure`."),
                    ConfigKey.of("port", PORT, Builder::port)
                            .byDefault(DEFAULTS.port())
                            .within("0 to 65535, `off`")
                            .described("TCP port; 0 picks a free one. With `off`, the server serves only this"
                                    + " container's JMS factories."),
                    ConfigKey.of("tls.certificate", Value.PATH, Builder::tlsCertificate)
                            .within("file")
                            .described("The server's certificate, in [PEM or PKCS12](#tls). It enables"
                                    + " [TLS](../operate/tls.md#tls-for-amqp-and-jms)."),
                    ConfigKey.of("tls.key", Value.PATH, Builder::tlsKey)
                            .within("file")
                            .described("The private key, if not in `tls.certificate`."),
                    ConfigKey.of("tls.trusted", Value.PATH, Builder::tlsTrusted)
                            .within("file")
                            .described("If set, clients also need a certificate from one of these CAs."),
                    ConfigKey.of("tls.password.file", Value.PATH, Builder::tlsPasswordFile)
                            .within("file")
                            .described("A file whose first line is the PKCS12 password."),
                    ConfigKey.<Builder, String[]>of("tls.protocols", JDK_NAMES, Builder::tlsProtocols)
                            .within("JDK names")
                            .described("Allowed TLS versions. Empty: the JDK's defaults."),
                    ConfigKey.<Builder, String[]>of("tls.ciphers", JDK_NAMES, Builder::tlsCiphers)
                            .within("JDK names")
                            .described("Allowed cipher suites. Empty: the JDK's defaults."),
                    ConfigKey.of("insecure", Value.FLAG, Builder::insecure)
                            .byDefault(DEFAULTS.insecure())
                            .described("Allows unencrypted passwords and messages beyond loopback. Use it only on a"
                                    + " trusted network.")),
            new Section<>(
                    "Logins and permissions",
                    ConfigKey.<Builder>readSeparately("realm")
                            .byDefault("karaf")
                            .within("name")
                            .described("The JAAS realm that checks users. The users of the realm `karaf` are in"
                                    + " `users.properties`."),
                    ConfigKey.of("login.check.interval", Value.DURATION, Builder::loginCheckInterval)
                            .byDefault(DEFAULTS.loginCheckInterval())
                            .within("`0` to `1d`")
                            .described("How often the logins of open connections are checked again. `0` turns the"
                                    + " checks off."),
                    ConfigKey.<Builder>readSeparately("role.admin.send")
                            .byDefault("none")
                            .shippedAs("*")
                            .within("patterns, `none`")
                            .described(
                                    "The queues and topics that an admin may send to; `*` matches any characters. Add"
                                            + " lines for your own roles, such as `role.shop.send = orders.*, invoices`."),
                    ConfigKey.<Builder>readSeparately("role.admin.consume")
                            .byDefault("none")
                            .shippedAs("*")
                            .within("patterns, `none`")
                            .described("The queues and topics that an admin may consume from, browse or subscribe to."),
                    ConfigKey.<Builder>readSeparately("role.admin.create")
                            .byDefault("none")
                            .shippedAs("*")
                            .within("patterns, `none`")
                            .described("The queues and topics that an admin may create."),
                    ConfigKey.<Builder>readSeparately("role.manager.send")
                            .byDefault("none")
                            .shippedAs("*")
                            .within("patterns, `none`")
                            .described("The queues and topics that a manager may send to."),
                    ConfigKey.<Builder>readSeparately("role.manager.consume")
                            .byDefault("none")
                            .shippedAs("*")
                            .within("patterns, `none`")
                            .described("The queues and topics that a manager may consume from."),
                    ConfigKey.of("auto.create", Value.FLAG, Builder::autoCreate)
                            .byDefault(DEFAULTS.autoCreate())
                            .described("Whether a client with the permission creates a queue or topic by using it.")),
            new Section<>(
                    "Deliveries and timeouts",
                    ConfigKey.of("deduplicate.by.message.id", Value.FLAG, Builder::deduplicateByMessageId)
                            .byDefault(DEFAULTS.deduplicateByMessageId())
                            .described("Whether a message without a deduplication property is deduplicated by its"
                                    + " message ID."),
                    ConfigKey.<Builder, String[]>of(
                                    "text.as.data",
                                    PATTERNS.map(patterns -> patterns.toArray(String[]::new)),
                                    Builder::textAsData)
                            .byDefault("none")
                            .within("patterns, `none`")
                            .described(
                                    "The queues and topics from which clients other than JMS receive text and JSON as a"
                                            + " [data section](../jms/data-sections.md), which Spring AMQP and Vert.x need."
                                            + " `*` matches any characters."),
                    ConfigKey.of("redelivery.delay", Value.DURATION, Builder::redeliveryDelay)
                            .byDefault(DEFAULTS.redeliveryDelay())
                            .within("`0` to `1d`")
                            .described("The delay after a message's second failed delivery. It doubles with each"
                                    + " further one."),
                    ConfigKey.of("redelivery.delay.max", Value.DURATION, Builder::redeliveryDelayMax)
                            .byDefault(DEFAULTS.redeliveryDelayMax())
                            .within("`redelivery.delay` to `1d`")
                            .described("The limit up to which `redelivery.delay` doubles."),
                    ConfigKey.of("redelivery.delay.first", Value.DURATION, Builder::redeliveryDelayFirst)
                            .byDefault(DEFAULTS.redeliveryDelayFirst())
                            .within("`0` to `1d`")
                            .described(
                                    "The delay after a message's first failed delivery. The other `redelivery` keys do not affect it."),
                    ConfigKey.of("lease", Value.DURATION, Builder::lease)
                            .byDefault(DEFAULTS.lease())
                            .within("`1s` to `1h`")
                            .described("The time until held messages return if the server's process dies. A value"
                                    + " above `10s` acts as `10s`."),
                    ConfigKey.of("handshake.timeout", Value.DURATION, Builder::handshakeTimeout)
                            .byDefault(DEFAULTS.handshakeTimeout())
                            .within("`100ms` to `1h`")
                            .described("The time for TLS, the login and opening the connection."),
                    ConfigKey.of("idle.timeout", Value.DURATION, Builder::idleTimeout)
                            .byDefault(DEFAULTS.idleTimeout())
                            .within("`200ms` to `1h`")
                            .described("The silence after which a connection is closed."),
                    ConfigKey.of("transaction.timeout", Value.DURATION, Builder::transactionTimeout)
                            .byDefault(DEFAULTS.transactionTimeout())
                            .within("`100ms` to `1d`")
                            .described("The time after its first send at which an open transaction is rolled back."),
                    ConfigKey.of("outage.timeout", Value.DURATION, Builder::outageTimeout)
                            .byDefault(DEFAULTS.outageTimeout())
                            .within("`0` to `1d`")
                            .described("How long the node may be unable to commit before remote clients are closed and"
                                    + " refused, so that they fail over. With `0`, they wait.")),
            new Section<>(
                    "Limits",
                    ConfigKey.of("frame.size.max", SIZE, Builder::frameSizeMax)
                            .byDefault(Value.formatSize(DEFAULTS.frameSizeMax()))
                            .within("4K to 1M")
                            .described("The largest frame."),
                    ConfigKey.of("message.size.max", SIZE, Builder::messageSizeMax)
                            .byDefault(Value.formatSize(DEFAULTS.messageSizeMax()))
                            .within("1K to 16M")
                            .described("The largest encoded message."),
                    ConfigKey.of("buffer.max", SIZE, Builder::bufferMax)
                            .within("4 times `message.size.max` to 1T")
                            .described(
                                    "Memory for the messages of all connections. Empty: an eighth of the heap, from"
                                            + " 64M to 256M, or [less](../operate/sizing.md#small-heaps) with a heap below 256M."),
                    ConfigKey.of("connections.max", NUMBER, Builder::connectionsMax)
                            .byDefault(DEFAULTS.connectionsMax())
                            .within("1 to 1000000")
                            .described("The maximum number of connections, excluding the JMS factories' own logins."),
                    ConfigKey.of("handshakes.max", NUMBER, Builder::handshakesMax)
                            .byDefault(DEFAULTS.handshakesMax())
                            .within("1 to 1000000")
                            .described("The maximum number of connections that have not logged in, per port."),
                    ConfigKey.of("sessions.max", NUMBER, Builder::sessionsMax)
                            .byDefault(DEFAULTS.sessionsMax())
                            .within("1 to 32768")
                            .described("The maximum number of sessions of a connection."),
                    ConfigKey.of("links.max", NUMBER, Builder::linksMax)
                            .byDefault(DEFAULTS.linksMax())
                            .within("1 to 65536")
                            .described("The maximum number of producers and consumers of a connection."),
                    ConfigKey.of("transactions.max", NUMBER, Builder::transactionsMax)
                            .byDefault(DEFAULTS.transactionsMax())
                            .within("1 to 65536")
                            .described("The maximum number of open transactions of a connection."),
                    ConfigKey.of("temporary.max", NUMBER, Builder::temporaryMax)
                            .byDefault(DEFAULTS.temporaryMax())
                            .within("0 to 65536")
                            .described("The maximum number of temporary destinations and non-durable subscriptions of"
                                    + " a connection."),
                    ConfigKey.of("subscriber.backlog.max", SIZE, Builder::subscriberBacklogMax)
                            .byDefault(Value.formatSize(DEFAULTS.subscriberBacklogMax()))
                            .within("64K to 1T")
                            .described("Size of the messages that a non-durable subscription holds. Beyond it, the"
                                    + " oldest are dropped."),
                    ConfigKey.of("selector.length.max", NUMBER, Builder::selectorLengthMax)
                            .byDefault(DEFAULTS.selectorLengthMax())
                            .within("1 to 3000")
                            .described("The maximum number of characters of a subscription's selector. Other selectors"
                                    + " have [fixed limits](limits.md#amqp).")));

    private final ConfigFile file;

    private AmqpSettings(ConfigFile file) {
        this.file = file;
    }

    /** The settings may include the properties that Karaf adds, which lead to the file and its unset variables. */
    static void read(Map<String, String> settings, Builder config, Grants grants) {
        Map<String, String> stripped = new HashMap<>();
        settings.forEach((key, value) -> stripped.put(key.strip(), value));
        AmqpSettings reader = new AmqpSettings(new ConfigFile(stripped));
        reader.readFixedKeys(config);
        reader.file.otherKeys().forEach(key -> reader.readRole(key, grants));
    }

    private void readFixedKeys(Builder config) {
        SECTIONS.forEach(section -> section.keys().forEach(key -> key.reader().accept(file, config)));
        // The key has no effect, so it is in no section. The files of earlier releases have it.
        var _ = file.read("strict.access", Value.TEXT);
    }

    private void readRole(String key, Grants grants) {
        Matcher role = ROLE_KEY.matcher(key);
        if (!role.matches()) {
            // Without the value, which may be a password.
            throw file.error(key, "is not a setting of the AMQP server: correct its spelling, or remove it", null);
        }
        Permission permission = Permission.valueOf(role.group(2).toUpperCase(Locale.ROOT));
        List<String> patterns = file.read(key, PATTERNS);
        grants.put(role.group(1), permission, patterns == null ? List.of() : patterns);
    }
}
