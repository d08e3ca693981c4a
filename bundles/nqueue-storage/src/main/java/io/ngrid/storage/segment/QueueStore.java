package io.ngrid.storage.segment;

import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one queue. Elements are ordered by sequence, which may have gaps. There is a single writer; any
 * thread may read elements once they are {@link #write written}.
 */
public final class QueueStore {
    /** Maximum number of idle files kept open for a standalone queue, which is mostly read at its head. */
    public static final int MAX_IDLE_FILES = 8;

    private static final byte[] EMPTY = new byte[0];
    private static final ByteBuffer NO_BUFFER = ByteBuffer.wrap(EMPTY);

    /** A segment as listed in a checkpoint. {@code copy} counts how many times it has been compacted. */
    public record ListedSegment(long first, int copy, long length, boolean sealed, long live) {
        public String name() {
            return QueueSegment.name(first, copy);
        }
    }

    private final SegmentFiles files;
    private final Disk disk;
    private final String directory;
    private final long owner;
    private final long seed;
    private final long segmentBytes;
    private final SegmentList segments = new SegmentList();
    private final SegmentCompactor compactor;
    private final UnsyncedSegments unsynced;
    private ByteBuffer buffer;
    private @Nullable RecordWriter writer;
    private boolean syncsNamesLater;
    private boolean hasUnsyncedNames;
    private boolean directoryExists;
    private boolean dirty;
    private boolean hasUnlistedFiles;
    private long lastSequence;
    private long flushed;
    private long nextBase;
    private final Preallocation preallocation;

    /**
     * Creates a store. Its limit on open files may be shared with other stores.
     *
     * @param maxUnsyncedSegments number of sealed segments that may stay unsynced before a background fsync is due
     * @param buffer may be shared by stores on the same thread, because {@link #write} leaves it empty
     */
    public QueueStore(
            SegmentFiles files,
            String directory,
            long owner,
            long seed,
            long segmentBytes,
            Preallocation.Mode mode,
            int maxUnsyncedSegments,
            ByteBuffer buffer) {
        this.files = files;
        this.disk = files.disk();
        this.directory = directory;
        this.owner = owner;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.preallocation = new Preallocation(segmentBytes, mode);
        this.compactor = new SegmentCompactor(files, directory, segmentBytes, segments);
        this.unsynced = new UnsyncedSegments(maxUnsyncedSegments);
        this.buffer = buffer;
    }

    /**
     * Creates a store whose valid files are those that a checkpoint lists, so a new file needs no fsync until then.
     * Before it lists a file, the caller must call {@link #force} and {@link #forceNames}, and for the store's first
     * segment also sync the parent directory.
     */
    public static QueueStore forCheckpoints(
            SegmentFiles files, String directory, long owner, long seed, long segmentBytes) {
        QueueStore store =
                new QueueStore(files, directory, owner, seed, segmentBytes, Preallocation.Mode.NEVER, 0, NO_BUFFER);
        store.syncsNamesLater = true;
        return store;
    }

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
                SegmentHeader header = new SegmentHeader(owner, seed, entry.first, nextBase, 0);
                adopt(QueueSegment.unopened(files, directory, header, entry, e));
                prepareRepair();
            }
            current().restoreLive(entry.live);
            advancePast(current());
        }
        deleteOthers();
        dirty = false;
    }

    private void restore(ListedSegment entry) throws IOException {
        QueueSegment segment = QueueSegment.open(files, directory, entry.first, entry.copy, owner);
        adopt(segment);
        long size = segment.file.size();
        if (size < entry.length) {
            throw new CorruptionException(
                    segment.path, size, "the file ends here, but the checkpoint lists " + entry.length + " bytes");
        }
        if (size > entry.length) {
            segment.truncateFile(entry.length);
        }
        if (entry.sealed && !segment.readFooter(entry.length)) {
            throw missingFooter(segment, entry.length);
        }
        if (!entry.sealed) {
            Tail tail = segment.scan(entry.length);
            if (tail.offset() != entry.length) {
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

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** The paths of the replaced files that must be kept, because they may hold a body that their successors lack [D6]. */
    public Set<String> neededOriginals() {
        return allSegments().flatMap(segment -> segment.originals().stream()).collect(Collectors.toSet());
    }

    private Stream<QueueSegment> allSegments() {
        return Stream.concat(segments().stream(), compactor.replaced().stream());
    }

    /**
     * Opens all segments after a crash, truncating a torn tail and reporting corruption [D2].
     *
     * @param fsyncMayHaveFailed false if the previous user of the files is known to have had no failed fsync
     */
    public void recover(boolean fsyncMayHaveFailed) throws IOException {
        List<QueueSegment> found = new QueueRecovery(files, directory, owner).segments(compactor);
        try {
            for (QueueSegment segment : found) {
                recover(segment, segment == found.get(found.size() - 1), fsyncMayHaveFailed);
            }
            dirty = false;
        } finally {
            QueueRecovery.close(found.subList(segments().size(), found.size()));
        }
    }

    private void recover(QueueSegment segment, boolean isLast, boolean fsyncMayHaveFailed) throws IOException {
        if (!segments.isEmpty() && segment.header.base() != nextBase) {
            throw new CorruptionException(
                    segment.path,
                    0,
                    "the segment starts at position " + segment.header.base() + ", expected " + nextBase);
        }
        adopt(segment);
        if (!readFooter(segment, isLast)) {
            if (!isLast) {
                throw missingFooter(segment, segment.file.size());
            }
            Tail tail = QueueRecovery.tail(segment, fsyncMayHaveFailed);
            resumeAppending(segment, tail);
            if (!tail.sealed()) {
                seal();
            }
        } else if (isLast) {
            QueueRecovery.makeDurable(segment, SegmentHeader.BYTES);
        }
        segment.setLive(segment.count);
        advancePast(segment);
    }

    /** Reports the corruption at the end of the valid records, because the footer's own offset may be damaged. */
    private static CorruptionException missingFooter(QueueSegment segment, long end) throws IOException {
        return new CorruptionException(segment.path, segment.scan(end).offset(), "invalid record or footer");
    }

    private static boolean readFooter(QueueSegment segment, boolean mayBeTorn) throws IOException {
        if (!mayBeTorn && segment.readFooter(segment.file.size())) {
            return true;
        }
        long end = segment.completeLength();
        if (end >= 0) {
            segment.file.truncate(end);
        }
        return end >= 0 && segment.readFooter(end);
    }

    private void adopt(QueueSegment segment) {
        segments.add(segment);
        directoryExists = true;
    }

    private void resumeAppending(QueueSegment segment, Tail tail) {
        files.keepOpen(segment.file);
        writer = new RecordWriter(
                buffer, segment.header.seed(), segment.file, segment.header.base(), tail.offset(), tail.crc());
        flushed = segment.header.base() + tail.offset();
        lastSequence = segment.last;
        preallocation.reset(tail.offset());
    }

    /** Returns whether {@link #startPreallocation} has work. */
    public boolean needsPreallocation() {
        RecordWriter out = writer;
        return out != null && preallocation.isNeeded(out.offset());
    }

    /** Returns the next range to preallocate in the active segment, or null. */
    public Preallocation.@Nullable Extent startPreallocation() {
        RecordWriter out = writer;
        return out == null ? null : preallocation.start(current(), out.offset());
    }

    public void finish(Preallocation.Extent extent) throws IOException {
        preallocation.finish(extent);
    }

    /** Returns whether a write of the given size must wait for a preallocation in progress. */
    public boolean mustWait(long bytes) {
        RecordWriter out = writer;
        return out != null && preallocation.overlapsAllocation(out.offset(), bytes);
    }

    private void advancePast(QueueSegment segment) {
        lastSequence = segment.last;
        nextBase = segment.end();
        if (segment.sealed) {
            writer = null;
            flushed = nextBase;
        }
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

    public List<QueueSegment> segments() {
        return segments.all();
    }

    public SegmentCompactor compactor() {
        return compactor;
    }

    /** Returns the last sequence ever appended, or 0. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Returns whether a write of the given size requires a new segment. */
    public boolean isFull(long bytes) {
        RecordWriter out = writer;
        return out == null || (current().count > 0 && out.offset() + bytes > segmentBytes);
    }

    /** Appends an element. It becomes visible to readers after {@link #write}. */
    public void append(long sequence, long time, byte[] body) throws IOException {
        append(sequence, time, ByteBuffer.wrap(body));
    }

    /** Appends an element whose body is the remaining part of a heap buffer. */
    public void append(long sequence, long time, ByteBuffer body) throws IOException {
        checkFollows(sequence);
        RecordWriter out = writer;
        if (out == null || isFull(Records.size(body.remaining()))) {
            out = roll(sequence);
        }
        QueueSegment current = current();
        current.addElement(sequence, out.offset(), body.remaining());
        current.addLive();
        out.add(Records.ELEMENT, 0, sequence, time, flushed, body);
        lastSequence = sequence;
        dirty = true;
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

    private void checkFollows(long sequence) {
        if (sequence <= lastSequence) {
            throw new IllegalStateException(directory + ": element " + sequence + " cannot follow " + lastSequence);
        }
    }

    /** Hands the appended records to the operating system. */
    public void write() throws IOException {
        RecordWriter out = writer;
        if (out != null && dirty) {
            out.drain();
            current().length = out.offset();
        }
    }

    /** Writes and syncs all appended records. */
    public void force() throws IOException {
        perform(startFsync());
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

    /** A pending fsync. Unlike the store's methods, {@link #perform} may run concurrently with appends. */
    public record Fsync(List<QueueSegment> segments, long position) {
        public void perform() {
            segments.forEach(QueueSegment::force);
        }
    }

    /** Writes the appended records and returns the fsync they need, or null if everything is durable. */
    @Nullable
    public Fsync startFsync() throws IOException {
        write();
        RecordWriter out = writer;
        if (out == null || !dirty) {
            return unsynced.all();
        }
        QueueSegment current = current();
        preallocation.beforeFsync(current, out.offset(), out.position() - flushed);
        dirty = false;
        return unsynced.with(current, out.position());
    }

    public UnsyncedSegments unsynced() {
        return unsynced;
    }

    public void finish(Fsync fsync) {
        unsynced.removeAll(fsync.segments);
        flushed = Math.max(flushed, fsync.position);
    }

    private void perform(@Nullable Fsync fsync) {
        if (fsync != null) {
            fsync.perform();
            finish(fsync);
        }
    }

    /**
     * Appends a proof that all earlier records were synced, so that their corruption is detected. No element depends on
     * the proof, so it is skipped during a resource shortage.
     */
    public void seal() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            force();
            long offset = out.offset();
            int crc = out.previousCrc();
            out.add(Records.SEAL, 0, lastSequence, 0, flushed, EMPTY);
            dirty = true;
            try {
                write();
            } catch (ShortageException e) { // the next record overwrites the partial write
                buffer.clear();
                out.moveTo(current().file, current().base(), offset, crc);
            }
            force();
        }
    }

    /** Returns the body of an element, or null if it is not stored. Thread-safe. */
    public byte @Nullable [] read(long sequence) throws IOException {
        QueueSegment segment = find(sequence);
        while (segment != null) {
            try {
                return segment.read(sequence);
            } catch (IOException e) {
                QueueSegment now = find(sequence);
                if (now == segment) {
                    throw e;
                }
                segment = now; // compaction replaced and closed the segment before the read
            }
        }
        return null;
    }

    /**
     * Returns the elements at or after the given sequence.
     *
     * @param maxBytes limit on the total record size; the first element is returned regardless
     */
    public <E> List<E> range(long fromSequence, long maxBytes, ElementFactory<E> factory) throws IOException {
        return range(fromSequence, maxBytes, BodyFilter.ALL, factory);
    }

    /** As above, for the elements that a filter selects. The others count with a fraction of their size. */
    public <E> List<E> range(long fromSequence, long maxBytes, BodyFilter filter, ElementFactory<E> factory)
            throws IOException {
        List<E> found = new ArrayList<>();
        long remaining = maxBytes;
        for (QueueSegment segment : segments()) {
            if (segment.last >= fromSequence && remaining > 0) {
                remaining -= segment.range(fromSequence, remaining, filter, factory, found);
            }
        }
        return found;
    }

    /** Returns the segment that would hold the given sequence, or null. Thread-safe. */
    @Nullable
    public QueueSegment find(long sequence) {
        return segments.find(sequence);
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
     * Discards the elements appended since a mark, even after a failed write. None of them may have been released. Only
     * for stores opened with {@link #restore}: if this throws, the in-memory state is still rolled back, and the files
     * keep bytes that no checkpoint lists.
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

    /** Durably removes the elements from the given sequence onwards. */
    public void truncate(long fromSequence) throws IOException {
        compactor.deleteSuperseded();
        buffer.clear();
        perform(unsynced.all());
        int keptCount =
                (int) segments().stream().filter(s -> s.first() < fromSequence).count();
        QueueSegment old = keptCount == 0 ? null : segments().get(keptCount - 1);
        TruncatedSegment kept = old == null || (old.sealed && old.last < fromSequence)
                ? null
                : TruncatedSegment.read(
                        old, fromSequence); // read first: it may be corrupt, and nothing has been deleted yet
        while (segments().size() > keptCount) {
            delete(current()); // newest first, and before truncating: only the last segment may lack a footer
        }
        writer = null;
        if (old == null) {
            lastSequence = Math.max(0, Math.min(lastSequence, fromSequence - 1));
        } else if (kept == null) {
            advancePast(old);
        } else {
            kept.segment().truncateFile(kept.tail().offset());
            segments.replace(List.of(old), kept.segment());
            resumeAppending(kept.segment(), kept.tail());
            advancePast(kept.segment());
            dirty = false;
        }
    }

    /** Durably deletes a segment. After a {@link ShortageException} the segment still exists. */
    public void delete(QueueSegment segment) throws IOException {
        compactor.deleteSuperseded();
        StorageFailures.change(disk, directory, () -> {
            segment.deleteFiles(disk);
            if (segment == current()) {
                writer = null;
                dirty = false;
                nextBase = Math.max(nextBase, segment.end());
            }
            segments.remove(segment);
            unsynced.remove(segment);
            segment.file.close();
        });
    }

    /**
     * Durably trims the preallocated space of the active segment. Call before {@link #close} unless the store failed.
     */
    public void trim() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            write();
            dirty |= preallocation.trim(current(), out.offset());
            force();
        }
    }

    /** Syncs everything that has reached the files, even after a failed write. */
    public void forceFiles() {
        segments().forEach(QueueSegment::force);
    }

    public void close() throws IOException {
        QueueRecovery.close(segments());
        compactor.close();
    }

    private QueueSegment current() {
        return segments.last();
    }

    /** Seals the active segment, if there is one, by writing its footer. */
    public void finishSegment() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            write();
            QueueSegment full = current();
            dirty |= preallocation.trim(full, out.offset());
            out.add(Records.FOOTER, 0, lastSequence, 0, flushed, full.footer(out.offset()));
            out.drain();
            full.length = out.offset();
            full.sealed = true;
            nextBase = full.end();
            writer = null;
            dirty = false;
            unsynced.add(full);
            if (unsynced.isBacklogged()) {
                perform(unsynced.surplus());
            }
        }
    }

    /**
     * Seals the active segment and starts a new one for sequences from the given one onwards. If the segment was
     * already sealed, a failure changes nothing.
     */
    public RecordWriter roll(long sequence) throws IOException {
        finishSegment();
        createDirectory();
        SegmentHeader header = new SegmentHeader(
                owner, seed, sequence, nextBase, unsynced.isEmpty() ? 0 : SegmentHeader.AFTER_UNSYNCED);
        QueueSegment next = syncsNamesLater
                ? QueueSegment.createUnsynced(files, directory, header)
                : QueueSegment.create(files, directory, header);
        hasUnsyncedNames = syncsNamesLater;
        adopt(next);
        files.keepOpen(next.file);
        if (unsynced.isEmpty()) {
            flushed = next.header.base() + SegmentHeader.BYTES;
        }
        preallocation.reset(SegmentHeader.BYTES);
        RecordWriter newWriter = new RecordWriter(buffer, seed, next.file, next.header.base(), SegmentHeader.BYTES, 0);
        writer = newWriter;
        return newWriter;
    }

    private void createDirectory() throws IOException {
        if (!directoryExists) {
            disk.createDirectory(directory);
            if (!syncsNamesLater) {
                StorageFailures.forceDirectory(disk, parent(directory));
            }
            directoryExists = true;
        }
    }
}
