package io.ngrid.node.schedule;

import io.ngrid.api.Schedule.Dialect;
import io.ngrid.spi.settings.Value;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The local times that a cron expression selects. Minutes, hours and months are sets of bits.
 *
 * @param text the expression with single spaces; a macro is in lower case, and anything else in upper case
 * @param days tests the two day fields
 * @param years returns the first selected year from a given one, or -1 after the last
 * @param interval whether the expression describes an interval, as opposed to fixed times of the day
 * @param excessiveStep why only existing schedules may have this expression, which earlier releases accepted; null if new ones may too
 */
public record CronFields(
        String text,
        Dialect dialect,
        int second,
        long minutes,
        long hours,
        Predicate<LocalDate> days,
        long months,
        IntUnaryOperator years,
        boolean interval,
        @Nullable String excessiveStep) {
    /** The parser for settings that have no dialect. */
    public static final Value<CronFields> VALUE =
            new Value<>(value(Dialect.UNIX).allowed(), CronParser::parseUnixOnly);

    static Value<CronFields> value(Dialect dialect) {
        String allowed = switch (dialect) {
            case UNIX ->
                "the five fields of Unix cron (minute, hour, day of month, month, day of week), as in 30 2 * * MON-FRI, or a macro such as @daily";
            case QUARTZ ->
                "the fields of Quartz (second, minute, hour, day of month, month, day of week, and optionally year), as in 0 30 2 ? * MON-FRI";
            case SPRING ->
                "the six fields of Spring (second, minute, hour, day of month, month, day of week), as in 0 30 2 * * MON-FRI";
        };
        return Value.text(allowed).map(text -> CronParser.parse(text, dialect));
    }

    boolean hasEveryHour() {
        return Long.bitCount(hours) == 24;
    }

    /**
     * The first selected time that is not before the given one; null after the last year. It skips whole years and months,
     * because each schedule is examined every second, however distant its next time is.
     */
    @Nullable
    LocalDateTime firstFrom(LocalDateTime start) {
        LocalDateTime time = start.truncatedTo(ChronoUnit.MINUTES).withSecond(second);
        while (true) {
            int year = years.applyAsInt(time.getYear());
            if (year < 0) {
                return null;
            } else if (year > time.getYear()) {
                time = LocalDate.of(year, 1, 1).atTime(0, 0, second);
            } else if (!has(months, time.getMonthValue())) {
                time = time.toLocalDate().withDayOfMonth(1).plusMonths(1).atTime(0, 0, second);
            } else if (!days.test(time.toLocalDate())) {
                time = time.toLocalDate().plusDays(1).atTime(0, 0, second);
            } else if (!has(hours, time.getHour())) {
                time = time.withMinute(0).plusHours(1);
            } else if (!has(minutes, time.getMinute()) || time.isBefore(start)) {
                time = time.plusMinutes(1);
            } else {
                return time;
            }
        }
    }

    private static boolean has(long bits, int value) {
        return (bits & 1L << value) != 0;
    }
}
