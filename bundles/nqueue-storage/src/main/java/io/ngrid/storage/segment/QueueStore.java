package io.ngrid.storage.segment;

import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one queue. Elements are ordered by sequence, which may have gaps. There is a single writer; any
 * thread may read elements once they are {@link #write written}.
 *
 * <p>This class writes new segments and reads them. The subclasses open existing files, and add what only their use needs.
 */
public sealed class QueueStore permits StandaloneStore, CheckpointedStore {
    /** Maximum number of idle files kept open for a standalone queue, which is mostly read at its head. */
    public static final int MAX_IDLE_FILES = 8;

    /** A segment as listed in a checkpoint. {@code copy} counts how many times it has been compacted. */
    public record ListedSegment(long first, int copy, long length, boolean sealed, long live) {
        public String name() {
            return QueueSegment.name(first, copy);
        }
    }

    final SegmentFiles files;
    final Disk disk;
    final String directory;
    final long owner;
    final long seed;
    final long segmentBytes;
    final SegmentList segments = new SegmentList();
    final SegmentCompactor compactor;
    final UnsyncedSegments unsynced;
    final Preallocation preallocation;
    ByteBuffer buffer;

    @Nullable
    RecordWriter writer;

    boolean dirty;
    long lastSequence;
    long flushed;
    long nextBase;
    private boolean directoryExists;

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

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Reports the corruption at the end of the valid records, because the footer's own offset may be damaged. */
    static CorruptionException missingFooter(QueueSegment segment, long end) throws IOException {
        return new CorruptionException(segment.path, segment.scan(end).offset(), "invalid record or footer");
    }

    void adopt(QueueSegment segment) {
        segments.add(segment);
        directoryExists = true;
    }

    void resumeAppending(QueueSegment segment, Tail tail) {
        files.keepOpen(segment.file);
        writer = new RecordWriter(
                buffer, segment.header.seed(), segment.file, segment.header.base(), tail.offset(), tail.crc());
        flushed = segment.header.base() + tail.offset();
        lastSequence = segment.last;
        preallocation.reset(tail.offset());
    }

    void advancePast(QueueSegment segment) {
        lastSequence = segment.last;
        nextBase = segment.end();
        if (segment.sealed) {
            writer = null;
            flushed = nextBase;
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

    void checkFollows(long sequence) {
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

    public void finish(Fsync fsync) {
        unsynced.removeAll(fsync.segments);
        flushed = Math.max(flushed, fsync.position);
    }

    void perform(@Nullable Fsync fsync) {
        if (fsync != null) {
            fsync.perform();
            finish(fsync);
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

    public void close() throws IOException {
        QueueRecovery.close(segments());
        compactor.close();
    }

    QueueSegment current() {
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
        QueueSegment next = createSegment(header);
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

    /** Creates the file of a segment, and makes its name durable. */
    QueueSegment createSegment(SegmentHeader header) throws IOException {
        return QueueSegment.create(files, directory, header);
    }

    /** Makes the name of the store's new directory durable. */
    void forceParent() throws IOException {
        StorageFailures.forceDirectory(disk, parent(directory));
    }

    void createDirectory() throws IOException {
        if (!directoryExists) {
            disk.createDirectory(directory);
            forceParent();
            directoryExists = true;
        }
    }
}
