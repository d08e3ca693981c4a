package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.Permission;
import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of {@code io.ngrid.amqp.cfg}.
 *
 * @param config the server's configuration
 * @param settings the properties without {@code realm}, which only the container has
 * @param needingRestart the values that a running server cannot change, by key
 * @param namesRealm whether the file has a value for {@code realm}
 */
record AmqpFile(
        AmqpConfig config, Map<String, String> settings, Map<String, String> needingRestart, boolean namesRealm) {
    static final String PID = "io.ngrid.amqp";
    static final String NAME = PID + ".cfg";
    static final String DEFAULT_REALM = "karaf";

    private static final String ROLE = "role.";

    /** It throws, because clients then try again, whereas a wrong password ends their failover. */
    private static final Authenticator NO_USERS = (user, password) -> {
        throw new IllegalStateException("The AMQP server is only trying its port");
    };

    /** Throws {@link io.ngrid.api.ConfigurationException} for an unknown key or an invalid value. */
    static AmqpFile parse(Map<String, ?> properties) {
        ConfigFile file = new ConfigFile(properties);
        String realm = Objects.requireNonNullElse(file.read("realm", Value.text("a JAAS realm")), DEFAULT_REALM);
        // The container's own properties stay, because they identify the file.
        Map<String, String> settings = new HashMap<>();
        properties.forEach((key, value) -> settings.put(key, ConfigFile.text(value)));
        settings.keySet().removeIf(key -> key.matches("(?i)\\W*realm")); // it may follow a byte order mark
        AmqpConfig.Builder builder =
                withoutPermissions().settings(settings).authenticator(new JaasAuthenticator(realm));
        AmqpConfig config;
        try {
            config = builder.build();
        } catch (ConfigurationException e) {
            throw new ConfigurationException(e.getMessage() + file.invisibleValue(), e);
        }

        Map<String, String> needingRestart = new HashMap<>(Map.of("realm", realm));
        for (String spelled : file.otherKeys()) {
            String key = spelled.toLowerCase(Locale.ROOT);
            String value = file.read(spelled, Value.TEXT);
            if (value != null && !key.startsWith(ROLE) && !key.matches("strict\\.access|auto\\.create")) {
                needingRestart.put(key, value);
            }
        }
        return new AmqpFile(
                config, settings, needingRestart, !file.delivered("realm").isEmpty());
    }

    /**
     * Only the lines of a file grant permissions, so that an erased or cut-off file adds none. The names are in upper case, because a line in
     * any spelling then takes precedence.
     */
    private static AmqpConfig.Builder withoutPermissions() {
        AmqpConfig.Builder builder = AmqpConfig.builder();
        for (Permission permission : Permission.values()) {
            builder.role("ADMIN", permission).role("MANAGER", permission);
        }
        return builder;
    }

    /** Returns why no client can log in, if the file gives no role a permission. */
    Optional<String> problem() {
        // The configuration has accepted the keys, so each of these ends with a permission.
        boolean grants = new ConfigFile(settings)
                .otherKeys().stream()
                        .filter(key -> key.toLowerCase(Locale.ROOT).startsWith(ROLE))
                        .anyMatch(key -> hasPermission(config, key.substring(ROLE.length(), key.lastIndexOf('.'))));
        return grants
                ? Optional.empty()
                : Optional.of("No client can log in, because etc/" + NAME + " grants no permission. Add a line for each"
                        + " permission of a role. For the role admin, these are: "
                        + Stream.of(Permission.values())
                                .map(permission -> ROLE + "admin." + Value.word(permission) + " = *")
                                .collect(Collectors.joining("; ")));
    }

    static boolean hasPermission(AmqpConfig config, String role) {
        return Stream.of(Permission.values())
                .anyMatch(permission -> !config.patterns(role, permission).isEmpty());
    }

    /** Returns the configuration with another port, on which no user can log in. */
    AmqpConfig withoutUsers(int port) {
        return AmqpConfig.builder()
                .settings(settings)
                .port(port)
                .authenticator(NO_USERS)
                .build();
    }
}
