package io.ngrid.storage.file;

import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The immutable header of a segment. It is written and synced before the file gets its final name.
 *
 * @param owner the creation index of the queue that owns the segment, or 0 for the log
 * @param seed the random seed of the record checksums; the log's seed is never sent to peers
 * @param number the segment number
 * @param base the log position of the segment's first byte
 * @param size for a log segment, the allocated size; for a queue segment, 0, {@link #AFTER_UNSYNCED}, or the number of
 *     positions it covers if it is a compacted copy
 */
public record SegmentHeader(long owner, long seed, long number, long base, long size) {
    public static final int BYTES = 64;

    /** Marks a segment created while earlier ones were unsynced, so their footers do not prove them complete. */
    public static final long AFTER_UNSYNCED = -1;

    private static final long MAGIC = 0x4e47_5345_474d_5431L; // NGSEGMT1

    public ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putLong(MAGIC)
                .putLong(owner)
                .putLong(seed)
                .putLong(number)
                .putLong(base)
                .putLong(size);
        bytes.putInt(BYTES - Integer.BYTES, Checksum.of(bytes.array(), 0, BYTES - Integer.BYTES));
        return bytes.clear();
    }

    public static @Nullable SegmentHeader read(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        return file.read(bytes, 0) < BYTES ? null : decode(bytes.array());
    }

    /** Returns null if the bytes are not a valid header. */
    public static @Nullable SegmentHeader decode(byte[] header) {
        ByteBuffer bytes = ByteBuffer.wrap(header);
        boolean valid = bytes.getLong() == MAGIC
                && bytes.getInt(BYTES - Integer.BYTES) == Checksum.of(bytes.array(), 0, BYTES - Integer.BYTES);
        return valid
                ? new SegmentHeader(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong())
                : null;
    }
}
