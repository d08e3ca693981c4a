package io.ngrid.spring;

import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.SingletonSettings;
import io.ngrid.spring.keys.AmqpKeys;
import io.ngrid.spring.keys.ClientKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A kind of properties. It has the keys of the corresponding file or service in Karaf, if there is one. */
enum Group {
    NODE(Stream.concat(NodeSettings.keys().map(ConfigKey::name), Stream.of(Group.TEST_NODE, Group.ENABLED))),
    CLIENT(ClientKeys.ALL.stream().map(ConfigKey::name)),
    AMQP(AmqpKeys.SERVER.stream().map(ConfigKey::name)),
    AMQP_ROLE(AmqpKeys.ROLE.stream().map(ConfigKey::name)),
    AMQP_USER(AmqpKeys.USER.stream().map(ConfigKey::name)),
    TOPIC(keys(Settings.TOPIC)),
    QUEUE(keys(Settings.QUEUE)),
    MAP(keys(Settings.MAP)),
    SCHEDULE(ScheduleFile.KEYS.stream().map(ConfigKey::name)),
    WORKER(Stream.concat(ListenerSettings.keys().stream().map(ConfigKey::name), Stream.of(Group.ENABLED))),
    SINGLETON(Stream.concat(SingletonSettings.KEYS.stream().map(ConfigKey::name), Stream.of(Group.ENABLED)));

    static final String TEST_NODE = "test-node";
    static final String ENABLED = "enabled";

    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]");

    // The list is unmodifiable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> keys;

    Group(Stream<String> keys) {
        this.keys = keys.toList();
    }

    private static Stream<String> keys(SettingsTable<?> table) {
        return Stream.concat(Stream.of("name"), table.all().stream().map(Setting::key));
    }

    /** Returns the group with the longest word that begins a property without its prefix. */
    static Optional<Group> of(String path) {
        return Stream.of(values())
                .filter(group -> group != NODE && path.matches("(?is)" + Pattern.quote(group.word()) + "([.\\[].*)?"))
                .max(Comparator.comparingInt(group -> group.word().length()));
    }

    List<String> keys() {
        return keys;
    }

    /** Whether it has any number of sections, whose labels follow its word. The other groups have exactly one. */
    boolean isLabelled() {
        return this != NODE && this != CLIENT && this != AMQP;
    }

    boolean isDurable() {
        return this == TOPIC || this == QUEUE || this == MAP;
    }

    /** The word that follows {@code ngrid.} in the properties of all groups but the node's. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** Returns the key of the table that the end of a property stands for. */
    Optional<String> key(String written) {
        return keys.stream()
                .filter(key -> relaxed(suffix(key)).equals(relaxed(written)))
                .findFirst();
    }

    /** Returns the end of the property for a key of the table. Service properties have a prefix that it does not repeat. */
    static String suffix(String key) {
        return key.equals(SingletonSettings.NAME) ? "name" : key.replaceFirst("^ngrid\\.", "");
    }

    /** Describes the properties that could replace an unknown one. */
    static String hint(String path) {
        return "allowed: " + of(path).orElse(NODE).forms();
    }

    private String forms() {
        return switch (this) {
            case NODE ->
                "ngrid.KEY with the keys " + allowed() + ", ngrid.client.KEY, ngrid.amqp.KEY, and ngrid.GROUP.NAME.KEY"
                        + " with the groups queue, topic, map, schedule, worker and singleton";
            case CLIENT -> "ngrid.client.KEY with the keys " + allowed();
            case AMQP ->
                "ngrid.amqp.user.NAME.KEY, ngrid.amqp.role.NAME.PERMISSION, and ngrid.amqp.KEY with the keys "
                        + allowed();
            default ->
                "ngrid.%1$s.NAME.KEY, or ngrid.%1$s[NAME].KEY for a name with a dot, with the keys %2$s"
                        .formatted(word(), allowed());
        };
    }

    String allowed() {
        return String.join(", ", keys.stream().map(Group::suffix).toList());
    }

    /** As elsewhere in Spring Boot, neither the letter case nor the separators of words matter. */
    static String relaxed(String text) {
        return SEPARATOR.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
