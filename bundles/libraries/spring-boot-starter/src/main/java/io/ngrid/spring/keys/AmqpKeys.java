package io.ngrid.spring.keys;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.Value;
import java.util.List;
import java.util.stream.Stream;

/** Declares the properties {@code ngrid.amqp.*}. After a change, run {@code itests/bin/generate}. */
public final class AmqpKeys {
    public static final String ROLES = "roles";

    /** The keys of Karaf's file. Users replace its realm, and each role has its own section. */
    public static final List<ConfigKey<?>> SERVER = AmqpSettings.SECTIONS.stream()
            .<ConfigKey<?>>flatMap(section -> section.keys().stream())
            .filter(key -> !key.name().matches("realm|role\\..*"))
            .toList();

    public static final List<ConfigKey<?>> ROLE = Stream.of(Permission.values())
            .map(Value::word)
            .<ConfigKey<?>>map(word -> ConfigKey.readSeparately(word)
                    .described("The names for which the role has the permission " + word
                            + "; `*` matches any characters."))
            .toList();

    public static final List<ConfigKey<?>> USER = List.of(
            ConfigKey.readSeparately(ClientKeys.PASSWORD).described("The user's password."),
            ConfigKey.readSeparately(ROLES).described("The user's roles."));

    private AmqpKeys() {}
}
