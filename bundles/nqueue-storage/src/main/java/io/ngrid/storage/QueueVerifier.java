package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueSegment.Tail;
import io.ngrid.storage.segment.QueueStore;
import io.ngrid.storage.segment.SegmentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Verifies every record of a queue without modifying its files. */
final class QueueVerifier {
    private final Disk disk;
    private final List<CorruptionException> problems = new ArrayList<>();
    private Cursor cursor = new Cursor();
    private int segments;
    private long elements;
    private long bytes;
    private long tornBytes;
    private long nextBase = -1;
    private boolean torn; // later segments are part of the torn tail

    QueueVerifier(Disk disk) {
        this.disk = disk;
    }

    QueueReport run() throws IOException {
        List<Long> numbers = Segments.numbers(disk, QueueCore.SEGMENTS, QueueSegment.SUFFIX);
        try {
            cursor = Cursor.decode(
                    QueueCore.CURSOR, SlotFile.read(disk, QueueCore.CURSOR, QueueCore.MAGIC, Cursor.SLOT_BYTES));
        } catch (CorruptionException e) {
            problems.add(e);
        }
        try {
            Segments.checkNames(disk, QueueCore.SEGMENTS, QueueSegment.SUFFIX);
        } catch (CorruptionException e) {
            problems.add(e);
        }
        List<QueueSegment> opened = new ArrayList<>();
        try {
            open(numbers, opened);
            for (QueueSegment segment : opened) {
                try {
                    check(segment, opened.subList(opened.indexOf(segment) + 1, opened.size()));
                } catch (CorruptionException e) {
                    problems.add(e);
                    nextBase = -1; // unknown
                }
                if (torn) {
                    break;
                }
            }
        } finally {
            for (QueueSegment segment : opened) {
                segment.close();
            }
        }
        return new QueueReport(segments, elements, bytes, tornBytes, problems);
    }

    private void open(List<Long> numbers, List<QueueSegment> opened) throws IOException {
        SegmentFiles files = new SegmentFiles(disk, QueueStore.MAX_IDLE_FILES);
        for (long number : numbers) {
            try {
                QueueSegment segment = QueueSegment.open(files, QueueCore.SEGMENTS, number, 0, 0);
                QueueSegment previous = opened.isEmpty() ? null : opened.getLast();
                if (previous != null && previous.isCompacted() && segment.base() < previous.end()) {
                    segment.close(); // superseded by the preceding copy; deleted on the next open
                } else {
                    opened.add(segment);
                }
            } catch (CorruptionException e) {
                problems.add(e);
            }
        }
    }

    private void check(QueueSegment segment, List<QueueSegment> following) throws IOException {
        segments++;
        if (segments == 1 && segment.first() > cursor.head()) {
            throw new CorruptionException(
                    segment.path(),
                    0,
                    "earlier segments are missing: the first unconsumed element is " + cursor.head());
        }
        if (nextBase >= 0 && segment.base() != nextBase) {
            throw new CorruptionException(
                    segment.path(), 0, "the segment starts at position " + segment.base() + ", expected " + nextBase);
        }
        checkRecords(segment, following);
        nextBase = segment.end();
    }

    private void checkRecords(QueueSegment segment, List<QueueSegment> following) throws IOException {
        long size = segment.fileSize();
        Tail tail = segment.scan(size);
        count(segment);
        if (segment.loadIfComplete()) {
            return;
        }
        boolean mayBeTorn = following.isEmpty() || following.getFirst().isAfterUnsynced();
        if (!mayBeTorn) {
            throw new CorruptionException(segment.path(), tail.offset(), "invalid record");
        }
        List<QueueSegment> all = new ArrayList<>(following);
        all.add(segment);
        if (isProven(all, segment.base() + tail.offset() + 1)) {
            throw new CorruptionException(
                    segment.path(),
                    tail.offset(),
                    "invalid record, although a later record proves that it had been synced");
        }
        torn = true;
        if (!segment.reader(size, 1 << 20).onlyZeros(tail.offset())) {
            tornBytes += size - tail.offset();
        }
        for (QueueSegment lost : following) {
            tornBytes += lost.fileSize();
        }
    }

    /** Returns whether some record proves that everything before the position had been synced. */
    private static boolean isProven(List<QueueSegment> segments, long position) throws IOException {
        for (QueueSegment segment : segments) {
            if (segment.reader(segment.fileSize(), 1 << 20).findProof(SegmentHeader.BYTES, position - 1) >= 0) {
                return true;
            }
        }
        return false;
    }

    private void count(QueueSegment segment) throws IOException {
        segment.forEach(1 << 20, (sequence, time, body) -> {
            if (!cursor.isConsumed(sequence)) {
                elements++;
                bytes += body.length;
            }
        });
    }
}
