package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.OffsetIndex;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A file of a queue's elements: header, records, and, once it takes no more, a footer: first and last sequence, number of
 * elements and their bytes, sparse index, and in its last eight bytes its own offset. A sealed segment is not scanned
 * when it is opened.
 */
public final class QueueSegment {
    public static final String SUFFIX = ".seg";
    public static final String UNFINISHED = ".new";
    private static final int FOOTER_FIXED = 6 * Long.BYTES;
    private static final int WINDOW = 16 << 10;
    private static final int RANGE_WINDOW = 256 << 10;

    final String path;
    final int copy;
    final SegmentHeader header;
    final OffsetIndex offsets = new OffsetIndex();

    /** Replaced only before the segment is shared. */
    DiskFile file;

    /** Bytes that count; readers do not look behind. */
    volatile long length = SegmentHeader.BYTES;

    /** Last sequence, or one below the first. */
    volatile long last;

    volatile boolean sealed;

    /** Whether its rest cannot be copied on. */
    boolean rotten;

    long count;
    private long bytes;
    private final AtomicLong live = new AtomicLong();

    QueueSegment(String path, int copy, DiskFile file, SegmentHeader header) {
        this.path = path;
        this.copy = copy;
        this.file = file;
        this.header = header;
        this.last = header.number() - 1;
    }

    /** Makes a segment, durably; a {@code .seg} file always has a valid header. */
    static QueueSegment create(SegmentFiles files, String directory, SegmentHeader header) throws IOException {
        Disk disk = files.disk();
        String unfinished = Segments.path(directory, Segments.name(header.number(), UNFINISHED));
        String path = Segments.path(directory, Segments.name(header.number(), SUFFIX));
        disk.delete(unfinished);
        DiskFile file = disk.open(unfinished, true);
        try {
            file.write(new ByteBuffer[] {header.encode()}, 0);
            StorageFailures.force(file, unfinished);
            StorageFailures.rename(disk, directory, unfinished, path);
        } catch (IOException | RuntimeException e) {
            discard(disk, file, unfinished, e);
            throw e;
        }
        return new QueueSegment(path, 0, files.manage(path, file), header);
    }

    /** Closes and deletes a file that did not become a segment. */
    static void discard(Disk disk, DiskFile file, String path, Throwable reason) {
        try {
            file.close();
            disk.delete(path);
        } catch (IOException e) {
            reason.addSuppressed(e); // the reason may be a failed fsync, which must not be hidden
        }
    }

    /** Name of a segment, or of a copy of what is left of it. */
    static String name(long first, int copy) {
        return Segments.name(first, copy == 0 ? SUFFIX : "-" + copy + SUFFIX);
    }

    /** Opens a segment that is read once. */
    static QueueSegment open(Disk disk, String directory, long first, int copy, long owner) throws IOException {
        return open(new SegmentFiles(disk, 1), directory, first, copy, owner);
    }

