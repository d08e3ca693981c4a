package io.ngrid.spi;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a leader's first entry, since {@link FeatureLevel#DOWNTIME}.
 *
 * @param timeline the epoch since which log time has run without a pause [T4]
 * @param bridgedNanos the downtime that this entry adds to log time [T3]
 */
public record EpochStart(long timeline, long bridgedNanos) {
    private static final int BYTES = 2 * Long.BYTES;

    /**
     * Reads the payload of an entry.
     *
     * @param entry any entry
     * @return the payload, or null if the entry has none of this type
     */
    public static @Nullable EpochStart of(LogEntry entry) {
        if (entry.kind() != EntryKind.NO_OP || entry.payload().length != BYTES) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(entry.payload());
        return new EpochStart(bytes.getLong(), bytes.getLong());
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
     * Encodes the payload.
     *
     * @return u64 timeline, u64 bridged nanoseconds
     */
    public byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(timeline)
                .putLong(bridgedNanos)
                .array();
    }
}
