package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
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
import org.jspecify.annotations.Nullable;

/**
 * The segments of one queue: elements by rising sequence, gaps allowed. One thread writes; any thread reads what was
 * {@link #write written}.
 */
public final class QueueStore {
    /** Idle files that a single queue keeps open. It is read mostly at its head. */
    public static final int IDLE_FILES = 8;

    private static final byte[] NOTHING = new byte[0];

    /** A segment as a checkpoint lists it: the n-th copy of what is left of it, 0 for itself. */
    public record Listed(long first, int copy, long length, boolean sealed, long live) {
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
    private final ByteBuffer buffer;
    private final SegmentList segments = new SegmentList();
    private final SparseSegments sparse;
    private final UnsyncedSegments unsynced;
    private @Nullable RecordWriter writer;
    private boolean directoryMade;
    private boolean dirty;
    private long lastSequence;
    private long flushed;
    private long nextBase;
    private final Preallocation headroom;

    /** A store with its own bound on open files. */
    public QueueStore(
            Disk disk,
            String directory,
            long owner,
            long seed,
            long segmentBytes,
            Preallocation.Use headroom,
            int keptUnsynced,
            ByteBuffer buffer) {
        this(new SegmentFiles(disk, IDLE_FILES), directory, owner, seed, segmentBytes, headroom, keptUnsynced, buffer);
    }

    /**
     * A store that shares the bound on open files with others.
     *
     * @param keptUnsynced how many segments that take no more may be left to the system before they are written back
     * @param buffer may be shared by stores of one thread: it is empty between calls of {@link #write}
     */
    public QueueStore(
            SegmentFiles files,
            String directory,
            long owner,
            long seed,
            long segmentBytes,
            Preallocation.Use headroom,
            int keptUnsynced,
            ByteBuffer buffer) {
        this.files = files;
        this.disk = files.disk();
        this.directory = directory;
        this.owner = owner;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.headroom = new Preallocation(segmentBytes, headroom);
        this.sparse = new SparseSegments(files, directory, segmentBytes, segments);
        this.unsynced = new UnsyncedSegments(keptUnsynced);
        this.buffer = buffer;
    }

    /** Opens just the segments listed, cut to their lengths, and deletes others. */
    public void restore(List<Listed> listed) throws IOException {
        deleteOthers(listed);
        for (Listed entry : listed) {
            QueueSegment segment = QueueSegment.open(files, directory, entry.first, entry.copy, owner);
            adopt(segment);
            segment.setLive(entry.live);
            long size = segment.file.size();
            if (size < entry.length) {
                throw new CorruptionException(
                        segment.path, size, "it ends here, but " + entry.length + " bytes are listed");
            }
            if (size > entry.length) {
                cutFile(segment, entry.length);
            }
            if (entry.sealed && !segment.readFooter(entry.length)) {
                throw withoutFooter(segment, entry.length);
            }
            if (!entry.sealed) {
                Tail tail = segment.scan(entry.length);
                if (tail.offset() != entry.length) {
                    throw new CorruptionException(segment.path, tail.offset(), "no valid record");
                }
                goOn(segment, tail);
            }
            settle(segment);
        }
        dirty = false;
    }

    /** Without the fsync the file would have to stay open. */
    private static void cutFile(QueueSegment segment, long length) throws IOException {
        segment.file.truncate(length);
        StorageFailures.force(segment.file, segment.path);
    }

