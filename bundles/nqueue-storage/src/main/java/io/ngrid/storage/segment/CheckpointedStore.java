package io.ngrid.storage.segment;

import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store of a replicated queue. Its valid files are those that a checkpoint lists, so a new file needs no fsync until then. Before it
 * lists a file, the caller must call {@link #force} and {@link #forceNames}, and for the store's first segment also sync the parent directory.
 */
public final class CheckpointedStore extends QueueStore {
    private static final ByteBuffer NO_BUFFER = ByteBuffer.allocate(0);

    private boolean hasUnsyncedNames;
    private boolean hasUnlistedFiles;

    /** Creates a store without a buffer. Its limit on open files may be shared with other stores. */
    public CheckpointedStore(SegmentFiles files, String directory, long owner, long seed, long segmentBytes) {
        super(files, directory, owner, seed, segmentBytes, Preallocation.Mode.NEVER, 0, NO_BUFFER);
    }

    @Override
    QueueSegment createSegment(SegmentHeader header) throws IOException {
        QueueSegment segment = QueueSegment.createUnsynced(files, directory, header);
        hasUnsyncedNames = true;
        return segment;
    }

    /** Leaves the fsync to the caller, which needs only one for the directories of all new queues. */
    @Override
    void forceParent() {}

    /** Replaces the buffer, so that an idle store needs none. Records that have not been written are discarded. */
    public void resizeBuffer(int bytes) {
        buffer = bytes == 0 ? NO_BUFFER : ByteBuffer.allocate(bytes);
        if (writer != null) {
            writer.useBuffer(buffer);
        }
    }

    /** Opens the listed segments, truncates them to their listed lengths and deletes all others. Damaged ones are marked for repair [D6]. */
    public void restore(List<ListedSegment> listed) throws IOException {
        for (ListedSegment entry : listed) {
            int before = segments().size();
            try {
                restore(entry);
            } catch (IOException | CorruptionException e) {
                if (!StorageFailures.isDamage(e)) {
                    throw e;
                }
                if (segments().size() > before) {
                    current().close();
                    segments.remove(current());
                }
                SegmentHeader header = new SegmentHeader(owner, seed, entry.first(), nextBase, 0);
                adopt(QueueSegment.unopened(files, directory, header, entry, e));
                prepareRepair();
            }
            current().restoreLive(entry.live());
            advancePast(current());
        }
        deleteOthers();
        dirty = false;
    }

    private void restore(ListedSegment entry) throws IOException {
        QueueSegment segment = QueueSegment.open(files, directory, entry.first(), entry.copy(), owner);
        adopt(segment);
        long size = segment.file.size();
        if (size < entry.length()) {
            throw new CorruptionException(
                    segment.path, size, "the file ends here, but the checkpoint lists " + entry.length() + " bytes");
        }
        if (size > entry.length()) {
            segment.truncateFile(entry.length());
        }
        if (entry.sealed() && !segment.readFooter(entry.length())) {
            throw missingFooter(segment, entry.length());
        }
        if (!entry.sealed()) {
            Tail tail = segment.scan(entry.length());
            if (tail.offset() != entry.length()) {
                throw new CorruptionException(segment.path, tail.offset(), "invalid record");
            }
            resumeAppending(segment, tail);
        }
    }

    /** Finds the last sequence of each segment that could not be opened. Its live elements are the next ones in the checkpoint's state. */
    public void locateUnopened(Checkpoints.LiveBodies live) {
        for (QueueSegment segment : segments()) {
            if (segment.last < segment.first()) {
                segment.last = live.between(owner, segment.first(), Long.MAX_VALUE)
                        .limit(segment.live())
                        .max()
                        .orElse(segment.first());
                lastSequence = Math.max(lastSequence, segment.last);
            }
        }
    }

    /** Stops appending to a damaged segment, and creates the directory again if it has vanished. All elements must be durable. */
    public void prepareRepair() throws IOException {
        if (current().damage() != null) {
            writer = null;
            nextBase = Math.max(nextBase, current().end());
        }
        // Without the generation, the whole data directory may have been moved, and must be able to return.
        if (!disk.exists(directory) && disk.exists(parent(parent(directory)))) {
            disk.createDirectory(directory);
            StorageFailures.forceDirectory(disk, parent(directory));
            StorageFailures.forceDirectory(disk, parent(parent(directory)));
        }
    }

    /** The paths of the replaced files that must be kept, because they may hold a body that their successors lack [D6]. */
    public Set<String> neededOriginals() {
        return allSegments().flatMap(segment -> segment.originals().stream()).collect(Collectors.toSet());
    }

    private Stream<QueueSegment> allSegments() {
        return Stream.concat(segments().stream(), compactor.replaced().stream());
    }

    /** Returns whether {@link #restore} has left files that it could not delete, or had to keep. */
    public boolean hasUnlistedFiles() {
        return hasUnlistedFiles;
    }

    /** Retries their deletion. It examines the directory again, because new segments may have taken their names. */
    public void deleteUnlistedFiles() throws IOException {
        if (hasUnlistedFiles) {
            deleteOthers();
        }
    }

    private void deleteOthers() throws IOException {
        Set<String> originals = neededOriginals();
        Set<String> needed = Stream.concat(allSegments().map(QueueSegment::path), originals.stream())
                .flatMap(path -> Stream.of(path, SplicedLayout.linkPath(path)))
                .collect(Collectors.toSet());
        boolean deleted = false;
        boolean failed = false;
        for (String name : disk.list(directory)) {
            String path = Segments.path(directory, name);
            if (!needed.contains(path) && Segments.isNumbered(name)) {
                try {
                    disk.delete(path);
                    deleted = true;
                } catch (IOException e) {
                    Leftovers.tolerate(path, e);
                    failed = true;
                }
            }
        }
        hasUnlistedFiles = failed || !originals.isEmpty();
        if (deleted) {
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    /**
     * Durably appends a sealed segment that refers to bodies in a log segment.
     *
     * @return false if the file system has no hard links; no element was appended
     */
    public boolean appendSpliced(long first, long time, SplicedSegment.Source source, SplicedSegment.Elements elements)
            throws IOException {
        checkFollows(first);
        finishSegment();
        force();
        createDirectory();
        SegmentHeader header = new SegmentHeader(owner, seed, first, nextBase, 0);
        QueueSegment segment = SplicedSegment.write(files, directory, header, buffer, source, time, elements);
        if (segment != null) {
            adopt(segment);
            advancePast(segment);
        }
        return segment != null;
    }

    /** Syncs the directory if segments have been created in it. */
    public void forceNames() throws IOException {
        if (hasUnsyncedNames) {
            StorageFailures.forceDirectory(disk, directory);
            hasUnsyncedNames = false;
        }
    }

    /** Switches readers to a compacted copy. If it replaces the active segment, the next element starts a new one. */
    public void replace(SegmentCompactor.Compaction copied) {
        compactor.replace(copied);
        if (current() == copied.copy()) {
            writer = null;
            nextBase = Math.max(nextBase, copied.copy().end());
        }
    }

    /**
     * Marks the elements in {@code [first, last]} as released. None of them may have been released before.
     *
     * @return how many of them are in this store
     */
    public long release(long first, long last) {
        long released = 0;
        for (QueueSegment segment : segments.between(first, last)) {
            long from = Math.max(first, segment.first());
            long to = Math.min(last, segment.last);
            if (from <= to) {
                released += to - from + 1;
                if (segment.release(from, to) < 0) {
                    throw new CorruptionException(
                            segment.path, 0, "more elements were released than the segment holds");
                }
            }
        }
        return released;
    }

    /** Marks the current end. All elements must be durable. */
    public StoreMark mark() {
        RecordWriter out = writer;
        QueueSegment.End tail = out == null
                ? null
                : new QueueSegment.End(
                        out.offset(),
                        out.previousCrc(),
                        current().last,
                        current().count,
                        current().bytes());
        return new StoreMark(segments().size(), lastSequence, nextBase, flushed, tail);
    }

    /**
     * Discards the elements appended since a mark, even after a failed write. None of them may have been released. If this throws, the
     * in-memory state is still rolled back, and the files keep bytes that no checkpoint lists.
     */
    public void rollBack(StoreMark mark) throws IOException {
        buffer.clear();
        List<QueueSegment> added =
                segments().subList(mark.segments(), segments().size());
        unsynced.removeAll(segments());
        added.forEach(segments::remove);
        writer = null;
        dirty = false;
        if (mark.tail() != null) {
            current().rollBack(mark.tail());
            resumeAppending(
                    current(), new Tail(mark.tail().length(), mark.tail().crc(), mark.flushed(), false));
        }
        lastSequence = mark.lastSequence();
        nextBase = mark.nextBase();
        flushed = mark.flushed();
        QueueRecovery.close(added);
        for (QueueSegment segment : added) {
            segment.deleteFiles(disk);
        }
        if (mark.tail() != null) {
            current().truncateFile(mark.tail().length());
        }
        if (!added.isEmpty()) {
            StorageFailures.forceDirectory(disk, directory);
        }
    }
}
