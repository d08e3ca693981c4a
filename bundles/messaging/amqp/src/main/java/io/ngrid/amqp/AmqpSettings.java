package io.ngrid.amqp;

import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys of {@code io.ngrid.amqp.cfg} into a builder. {@link AmqpConfig} checks the ranges. */
final class AmqpSettings {
    private static final String STRICT = "strict.access";
    private static final Pattern ROLE_KEY =
            Pattern.compile("role\\.(.+)\\.(send|consume|create)", Pattern.CASE_INSENSITIVE);
    private static final Value<Integer> NUMBER = new Value<>("a whole number of up to 9 digits", Integer::valueOf);
    private static final Value<Long> SIZE = Value.size(0, Long.MAX_VALUE);
    private static final Value<String[]> JDK_NAMES = Value.JDK_NAMES.map(names -> names.toArray(String[]::new));
    private static final Value<Integer> PORT =
            Value.wordOr("off", AmqpConfig.OFF, Value.number(0, 65_535).map(Math::toIntExact));
    private static final Value<List<String>> PATTERNS =
            Value.wordOr("none", List.of(), Value.list("patterns, separated by commas", ",;"));

    private final ConfigFile file;

    private AmqpSettings(ConfigFile file) {
        this.file = file;
    }

    /** The settings may include the properties that Karaf adds, which lead to the file and its unset variables. */
    static void read(Map<String, String> settings, AmqpConfig.Builder config, Grants grants) {
        Map<String, String> stripped = new HashMap<>();
        settings.forEach((key, value) -> stripped.put(key.strip(), value));
        AmqpSettings reader = new AmqpSettings(new ConfigFile(stripped));
        reader.readFixedKeys(config);
        reader.file.otherKeys().forEach(key -> reader.readRole(key, grants));
    }

    private void readFixedKeys(AmqpConfig.Builder config) {
        set("host", Value.text("a host name or address"), config::host);
        set("port", PORT, config::port);
        set("insecure", Value.FLAG, config::insecure);
        setPath("tls.certificate", config::tlsCertificate);
        setPath("tls.key", config::tlsKey);
        setPath("tls.trusted", config::tlsTrusted);
        setPath("tls.password.file", config::tlsPasswordFile);
        set("tls.protocols", JDK_NAMES, config::tlsProtocols);
        set("tls.ciphers", JDK_NAMES, config::tlsCiphers);
        set("frame.size.max", SIZE, config::frameSizeMax);
        set("message.size.max", SIZE, config::messageSizeMax);
        set("buffer.max", SIZE, config::bufferMax);
        set("connections.max", NUMBER, config::connectionsMax);
        set("handshakes.max", NUMBER, config::handshakesMax);
        set("sessions.max", NUMBER, config::sessionsMax);
        set("links.max", NUMBER, config::linksMax);
        set("transactions.max", NUMBER, config::transactionsMax);
        set("temporary.max", NUMBER, config::temporaryMax);
        set("subscriber.backlog.max", SIZE, config::subscriberBacklogMax);
        set("selector.length.max", NUMBER, config::selectorLengthMax);
        set("handshake.timeout", Value.DURATION, config::handshakeTimeout);
        set("idle.timeout", Value.DURATION, config::idleTimeout);
        set("outage.timeout", Value.DURATION, config::outageTimeout);
        set("transaction.timeout", Value.DURATION, config::transactionTimeout);
        set("lease", Value.DURATION, config::lease);
        set("redelivery.delay", Value.DURATION, config::redeliveryDelay);
        set("redelivery.delay.max", Value.DURATION, config::redeliveryDelayMax);
        set("redelivery.delay.first", Value.DURATION, config::redeliveryDelayFirst);
        set("login.check.interval", Value.DURATION, config::loginCheckInterval);
        set("deduplicate.by.message.id", Value.FLAG, config::deduplicateByMessageId);
        set("auto.create", Value.FLAG, config::autoCreate);
        if (file.has(STRICT)) {
            // The default is the less safe value, so a variable that was left empty must not select it.
            config.strictAccess(Optional.ofNullable(file.readWithoutComment(STRICT, Value.FLAG))
                    .orElseThrow(() -> file.error(STRICT, "is empty; set it to true or false", null)));
        }
    }

    private void readRole(String key, Grants grants) {
        Matcher role = ROLE_KEY.matcher(key);
        if (!role.matches()) {
            // Without the value, which may be a password.
            throw file.error(key, "is not a setting of the AMQP server: correct its spelling, or remove it", null);
        }
        Permission permission = Permission.valueOf(role.group(2).toUpperCase(Locale.ROOT));
        List<String> patterns = file.readWithoutComment(key, PATTERNS);
        if (patterns == null) {
            grants.putEmpty(role.group(1), permission);
        } else {
            grants.put(role.group(1), permission, patterns);
        }
    }

    private <T> void set(String key, Value<T> kind, Consumer<T> setting) {
        Optional.ofNullable(file.readWithoutComment(key, kind)).ifPresent(setting);
    }

    private void setPath(String key, Consumer<Path> setting) {
        Optional.ofNullable(file.read(key, Value.PATH)).ifPresent(setting);
    }
}
