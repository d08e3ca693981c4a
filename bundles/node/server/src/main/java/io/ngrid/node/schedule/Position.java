package io.ngrid.node.schedule;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;

/**
 * How far a schedule has advanced. Times are in epoch milliseconds, or {@link ScheduleState#NEVER}.
 *
 * @param cursor all occurrences up to this time are either offered or omitted
 * @param rewoundFrom the highest cursor from which a clock was set back
 * @param refused the occurrence that the target last refused
 */
record Position(long cursor, OfferedTimes offered, long rewoundFrom, long refused) {
    static final Position START =
            new Position(ScheduleState.NEVER, OfferedTimes.NONE, ScheduleState.NEVER, ScheduleState.NEVER);

    Position movedTo(long millis) {
        return new Position(millis, offered, millis < cursor ? Math.max(rewoundFrom, cursor) : rewoundFrom, refused);
    }

    Position offering(long due, Occurrences times) {
        return new Position(due, offered.with(due, times), rewoundFrom, refused);
    }

    Position refusing(long due) {
        return new Position(cursor, offered, rewoundFrom, due);
    }

    /** The correction of a clock that was behind looks like a downtime, although the schedule has already passed this occurrence. */
    boolean wasLastBeforeRewind(long due, Occurrences times) {
        return due <= rewoundFrom && times.next(due) > rewoundFrom;
    }

    void write(ByteWriter out) {
        out.varint(cursor);
        offered.write(out);
        out.varint(rewoundFrom);
        out.varint(refused);
    }

    static Position read(ByteReader in) {
        return new Position(in.varint(), OfferedTimes.read(in), in.varint(), in.varint());
    }
}
