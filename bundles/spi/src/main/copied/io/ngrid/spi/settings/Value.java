package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parser for one type of configuration value.
 *
 * @param allowed describes the allowed values, for error messages
 * @param reader parses a non-empty text; throws {@link IllegalArgumentException} or
 *     {@link ConfigurationException} if it is invalid
 * @param syntax selects the mistakes for which a file is refused. The reader accepts them, because it also reads stored values
 * @param <T> the parsed type
 */
public record Value<T>(String allowed, Function<String, T> reader, Syntax syntax) {
    /** What a value's text can be mistaken for. */
    public enum Syntax {
        /** Any text, which stays as it is written. */
        FREE,
        /** A text that has neither a comment nor typographic quotes. */
        STRICT,
        /** A strict text that may end in a unit of time. */
        TIME
    }

    /** Any text, as it is written. */
    public static final Value<String> TEXT = freeText("text");

    /** A whole number and a unit. */
    public static final Value<Duration> DURATION =
            new Value<>("a whole number with the unit ms, s, m, h or d, as in 100ms", Value::readDuration, Syntax.TIME);

    /** True or false. */
    public static final Value<Boolean> FLAG = oneOf("true", "false").map("true"::equals);

    /** The path of a file or directory, which need not exist. */
    public static final Value<Path> PATH = new Value<>("a path", Value::readPath);

    /** Names of TLS versions or cipher suites. */
    public static final Value<List<String>> JDK_NAMES = list("standard JDK names, separated by commas", ",;\\s");

