package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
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
import org.jspecify.annotations.Nullable;

/**
 * The segments of one queue: elements by rising sequence, gaps allowed. One thread writes; any thread reads what was
 * {@link #write written}.
 */
public final class QueueStore {
    private static final byte[] NOTHING = new byte[0];

    /** A segment as a checkpoint lists it: the n-th copy of what is left of it, 0 for itself. */
    public record Listed(long first, int copy, long length, boolean sealed, long live) {
        public String name() {
            return QueueSegment.name(first, copy);
        }
    }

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

    /**
     * A store.
     *
     * @param keptUnsynced how many segments that take no more may be left to the system before they are written back
     * @param buffer may be shared by stores of one thread: it is empty between calls of {@link #write}
     */
    public QueueStore(
            Disk disk,
            String directory,
            long owner,
            long seed,
            long segmentBytes,
            Preallocation.Use headroom,
            int keptUnsynced,
            ByteBuffer buffer) {
        this.disk = disk;
        this.directory = directory;
        this.owner = owner;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.headroom = new Preallocation(segmentBytes, headroom);
        this.sparse = new SparseSegments(disk, directory, segmentBytes, segments);
        this.unsynced = new UnsyncedSegments(keptUnsynced);
        this.buffer = buffer;
    }

    /** Opens just the segments listed, cut to their lengths, and deletes others. */
    public void restore(List<Listed> listed) throws IOException {
        deleteOthers(listed);
        for (Listed entry : listed) {
            QueueSegment segment = QueueSegment.open(disk, directory, entry.first, entry.copy, owner);
            adopt(segment);
            segment.setLive(entry.live);
            if (segment.file.size() < entry.length) {
                throw new CorruptionException(
                        segment.path, segment.file.size(), "it ends here, but " + entry.length + " bytes are listed");
            }
            segment.file.truncate(entry.length);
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

    /** Opens all segments there are after any crash; cuts a torn tail, reports corruption [D2]. */
    public void recover() throws IOException {
        List<QueueSegment> found = new QueueRecovery(disk, directory, owner).segments();
        try {
            for (QueueSegment segment : found) {
                recover(segment, segment == found.get(0), segment == found.get(found.size() - 1));
            }
            dirty = false;
        } finally {
            QueueRecovery.close(found.stream()
                    .filter(segment -> !segments().contains(segment))
                    .toList());
        }
    }

    private void recover(QueueSegment segment, boolean isFirst, boolean isLast) throws IOException {
        if (!isFirst && segment.header.base() != nextBase) {
            throw new CorruptionException(
                    segment.path, 0, "it begins at position " + segment.header.base() + ", not at " + nextBase);
        }
        adopt(segment);
        if (!readFooter(segment, isLast)) {
            if (!isLast) {
                throw withoutFooter(segment, segment.file.size());
            }
            Tail tail = QueueRecovery.tail(segment);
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

    private void goOn(QueueSegment segment, Tail tail) throws IOException {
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
        boolean deleted = false;
        for (String name : disk.list(directory)) {
            boolean keep = listed.stream().anyMatch(l -> name.equals(l.name()));
            if (!keep && Segments.isNumbered(name)) {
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

    /** Appends a proof for all before it, so that rot of it is found. */
    public void seal() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            force();
            out.add(Records.SEAL, 0, lastSequence, 0, flushed, NOTHING);
            dirty = true;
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

    /**
     * Drops elements from a sequence on, durably.
     *
     * @param expectedLast last sequence to stay, if what lies behind it may be half-written; otherwise -1
     */
    public void cut(long fromSequence, long expectedLast) throws IOException {
        buffer.clear();
        perform(unsynced.all());
        int stay =
                (int) segments().stream().filter(s -> s.first() < fromSequence).count();
        QueueSegment old = stay == 0 ? null : segments().get(stay - 1);
        CutSegment rest = old == null || (old.sealed && old.last < fromSequence)
                ? null
                : CutSegment.read(old, fromSequence, expectedLast); // before anything goes: it may be corrupt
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

    /** Deletes a segment, durably. Elements in it are not there any more. */
    public void delete(QueueSegment segment) throws IOException {
        if (!segments.isEmpty() && segment == current()) {
            writer = null;
            dirty = false;
            nextBase = Math.max(nextBase, segment.end());
        }
        segments.remove(segment);
        unsynced.remove(segment);
        segment.file.close();
        disk.delete(segment.path);
        StorageFailures.forceDirectory(disk, directory);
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

    public void close() throws IOException {
        for (QueueSegment segment : segments()) {
            segment.file.close();
        }
        sparse.close();
    }

    private QueueSegment current() {
        return segments.last();
    }

    /** Seals the present segment and begins another one, whose elements have this sequence or higher ones. */
    public RecordWriter roll(long sequence) throws IOException {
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
            dirty = false;
            unsynced.add(full);
            if (unsynced.isMuchTooLong()) {
                perform(unsynced.surplus());
            }
        }
        if (!directoryMade) {
            disk.createDirectory(directory);
            int slash = directory.lastIndexOf('/');
            StorageFailures.forceDirectory(disk, slash < 0 ? "" : directory.substring(0, slash));
            directoryMade = true;
        }
        QueueSegment next = QueueSegment.create(
                disk,
                directory,
                new SegmentHeader(
                        owner, seed, sequence, nextBase, unsynced.isEmpty() ? 0 : SegmentHeader.AFTER_UNSYNCED));
        adopt(next);
        if (unsynced.isEmpty()) {
            flushed = next.header.base() + SegmentHeader.BYTES;
        }
        headroom.begin(SegmentHeader.BYTES);
        RecordWriter begun = new RecordWriter(buffer, seed, next.file, next.header.base(), SegmentHeader.BYTES, 0);
        writer = begun;
        return begun;
    }
}
