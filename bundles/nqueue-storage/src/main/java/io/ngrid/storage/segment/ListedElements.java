package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.SavedState.BodySink;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.IOException;

/** Streams the elements of a segment listed in a checkpoint, verifying every record. Read-only. */
public final class ListedElements {
    private static final int WINDOW = 1 << 20;

    private ListedElements() {}

    /**
     * Passes the elements in {@code [from, to)} to the sink.
     *
     * @param owner the queue's creation index
     * @throws CorruptionException if a record is invalid; the elements before it have already been delivered
     */
    public static void read(
            Disk disk, String directory, long owner, ListedSegment listed, long from, long to, BodySink sink)
            throws IOException {
        QueueSegment segment = QueueSegment.open(disk, directory, listed.first(), listed.copy(), owner);
        try {
            RecordReader reader = segment.reader(listed.length(), WINDOW);
            int crc = 0;
            for (long at = SegmentHeader.BYTES; at < listed.length(); at += reader.size()) {
                if (!reader.read(at) || reader.previousCrc() != crc) {
                    throw segment.corruption(at, "invalid record");
                }
                crc = reader.crc();
                if (reader.kind() == Records.ELEMENT && reader.index() >= from && reader.index() < to) {
                    sink.body(reader.index(), reader.payload());
                }
            }
        } finally {
            segment.close();
        }
    }
}
