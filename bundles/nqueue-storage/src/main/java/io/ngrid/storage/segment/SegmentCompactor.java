package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the segments of a queue that have few live elements, so that one old element does not retain a whole file.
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

    SegmentCompactor(SegmentFiles files, String directory, long segmentBytes, SegmentList segments) {
        this.files = files;
        this.disk = files.disk();
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.segments = segments;
    }

    /** Returns one of the given segments that has not been replaced. */
    public @Nullable QueueSegment firstOf(Set<QueueSegment> wanted) {
        return segments.all().stream().filter(wanted::contains).findFirst().orElse(null);
    }

    /** Returns the first sparse segment that has live elements and is not simply being consumed in order. */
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
     * Compacts a sparse segment and its eligible neighbours into one file, which takes the name of the first. The
     * others are deleted. A crash leaves either the originals, or the copy followed by some originals, which
     * {@link QueueStore#recover} recognizes by their positions.
     *
     * @param isLive selects the elements to keep, based on durable state only
     * @return the copy
     */
    public QueueSegment compactInPlace(QueueSegment sparse, LongPredicate isLive) throws IOException {
        List<QueueSegment> run = runAround(sparse);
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

    /** Excludes an unreadable segment from further compaction. */
    public void markCorrupt(String path) {
        segments.all().stream().filter(segment -> segment.path.equals(path)).forEach(segment -> segment.corrupt = true);
    }

    /** A run of segments and their compacted copy. Both exist on disk until {@link #replace} and {@link #drop}. */
    public record Compaction(List<QueueSegment> run, QueueSegment copy) {
        /** Returns whether the copy contains exactly the live elements of the run. */
        public boolean isComplete() {
            return copy.count == run.stream().mapToLong(QueueSegment::live).sum();
        }
    }

    /** Durably compacts a sparse segment and its eligible neighbours into a new file, keeping the originals. */
    public Compaction compactToNewFile(QueueSegment sparse, LongPredicate isLive) throws IOException {
        List<QueueSegment> run = List.copyOf(runAround(sparse));
        return new Compaction(run, SegmentCopy.write(files, directory, run, run.get(0).copy + 1, isLive));
    }

    /** Switches readers to the copy. The original files are not deleted yet. */
    public void replace(Compaction copied) {
        copied.copy.setLive(copied.copy.count);
        segments.replace(copied.run, copied.copy);
        replaced.addAll(copied.run);
    }

    /** Returns the segments that were {@linkplain #replace replaced} but not yet deleted. */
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
    private List<QueueSegment> runAround(QueueSegment sparse) {
        List<QueueSegment> all = segments.all();
        int from = all.indexOf(sparse);
        int to = from + 1;
        while (from > 0 && to - from < MAX_MERGED_SEGMENTS && isMergeable(all.get(from - 1))) {
            from--;
        }
        while (to < all.size() && to - from < MAX_MERGED_SEGMENTS && isMergeable(all.get(to))) {
            to++;
        }
        return all.subList(from, to);
    }

    private boolean isMergeable(QueueSegment segment) {
        return segment.sealed && !segment.corrupt && (segment.isSparse() || segment.length <= segmentBytes / 8);
    }
}
