package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;

/**
 * The part of a segment that remains after a truncation.
 *
 * @param segment the remaining elements, backed by the original file
 * @param tail where their records end
 */
record TruncatedSegment(QueueSegment segment, Tail tail) {
    /**
     * Scans the remaining part without modifying the file.
     *
     * @param fromSequence the first element to remove
     * @throws CorruptionException if the valid records end before that element
     */
    static TruncatedSegment read(QueueSegment old, long fromSequence) throws IOException {
        QueueSegment kept = new QueueSegment(old.path, old.copy, old.file, old.header);
        Tail tail = readUpTo(fromSequence, kept, old.file.size());
        if (kept.last != old.last && !isTruncationPoint(kept, tail.offset(), fromSequence, old.file.size())) {
            throw new CorruptionException(old.path, tail.offset(), "invalid record before element " + fromSequence);
        }
        kept.setLive(Math.max(0, old.live() - (old.count - kept.count)));
        kept.length = tail.offset();
        return new TruncatedSegment(kept, tail);
    }

    private static Tail readUpTo(long fromSequence, QueueSegment kept, long size) throws IOException {
        RecordReader reader = kept.reader(size, 1 << 20);
        long at = SegmentHeader.BYTES;
        int crc = 0;
        while (reader.read(at)
                && (reader.kind() == Records.SEAL || reader.kind() == Records.ELEMENT)
                && reader.index() < fromSequence) {
            if (reader.kind() == Records.ELEMENT) {
                kept.addElement(reader.index(), at, reader.payloadLength());
            }
            crc = reader.crc();
            at += reader.size();
        }
        return new Tail(at, crc, 0, false);
    }

    private static boolean isTruncationPoint(QueueSegment segment, long at, long fromSequence, long size)
            throws IOException {
        RecordReader reader = segment.reader(size, 16 << 10);
        return reader.read(at) && reader.index() >= fromSequence;
    }
}
