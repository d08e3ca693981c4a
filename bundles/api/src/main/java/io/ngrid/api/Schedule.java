package io.ngrid.api;

import java.time.ZoneId;
import java.util.Objects;

/**
 * The times at which an element is offered; see {@link NGridNode#schedule}.
 *
 * @param name identifies the schedule in the cluster
 * @param cron a cron expression of the dialect, or a macro such as {@code @daily}
 * @param zone the time zone of the expression
 * @param missed what happens to occurrences that were due during a downtime
 * @param dialect how the expression is read; since 1.10
 * @since 1.9
 */
public record Schedule(String name, String cron, ZoneId zone, Missed missed, Dialect dialect) {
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
     * The syntax of a cron expression. The dialects differ in their fields, in the numbers of the weekdays, and in how they
     * combine the two day fields. An expression can select only one second of a minute.
     *
     * @since 1.10
     */
    public enum Dialect {
        /** Five fields: minute, hour, day of the month, month and day of the week, where 0 and 7 are Sunday. */
        UNIX,
        /** Six fields from the second, and an optional year, as in Quartz. Sunday is 1, and one day field must be {@code ?}. */
        QUARTZ,
        /** Six fields from the second, as in Spring. Sunday is 0 or 7, and a day must match both day fields. */
        SPRING
    }

    /**
     * Validates the name. The node validates the expression. A null dialect becomes {@link Dialect#UNIX}, because the
     * values that release 1.9.0 has stored lack that component.
     *
     * @throws ConfigurationException if the name is invalid
     */
    public Schedule {
        Names.check("schedule", name);
        Objects.requireNonNull(cron, "cron");
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(missed, "missed");
        dialect = Objects.requireNonNullElse(dialect, Dialect.UNIX);
    }

    /**
     * Creates a schedule with a Unix cron expression.
     *
     * @param name identifies the schedule in the cluster
     * @param cron a Unix cron expression
     * @param zone the time zone of the expression
     * @param missed what happens to occurrences that were due during a downtime
     * @throws ConfigurationException if the name is invalid
     */
    public Schedule(String name, String cron, ZoneId zone, Missed missed) {
        this(name, cron, zone, missed, Dialect.UNIX);
    }

    /**
     * Returns a schedule that offers one missed occurrence after a downtime.
     *
     * @param name identifies the schedule in the cluster
     * @param cron a Unix cron expression, such as {@code 30 2 * * MON-FRI}. For others, see {@link #withDialect}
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
        return new Schedule(name, cron, zone, rule, dialect);
    }

    /**
     * Returns a copy whose expression is read in another dialect.
     *
     * @param syntax the dialect
     * @return the copy
     * @since 1.10
     */
    public Schedule withDialect(Dialect syntax) {
        return new Schedule(name, cron, zone, missed, syntax);
    }
}
