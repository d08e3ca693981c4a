package io.ngrid.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the replicated log.
 *
 * @param index the index; starts at 1 and has no gaps
 * @param epoch the epoch of the leader that created the entry
 * @param time log time in nanoseconds [R6]; never decreases along the log
 * @param kind the entry type
 * @param payload the content; owned by the log and must not be modified
 */
public record LogEntry(long index, long epoch, long time, EntryKind kind, byte[] payload) {
    /** Per-entry overhead on the wire and on disk, rounded up. Used for size limits. */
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
     * Checks that entries received from a peer are contiguous, and that their epochs and times never decrease.
     *
     * @param epoch the epoch in which they were sent
     * @param previous the position before the first one
     * @param entries the entries
     * @return a description of the violation, or null
     */
    public static @Nullable String findViolation(long epoch, LogPosition previous, List<LogEntry> entries) {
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
        return before.epoch() > epoch ? "a message of epoch " + epoch + " has position " + before : null;
    }

    /**
     * The size that counts toward byte limits.
     *
     * @return the size in bytes
     */
    public int size() {
        return payload.length + OVERHEAD;
    }

    @Override
    public String toString() {
        return epoch + ":" + index + " " + kind + " " + payload.length + "B";
    }
}
