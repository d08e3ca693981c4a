package io.ngrid.amqp;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses values in the syntax of NGrid's configuration files. */
final class ConfigValues {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,10})\\s*(ms|s|m|h|d)");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})\\s*(?:([kmgt])(?:i?b)?|b)?");

    private ConfigValues() {}

    static String unquote(String text) {
        String value = text.strip();
        boolean quoted = value.length() >= 2
                && (value.charAt(0) == '"' || value.charAt(0) == '\'')
                && value.charAt(value.length() - 1) == value.charAt(0);
        return quoted ? value.substring(1, value.length() - 1) : value;
    }

    static boolean flag(String key, String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(key, value, "true or false");
        };
    }

    static int number(String key, String value) {
        if (!value.matches("\\d{1,9}")) {
            throw invalid(key, value, "a whole number of up to 9 digits");
        }
        return Integer.parseInt(value);
    }

    static long size(String key, String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int shift = size.group(2) == null ? 0 : 10 * ("kmgt".indexOf(size.group(2)) + 1);
            long number = Long.parseLong(size.group(1));
            if (number <= Long.MAX_VALUE >> shift) {
                return number << shift;
            }
        }
        throw invalid(key, value, "a size such as 65536, 64K or 8M");
    }

    static Duration duration(String key, String value) {
        if (value.equals("0")) {
            return Duration.ZERO;
        }
        Matcher time = DURATION.matcher(value.toLowerCase(Locale.ROOT));
        if (!time.matches()) {
            throw invalid(key, value, "a duration such as 100ms, 10s, 5m or 1h");
        }
        long number = Long.parseLong(time.group(1));
        return switch (time.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }

    static Path path(String key, String value) {
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw invalid(key, value, "the path of a file");
        }
    }

    static String[] list(String value) {
        return Arrays.stream(value.split("[,;]", -1))
                .map(ConfigValues::unquote)
                .filter(item -> !item.isEmpty())
                .toArray(String[]::new);
    }

    static List<String> patterns(String value) {
        return value.equalsIgnoreCase("none") ? List.of() : List.of(list(value));
    }

    static long inRange(String key, long value, long min, long max) {
        if (value < min || value > max) {
            throw invalid(key, value, min + " to " + max);
        }
        return value;
    }

    static Duration inRange(String key, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw invalid(key, describe(value), describe(min) + " to " + describe(max));
        }
        return value;
    }

    private static String describe(Duration time) {
        long seconds = time.getSeconds();
        if (time.getNano() != 0) {
            return Math.abs(seconds) < Integer.MAX_VALUE ? time.toMillis() + "ms" : time.toString();
        }
        return seconds != 0 && seconds % 3_600 == 0 ? time.toHours() + "h" : seconds + "s";
    }

    static ConfigurationException invalid(String key, Object value, String allowed) {
        return new ConfigurationException(
                Printable.value(key) + " = " + Printable.value(value) + " is not allowed: " + allowed);
    }
}
