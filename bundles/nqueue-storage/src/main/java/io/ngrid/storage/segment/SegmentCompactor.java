package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;

/**
 * Compacts the segments of a queue that have few live bytes, so that one old element does not retain a whole file.
 */
public final class SegmentCompactor {
    private static final int MAX_MERGED_SEGMENTS = 8;

    private final SegmentFiles files;
    private final Disk disk;
    private final String directory;
    private final long segmentBytes;
    private final SegmentList segments;
    // superseded by a copy, but not yet deleted
    private final List<QueueSegment> replaced = new CopyOnWriteArrayList<>();

    /** Originals that recovery recognizes as obsolete only by the copy that precedes them. */
    private final Leftovers superseded;

    SegmentCompactor(SegmentFiles files, String directory, long segmentBytes, SegmentList segments) {
        this.files = files;
        this.disk = files.disk();
        this.superseded = new Leftovers(disk);
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.segments = segments;
    }

    /** Decides whether a neighbour is sparse, and may read it to find out. */
    public interface SparseTest {
        boolean test(QueueSegment segment) throws IOException;
    }

    /**
     * Compacts a sparse segment and its eligible neighbours into one file, which takes the name of the first. The
     * others are deleted. A crash leaves either the originals, or the copy followed by some originals, which
     * {@link StandaloneStore#recover} recognizes by their positions.
     *
     * @param isLive selects the elements to keep, based on durable state only
     */
    public QueueSegment compactInPlace(QueueSegment sparse, LongPredicate isLive) throws IOException {
        deleteSuperseded();
        List<QueueSegment> run = runAround(sparse, Long.MAX_VALUE, QueueSegment::isSparse);
        QueueSegment first = run.getFirst();
        QueueSegment copy = SegmentCopy.write(files, directory, run, run, first.copy, isLive);
        segments.replace(run, copy);
        try {
            QueueRecovery.close(run);
            supersede(run.subList(1, run.size()));
        } catch (IOException e) { // recovery must finish this while the copy still identifies the leftovers
            throw StorageFailures.of(disk, "delete the segments that " + copy.path + " replaces", e);
        }
        return copy;
    }

    /** Durably deletes closed segments that a copy has replaced, now or in {@link #deleteSuperseded}. */
    void supersede(List<QueueSegment> originals) throws IOException {
        if (!originals.isEmpty()) {
            superseded.delete(originals.getFirst().path, () -> {
                for (QueueSegment segment : originals) {
                    disk.delete(segment.path);
                }
                StorageFailures.forceDirectory(disk, directory);
            });
        }
    }

    public boolean hasSuperseded() {
        return !superseded.isEmpty();
    }

    /** Must succeed before a copy is deleted or changed, because its originals would otherwise count as segments again. */
    public void deleteSuperseded() throws IOException {
        superseded.finish();
    }

    /** Excludes an unreadable segment from further compaction. */
    public void markCorrupt(String path) {
        segments.all().stream().filter(segment -> segment.path.equals(path)).forEach(segment -> segment.corrupt = true);
    }

    /** A run of segments and their compacted copy. Both exist on disk until {@link CheckpointedStore#replace} and {@link #drop}. */
    public record Compaction(List<QueueSegment> run, QueueSegment copy) {
        /** Returns whether the copy contains exactly the live elements of the run. */
        public boolean isComplete() {
            return copy.count == run.stream().mapToLong(QueueSegment::live).sum();
        }
    }

    /**
     * Durably compacts a sparse segment and its eligible neighbours into a new file, keeping the originals.
     *
     * @param bound the last sequence that {@code isLive} knows; later segments are not merged
     */
    public Compaction compactToNewFile(QueueSegment sparse, long bound, SparseTest isSparse, LongPredicate isLive)
            throws IOException {
        List<QueueSegment> run = List.copyOf(runAround(sparse, bound, isSparse));
        List<QueueSegment> sources =
                run.stream().filter(segment -> segment.live() > 0).toList();
        return new Compaction(run, SegmentCopy.write(files, directory, run, sources, run.getFirst().copy + 1, isLive));
    }

    /** Durably writes a new file in place of a damaged segment. The original stays unchanged, because it may share its blocks with the log. */
    public Compaction rewrite(QueueSegment damaged, SegmentCopy.Elements elements) throws IOException {
        List<QueueSegment> run = List.of(damaged);
        return new Compaction(run, SegmentCopy.write(files, directory, run, damaged.copy + 1, elements));
    }

    /** Switches readers to the copy. The original files are not deleted yet. */
    void replace(Compaction copied) {
        copied.copy.setLive(copied.copy.count);
        segments.replace(copied.run, copied.copy);
        replaced.addAll(copied.run);
    }

    /** Returns the segments that were {@linkplain CheckpointedStore#replace replaced} but not yet deleted. */
    public List<QueueSegment> replaced() {
        return List.copyOf(replaced);
    }

    /** Deletes an unused copy or a replaced segment. */
    public void drop(QueueSegment segment) throws IOException {
        StorageFailures.change(disk, directory, () -> {
            segment.deleteFiles(disk);
            replaced.remove(segment);
            segment.file.close();
        });
    }

    void close() throws IOException {
        QueueRecovery.close(replaced);
    }

    /** Returns a sparse segment with its sparse or small neighbours, so that small segments do not accumulate. */
    private List<QueueSegment> runAround(QueueSegment sparse, long bound, SparseTest isSparse) throws IOException {
        List<QueueSegment> all = segments.all();
        int from = all.indexOf(sparse);
        int to = from + 1;
        while (from > 0 && to - from < MAX_MERGED_SEGMENTS && isMergeable(all.get(from - 1), isSparse)) {
            from--;
        }
        while (to < all.size()
                && all.get(to).first() <= bound
                && to - from < MAX_MERGED_SEGMENTS
                && isMergeable(all.get(to), isSparse)) {
            to++;
        }
        return all.subList(from, to);
    }

    private boolean isMergeable(QueueSegment segment, SparseTest isSparse) throws IOException {
        return segment.sealed
                && !segment.corrupt
                && !segment.needsRepair()
                && (segment.length <= segmentBytes / 8 || isSparse.test(segment));
    }
}
