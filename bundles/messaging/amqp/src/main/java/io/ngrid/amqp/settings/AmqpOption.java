package io.ngrid.amqp.settings;

import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A setting of the AMQP server. Its parser enforces its range.
 *
 * @param configKey stores the parsed value under the option's key, and documents the default and the range
 */
public record AmqpOption<T>(T defaultValue, ConfigKey<Map<String, Object>> configKey) {
    static <T> AmqpOption<T> of(String key, Value<T> parser, String defaultText, String range) {
        return new AmqpOption<>(
                parser.reader().apply(defaultText),
                storing(key, parser).byDefault(defaultText).within(range));
    }

    /** Declares an option whose default has no text. */
    static <T> AmqpOption<Optional<T>> optional(String key, Value<T> parser, String range) {
        return new AmqpOption<>(
                Optional.empty(), storing(key, parser.map(Optional::of)).within(range));
    }

    static AmqpOption<Optional<Path>> file(String key) {
        return optional(key, Value.PATH, "file");
    }

    static AmqpOption<Boolean> flag(String key, boolean defaultValue) {
        return new AmqpOption<>(defaultValue, storing(key, Value.FLAG).byDefault(defaultValue));
    }

    static AmqpOption<Integer> number(String key, int defaultValue, int min, int max) {
        return of(key, Value.number(min, max).map(Math::toIntExact), String.valueOf(defaultValue), min + " to " + max);
    }

    static AmqpOption<Long> size(String key, String defaultText, String min, String max) {
        return of(key, sizes(min, max), defaultText, min + " to " + max);
    }

    static AmqpOption<Integer> intSize(String key, String defaultText, String min, String max) {
        return of(key, sizes(min, max).map(Math::toIntExact), defaultText, min + " to " + max);
    }

    static AmqpOption<Duration> duration(String key, String defaultText, String min, String max) {
        return of(key, Value.duration(min, max), defaultText, "`" + min + "` to `" + max + "`");
    }

    static Value<Long> sizes(String min, String max) {
        Value<Long> any = Value.size(0, Long.MAX_VALUE);
        return Value.size(any.reader().apply(min), any.reader().apply(max));
    }

    private static ConfigKey<Map<String, Object>> storing(String key, Value<?> parser) {
        return ConfigKey.of(key, parser, (values, value) -> values.put(key, value));
    }

    /** Returns the key in {@code io.ngrid.amqp.cfg}. */
    public String key() {
        return configKey.name();
    }

    /** Returns the option's value among those that {@link #configKey} has stored, or else the default. */
    @SuppressWarnings("unchecked") // each key has one option, and therefore one type
    public T in(Map<String, Object> values) {
        return (T) values.getOrDefault(key(), defaultValue);
    }

    /** Returns the option's entry for {@link AmqpSettings#SECTIONS}. */
    ConfigKey<Map<String, Object>> described(String meaning) {
        return configKey.described(meaning);
    }
}
