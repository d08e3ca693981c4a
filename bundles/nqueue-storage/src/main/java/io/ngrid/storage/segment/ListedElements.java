package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.SavedState.BodySink;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.TolerantFile;
import io.ngrid.storage.segment.QueueStore.ListedSegment;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Streams selected elements from the segments that a checkpoint lists for a queue, in one pass, and reports those that are lost. */
public final class ListedElements {
    private static final long END = Long.MAX_VALUE;

    private final Disk disk;
    private final String directory;
    private final long owner;
    private final Iterator<Map.Entry<Long, Long>> ranges;
    private final BodySink sink;

    /** The next sequence to deliver, or {@link #END}. */
    private long next;

    private long lastOfRange;

    private ListedElements(Disk disk, String directory, long owner, SortedMap<Long, Long> ranges, BodySink sink) {
        this.disk = disk;
        this.directory = directory;
        this.owner = owner;
        this.ranges = ranges.entrySet().iterator();
        this.sink = sink;
        advancePast(0);
    }

    /**
     * Passes the elements in some ranges to the sink.
     *
     * @param owner the queue's creation index
     * @param ranges the last sequence of each range by its first
     */
    public static void read(
            Disk disk,
            String directory,
            long owner,
            List<ListedSegment> segments,
            SortedMap<Long, Long> ranges,
            BodySink sink)
            throws IOException {
        ListedElements elements = new ListedElements(disk, directory, owner, ranges, sink);
        elements.loseBefore(segments.isEmpty() ? END : segments.getFirst().first(), directory, false);
        for (int i = 0; i < segments.size(); i++) {
            long end = i + 1 < segments.size() ? segments.get(i + 1).first() : END;
            if (elements.next < end) {
                elements.scan(segments.get(i), end);
            }
        }
    }

    /** Passes every intact element in a directory to the sink, for a queue whose checkpoint is lost. */
    public static void readUnlisted(Disk disk, String directory, long owner, BodySink sink) throws IOException {
        long[] last = {0};
        for (SegmentName name : SegmentName.list(disk, directory)) {
            IntactRecords.scan(disk, name.path(directory), owner, name.first(), END, (sequence, time, body) -> {
                if (sequence > last[0]) { // copies overlap their originals
                    last[0] = sequence;
                    sink.body(sequence, body);
                }
            });
        }
    }

    private void scan(ListedSegment listed, long end) throws IOException {
        String path = Segments.path(directory, listed.name());
        requireAccess(path);
        requireAccess(SplicedLayout.linkPath(path));
        List<IntactRecords> originals = new ArrayList<>();
        IntactRecords.scanRecords(disk, path, owner, listed.first(), listed.length(), (record, payload) -> {
            long sequence = record.header().index();
            if (record.header().hasSequence() && sequence < end) {
                recoverBefore(sequence, listed, originals, false);
                if (record.header().kind() == Records.GAP) {
                    recoverBefore(sequence + 1, listed, originals, true);
                } else if (sequence == next) {
                    deliver(payload);
                }
            }
        });
        recoverBefore(end, listed, originals, false);
    }

    /** A missing permission is no reason to give elements up. */
    private void requireAccess(String path) throws IOException {
        try {
            disk.open(path, false).close();
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            TolerantFile.rethrowShortage(e);
        }
    }

    /**
     * Takes the elements that a segment lacks from its earlier copies, or reports them as lost.
     *
     * @param originals the earlier copies, which are read when they are first needed
     */
    private void recoverBefore(long end, ListedSegment listed, List<IntactRecords> originals, boolean setAside)
            throws IOException {
        if (next >= end) {
            return;
        }
        if (listed.copy() > 0 && originals.isEmpty()) {
            for (SegmentName name : SegmentName.list(disk, directory)) {
                if (name.first() == listed.first() && name.copy() < listed.copy()) {
                    originals.add(IntactRecords.scan(
                            disk, name.path(directory), owner, name.first(), END, (sequence, time, body) -> {}));
                }
            }
        }
        while (next < end) {
            byte[] body = null;
            for (int i = 0; body == null && i < originals.size(); i++) {
                body = originals.get(i).read(next);
            }
            if (body == null) {
                loseBefore(originals.isEmpty() ? end : next + 1, Segments.path(directory, listed.name()), setAside);
            } else {
                deliver(body);
            }
        }
    }

    private void deliver(byte[] body) {
        sink.body(next, body);
        advancePast(next);
    }

    private void loseBefore(long end, String path, boolean setAside) throws IOException {
        while (next < end) {
            if (Thread.currentThread().isInterrupted()) { // that makes intact files unreadable
                throw new IOException("interrupted");
            }
            long last = Math.min(lastOfRange, end - 1);
            sink.lost(
                    next,
                    last,
                    setAside,
                    new CorruptionException(disk.root() + "/" + path, 0, "element " + next + " is missing or damaged"));
            advancePast(last);
        }
    }

    private void advancePast(long sequence) {
        if (sequence < lastOfRange) {
            next = sequence + 1;
        } else if (ranges.hasNext()) {
            Map.Entry<Long, Long> range = ranges.next();
            next = range.getKey();
            lastOfRange = range.getValue();
        } else {
            next = END;
        }
    }
}
