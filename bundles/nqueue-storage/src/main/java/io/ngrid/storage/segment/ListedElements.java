package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.SavedState.BodySink;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Streams selected elements from the segments that a checkpoint lists for a queue, in one pass. Verifies every record that it reads. */
public final class ListedElements {
    private static final int WINDOW = 1 << 20;
    private static final long END = Long.MAX_VALUE;

    private final Iterator<Map.Entry<Long, Long>> ranges;
    private final BodySink sink;

    /** The next sequence to deliver, or {@link #END}. */
    private long next;

    private long lastOfRange;

    private ListedElements(SortedMap<Long, Long> ranges, BodySink sink) {
        this.ranges = ranges.entrySet().iterator();
        this.sink = sink;
        advance();
    }

    /**
     * Passes the elements in some ranges to the sink.
     *
     * @param owner the queue's creation index
     * @param ranges the last sequence of each range by its first
     * @throws CorruptionException if a record is invalid or missing; the elements before it have already been delivered
     */
    public static void read(
            Disk disk,
            String directory,
            long owner,
            List<ListedSegment> segments,
            SortedMap<Long, Long> ranges,
            BodySink sink)
            throws IOException {
        ListedElements elements = new ListedElements(ranges, sink);
        for (int i = 0; i < segments.size(); i++) {
            ListedSegment listed = segments.get(i);
            long end = i + 1 < segments.size() ? segments.get(i + 1).first() : END;
            if (elements.next >= listed.first() && elements.next < end) {
                QueueSegment segment = QueueSegment.open(disk, directory, listed.first(), listed.copy(), owner);
                try {
                    elements.scan(segment, listed.length());
                } finally {
                    segment.close();
                }
            }
        }
        if (elements.next != END) {
            throw new CorruptionException(directory, 0, "element " + elements.next + " is missing");
        }
    }

    /** If the next element is missing, nothing after it is delivered. */
    private void scan(QueueSegment segment, long length) throws IOException {
        RecordReader reader = segment.reader(length, WINDOW);
        int crc = 0;
        for (long at = SegmentHeader.BYTES; at < length; at += reader.size()) {
            if (!reader.read(at) || reader.previousCrc() != crc) {
                throw segment.corruption(at, "invalid record");
            }
            crc = reader.crc();
            if (reader.kind() == Records.ELEMENT && reader.index() == next) {
                sink.body(next, reader.payload());
                advance();
            }
        }
    }

    private void advance() {
        if (next < lastOfRange) {
            next++;
        } else if (ranges.hasNext()) {
            Map.Entry<Long, Long> range = ranges.next();
            next = range.getKey();
            lastOfRange = range.getValue();
        } else {
            next = END;
        }
    }
}
