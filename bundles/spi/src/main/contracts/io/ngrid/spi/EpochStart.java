package io.ngrid.spi;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a leader's first entry, since {@link ReplayLevels#DOWNTIME}.
 *
 * @param timeline the epoch since which log time has run without a pause [T4]
 * @param bridgedNanos the downtime that this entry adds to log time [T3]
 * @param planned whether a healthy leader transferred its leadership [Q8], since {@link ReplayLevels#PLANNED_TRANSFERS}
 */
public record EpochStart(long timeline, long bridgedNanos, boolean planned) {
    private static final int BYTES = 2 * Long.BYTES;

    /**
     * Reads the payload of an entry.
     *
     * @param entry any entry
     * @return the payload, or null if the entry has none of this type
     */
    public static @Nullable EpochStart of(LogEntry entry) {
        int length = entry.payload().length;
        if (entry.kind() != EntryKind.NO_OP || (length != BYTES && length != BYTES + 1)) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(entry.payload());
        return new EpochStart(bytes.getLong(), bytes.getLong(), bytes.hasRemaining() && bytes.get() == 1);
    }

    /**
     * The downtime that an entry adds to log time.
     *
     * @param entry any entry
     * @return nanoseconds, 0 if it adds none
     */
    public static long bridgedBy(LogEntry entry) {
        EpochStart start = of(entry);
        return start == null ? 0 : start.bridgedNanos;
    }

    /**
     * Whether an entry is the first one after a planned leadership transfer.
     *
     * @param entry any entry
     * @return true if it is
     */
    public static boolean isPlanned(LogEntry entry) {
        EpochStart start = of(entry);
        return start != null && start.planned;
    }

    /**
     * Encodes the payload.
     *
     * @return u64 timeline, u64 bridged nanoseconds, and a byte 1 only if the transfer was planned
     */
    public byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(planned ? BYTES + 1 : BYTES)
                .putLong(timeline)
                .putLong(bridgedNanos);
        return (planned ? bytes.put((byte) 1) : bytes).array();
    }
}
