package io.ngrid.storage.segment;

import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.TolerantFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Where the records are in a segment file that may be damaged.
 *
 * @param header null if more than one of its bits is damaged
 * @param splices null for an ordinary segment
 * @param end the offset at which the remaining records end
 * @param writtenEnd the offset at which they ended before any truncation, or {@link Long#MAX_VALUE} if that is unknown
 */
record SegmentShape(
        @Nullable SegmentHeader header, @Nullable SpliceTable splices, long end, long writtenEnd) {
    static SegmentShape of(SegmentBytes bytes, long length) throws IOException {
        TolerantFile file = bytes.file;
        SegmentHeader header = file.header(0, SegmentHeader::decode);
        if (header == null) {
            SplicedLayout layout = file.header(0, SplicedLayout::decode);
            header = file.header(SplicedLayout.BYTES, SegmentHeader::decode);
            if (layout != null || header != null || bytes.log().size() > 0) {
                long written = layout == null ? Long.MAX_VALUE : layout.offsetOf(0);
                return new SegmentShape(header, new SpliceTable(file, layout), Math.min(written, file.size()), written);
            }
        }
        return new SegmentShape(header, null, Math.min(length, file.size()), length);
    }

    /** The offset of the first record. */
    long start() {
        return SegmentHeader.BYTES + (splices == null ? 0 : SplicedLayout.BYTES);
    }

    /** Omitted bodies leave the records of a spliced file unaligned. */
    int alignment() {
        return splices == null ? Long.BYTES : 1;
    }

    boolean hasHeaderAt(long at) {
        return at + Records.HEADER <= end;
    }

    /** Converts the offset of a record in the file to its offset in the reassembled segment. */
    long offsetOf(long at) {
        return splices == null ? at : at - SplicedLayout.BYTES + splices.omittedBefore(at);
    }

    /** Whether a record can belong where it is stored. */
    boolean isInPlace(RecordHeader record, long base) {
        long offset = record.position() - base;
        return splices == null || splices.isConfirmed(record.at())
                ? offset == offsetOf(record.at())
                : offset >= record.at() - SplicedLayout.BYTES && offset <= Integer.MAX_VALUE;
    }

    /** Locates a record according to the splice table. */
    StoredRecord locate(RecordHeader record) {
        return new StoredRecord(record, splices == null ? SplicedSegment.NOT_IN_LOG : splices.source(record.at()));
    }
}
