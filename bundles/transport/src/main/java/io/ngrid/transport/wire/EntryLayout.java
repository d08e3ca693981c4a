package io.ngrid.transport.wire;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import java.util.List;

/** A log entry within a frame body. It has no version field; the body's version applies. */
final class EntryLayout {
    /** One byte each for index, epoch, time, kind and payload length. */
    private static final int MIN_BYTES = 5;

    private EntryLayout() {}

    static void write(LogEntry entry, BodyWriter out) {
        out.varint(entry.index())
                .varint(entry.epoch())
                .varint(entry.time())
                .u8(entry.kind().code())
                .bytes(entry.payload());
    }

    static LogEntry read(BodyReader in) {
        return new LogEntry(in.number(), in.epoch(), in.number(), in.code(EntryKind::of), in.bytes());
    }

    static void writeAll(List<LogEntry> entries, BodyWriter out) {
        out.list(entries, entry -> write(entry, out));
    }

    /** Reads and validates the entries that follow a position and were sent in an epoch. */
    static List<LogEntry> readAll(BodyReader in, long epoch, LogPosition previous) {
        List<LogEntry> entries = in.list(MIN_BYTES, () -> read(in));
        String fault = LogEntry.findViolation(epoch, previous, entries);
        if (fault != null) {
            throw new FrameException("invalid entries: " + fault);
        }
        return entries;
    }

    /** Estimates the size of a body with these entries. */
    static int sizeHint(List<LogEntry> entries) {
        long size = LogEntry.OVERHEAD;
        for (LogEntry entry : entries) {
            size += entry.size();
        }
        return (int) Math.min(size, Integer.MAX_VALUE);
    }
}
