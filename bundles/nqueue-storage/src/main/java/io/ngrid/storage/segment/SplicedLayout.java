package io.ngrid.storage.segment;

import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.Checksum;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The header of a spliced segment file. Such a file stores a sealed queue segment without its large bodies, which are in
 * a hard link to a log segment. The header is followed by the remaining bytes of the segment, and by one {@link Splice}
 * per omitted body.
 *
 * @param logSegment the number of the log segment
 * @param logBytes the size of the log segment
 * @param length the length of the queue segment with its bodies
 * @param keptBytes the length of the queue segment without them
 * @param splices the number of omitted bodies
 */
public record SplicedLayout(long logSegment, long logBytes, long length, long keptBytes, long splices) {
    static final int BYTES = 64;

    private static final long MAGIC = 0x4e47_5350_4c49_4331L; // NGSPLIC1
    private static final int CRC_OFFSET = BYTES - Integer.BYTES;

    /**
     * An omitted body.
     *
     * @param start its offset in the queue segment
     * @param source its offset in the log segment
     * @param kept the number of stored bytes of the queue segment that precede it
     */
    record Splice(int start, int length, int source, int kept) {
        static final int BYTES = 4 * Integer.BYTES;

        static Splice read(ByteBuffer in) {
            return new Splice(in.getInt(), in.getInt(), in.getInt(), in.getInt());
        }

        void write(ByteBuffer out) {
            out.putInt(start).putInt(length).putInt(source).putInt(kept);
        }

        long end() {
            return (long) start + length;
        }
    }

    /** The path of the hard link that belongs to a segment file. */
    public static String linkPath(String segmentPath) {
        return segmentPath.substring(0, segmentPath.length() - QueueSegment.SUFFIX.length()) + ".body";
    }

    /** The offset of a splice in the file; for {@link #splices}, the size of the file. */
    long offsetOf(long splice) {
        return BYTES + keptBytes + splice * Splice.BYTES;
    }

    ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putLong(MAGIC)
                .putLong(logSegment)
                .putLong(logBytes)
                .putLong(length)
                .putLong(keptBytes)
                .putLong(splices);
        return bytes.putInt(CRC_OFFSET, Checksum.of(bytes.array(), 0, CRC_OFFSET))
                .clear();
    }

    /** Returns null if the file does not begin with a valid header of this kind. */
    static @Nullable SplicedLayout read(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        return file.read(bytes, 0) < BYTES ? null : decode(bytes.array());
    }

    static @Nullable SplicedLayout decode(byte[] header) {
        ByteBuffer bytes = ByteBuffer.wrap(header);
        boolean valid =
                bytes.getLong() == MAGIC && bytes.getInt(CRC_OFFSET) == Checksum.of(bytes.array(), 0, CRC_OFFSET);
        return valid
                ? new SplicedLayout(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong())
                : null;
    }
}
