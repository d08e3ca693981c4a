package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;

/**
 * What stays of a segment whose end is cut.
 *
 * @param segment the segment with the elements that stay; its file is the old one
 * @param tail where they end
 */
record CutSegment(QueueSegment segment, Tail tail) {
    /**
     * Reads what stays. Changes nothing.
     *
     * @param fromSequence the first element to go
     * @throws CorruptionException if the records end before that element
     */
    static CutSegment read(QueueSegment old, long fromSequence) throws IOException {
        QueueSegment rest = new QueueSegment(old.path, old.copy, old.file, old.header);
        Tail tail = readUpTo(fromSequence, rest, old.file.size());
        if (rest.last != old.last && !nextIsCut(rest, tail.offset(), fromSequence, old.file.size())) {
            throw new CorruptionException(old.path, tail.offset(), "no valid record before element " + fromSequence);
        }
        rest.setLive(Math.max(0, old.live() - (old.count - rest.count)));
        rest.length = tail.offset();
        return new CutSegment(rest, tail);
    }

    /** Cuts the file, durably. */
    void cut() throws IOException {
        segment.file.truncate(segment.length);
        StorageFailures.force(segment.file, segment.path);
    }

    private static Tail readUpTo(long fromSequence, QueueSegment rest, long size) throws IOException {
        RecordReader reader = rest.reader(size, 1 << 20);
        long at = SegmentHeader.BYTES;
        int crc = 0;
        while (reader.read(at)
                && (reader.kind() == Records.SEAL || reader.kind() == Records.ELEMENT)
                && reader.index() < fromSequence) {
            if (reader.kind() == Records.ELEMENT) {
                rest.noteElement(reader.index(), at, reader.payloadLength());
            }
            crc = reader.crc();
            at += reader.size();
        }
        return new Tail(at, crc, 0, false);
    }

    private static boolean nextIsCut(QueueSegment segment, long at, long fromSequence, long size) throws IOException {
        RecordReader reader = segment.reader(size, 16 << 10);
        return reader.read(at) && reader.index() >= fromSequence;
    }
}
