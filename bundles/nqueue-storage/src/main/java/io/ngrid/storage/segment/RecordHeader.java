package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Unverified bytes, interpreted as the header of a {@linkplain Records record} in a queue segment.
 *
 * @param at their offset in the file
 */
record RecordHeader(
        long at, int crc, int length, long position, long epoch, long index, long time, int previousCrc, int kind) {
    /** The largest element of any queue. */
    static final int MAX_LENGTH = 64 << 20;

    static RecordHeader read(TolerantFile file, long at) throws IOException {
        ByteBuffer in = file.view(at, Records.HEADER);
        return new RecordHeader(
                at,
                in.getInt(0),
                in.getInt(4),
                in.getLong(8),
                in.getLong(24),
                in.getLong(32),
                in.getLong(40),
                in.getInt(48),
                in.getInt(52));
    }

    boolean hasPlausibleLength() {
        return length >= 0 && length <= MAX_LENGTH;
    }

    boolean hasKnownKind() {
        return hasSequence() || kind == Records.SEAL || kind == Records.FOOTER;
    }

    boolean isPlausible() {
        return hasKnownKind() && (epoch == 0 || kind == Records.FOOTER) && hasPlausibleLength();
    }

    /** Whether the index is its own sequence. Seals and footers repeat the last one. */
    boolean hasSequence() {
        return kind == Records.ELEMENT || kind == Records.GAP;
    }

    /** The highest sequence that an earlier record can have. */
    long sequenceBefore() {
        return hasSequence() ? index - 1 : index;
    }

    /** Whether it names another record as its predecessor. Zeroed bytes prove nothing. */
    boolean follows(RecordHeader other) {
        return previousCrc == other.crc && previousCrc != 0;
    }

    int size() {
        return (int) Records.size(length);
    }

    /** The offset after the record, with or without its body. */
    long end(boolean spliced) {
        return at + size() - (spliced ? length : 0);
    }
}
