package io.ngrid.spi.settings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One key of the configuration file of a node or an AMQP server: how it is read, and how it is documented. The command
 * {@code itests/bin/generate} writes the shipped files, the metatypes and the manual's tables from these declarations.
 *
 * @param reader passes the value in a file to the builder, unless the value is missing or empty
 * @param defaultValue the text that has the same effect as a missing key
 * @param shippedValue the text in the file of a new installation
 * @param range the allowed values, in Markdown
 * @param choices all allowed values, if they can be listed
 * @param meaning whole sentences in Markdown, with links relative to docs/reference/configuration.md
 * @param <B> the builder of the configuration
 */
public record ConfigKey<B>(
        String name,
        BiConsumer<ConfigFile, B> reader,
        String defaultValue,
        String shippedValue,
        String range,
        List<String> choices,
        String meaning) {
    /** The keys of one table in the manual. */
    public record Section<B>(String title, List<ConfigKey<B>> keys) {
        @SafeVarargs
        public Section(String title, ConfigKey<B>... keys) {
            this(title, List.of(keys));
        }
    }

    /** Declares a key whose range is that of its parser. */
    public static <B, T> ConfigKey<B> of(String name, Value<T> parser, BiConsumer<B, T> setter) {
        return reading(name, parser, file -> file.read(name, parser), setter);
    }

    /** Declares a key that is read with {@link ConfigFile#readFields}. */
    public static <B, T> ConfigKey<B> ofFields(String name, Value<T> parser, BiConsumer<B, T> setter) {
        return reading(name, parser, file -> file.readFields(name, parser), setter);
    }

    /** Declares a key that needs more than a parser, and that other code therefore reads. */
    public static <B> ConfigKey<B> readSeparately(String name) {
        return new ConfigKey<>(name, (file, builder) -> {}, "", "", "", List.of(), "");
    }

    private static <B, T> ConfigKey<B> reading(
            String name, Value<T> parser, Function<ConfigFile, @Nullable T> read, BiConsumer<B, T> setter) {
        BiConsumer<ConfigFile, B> reader = (file, builder) ->
                Optional.ofNullable(read.apply(file)).ifPresent(value -> setter.accept(builder, value));
        return new ConfigKey<>(name, reader, "", "", parser.allowed(), List.of(), "");
    }

    /** Documents the default, which the builder owns. An enum constant or a boolean also determines the choices. */
    public ConfigKey<B> byDefault(Object value) {
        String text = Duration.ZERO.equals(value) ? "0" : Setting.standardFormat(value);
        return new ConfigKey<>(name, reader, text, text, range, choicesOf(value), meaning);
    }

    private static List<String> choicesOf(Object value) {
        if (value instanceof Enum<?> constant) {
            Enum<?>[] all = constant.getDeclaringClass().getEnumConstants();
            return Stream.of(all).map(Value::word).toList();
        }
        return value instanceof Boolean ? List.of("true", "false") : List.of();
    }

    /** Gives new installations a value other than the default. */
    public ConfigKey<B> shippedAs(String text) {
        return new ConfigKey<>(name, reader, defaultValue, text, range, choices, meaning);
    }

    /** Replaces the parser's description of the range, for example because the builder restricts it further. */
    public ConfigKey<B> within(String text) {
        return new ConfigKey<>(name, reader, defaultValue, shippedValue, text, choices, meaning);
    }

    /** Sets the {@link #meaning}. */
    public ConfigKey<B> described(String text) {
        return new ConfigKey<>(name, reader, defaultValue, shippedValue, range, choices, text);
    }
}
