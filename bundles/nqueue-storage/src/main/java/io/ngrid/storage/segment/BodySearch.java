package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.RollingChecksum;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds bodies in a log segment after their splices have been damaged. They are in the order of their records.
 */
final class BodySearch {
    /** Bounds the work if many bodies are lost together with their splices, in multiples of the log segment's size. */
    private static final int MAX_PASSES = 16;

    private static final int CHUNK_BYTES = 1 << 10;

    private final SegmentBytes bytes;
    private final long seed;
    private long from;
    private long searchedBytes;

    BodySearch(SegmentBytes bytes, long seed) {
        this.bytes = bytes;
        this.seed = seed;
    }

    /** Makes the next search begin after the body of a record. */
    void pass(StoredRecord record) {
        if (record.isSpliced()) {
            from = record.source() + record.header().length();
        }
    }

    /** Returns the location at which a record is valid, or null. */
    @Nullable
    StoredRecord find(RecordHeader header, SpliceTable splices) throws IOException {
        TolerantFile log = bytes.log();
        long next = splices.nextSource(header.at());
        long last = (next >= from + header.length() ? Math.min(next, log.size()) : log.size()) - header.length();
        StoredRecord found = from <= last && searchedBytes < MAX_PASSES * log.size() ? search(header, last) : null;
        long listed = splices.source(header.at());
        if (found == null && listed > from && listed <= last) { // the splice is in order, so the body itself is damaged
            from = listed;
        }
        return found;
    }

    private @Nullable StoredRecord search(RecordHeader header, long last) throws IOException {
        RollingChecksum window = new RollingChecksum(seed, bytes.file.view(header.at(), Records.HEADER));
        for (byte in : bytes.log().read(from, header.length())) {
            window.slide((byte) 0, in);
        }
        for (long at = from; at <= last; ) {
            byte[] out = bytes.log().read(at, CHUNK_BYTES);
            byte[] in = bytes.log().read(at + header.length(), CHUNK_BYTES);
            for (int i = 0; i < CHUNK_BYTES && at <= last; i++, at++, searchedBytes++) {
                if (window.matches() && isConfirmed(new StoredRecord(header, at))) {
                    return new StoredRecord(header, at);
                }
                window.slide(out[i], in[i]);
            }
        }
        return null;
    }

    /**
     * Among millions of offsets, a checksum can match by chance. A real body also adjoins the previous or the next one, or
     * follows its own length.
     */
    private boolean isConfirmed(StoredRecord match) throws IOException {
        int length = match.header().length();
        ByteBuffer prefix = varint(length);
        return match.source() == from
                || prefix.equals(bytes.log().view(Math.max(0, match.source() - prefix.limit()), prefix.limit()))
                || bytes.payload(new StoredRecord(bytes.header(match.end()), match.source() + length), seed) != null;
    }

    private static ByteBuffer varint(int value) {
        ByteBuffer out = ByteBuffer.allocate(5);
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        return out.put((byte) rest).flip();
    }
}
