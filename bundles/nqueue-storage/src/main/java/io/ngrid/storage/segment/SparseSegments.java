package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Segments of a queue of whose elements few are live: copies these, so that one old element does not keep a whole file. */
public final class SparseSegments {
    private static final int MOST_JOINED = 8;

    private final SegmentFiles files;
    private final Disk disk;
    private final String directory;
    private final long segmentBytes;
    private final SegmentList segments;
    private final List<QueueSegment> replaced = new CopyOnWriteArrayList<>(); // their rest is in a copy

    SparseSegments(SegmentFiles files, String directory, long segmentBytes, SegmentList segments) {
        this.files = files;
        this.disk = files.disk();
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.segments = segments;
    }

    /** The first sparse segment that still has live elements, and is not just being used up. */
    @Nullable
    public QueueSegment first(LongPredicate isLive) {
        for (QueueSegment segment : segments.all()) {
            if (segment.isSparse() && segment.live() > 0 && !isLive.test(segment.last)) {
                return segment;
            }
        }
        return null;
    }

    /**
     * Copies the live rest of sealed segments, of which the given one is sparse, into one file, which takes the name and
     * the place of the first of them; the others go. A crash leaves the old files, or the new one and some of the old ones
     * behind it, which {@link QueueStore#recover} knows by their positions.
     *
     * @param isLive what is to stay, by what is durable
     * @return the copy
     */
    public QueueSegment copyInPlace(QueueSegment sparse, LongPredicate isLive) throws IOException {
        List<QueueSegment> run = around(sparse);
        QueueSegment first = run.get(0);
        QueueSegment copy = SegmentCopy.write(files, directory, run, first.copy, isLive);
        segments.replace(run, copy);
        try {
            QueueRecovery.close(run);
            for (QueueSegment segment : run.subList(1, run.size())) {
                disk.delete(segment.path);
            }
            StorageFailures.forceDirectory(disk, directory);
        } catch (IOException e) { // recovery must finish this while the copy still identifies the leftovers
            throw StorageFailures.of(disk, "delete the segments that " + copy.path + " replaces", e);
        }
        return copy;
    }

    /** Never copies a segment again: it cannot be read. */
    public void keepAsItIs(String path) {
        segments.all().stream().filter(segment -> segment.path.equals(path)).forEach(segment -> segment.rotten = true);
    }

    /**
     * The segments that are copied with a sparse one, and the copy, which lies beside them until {@link #replace} and
     * {@link #drop}.
     */
    public record Copied(List<QueueSegment> run, QueueSegment copy) {
        /** Whether all that is live is in the copy. */
        public boolean isWhole() {
            return copy.count == run.stream().mapToLong(QueueSegment::live).sum();
        }
    }

    /** Copies the live rest of sealed segments, of which the given one is sparse, into a file of its own, durably. */
    public Copied copyBeside(QueueSegment sparse, LongPredicate isLive) throws IOException {
        List<QueueSegment> run = List.copyOf(around(sparse));
        return new Copied(run, SegmentCopy.write(files, directory, run, run.get(0).copy + 1, isLive));
    }

    /** Reads what was copied from the copy; the files of the others stay. */
    public void replace(Copied copied) {
        copied.copy.setLive(copied.copy.count);
        segments.replace(copied.run, copied.copy);
        replaced.addAll(copied.run);
    }

    /** Segments that were {@link #replace}d and are still there. */
    public List<QueueSegment> replaced() {
        return List.copyOf(replaced);
    }

    /** Deletes a copy that does not replace anything, or what was replaced. */
    public void drop(QueueSegment segment) throws IOException {
        StorageFailures.change(disk, directory, () -> {
            disk.delete(segment.path);
            replaced.remove(segment);
            segment.file.close();
        });
    }

    void close() throws IOException {
        for (QueueSegment segment : replaced) {
            segment.file.close();
        }
    }

    /** A sparse segment, and neighbours that are sparse or small: so that small ones do not pile up. */
    private List<QueueSegment> around(QueueSegment sparse) {
        List<QueueSegment> all = segments.all();
        int from = all.indexOf(sparse);
        int to = from + 1;
        while (from > 0 && to - from < MOST_JOINED && joins(all.get(from - 1))) {
            from--;
        }
        while (to < all.size() && to - from < MOST_JOINED && joins(all.get(to))) {
            to++;
        }
        return all.subList(from, to);
    }

    private boolean joins(QueueSegment segment) {
        return segment.sealed && !segment.rotten && (segment.isSparse() || segment.length <= segmentBytes / 8);
    }
}
