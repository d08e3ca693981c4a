package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.TypingMistakes;
import io.ngrid.spi.settings.Value;
import io.ngrid.spring.keys.ClientKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;

/** The properties of the node, the client or the AMQP server, or of one of the things that have a name, such as a queue or a worker. */
final class Section {
    private final Group group;
    private final String label;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, @Nullable String> origins = new HashMap<>();
    private boolean toleratesMistakes = true;

    /** @param label the part of the properties between the group and the key; empty if the group has no labels */
    Section(Group group, String label) {
        this.group = group;
        this.label = label;
    }

    Group group() {
        return group;
    }

    String label() {
        return label;
    }

    /** Queues whose names differ only in their spelling are different queues. The name of a bean is relaxed. */
    boolean isSameAs(Section other) {
        return group == other.group
                && (group == Group.WORKER || group == Group.SINGLETON
                        ? Group.relaxed(label).equals(Group.relaxed(other.label))
                        : label.equals(other.label));
    }

    String property(String key) {
        return this + "." + Group.suffix(key);
    }

    boolean flag(String key, boolean byDefault) {
        return readFile(file -> file.read(key, Value.FLAG, byDefault));
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** The keys that have a value, in the order of the group. */
    List<String> keys() {
        return group.keys().stream().filter(this::has).toList();
    }

    /** Returns a value as it is written. Unlike a parser, this method removes no quotes, and puts no value into an error. */
    String required(String key) {
        String value = values.getOrDefault(key, "");
        if (value.isEmpty()) {
            throw error(key, "needs a value");
        }
        return value;
    }

    Optional<String> password() {
        return Optional.ofNullable(values.get(ClientKeys.PASSWORD)).filter(Predicate.not(String::isEmpty));
    }

    void put(String key, String value, @Nullable String origin) {
        values.put(key, value);
        origins.put(key, origin);
    }

    void refuseMistakes() {
        toleratesMistakes = false;
    }

    /** Applies a parser of Karaf's files. The label is the default of the key {@code name}. */
    <T> T readFile(Function<ConfigFile, T> parser) {
        return read(given -> {
            if (group.isLabelled()) {
                given.putIfAbsent("name", label);
            }
            return parser.apply(ConfigFile.verbatim(given, toleratesMistakes));
        });
    }

    /**
     * Applies a parser to a copy of the values, and makes its errors name the property and its origin. Only the parser knows the type of a
     * key, so a value is translated only if it is refused: {@code P1D} is both a duration and a name.
     */
    <T> T read(Function<Map<String, String>, T> parser) {
        Map<String, String> given = new HashMap<>(values);
        Map<String, String> problems = new HashMap<>();
        while (true) {
            try {
                return parser.apply(new HashMap<>(given));
            } catch (SettingException e) {
                String first = problems.putIfAbsent(e.key(), e.problem());
                boolean isIso = given.getOrDefault(e.key(), "").startsWith("PT"); // there, M can only mean minutes
                if (first != null || (TypingMistakes.isCauseOf(e) && !isIso)) {
                    throw error(e.key(), first == null ? e.problem() : first);
                }
                given.computeIfPresent(e.key(), (key, text) -> translated(text));
            }
        }
    }

    /** Writes a Boolean or duration of Spring Boot in NGrid's syntax. YAML has turned {@code off} into {@code false}. */
    private static String translated(String text) {
        if (text.matches("[+-]?\\d+")) {
            return text; // as milliseconds, a time to live that was meant in seconds would discard elements
        }
        try {
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "false" -> "off";
                case "off", "no" -> "false";
                case "on", "yes" -> "true";
                default -> DurationStyle.detectAndParse(text).toMillis() + "ms";
            };
        } catch (IllegalArgumentException | ArithmeticException e) {
            return text;
        }
    }

    ConfigurationException error(String key, String problem) {
        return new ConfigurationException(describe(key, problem));
    }

    /** Puts the origin and the name of a property before the description of its problem. */
    String describe(String key, String problem) {
        String origin = origins.get(key);
        return (origin == null ? "" : origin + ": ") + property(key) + " " + problem;
    }

    /** The common prefix of the properties. */
    @Override
    public String toString() {
        if (!group.isLabelled()) {
            return group == Group.NODE ? "ngrid" : "ngrid." + group.word();
        }
        return "ngrid." + group.word() + (label.matches("[\\w-]+") ? "." + label : "[" + label + "]");
    }
}
