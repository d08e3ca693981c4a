package io.ngrid.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the replicated log.
 *
 * @param index its index, from 1, without gaps
 * @param epoch the epoch of the leader that made it
 * @param time log time in nanoseconds [R6]: never falls along the log
 * @param kind what it is
 * @param payload its content; belongs to the log, nobody changes it
 */
public record LogEntry(long index, long epoch, long time, EntryKind kind, byte[] payload) {
    /** Bytes that an entry costs beside its payload, on the wire and on disk, rounded up; for bounds in bytes. */
    public static final int OVERHEAD = 64;

    /**
     * The entry's position.
     *
     * @return the position
     */
    public LogPosition position() {
        return new LogPosition(epoch, index);
    }

    /**
     * Looks whether entries of another node follow each other without gaps, and neither epochs nor times fall.
     *
     * @param epoch the epoch in which they are sent
     * @param previous the position before the first one
     * @param entries the entries
     * @return what is wrong, or null
     */
    public static @Nullable String fault(long epoch, LogPosition previous, List<LogEntry> entries) {
        LogPosition before = previous;
        long time = 0;
        for (LogEntry entry : entries) {
            if (entry.index() != before.index() + 1 || entry.epoch() < before.epoch()) {
                return "entry " + entry.position() + " follows " + before;
            }
            if (entry.time() < time) {
                return "entry " + entry.position() + " has time " + entry.time() + ", the one before it " + time;
            }
            before = entry.position();
            time = entry.time();
        }
        return before.epoch() > epoch ? "what is sent in epoch " + epoch + " has position " + before : null;
    }

    /**
     * What the entry counts against bounds in bytes.
     *
     * @return its size
     */
    public int size() {
        return payload.length + OVERHEAD;
    }

    @Override
    public String toString() {
        return epoch + ":" + index + " " + kind + " " + payload.length + "B";
    }
}
