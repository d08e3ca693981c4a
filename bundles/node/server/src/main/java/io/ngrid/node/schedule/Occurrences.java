package io.ngrid.node.schedule;

import io.ngrid.spi.settings.Value;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;

/**
 * The instants of a cron expression in a time zone, in epoch milliseconds.
 *
 * <p>When daylight saving time changes, an expression that selects every hour follows the elapsed time. For any other, a
 * local time that does not exist occurs at the change. One that exists twice occurs again only for an
 * {@linkplain CronFields#interval interval}.
 */
public record Occurrences(CronFields fields, ZoneId zone) {
    /** Stands for the occurrence after the last one, which only an expression with years has. */
    static final long END = Long.MAX_VALUE;

    /** The parser for the settings of time zones. */
    public static final Value<ZoneId> ZONE =
            Value.text("a time zone, such as Europe/Berlin or UTC").map(Occurrences::parseZone);

    private static ZoneId parseZone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** The first occurrence after a time, or {@link #END}. */
    public long next(long afterMillis) {
        Instant from = Instant.ofEpochMilli(afterMillis);
        ZoneOffset offset = zone.getRules().getOffset(from);
        LocalDateTime start = LocalDateTime.ofInstant(from.plusMillis(1), offset);
        while (true) {
            LocalDateTime local = fields.firstFrom(start);
            ZoneOffsetTransition change = zone.getRules().nextTransition(from);
            if (local != null && (change == null || local.isBefore(change.getDateTimeBefore()))) {
                if (fields.interval() || local.atZone(zone).getOffset().equals(offset)) {
                    return local.toInstant(offset).toEpochMilli();
                }
                start = local.plusMinutes(1);
            } else if (change == null || (local == null && change.isGap())) {
                return END;
            } else if (local != null && !fields.hasEveryHour() && local.isBefore(change.getDateTimeAfter())) {
                return change.getInstant().toEpochMilli();
            } else if (local != null
                    && !change.getDateTimeAfter().isBefore(start)
                    && change.getInstant().isBefore(local.toInstant(ZoneOffset.MAX))) {
                // The change repeats no time before the start, so only the changes around the selected time matter. No
                // zone reaches that time before the largest offset does.
                return next(local.toInstant(ZoneOffset.MAX).toEpochMilli() - 1);
            } else {
                from = change.getInstant();
                offset = change.getOffsetAfter();
                start = change.getDateTimeAfter();
            }
        }
    }

    /** Whether two definitions have the same expression, dialect and zone. */
    boolean isSameAs(Occurrences other) {
        return fields.text().equals(other.fields.text())
                && fields.dialect() == other.fields.dialect()
                && zone.equals(other.zone);
    }

    /** The last occurrence up to a time, given an earlier one. It bisects, because a clock can jump by decades. */
    long latest(long known, long untilMillis) {
        long found = known;
        long bound = untilMillis;
        while (next(found) <= bound) {
            long middle = found + (bound - found) / 2;
            long later = next(middle);
            if (later <= bound) {
                found = later;
            } else {
                bound = middle;
            }
        }
        return found;
    }
}
