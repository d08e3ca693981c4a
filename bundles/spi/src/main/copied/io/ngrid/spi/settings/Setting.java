package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One setting of a queue or map. Instances are declared in {@link Settings}, and do not change afterwards.
 *
 * @param <S> the record that holds the setting
 * @param <T> the type of its value: a string, number, boolean, duration, enum or list of strings
 */
public final class Setting<S, T> {
    /** How a requested value relates to the one that the cluster has stored. */
    public enum Role {
        /** Can change only while nothing is stored. */
        CODEC,
        /** The class list of a codec, which requests may extend. */
        CLASSES,
        /** A request that omits it asks for the default. */
        ALWAYS_SET,
        /** Unset until the first request specifies it [Q21]. */
        OPTIONAL,
        /** Optional, but only the request that creates the queue can specify it [Q13]. */
        DEAD_LETTERS
    }

    /** The value that removes a limit. */
    public static final String NONE = "none";

    private static final Pattern DOT = Pattern.compile("\\.(.)");

    private final String key;
    private final Role role;
    private final Class<?> type;
    private final Value<T> parser;
    private final Function<S, @Nullable T> getter;
    private final BiFunction<S, @Nullable T, S> setter;
    private Function<T, String> formatter = Setting::standardFormat;
    private @Nullable T defaultValue;
    private boolean removable;
    private String description = "";
    private List<String> choices = List.of();
    private String member;
    private String label;
    private boolean hasOption;
    private boolean byKey;
    private @Nullable String required;
    private @Nullable String requiredValue;
    private int level;
    private @Nullable T laterValue;
    private int laterLevel;
    private int flag;

    Setting(
            String key,
            Role role,
            Class<? super T> type,
            Value<T> parser,
            Function<S, @Nullable T> getter,
            BiFunction<S, @Nullable T, S> setter) {
        this.key = key;
        this.role = role;
        this.type = type;
        this.parser = parser;
        this.getter = getter;
        this.setter = setter;
        member = DOT.matcher(key).replaceAll(dot -> dot.group(1).toUpperCase(Locale.ROOT));
        label = key;
    }

    Setting<S, T> described(String text) {
        description = text;
        return this;
    }

    Setting<S, T> byDefault(T value) {
        defaultValue = value;
        return this;
    }

    /** Accepts {@link #NONE} for no value. */
    Setting<S, T> orNone() {
        removable = true;
        return this;
    }

    Setting<S, T> formatted(Function<T, String> format) {
        formatter = format;
        return this;
    }

    Setting<S, T> offering(String... values) {
        choices = List.of(values);
        return this;
    }

    Setting<S, T> exportedAs(String name) {
        member = name;
        return this;
    }

    Setting<S, T> labelled(String text) {
        label = text;
        return this;
    }

    Setting<S, T> withOption() {
        hasOption = true;
        return this;
    }

    /** Marks a setting that applications can set as an option, like a {@link QueueOption}. */
    Setting<S, T> byKey() {
        byKey = true;
        return this;
    }

    boolean isByKey() {
        return byKey;
    }

    /** Names another setting without which this one has no effect. */
    Setting<S, T> requiring(String otherKey) {
        required = otherKey;
        return this;
    }

    /** The same for one value of another setting. */
    Setting<S, T> requiring(String otherKey, String value) {
        requiredValue = value;
        return requiring(otherKey);
    }

    @Nullable
    String requiredValue() {
        return requiredValue;
    }

    @Nullable
    String required() {
        return required;
    }

    Setting<S, T> fromLevel(int featureLevel) {
        level = featureLevel;
        return this;
    }

    /** Names a value that is newer than the setting. */
    Setting<S, T> valueFromLevel(T value, int featureLevel) {
        laterValue = value;
        laterLevel = featureLevel;
        return this;
    }

    Setting<S, T> storedAtBit(int bit) {
        flag = 1 << bit;
        return this;
    }

    /** The key in files, JMX and HTTP. */
    public String key() {
        return key;
    }

    /** How requests affect the setting. */
    public Role role() {
        return role;
    }

    /** The class of the value. */
    public Class<?> type() {
        return type;
    }

    /** What the setting means, in full sentences. */
    public String description() {
        return description;
    }

    /** Describes the values that the parser accepts. */
    public String allowed() {
        return parser().allowed();
    }

    /** The values that a form offers, if any. Only for a codec are others valid too. */
    public List<String> choices() {
        return choices;
    }

    /** The name in an export; by default the key in camel case. */
    public String member() {
        return member;
    }

    /** The name in messages that compare stored values; by default the key. */
    public String label() {
        return label;
    }

    /** The shell option that is named after the key, or null if the shell takes it with {@code --setting}. */
    public @Nullable String option() {
        return hasOption ? "--" + key.replace('.', '-') : null;
    }

    /** The feature level from which the cluster can store a value [U1]. */
    public int level() {
        return level;
    }

    /** The feature level from which the cluster can store the value in the given settings; 0 if it is unset. */
    public int level(S settings) {
        T value = get(settings);
        return value == null ? 0 : value.equals(laterValue) ? laterLevel : level;
    }

    /** The bit that marks a value as present in the binary encoding, or 0 if it has a fixed position there. */
    public int flag() {
        return flag;
    }

    /** Returns the value, or null if it is unset. */
    public @Nullable T get(S settings) {
        return getter.apply(settings);
    }

    /** Returns the value, or the default if it is unset. */
    public @Nullable T effective(S settings) {
        T value = get(settings);
        return value == null ? defaultValue : value;
    }

    /**
     * Returns a copy of the settings with another value.
     *
     * @param value an instance of {@link #type()}, or null to unset an optional setting
     */
    @SuppressWarnings("unchecked")
    public S with(S settings, @Nullable Object value) {
        return setter.apply(settings, (T) type.cast(value));
    }

    /** The parser, which returns an empty result for {@link #NONE}. */
    Value<Optional<T>> parser() {
        return parser.with(
                parser.allowed() + (removable ? ", or " + NONE : ""),
                text -> removable && text.equalsIgnoreCase(NONE)
                        ? Optional.empty()
                        : Optional.of(parser.reader().apply(text)));
    }

    /**
     * Parses a value that does not come from a file.
     *
     * @return the value, or null for {@link #NONE}
     * @throws SettingException if the text is invalid
     */
    public @Nullable T parse(String text) {
        try {
            return parser().reader().apply(text).orElse(null);
        } catch (ConfigurationException | IllegalArgumentException e) {
            throw new SettingException("", key, ConfigFile.notAllowed(text, parser().allowed(), e), e);
        }
    }

    /** Like {@link #parse}, for a value that an operator has typed. */
    public @Nullable T parseTyped(String text) {
        if (TypingMistakes.hasAmbiguousUnit(parser, text)) {
            throw new SettingException(
                    "", key, Printable.value(text) + " is not allowed: " + TypingMistakes.UNIT, null);
        }
        return parse(text);
    }

    /** Returns the value that a file specifies, or null. */
    public @Nullable T read(ConfigFile file) {
        return file.read(key, parser(), Optional.empty()).orElse(null);
    }

    /** Returns the effective value in the syntax of the parser; empty if there is none to write. */
    public String text(S settings) {
        T value = effective(settings);
        return value != null ? formatter.apply(value) : removable ? NONE : "";
    }

    String format(T value) {
        return formatter.apply(value);
    }

    static String standardFormat(Object value) {
        if (value instanceof Duration time) {
            return Value.format(time);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Objects::toString).collect(Collectors.joining(", "));
        }
        return value instanceof Enum<?> constant ? Value.word(constant) : value.toString();
    }
}