    /**
     * Opens all segments there are after any crash; cuts a torn tail, reports corruption [D2].
     *
     * @param fsyncMayHaveFailed false if the last user of the files is known to have seen no failed fsync
     */
    public void recover(boolean fsyncMayHaveFailed) throws IOException {
        List<QueueSegment> found = new QueueRecovery(files, directory, owner).segments();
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
                    segment.path, 0, "it begins at position " + segment.header.base() + ", not at " + nextBase);
        }
        adopt(segment);
        if (!readFooter(segment, isLast)) {
            if (!isLast) {
                throw withoutFooter(segment, segment.file.size());
            }
            Tail tail = QueueRecovery.tail(segment, fsyncMayHaveFailed);
            goOn(segment, tail);
            if (!tail.sealed()) {
                seal();
            }
        } else if (isLast) {
            QueueRecovery.makeDurable(segment, SegmentHeader.BYTES);
        }
        segment.setLive(segment.count);
        settle(segment);
    }

    /** The footer may be damaged where it says where it begins: that is where the records end. */
    private static CorruptionException withoutFooter(QueueSegment segment, long end) throws IOException {
        return new CorruptionException(segment.path, segment.scan(end).offset(), "no valid record or footer");
    }

    private static boolean readFooter(QueueSegment segment, boolean mayBeTorn) throws IOException {
        if (!mayBeTorn && segment.readFooter(segment.file.size())) {
            return true;
        }
        long end = segment.wholeEnd();
        if (end >= 0) {
            segment.file.truncate(end);
        }
        return end >= 0 && segment.readFooter(end);
    }

    private void adopt(QueueSegment segment) {
        segments.add(segment);
        directoryMade = true;
    }

    private void goOn(QueueSegment segment, Tail tail) {
        files.keepOpen(segment.file);
        writer = new RecordWriter(
                buffer, segment.header.seed(), segment.file, segment.header.base(), tail.offset(), tail.crc());
        flushed = segment.header.base() + tail.offset();
        lastSequence = segment.last;
        headroom.begin(tail.offset());
    }

    /** Whether {@link #startRoom} has work. */
    public boolean wantsRoom() {
        RecordWriter out = writer;
        return out != null && headroom.isWanted(out.offset());
    }

    /** The room to be made now in the last segment; null for none. */
    public Preallocation.@Nullable Room startRoom() {
        RecordWriter out = writer;
        return out == null ? null : headroom.start(current(), out.offset());
    }

    public void finish(Preallocation.Room room) throws IOException {
        headroom.finish(room);
    }

    /** Whether records of so many bytes would go where room is being made. */
    public boolean mustWait(long bytes) {
        RecordWriter out = writer;
        return out != null && headroom.isBeingMade(out.offset(), bytes);
    }

    private void settle(QueueSegment segment) {
        lastSequence = segment.last;
        nextBase = segment.end();
        if (segment.sealed) {
            writer = null;
            flushed = nextBase;
        }
    }

    private void deleteOthers(List<Listed> listed) throws IOException {
        Set<String> needed = listed.stream().map(Listed::name).collect(Collectors.toSet());
        boolean deleted = false;
        for (String name : disk.list(directory)) {
            if (!needed.contains(name) && Segments.isNumbered(name)) {
                disk.delete(Segments.path(directory, name));
                deleted = true;
            }
        }
        if (deleted) {
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    public List<QueueSegment> segments() {
        return segments.all();
    }

    /** Those of whose elements few are live. */
    public SparseSegments sparse() {
        return sparse;
    }

    /** Sequence of the last element appended, 0 if none ever. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Whether records of so many bytes need another segment. */
    public boolean isFull(long bytes) {
        RecordWriter out = writer;
        return out == null || (current().count > 0 && out.offset() + bytes > segmentBytes);
    }

    /** Appends an element; readers see it after {@link #write}. */
    public void append(long sequence, long time, byte[] body) throws IOException {
        if (sequence <= lastSequence) {
            throw new IllegalStateException(directory + ": element " + sequence + " behind " + lastSequence);
        }
        RecordWriter out = writer;
        if (out == null || isFull(Records.size(body.length))) {
            out = roll(sequence);
        }
        QueueSegment current = current();
        current.noteElement(sequence, out.offset(), body.length);
        current.addLive();
        out.add(Records.ELEMENT, 0, sequence, time, flushed, body);
        lastSequence = sequence;
        dirty = true;
    }

    /** Hands what is appended to the operating system. */
    public void write() throws IOException {
        RecordWriter out = writer;
        if (out != null && dirty) {
            out.drain();
            current().length = out.offset();
        }
    }

    /** Makes what is written durable. */
    public void force() throws IOException {
        perform(startFsync());
    }

    /** An fsync that is due. {@link #perform} may run while others append; the store's own calls may not. */
    public record Fsync(List<QueueSegment> segments, long position) {
        public void perform() {
            segments.forEach(segment -> StorageFailures.force(segment.file, segment.path));
        }
    }

    /** Writes; null if all is durable. */
    @Nullable
    public Fsync startFsync() throws IOException {
        write();
        RecordWriter out = writer;
        if (out == null || !dirty) {
            return unsynced.all();
        }
        QueueSegment current = current();
        headroom.beforeFsync(current, out.offset(), out.position() - flushed);
        dirty = false;
        return unsynced.with(current, out.position());
    }

    /** Full segments that have had no fsync yet. */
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

    /** Appends a proof for all before it, so that rot of it is found. No element depends on it, so a shortage skips it. */
    public void seal() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            force();
            long offset = out.offset();
            int crc = out.previousCrc();
            out.add(Records.SEAL, 0, lastSequence, 0, flushed, NOTHING);
            dirty = true;
            try {
                write();
            } catch (ShortageException e) { // the next record overwrites the part that was written
                buffer.clear();
                out.moveTo(current().file, current().base(), offset, crc);
            }
            force();
        }
    }

    /** An element, or null if it is not there. Any thread. */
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
                segment = now; // it was replaced by a copy, and closed, before it was read
            }
        }
        return null;
    }

    /**
     * Elements from a sequence on, or from the next one that is there.
     *
     * @param maxBytes bound on their records; the first is returned whatever its size
     * @param factory makes an element of what was read
     */
    public <E> List<E> range(long fromSequence, long maxBytes, ElementFactory<E> factory) throws IOException {
        List<E> found = new ArrayList<>();
        long left = maxBytes;
        for (QueueSegment segment : segments()) {
            if (segment.last >= fromSequence && left > 0) {
                left -= segment.range(fromSequence, left, factory, found);
            }
        }
        return found;
    }

    /** The segment that holds an element, if it is there. Any thread. */
    @Nullable
    public QueueSegment find(long sequence) {
        return segments.find(sequence);
    }

    /**
     * Counts elements in a row as released; those that are here have not been before.
     *
     * @return how many are here
     */
    public long release(long first, long last) {
        long released = 0;
        for (QueueSegment segment : segments.between(first, last)) {
            long elements = Math.min(last, segment.last) - Math.max(first, segment.first()) + 1;
            if (elements > 0) {
                released += elements;
                if (segment.release(elements) < 0) {
                    throw new CorruptionException(segment.path, 0, "more elements are released than it holds");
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
     * Takes back the elements since a mark, also after a failed write. None of them may be released. Only for stores that are
     * opened by {@link #restore}: the store is rolled back even if this throws, and then the files have bytes that nothing lists.
     */
    public void rollBack(StoreMark mark) throws IOException {
        buffer.clear();
        List<QueueSegment> added = segments().subList(mark.segments, segments().size());
        unsynced.removeAll(segments());
        added.forEach(segments::remove);
        writer = null;
        dirty = false;
        if (mark.tail != null) {
            current().rollBack(mark.tail);
            goOn(current(), new Tail(mark.tail.length(), mark.tail.crc(), mark.flushed, false));
        }
        lastSequence = mark.lastSequence;
        nextBase = mark.nextBase;
        flushed = mark.flushed;
        QueueRecovery.close(added);
        for (QueueSegment segment : added) {
            disk.delete(segment.path);
        }
        if (mark.tail != null) {
            cutFile(current(), mark.tail.length());
        }
        if (!added.isEmpty()) {
            StorageFailures.forceDirectory(disk, directory);
        }
    }

    /** Drops elements from a sequence on, durably. */
    public void cut(long fromSequence) throws IOException {
        buffer.clear();
        perform(unsynced.all());
        int stay =
                (int) segments().stream().filter(s -> s.first() < fromSequence).count();
        QueueSegment old = stay == 0 ? null : segments().get(stay - 1);
        CutSegment rest = old == null || (old.sealed && old.last < fromSequence)
                ? null
                : CutSegment.read(old, fromSequence); // before anything goes: it may be corrupt
        while (segments().size() > stay) {
            delete(current()); // last first, and before the cut: only the last one may lack a footer
        }
        writer = null;
        if (old == null) {
            lastSequence = Math.max(0, Math.min(lastSequence, fromSequence - 1));
        } else if (rest == null) {
            settle(old);
        } else {
            rest.cut();
            segments.replace(List.of(old), rest.segment());
            goOn(rest.segment(), rest.tail());
            settle(rest.segment());
            dirty = false;
        }
    }

    /** Deletes a segment, durably. After a {@link ShortageException} it is still there. */
    public void delete(QueueSegment segment) throws IOException {
        StorageFailures.change(disk, directory, () -> {
            disk.delete(segment.path);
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

    /** Cuts what the last file has grown ahead, durably. Before {@link #close}, where nothing failed. */
    public void trim() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            write();
            dirty |= headroom.cut(current(), out.offset());
            force();
        }
    }

    /** Makes durable what has reached the files, also after a failed write. */
    public void forceFiles() {
        segments().forEach(segment -> StorageFailures.force(segment.file, segment.path));
    }

    public void close() throws IOException {
        for (QueueSegment segment : segments()) {
            segment.file.close();
        }
        sparse.close();
    }

    private QueueSegment current() {
        return segments.last();
    }

    /** Writes the footer of the segment that takes elements, if there is one. */
    public void finishSegment() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            write();
            QueueSegment full = current();
            dirty |= headroom.cut(full, out.offset());
            out.add(Records.FOOTER, 0, lastSequence, 0, flushed, full.footer(out.offset()));
            out.drain();
            full.length = out.offset();
            full.sealed = true;
            nextBase = full.end();
            writer = null;
            dirty = false;
            unsynced.add(full);
            if (unsynced.isMuchTooLong()) {
                perform(unsynced.surplus());
            }
        }
    }

    /**
     * Finishes the current segment and begins another one, whose elements have this sequence or higher ones. If the first step
     * was done before, a failure changes nothing.
     */
    public RecordWriter roll(long sequence) throws IOException {
        finishSegment();
        if (!directoryMade) {
            disk.createDirectory(directory);
            int slash = directory.lastIndexOf('/');
            StorageFailures.forceDirectory(disk, slash < 0 ? "" : directory.substring(0, slash));
            directoryMade = true;
        }
        QueueSegment next = QueueSegment.create(
                files,
                directory,
                new SegmentHeader(
                        owner, seed, sequence, nextBase, unsynced.isEmpty() ? 0 : SegmentHeader.AFTER_UNSYNCED));
        adopt(next);
        files.keepOpen(next.file);
        if (unsynced.isEmpty()) {
            flushed = next.header.base() + SegmentHeader.BYTES;
        }
        headroom.begin(SegmentHeader.BYTES);
        RecordWriter begun = new RecordWriter(buffer, seed, next.file, next.header.base(), SegmentHeader.BYTES, 0);
        writer = begun;
        return begun;
    }
}