    private static final Pattern MEASURE = Pattern.compile("(\\d{1,18})\\s*([a-z]*)");
    private static final long MAX_TIME = 1_000_000_000_000L;
    private static final String SIZE_UNITS = "kmgt";
    private static final List<String> TIME_UNITS = List.of("d", "h", "m", "s", "ms");
    private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};

    /** Creates a parser with a strict syntax. */
    public Value(String allowed, Function<String, T> reader) {
        this(allowed, reader, Syntax.STRICT);
    }

    /** Returns another parser for the same syntax. */
    public <R> Value<R> with(String otherAllowed, Function<String, R> otherReader) {
        return new Value<>(otherAllowed, otherReader, syntax);
    }

    /** Accepts a text that has no syntax, such as an element. */
    public static Value<String> freeText(String allowed) {
        return new Value<>(allowed, Function.identity(), Syntax.FREE);
    }

    /**
     * Converts the parsed value to another type.
     *
     * @param conversion the conversion; may throw as the reader does
     * @param <R> type of the result
     * @return the parser
     */
    public <R> Value<R> map(Function<? super T, ? extends R> conversion) {
        return with(allowed, text -> conversion.apply(reader.apply(text)));
    }

    /**
     * Accepts a name or another text that its user checks.
     *
     * @param allowed describes the expected text
     * @return the parser
     */
    public static Value<String> text(String allowed) {
        return new Value<>(allowed, Function.identity());
    }

    /**
     * One of several words, in any letter case.
     *
     * @param words the words, in lower case
     * @return the parser, which returns one of the given words
     */
    public static Value<String> oneOf(String... words) {
        return new Value<>(String.join(", ", words), text -> {
            String word = text.toLowerCase(Locale.ROOT).replace('_', '-');
            return require(Arrays.asList(words).contains(word), word);
        });
    }

    /**
     * One of the constants of an enum, in any letter case.
     *
     * @param type the enum
     * @param <E> type of the enum
     * @return the parser
     */
    public static <E extends Enum<E>> Value<E> oneOf(Class<E> type) {
        String[] words = Arrays.stream(type.getEnumConstants()).map(Value::word).toArray(String[]::new);
        return oneOf(words)
                .map(word -> type.getEnumConstants()[Arrays.asList(words).indexOf(word)]);
    }

    /**
     * The spelling of an enum constant in settings.
     *
     * @param constant the constant
     * @return its name in lower case, with hyphens
     */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A duration within a range. */
    public static Value<Duration> duration(String min, String max) {
        Duration least = readDuration(min);
        Duration most = readDuration(max);
        return DURATION.with("a whole number with the unit ms, s, m, h or d, from " + min + " to " + max, text -> {
            Duration time = readDuration(text);
            return require(time.compareTo(least) >= 0 && time.compareTo(most) <= 0, time);
        });
    }

    /** Writes a size in the largest unit that divides it evenly. */
    public static String formatSize(long bytes) {
        int power = Math.min(Long.numberOfTrailingZeros(bytes) / 10, SIZE_UNITS.length());
        return (bytes >> (10 * power)) + List.of("", "KB", "MB", "GB", "TB").get(power);
    }

    /** Writes whole milliseconds in the largest unit that divides them evenly. */
    static String format(Duration time) {
        int unit = 0;
        while (time.toMillis() % UNIT_MILLIS[unit] != 0) {
            unit++;
        }
        return time.toMillis() / UNIT_MILLIS[unit] + TIME_UNITS.get(unit);
    }

    /**
     * A whole number.
     *
     * @param min the minimum
     * @param max the maximum; omitted from messages if it is {@link Long#MAX_VALUE}
     * @return the parser
     */
    public static Value<Long> number(long min, long max) {
        return new Value<>("a whole number from " + range(min, max), text -> {
            long number = Long.parseLong(text);
            return require(number >= min && number <= max, number);
        });
    }

    /**
     * A size in bytes, optionally with the unit KB, MB, GB or TB (powers of 1024).
     *
     * @param min the minimum
     * @param max the maximum; omitted from messages if it is {@link Long#MAX_VALUE}
     * @return the parser
     */
    public static Value<Long> size(long min, long max) {
        return new Value<>(sizes("bytes", min, max), text -> {
            long size = readSize(text);
            return require(size >= min && size <= max, size);
        });
    }

    /**
     * A rate in bytes per second, where 0 means unlimited.
     *
     * @param min the minimum other than 0
     * @return the parser
     */
    public static Value<Long> rate(long min) {
        Value<Long> size = size(min, Long.MAX_VALUE);
        return new Value<>(
                sizes("bytes per second", min, Long.MAX_VALUE),
                text -> text.equals("0")
                        ? 0L
                        : size.reader()
                                .apply(text.replaceFirst("(?i)/\\s*+s$", "").trim()));
    }

    /**
     * Accepts either a keyword or another type of value.
     *
     * @param word the keyword, in lower case
     * @param meaning the keyword's value
     * @param other parses anything else
     * @param <T> the parsed type
     * @return the parser
     */
    public static <T> Value<T> wordOr(String word, T meaning, Value<T> other) {
        return other.with(
                word + ", or " + other.allowed(),
                text -> text.equalsIgnoreCase(word) ? meaning : other.reader().apply(text));
    }

    /**
     * A list of values.
     *
     * @param allowed describes the expected items
     * @param separators the separator characters
     * @return the parser, which skips empty items
     */
    public static Value<List<String>> list(String allowed, String separators) {
        return new Value<>(
                allowed,
                text -> Arrays.stream(text.split("[" + separators + "]", -1))
                        .map(item -> unquoted(item.trim()))
                        .filter(item -> !item.isEmpty())
                        .toList());
    }

    /** Strips quotes that enclose the whole value. A list of quoted items is left unchanged. */
    static String unquoted(String text) {
        char first = text.isEmpty() ? 0 : text.charAt(0);
        int end = text.length() - 1;
        boolean quoted = (first == '"' || first == '\'') && end > 0 && text.indexOf(first, 1) == end;
        return quoted ? text.substring(1, end).trim() : text;
    }

    private static Path readPath(String text) {
        Path path;
        try {
            path = UserPaths.of(text);
        } catch (InvalidPathException e) {
            throw new ConfigurationException(
                    e.getReason() + "; for non-ASCII characters, start Karaf with LC_ALL=C.UTF-8", e);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
        if (TypingMistakes.COMMENT.matcher(text).find() && Files.notExists(path)) {
            throw new ConfigurationException("a comment must be on a separate line");
        }
        return path;
    }

    private static Duration readDuration(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        Matcher measure = measure(text);
        long number = Long.parseLong(measure.group(1));
        require(number < MAX_TIME, text); // keeps later arithmetic from overflowing
        return switch (measure.group(2)) {
            case "ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds" -> Duration.ofMillis(number);
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(number);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(number);
            case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(number);
            case "d", "day", "days" -> Duration.ofDays(number);
            default -> throw new IllegalArgumentException("unknown time unit");
        };
    }

    private static long readSize(String text) {
        Matcher measure = measure(text);
        long number = Long.parseLong(measure.group(1));
        String unit = measure.group(2);
        if (unit.isEmpty() || unit.equals("b") || unit.equals("byte") || unit.equals("bytes")) {
            return number;
        }
        int power = SIZE_UNITS.indexOf(unit.charAt(0)) + 1;
        require(power > 0 && List.of("", "b", "ib").contains(unit.substring(1)), unit);
        return power > 0 && number <= Long.MAX_VALUE >> (10 * power) ? number << (10 * power) : Long.MAX_VALUE;
    }

    private static Matcher measure(String text) {
        Matcher measure = MEASURE.matcher(text.toLowerCase(Locale.ROOT));
        require(measure.matches(), text);
        return measure;
    }

    private static String sizes(String unit, long min, long max) {
        return "a whole number of " + unit + " from " + range(min, max) + ", or one with a unit, as in 64MB";
    }

    private static String range(long min, long max) {
        return max == Long.MAX_VALUE ? "" + min : min + " to " + max;
    }

    private static <T> T require(boolean allowed, T value) {
        if (!allowed) {
            throw new IllegalArgumentException("not allowed: " + value);
        }
        return value;
    }
}
