package io.ngrid.api;

import java.time.ZoneId;
import java.util.Objects;

/**
 * The times at which an element is offered; see {@link NGridNode#schedule}.
 *
 * @param name identifies the schedule in the cluster
 * @param cron a Unix cron expression with five fields: minute, hour, day of the month, month and day of the week
 * @param zone the time zone of the expression
 * @param missed what happens to occurrences that were due during a downtime
 * @since 1.9
 */
public record Schedule(String name, String cron, ZoneId zone, Missed missed) {
    /** The header with the due time of an occurrence, in the format of {@link java.time.Instant#toString}. */
    public static final String DUE_HEADER = "NGRID_DUE";

    /** The header with the name of the schedule. */
    public static final String NAME_HEADER = "NGRID_SCHEDULE";

    /** What happens to occurrences that were due during a downtime. */
    public enum Missed {
        /** Only the latest one is offered. */
        ONCE,
        /** None is offered if it is more than a minute late. */
        SKIP
    }

    /**
     * Validates the name. The node validates the expression.
     *
     * @throws ConfigurationException if the name is invalid
     */
    public Schedule {
        Names.check("schedule", name);
        Objects.requireNonNull(cron, "cron");
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(missed, "missed");
    }

    /**
     * Returns a schedule that offers one missed occurrence after a downtime.
     *
     * @param name identifies the schedule in the cluster
     * @param cron a Unix cron expression, such as {@code 30 2 * * MON-FRI}
     * @param zone the time zone of the expression
     * @return the schedule
     */
    public static Schedule of(String name, String cron, ZoneId zone) {
        return new Schedule(name, cron, zone, Missed.ONCE);
    }

    /**
     * Returns a copy with another rule for missed occurrences.
     *
     * @param rule the rule
     * @return the copy
     */
    public Schedule withMissed(Missed rule) {
        return new Schedule(name, cron, zone, rule);
    }
}
