package io.ngrid.spi.admin;

import io.ngrid.spi.view.ScheduleView;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The text for a schedule that the shell, JMX and the findings share.
 *
 * @since 1.9
 */
public final class ScheduleFormat {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);

    private ScheduleFormat() {}

    /** An ISO 8601 time in the schedule's zone; empty for 0. It has the offset, because a local time can occur twice. */
    public static String time(ScheduleView schedule, long epochMillis) {
        return epochMillis == 0
                ? ""
                : TIME.format(Instant.ofEpochMilli(epochMillis).atZone(ZoneId.of(schedule.zone())));
    }

    /** The cron expression, followed by its dialect unless that is Unix. */
    public static String cron(ScheduleView schedule) {
        return schedule.cron() + (schedule.dialect().equals("unix") ? "" : " (" + schedule.dialect() + ")");
    }

    /** Returns the first of {@code paused}, {@code overdue}, {@code blocked} and {@code active} that applies. */
    public static String state(ScheduleView schedule) {
        if (schedule.paused() || schedule.overdue()) {
            return schedule.paused() ? "paused" : "overdue";
        }
        return schedule.blocked() ? "blocked" : "active";
    }
}