    public static QueueSegment open(SegmentFiles files, String directory, long first, int copy, long owner)
            throws IOException {
        String path = Segments.path(directory, name(first, copy));
        DiskFile file;
        try {
            file = files.disk().open(path, false);
        } catch (NoSuchFileException e) {
            throw new CorruptionException(path, 0, "it is missing");
        }
        try {
            SegmentHeader header = SegmentHeader.read(file);
            if (header == null || header.number() != first || header.owner() != owner) {
                throw new CorruptionException(path, 0, "its header is not valid");
            }
            return new QueueSegment(path, copy, files.manage(path, file), header);
        } catch (IOException | CorruptionException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Reads every record of a segment as a checkpoint lists it; what may lie behind was written after that.
     *
     * @return what it holds
     */
    public static Content verify(Disk disk, String directory, long owner, QueueStore.Listed listed) throws IOException {
        QueueSegment segment = open(disk, directory, listed.first(), listed.copy(), owner);
        try (DiskFile file = segment.file) {
            long size = file.size();
            if (size < listed.length()) {
                throw new CorruptionException(
                        segment.path, size, "it ends here, but " + listed.length() + " bytes are listed");
            }
            Tail tail = segment.scan(listed.length());
            long end = tail.offset();
            if (listed.sealed()) {
                RecordReader reader = segment.reader(listed.length(), WINDOW);
                boolean footer =
                        reader.read(end) && reader.kind() == Records.FOOTER && reader.previousCrc() == tail.crc();
                end += footer ? reader.size() : 0;
            }
            if (end != listed.length()) {
                throw new CorruptionException(segment.path, tail.offset(), "no valid record");
            }
            if (listed.live() > segment.count) {
                throw new CorruptionException(
                        segment.path,
                        0,
                        "it holds " + segment.count + " elements, not the " + listed.live() + " listed");
            }
            return new Content(segment.count, size - listed.length());
        }
    }

    /**
     * What a segment holds.
     *
     * @param elements how many elements
     * @param behind bytes behind the listed length
     */
    public record Content(long elements, long behind) {}

    public String path() {
        return path;
    }

    /** The n-th copy of what is left of the segment, 0 for itself. */
    public int copy() {
        return copy;
    }

    /** Bytes that count; what lies behind was not written to its end. */
    public long length() {
        return length;
    }

    /** Whether it takes no more, and has a footer. */
    public boolean isSealed() {
        return sealed;
    }

    public long first() {
        return header.number();
    }

    /** Last sequence, or one below the first if it holds no element. */
    public long last() {
        return last;
    }

    /** How many elements it holds, also those that are released. */
    public long count() {
        return count;
    }

    /** The length of all their bodies. */
    public long bytes() {
        return bytes;
    }

    /** Elements that are not released, as the owner of the queue counts them. */
    public long live() {
        return live.get();
    }

    /** Sets the number of elements that are not released. */
    public void setLive(long elements) {
        live.set(elements);
    }

    void addLive() {
        live.incrementAndGet();
    }

    /** Counts elements as released; returns how many are left. */
    public long release(long elements) {
        return live.addAndGet(-elements);
    }

    /** Position in the queue's log where it begins. */
    public long base() {
        return header.base();
    }

    /** Whether it was begun while segments before it had had no fsync, which a power cut may have torn. */
    public boolean isAfterUnsynced() {
        return header.size() == SegmentHeader.AFTER_UNSYNCED;
    }

    /** Length of its file. */
    public long fileSize() throws IOException {
        return file.size();
    }

    public void close() throws IOException {
        file.close();
    }

    /** Position in the queue's log behind it. Records that were left out when it was rewritten count. */
    public long end() {
        return header.base() + Math.max(length, header.size());
    }

    /** Whether it holds what was live in itself and, perhaps, in segments behind it. */
    public boolean rewritten() {
        return header.size() > 0;
    }

    /** Whether its live rest had better be copied on: one old element shall not keep much. */
    public boolean isSparse() {
        return sealed && !rotten && live() * 8 < count;
    }

    public RecordReader reader(long end, int windowBytes) {
        return new RecordReader(
                file, header.base(), end, header.seed(), (int) Math.min(windowBytes, Math.max(end, WINDOW)));
    }

    void noteElement(long sequence, long offset, int body) {
        if (sequence <= last) {
            throw new IllegalStateException(path + ": element " + sequence + " behind " + last);
        }
        offsets.note(sequence, offset);
        last = sequence;
        count++;
        bytes += body;
    }

    /** The end of a segment that takes more elements, with the CRC of its last record. */
    record End(long length, int crc, long last, long count, long bytes) {}

    /** Forgets the elements behind an earlier end, none of which is released. Does not change the file. */
    void rollBack(End end) {
        live.addAndGet(end.count - count);
        length = end.length;
        last = end.last;
        count = end.count;
        bytes = end.bytes;
        sealed = false;
        offsets.cut(last + 1);
    }

    byte[] footer(long offset) {
        int notes = offsets.count();
        ByteBuffer out = ByteBuffer.allocate(FOOTER_FIXED + notes * 2 * Long.BYTES);
        out.putLong(first()).putLong(last).putLong(count).putLong(bytes).putLong(notes);
        for (int i = 0; i < notes; i++) {
            out.putLong(offsets.number(i)).putLong(offsets.offset(i));
        }
        return out.putLong(offset).array();
    }

    /** Takes length, sequences and index from the footer that ends at an offset; false if there is none. */
    boolean readFooter(long end) throws IOException {
        ByteBuffer own = ByteBuffer.allocate(Long.BYTES);
        if (end < SegmentHeader.BYTES || file.read(own, end - Long.BYTES) < Long.BYTES) {
            return false;
        }
        long offset = own.getLong(0);
        RecordReader reader = reader(end, WINDOW);
        boolean valid = offset >= SegmentHeader.BYTES
                && offset < end
                && reader.read(offset)
                && reader.kind() == Records.FOOTER
                && offset + reader.size() == end;
        if (!valid) {
            return false;
        }
        ByteBuffer in = ByteBuffer.wrap(reader.payload());
        in.getLong();
        last = in.getLong();
        count = in.getLong();
        bytes = in.getLong();
        for (long notes = in.getLong(); notes > 0; notes--) {
            offsets.note(in.getLong(), in.getLong());
        }
        length = end;
        sealed = true;
        return true;
    }

    /**
     * Takes sequences and index from the records before an offset.
     *
     * @return where the records end, and the CRC of the last one
     */
    public Tail scan(long end) throws IOException {
        RecordReader reader = reader(end, 1 << 20);
        long at = SegmentHeader.BYTES;
        int crc = 0;
        long flushed = 0;
        boolean proven = true;
        while (reader.read(at) && reader.previousCrc() == crc && follows(reader)) {
            if (reader.kind() == Records.ELEMENT) {
                noteElement(reader.index(), at, reader.payloadLength());
            }
            proven = reader.kind() != Records.ELEMENT;
            flushed = reader.flushed();
            crc = reader.crc();
            at += reader.size();
        }
        length = at;
        return new Tail(at, crc, flushed, proven);
    }

    /** Whether every record is there, up to a footer. Reads them all. */
    boolean isWhole() throws IOException {
        return wholeEnd() >= 0;
    }

    /** As {@link #isWhole}; one that is has the {@link #length} of what was read. */
    public boolean readWhole() throws IOException {
        long whole = wholeEnd();
        length = Math.max(length, whole);
        return whole >= 0;
    }

    /**
     * Where it ends if every record is there, up to a footer; otherwise -1. Reads them all. Behind it may be zeros: a failed
     * fsync has lost the cut of the room ahead.
     */
    long wholeEnd() throws IOException {
        QueueSegment records = new QueueSegment(path, copy, file, header);
        long size = file.size();
        Tail tail = records.scan(size);
        RecordReader footer = reader(size, WINDOW);
        if (!footer.read(tail.offset) || footer.kind() != Records.FOOTER || footer.previousCrc() != tail.crc) {
            return -1;
        }
        long end = tail.offset + footer.size();
        return footer.onlyZeros(end) ? end : -1;
    }

    private boolean follows(RecordReader record) {
        return record.kind() == Records.SEAL || (record.kind() == Records.ELEMENT && record.index() > last);
    }

    /**
     * Where a scan ended.
     *
     * @param offset behind the last record
     * @param crc its CRC, 0 if there is none
     * @param flushed position that it says was on disk
     * @param sealed whether it is a seal, or there is none
     */
    public record Tail(long offset, int crc, long flushed, boolean sealed) {}

    /** An element, or null if there is none of this sequence. Any thread. */
    byte @Nullable [] read(long sequence) throws IOException {
        RecordReader reader = reader(length, WINDOW);
        long at = offsets.floor(sequence, SegmentHeader.BYTES);
        while (at < length) {
            if (!reader.read(at)) {
                throw new CorruptionException(path, at, "no valid record on the way to element " + sequence);
            }
            if (reader.kind() == Records.ELEMENT && reader.index() >= sequence) {
                return reader.index() == sequence ? reader.payload() : null;
            }
            at += reader.size();
        }
        return null;
    }

    /**
     * Adds elements from a sequence on; what cannot be read ends them, unless it is the first.
     *
     * @return the bytes of their records, or the bound if there may be more
     */
    public <E> long range(long fromSequence, long maxBytes, ElementFactory<E> factory, List<E> found)
            throws IOException {
        RecordReader reader = reader(length, RANGE_WINDOW);
        long at = offsets.floor(fromSequence, SegmentHeader.BYTES);
        long size = 0;
        while (at < length) {
            if (!reader.read(at)) {
                if (!found.isEmpty()) {
                    return maxBytes;
                }
                throw new CorruptionException(path, at, "no valid record on the way from element " + fromSequence);
            }
            if (reader.kind() == Records.ELEMENT && reader.index() >= fromSequence) {
                size += reader.size(); // also an empty one takes memory
                if (size > maxBytes && !found.isEmpty()) {
                    return maxBytes;
                }
                found.add(factory.element(reader.index(), reader.time(), reader.payload()));
            }
            at += reader.size();
        }
        return size;
    }

    @Override
    public String toString() {
        return path;
    }
}
