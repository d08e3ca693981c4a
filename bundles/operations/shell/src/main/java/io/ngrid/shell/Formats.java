package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.view.Latency;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the values in tables. A dash means none or unknown. */
final class Formats {
    static final String DASH = "-";

    private static final long[] UNIT_MILLIS = {86_400_000, 3_600_000, 60_000, 1_000, 1};
    private static final List<String> TIME_UNITS = List.of("d", "h", "m", "s", "ms");
    private static final DateTimeFormatter SHORT_TIME =
            DateTimeFormatter.ofPattern("MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Formats() {}

    static String orDash(long value) {
        return value < 0 ? DASH : String.valueOf(value);
    }

    static String orDash(Object value) {
        return value.toString().isEmpty() ? DASH : value.toString();
    }

    static String join(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond > 0 && perSecond < 10 ? "%.1f" : "%.0f", perSecond);
    }

    /** A measured duration, rounded down. */
    static String duration(long millis) {
        if (millis <= 0) {
            return DASH;
        }
        if (millis < 60_000) {
            return millis / 1_000 + "." + millis % 1_000 / 100 + " s";
        }
        return Units.minutes(millis / 60_000);
    }

    /** A time to live: ISO 8601 for scripts, and the syntax of the options on a terminal. */
    static Cell ttl(@Nullable Duration ttl) {
        if (ttl == null || ttl.isZero()) {
            return Cell.of(DASH);
        }
        int unit = 0;
        while (ttl.toMillis() % UNIT_MILLIS[unit] != 0) {
            unit++;
        }
        return new Cell(ttl.toString(), ttl.toMillis() / UNIT_MILLIS[unit] + TIME_UNITS.get(unit));
    }

    /** One figure of a latency distribution. */
    static String latency(Latency latency, long micros) {
        if (latency.samples() == 0) {
            return DASH;
        }
        if (micros >= 1_000_000) {
            return duration(micros / 1_000);
        }
        return micros < 100_000 ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3) : micros / 1_000 + " ms";
    }

    /** A size: exact for scripts, and rounded on a terminal. */
    static Cell bytes(long bytes) {
        return new Cell(orDash(bytes), bytes < 0 ? DASH : Units.bytes(bytes));
    }

    /** A recent time in UTC. */
    static Cell time(long epochMillis) {
        Instant time = Instant.ofEpochMilli(epochMillis);
        return new Cell(time.toString(), SHORT_TIME.format(time));
    }

    /** A date in UTC; 0 means none. */
    static Cell date(long epochMillis) {
        Instant time = Instant.ofEpochMilli(epochMillis);
        return epochMillis == 0
                ? Cell.of(DASH)
                : new Cell(
                        time.toString(),
                        time.atOffset(ZoneOffset.UTC).toLocalDate().toString());
    }

    /** A constant as operators type it, such as {@code in-flight}. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
