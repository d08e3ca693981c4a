package io.ngrid.node.schedule;

import static io.ngrid.node.schedule.ScheduleState.NEVER;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import java.util.concurrent.TimeUnit;

/**
 * What a schedule has last offered and dropped. Times are in epoch milliseconds, or {@link ScheduleState#NEVER}.
 *
 * @param due the due time of the last element
 * @param offeredAt when that element was offered
 * @param dropped the due time of the last occurrence that was dropped
 * @param droppedAt when it was dropped; {@code NEVER} once a later element has been offered
 */
public record LastRuns(long due, long offeredAt, long dropped, long droppedAt) {
    static final LastRuns NONE = new LastRuns(NEVER, NEVER, NEVER, NEVER);
    /** The next run of a schedule can be a year away, which is too long for a warning. */
    private static final long WARNING_MILLIS = TimeUnit.DAYS.toMillis(1);

    LastRuns offering(long occurrence, long now) {
        return new LastRuns(occurrence, now, dropped, NEVER);
    }

    LastRuns dropping(long occurrence, long at) {
        return new LastRuns(due, offeredAt, occurrence, at);
    }

    /** Whether an occurrence was dropped recently, and no element has been offered since. */
    boolean lacksRun(long now) {
        return droppedAt != NEVER && Math.abs(now - droppedAt) < WARNING_MILLIS;
    }

    void write(ByteWriter out) {
        out.varint(due);
        out.varint(offeredAt);
        out.varint(dropped);
        out.varint(droppedAt);
    }

    static LastRuns read(ByteReader in, boolean history) {
        return new LastRuns(in.varint(), in.varint(), history ? in.varint() : NEVER, history ? in.varint() : NEVER);
    }
}
