package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Recovers a queue's segments after a crash. A torn tail is truncated, and corruption is reported [D2]. */
public final class QueueRecovery {
    private final SegmentFiles files;
    private final Disk disk;
    private final String directory;
    private final long owner;

    QueueRecovery(SegmentFiles files, String directory, long owner) {
        this.files = files;
        this.disk = files.disk();
        this.directory = directory;
        this.owner = owner;
    }

    /** Opens the valid segments. All but the last are complete. */
    List<QueueSegment> segments(SegmentCompactor compactor) throws IOException {
        Segments.checkNames(disk, directory, QueueSegment.SUFFIX);
        List<Long> numbers = Segments.numbers(disk, directory, QueueSegment.SUFFIX);
        for (long unfinished : Segments.numbers(disk, directory, QueueSegment.TEMP_SUFFIX)) {
            String path = Segments.path(directory, Segments.name(unfinished, QueueSegment.TEMP_SUFFIX));
            try {
                disk.delete(path);
            } catch (IOException e) { // retried at the next start, or when the name is needed
                Leftovers.tolerate(path, e);
            }
        }
        if (disk.exists(directory)) {
            StorageFailures.forceDirectory(
                    disk, directory); // a killed process may have left directory changes unsynced
        }
        List<QueueSegment> found = new ArrayList<>();
        boolean done = false;
        try {
            for (long number : numbers) {
                QueueSegment segment = QueueSegment.open(files, directory, number, 0, owner);
                QueueSegment previous = found.isEmpty() ? null : found.getLast();
                if (previous != null && previous.isCompacted() && segment.header.base() < previous.end()) {
                    segment.file.close();
                    compactor.supersede(List.of(segment));
                } else {
                    found.add(segment);
                }
            }
            dropAfterTornSegment(found);
            done = true;
            return found;
        } finally {
            if (!done) {
                close(found);
            }
        }
    }

    static void close(List<QueueSegment> segments) throws IOException {
        for (QueueSegment segment : segments) {
            segment.file.close();
        }
    }

    /**
     * A segment that was rolled before its fsync may be torn like a tail. If so, and no record proves that the torn
     * position had been synced, it becomes the last segment.
     */
    private void dropAfterTornSegment(List<QueueSegment> found) throws IOException {
        long proven = 0; // highest synced position reported by later records; each segment is scanned once
        for (int i = found.size() - 2; i >= 0; i--) {
            QueueSegment segment = found.get(i);
            QueueSegment next = found.get(i + 1);
            proven = Math.max(proven, next.reader(next.file.size(), 1 << 20).highestProof(SegmentHeader.BYTES));
            if (!next.isAfterUnsynced() || proven >= next.header.base()) {
                return; // this segment and all earlier ones were synced
            }
            if (segment.isComplete()) {
                makeDurable(segment, SegmentHeader.BYTES);
                continue;
            }
            QueueSegment records = new QueueSegment(segment.path, segment.copy, segment.file, segment.header);
            long torn = records.scan(segment.file.size()).offset();
            if (proven > segment.header.base() + torn) {
                throw new CorruptionException(
                        segment.path, torn, "invalid record, although a later record proves that it had been synced");
            }
            for (int last = found.size() - 1; last > i; last--) {
                deleteSegment(found.remove(last));
            }
            proven = 0; // the deleted segments no longer prove anything
        }
    }

    private void deleteSegment(QueueSegment segment) throws IOException {
        segment.file.close();
        disk.delete(segment.path);
        StorageFailures.forceDirectory(disk, directory);
    }

    /**
     * Scans the last segment and truncates its torn tail.
     *
     * @param fsyncMayHaveFailed false if no fsync is known to have failed; recovery then needs no free space
     */
    static Tail tail(QueueSegment segment, boolean fsyncMayHaveFailed) throws IOException {
        long size = segment.file.size();
        Tail tail = segment.scan(size);
        long bad = segment.header.base() + tail.offset();
        long proof = segment.reader(size, 1 << 20).findProof(tail.offset(), bad);
        if (proof >= 0) {
            throw new CorruptionException(
                    segment.path,
                    tail.offset(),
                    "invalid record, although the record at offset " + proof + " proves that it had been synced");
        }
        // an earlier truncation may only appear durable, so force a new one
        if (size == tail.offset() && fsyncMayHaveFailed) {
            segment.file.write(new ByteBuffer[] {ByteBuffer.allocate(1)}, size);
        }
        segment.file.truncate(tail.offset());
        makeDurable(segment, Math.max(SegmentHeader.BYTES, tail.flushed() - segment.header.base()));
        return tail;
    }

    /** Rewrites and syncs a segment from the given offset. Its header was synced before the file got its final name. */
    static void makeDurable(QueueSegment segment, long from) throws IOException {
        Segments.rewrite(segment.file, from, segment.file.size());
        segment.force();
    }
}
