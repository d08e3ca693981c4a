package io.ngrid.storage.segment;

import io.ngrid.spi.storage.BodyFilter;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.MissingFileException;
import io.ngrid.storage.file.OffsetIndex;
import io.ngrid.storage.file.RecordReader;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One file of queue elements: a header, the records and, once sealed, a footer. The footer holds the first and last
 * sequence, the element count and total size, a sparse index and, in the last eight bytes, its own offset. Opening a
 * sealed segment therefore needs no scan.
 */
public final class QueueSegment {
    public static final String SUFFIX = ".seg";
    public static final String TEMP_SUFFIX = ".new";
    private static final int FOOTER_FIXED_BYTES = 6 * Long.BYTES;
    private static final int WINDOW = 16 << 10;
    private static final int RANGE_WINDOW = 256 << 10;

    /** A skipped record counts as this fraction of its size, which bounds a scan that selects little. */
    private static final int SKIP_DIVISOR = 16;

    final String path;
    final int copy;
    final SegmentHeader header;
    final OffsetIndex offsets = new OffsetIndex();

    /** Replaced only before the segment is shared. */
    DiskFile file;

    /** The length of the valid data. Readers never look past it. */
    volatile long length = SegmentHeader.BYTES;

    /** The last sequence, or {@code first() - 1} if the segment is empty. */
    volatile long last;

    volatile boolean sealed;

    /** Whether corruption prevents compaction of this segment. */
    boolean corrupt;

    /** Set before the segment is shared, if its large bodies are in a log segment. */
    @Nullable
    SplicedLayout spliced;

    /** Describes the damage that a reader of a replicated queue has found [D6]. */
    private volatile @Nullable String damage;

    /** The number of elements whose records are {@linkplain Records#GAP gaps}. The footer stores it as its epoch. */
    long gaps;

    long count;
    private long bytes;
    private final AtomicLong live = new AtomicLong();
    private LiveBytes liveBytes = new LiveBytes();

    /** No later element has been released. Maintained only for a replicated queue. */
    private long highestReleased;

    QueueSegment(String path, int copy, DiskFile file, SegmentHeader header) {
        this.path = path;
        this.copy = copy;
        this.file = file;
        this.header = header;
        this.last = header.number() - 1;
    }

    /** Creates a segment durably and atomically, so a {@code .seg} file always has a valid header. */
    static QueueSegment create(SegmentFiles files, String directory, SegmentHeader header) throws IOException {
        Disk disk = files.disk();
        String temporary = Segments.path(directory, Segments.name(header.number(), TEMP_SUFFIX));
        String path = Segments.path(directory, Segments.name(header.number(), SUFFIX));
        disk.delete(temporary);
        DiskFile file = disk.open(temporary, true);
        try {
            file.write(new ByteBuffer[] {header.encode()}, 0);
            StorageFailures.force(file, temporary);
            StorageFailures.rename(disk, directory, temporary, path);
        } catch (IOException | RuntimeException e) {
            discard(disk, file, temporary, e);
            throw e;
        }
        return new QueueSegment(path, 0, files.manage(path, file), header);
    }

    /**
     * Creates a segment under its final name, without any fsync. A crash may leave it without a header, so recovery must
     * ignore it until a checkpoint lists it.
     */
    static QueueSegment createUnsynced(SegmentFiles files, String directory, SegmentHeader header) throws IOException {
        Disk disk = files.disk();
        String path = Segments.path(directory, name(header.number(), 0));
        disk.delete(path);
        DiskFile file = files.manage(path, disk.open(path, true));
        try {
            file.write(new ByteBuffer[] {header.encode()}, 0);
        } catch (IOException | RuntimeException e) {
            discard(disk, file, path, e);
            throw e;
        }
        return new QueueSegment(path, 0, file, header);
    }

    /** Closes and deletes the file of a segment whose creation failed. */
    static void discard(Disk disk, DiskFile file, String path, Throwable reason) {
        try {
            file.close();
            disk.delete(path);
        } catch (IOException e) {
            reason.addSuppressed(e); // must not hide the original failure, which may be a failed fsync
        }
    }

    /** Returns the file name of a segment or of its n-th compacted copy. */
    public static String name(long first, int copy) {
        return Segments.name(first, copy == 0 ? SUFFIX : "-" + copy + SUFFIX);
    }

    /** Stands for a listed segment that cannot be opened. Only the state knows its sequences; see {@link QueueStore#locateUnopened}. */
    static QueueSegment unopened(
            SegmentFiles files,
            String directory,
            SegmentHeader header,
            QueueStore.ListedSegment listed,
            Exception cause)
            throws IOException {
        String path = Segments.path(directory, listed.name());
        QueueSegment segment = new QueueSegment(path, listed.copy(), files.unavailable(path), header);
        segment.length = listed.length();
        segment.sealed = listed.sealed();
        segment.count = listed.live();
        segment.markDamaged(describe(path, cause));
        return segment;
    }

    /** Opens a segment for a single pass. */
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
            throw new CorruptionException(path, 0, "the file is missing");
        }
        try {
            SegmentHeader header = SegmentHeader.read(file);
            SplicedLayout layout = header == null ? SplicedLayout.read(file) : null;
            if (layout != null) {
                file = SplicedFile.of(files.disk(), path, file, layout);
                header = SegmentHeader.read(file);
            }
            if (header == null || header.number() != first || header.owner() != owner) {
                throw new CorruptionException(path, 0, "invalid segment header");
            }
            QueueSegment segment = new QueueSegment(path, copy, files.manage(path, file), header);
            segment.spliced = layout;
            return segment;
        } catch (IOException | CorruptionException e) {
            file.close();
            throw e;
        }
    }

    /** Verifies every record up to the length listed in a checkpoint. Any further bytes were written later. */
    public static Content verify(Disk disk, String directory, long owner, QueueStore.ListedSegment listed)
            throws IOException {
        QueueSegment segment = open(disk, directory, listed.first(), listed.copy(), owner);
        try (DiskFile file = segment.file) {
            long size = file.size();
            if (size < listed.length()) {
                throw new CorruptionException(
                        segment.path,
                        size,
                        "the file ends here, but the checkpoint lists " + listed.length() + " bytes");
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
                throw segment.corruption(tail.offset(), "invalid record");
            }
            if (listed.live() > segment.count) {
                throw new CorruptionException(
                        segment.path,
                        0,
                        "the segment holds " + segment.count + " elements, but the checkpoint lists " + listed.live());
            }
            return new Content(segment.count, size - listed.length(), segment.readGaps());
        }
    }

    private List<Long> readGaps() throws IOException {
        List<Long> sequences = new ArrayList<>();
        RecordReader reader = reader(length, WINDOW);
        for (long at = SegmentHeader.BYTES; sequences.size() < gaps; at += reader.size()) {
            if (!reader.read(at)) {
                throw corruption(at, "invalid record");
            }
            if (reader.kind() == Records.GAP) {
                sequences.add(reader.index());
            }
        }
        return sequences;
    }

    /**
     * The result of verifying a segment.
     *
     * @param elements the number of elements
     * @param trailingBytes the number of bytes after the listed length
     * @param gaps the elements that have no body
     */
    public record Content(long elements, long trailingBytes, List<Long> gaps) {}

    public @Nullable String damage() {
        return damage;
    }

    public void markDamaged(String description) {
        damage = description;
    }

    /** Describes a failure to read a segment. */
    public static String describe(String path, Exception failure) {
        return failure instanceof CorruptionException
                ? String.valueOf(failure.getMessage())
                : path + " cannot be read: " + failure.getMessage();
    }

    public long gaps() {
        return gaps;
    }

    /** Whether it is damaged or has gaps. Only a repair may then replace it. */
    public boolean needsRepair() {
        return damage != null || gaps > 0;
    }

    /** The paths of the files that it has replaced, if those may hold bodies that it lacks. They need not exist. */
    public List<String> originals() {
        String directory = path.substring(0, path.lastIndexOf('/') + 1);
        return IntStream.range(0, needsRepair() ? copy : 0)
                .mapToObj(earlier -> directory + name(first(), earlier))
                .toList();
    }

    public String path() {
        return path;
    }

    /** Returns the length of the valid data. Any further bytes belong to an incomplete write. */
    public long length() {
        return length;
    }

    /** Returns the layout of the file if the large bodies are in a log segment, otherwise null. */
    public @Nullable SplicedLayout spliced() {
        return spliced;
    }

    /** Returns the length of the valid data on disk, without the bodies that are in a log segment. */
    public long diskBytes() {
        return spliced == null ? length : spliced.offsetOf(spliced.splices());
    }

    /** Deletes the file, and first its link to a log segment. The directory is not synced. */
    void deleteFiles(Disk disk) throws IOException {
        if (spliced != null || damage != null) {
            disk.delete(SplicedLayout.linkPath(path));
        }
        disk.delete(path);
    }

    public long first() {
        return header.number();
    }

    /** Returns the last sequence, or {@code first() - 1} if the segment is empty. */
    public long last() {
        return last;
    }

    /** Returns the number of elements, including released ones. */
    public long count() {
        return count;
    }

    /** Returns the total length of the element bodies. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of unreleased elements, as maintained by the queue's owner. */
    public long live() {
        return live.get();
    }

    /** Returns a lower bound on the size of the unreleased elements' records. */
    public long liveBytes() {
        long bound = liveBytes.atLeast(live());
        return highestReleased == 0 ? bound : Math.max(bound, offsets.spanAfter(highestReleased));
    }

    void setLive(long elements) {
        live.set(elements);
    }

    /** Sets the number of unreleased elements, and the total length of their bodies. */
    public void setLive(long elements, long bodyBytes) {
        live.set(elements);
        liveBytes = LiveBytes.ofTotal(elements, bodyBytes);
    }

    /** Sets the number of unreleased elements from a checkpoint, which does not record their size. */
    void restoreLive(long elements) {
        setLive(elements, elements == count ? bytes : 0);
        highestReleased = elements == count ? 0 : last;
    }

    void addLive() {
        live.incrementAndGet();
    }

    /** Marks an element of a known size as released, and returns how many remain. */
    public long releaseOne(int bodyBytes) {
        liveBytes.remove(1, bodyBytes);
        return live.decrementAndGet();
    }

    /** Marks the elements in {@code [from, to]} as released, and returns how many remain. */
    long release(long from, long to) {
        liveBytes.release(from, to);
        highestReleased = Math.max(highestReleased, to);
        return live.addAndGet(from - to - 1);
    }

    /** Reads the segment to make {@link #liveBytes} exact. No element may be released meanwhile. */
    public void measure(LongPredicate isLive) throws IOException {
        LiveBytes.Measurement measurement = new LiveBytes.Measurement(length);
        RecordReader reader = reader(length, RANGE_WINDOW);
        long found = 0;
        long released = 0;
        for (long at = SegmentHeader.BYTES; at < length; at += reader.size()) {
            if (!reader.read(at)) {
                throw corruption(at, "invalid record");
            }
            if (reader.kind() == Records.ELEMENT && isLive.test(reader.index())) {
                measurement.add(reader.index(), reader.payloadLength());
                found++;
            } else if (reader.kind() == Records.ELEMENT) {
                released = reader.index();
            }
        }
        if (found != live()) {
            throw new IllegalStateException(
                    path + ": the state refers to " + found + " elements, but " + live() + " are unreleased");
        }
        liveBytes = measurement.finish();
        highestReleased = released;
    }

    /** Returns the segment's start position in the queue's log. */
    public long base() {
        return header.base();
    }

    /** Returns whether earlier segments were unsynced when this one was created, and so may be torn. */
    public boolean isAfterUnsynced() {
        return header.size() == SegmentHeader.AFTER_UNSYNCED;
    }

    /** Whether its path still names its file. */
    public boolean isPresent(Disk disk) throws IOException {
        try {
            file.checkPresent();
            return disk.exists(path);
        } catch (MissingFileException e) {
            return false;
        }
    }

    /** The offset from which a read seeks an element. */
    public long seekOffset(long sequence) {
        return offsets.floor(sequence, SegmentHeader.BYTES);
    }

    public long fileSize() throws IOException {
        return file.size();
    }

    public void close() throws IOException {
        file.close();
    }

    /** Returns the segment's end position in the queue's log, including records dropped by compaction. */
    public long end() {
        return header.base() + Math.max(length, header.size());
    }

    /** Returns whether this is a compacted copy, which may also hold the live elements of later segments. */
    public boolean isCompacted() {
        return header.size() > 0;
    }

    /** Returns whether less than an eighth of the segment may be live. */
    public boolean mayBeSparse() {
        return live() < count && liveBytes() * 8 < length;
    }

    /** Returns whether a standalone queue, which knows the size of every released element, should compact it. */
    public boolean isSparse() {
        return sealed && !corrupt && mayBeSparse();
    }

    /** Returns whether the segment is still being filled, or appears to be consumed in order. */
    public boolean isInUse() {
        return !sealed || highestReleased < last;
    }

    public RecordReader reader(long end, int windowBytes) {
        return new RecordReader(
                file, header.base(), end, header.seed(), (int) Math.min(windowBytes, Math.max(end, WINDOW)));
    }

    void addElement(long sequence, long offset, int body) {
        if (sequence <= last) {
            throw new IllegalStateException(path + ": element " + sequence + " cannot follow " + last);
        }
        offsets.maybeAdd(sequence, offset);
        last = sequence;
        count++;
        bytes += body;
        liveBytes.add(body);
    }

    /** The end of an unsealed segment, with the CRC of its last record. */
    record End(long length, int crc, long last, long count, long bytes) {}

    /** Discards the elements after an earlier end, in memory only. None of them may have been released. */
    void rollBack(End end) {
        live.addAndGet(end.count - count);
        liveBytes.remove(count - end.count, bytes - end.bytes);
        length = end.length;
        last = end.last;
        count = end.count;
        bytes = end.bytes;
        sealed = false;
        offsets.truncate(last + 1);
    }

    /** Seals the segment with its footer, and hands all records to the operating system. */
    void writeFooter(RecordWriter out, long flushed) throws IOException {
        out.add(Records.FOOTER, gaps, last, 0, flushed, footer(out.offset()));
        out.drain();
        length = out.offset();
        sealed = true;
    }

    byte[] footer(long offset) {
        int indexEntries = offsets.count();
        ByteBuffer out = ByteBuffer.allocate(FOOTER_FIXED_BYTES + indexEntries * 2 * Long.BYTES);
        out.putLong(first()).putLong(last).putLong(count).putLong(bytes).putLong(indexEntries);
        for (int i = 0; i < indexEntries; i++) {
            out.putLong(offsets.number(i)).putLong(offsets.offset(i));
        }
        return out.putLong(offset).array();
    }

    /**
     * Loads the length, sequences and index from the footer that ends at the given offset. Returns false if there is
     * none.
     */
    boolean readFooter(long end) throws IOException {
        ByteBuffer trailer = ByteBuffer.allocate(Long.BYTES);
        if (end < SegmentHeader.BYTES || file.read(trailer, end - Long.BYTES) < Long.BYTES) {
            return false;
        }
        long offset = trailer.getLong(0);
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
        gaps = reader.epoch();
        bytes = in.getLong();
        for (long indexEntries = in.getLong(); indexEntries > 0; indexEntries--) {
            offsets.maybeAdd(in.getLong(), in.getLong());
        }
        length = end;
        sealed = true;
        return true;
    }

    /** Rebuilds the sequences and index by scanning the records before the given offset. */
    public Tail scan(long end) throws IOException {
        RecordReader reader = reader(end, 1 << 20);
        long at = SegmentHeader.BYTES;
        int crc = 0;
        long flushed = 0;
        boolean proven = true;
        while (reader.read(at) && reader.previousCrc() == crc && follows(reader)) {
            if (hasSequence(reader)) {
                addElement(reader.index(), at, reader.payloadLength());
                gaps += reader.kind() == Records.GAP ? 1 : 0;
            }
            proven = reader.kind() != Records.ELEMENT;
            flushed = reader.flushed();
            crc = reader.crc();
            at += reader.size();
        }
        length = at;
        return new Tail(at, crc, flushed, proven);
    }

    /** Scans the segment and returns whether all records and the footer are valid. */
    boolean isComplete() throws IOException {
        return completeLength() >= 0;
    }

    /** Like {@link #isComplete}, but also sets the {@link #length} of a complete segment. */
    public boolean loadIfComplete() throws IOException {
        long end = completeLength();
        length = Math.max(length, end);
        return end >= 0;
    }

    /**
     * Scans the segment and returns the offset after its footer, or -1 if it is incomplete. Trailing zeros are allowed,
     * because a failed fsync can lose the trimming of preallocated space.
     */
    long completeLength() throws IOException {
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
        return record.kind() == Records.SEAL || (hasSequence(record) && record.index() > last);
    }

    private static boolean hasSequence(RecordReader record) {
        return record.kind() == Records.ELEMENT || record.kind() == Records.GAP;
    }

    /**
     * The result of a scan.
     *
     * @param offset the offset after the last valid record
     * @param crc that record's CRC, or 0 if there are no records
     * @param flushed the synced position that the record reports
     * @param sealed whether that record is a seal, or there are no records
     */
    public record Tail(long offset, int crc, long flushed, boolean sealed) {}

    /** Returns the body of an element, or null if the segment does not contain it. Thread-safe. */
    public byte @Nullable [] read(long sequence) throws IOException {
        RecordReader reader = reader(length, WINDOW);
        long at = offsets.floor(sequence, SegmentHeader.BYTES);
        while (at < length) {
            if (!reader.read(at)) {
                throw corruption(at, "invalid record while seeking element " + sequence);
            }
            if (hasSequence(reader) && reader.index() >= sequence) {
                return reader.index() == sequence && reader.kind() == Records.ELEMENT ? reader.payload() : null;
            }
            at += reader.size();
        }
        return null;
    }

    /**
     * Adds the elements from the given sequence onwards to a list. An unreadable element ends the range, or throws if
     * the list is still empty.
     *
     * @return the size of the records read, or {@code maxBytes} if there may be more
     */
    public <E> long range(long fromSequence, long maxBytes, ElementFactory<E> factory, List<E> found)
            throws IOException {
        return range(fromSequence, maxBytes, BodyFilter.ALL, factory, found);
    }

    /** As above, but skips the elements that a filter does not select, without verifying them. */
    <E> long range(long fromSequence, long maxBytes, BodyFilter filter, ElementFactory<E> factory, List<E> found)
            throws IOException {
        RecordReader reader = reader(length, (int) Math.min(RANGE_WINDOW - WINDOW, maxBytes) + WINDOW);
        long at = offsets.floor(fromSequence, SegmentHeader.BYTES);
        long size = 0;
        while (at < length) {
            boolean readable = reader.readUnverified(at);
            if (readable && reader.kind() == Records.ELEMENT && !reader.isSelectedBy(filter)) {
                size += reader.index() < fromSequence ? 0 : reader.size() / SKIP_DIVISOR;
                if (size > maxBytes) {
                    return maxBytes;
                }
            } else if (!readable || !reader.hasValidChecksum()) {
                if (!found.isEmpty()) {
                    return maxBytes;
                }
                throw corruption(at, "invalid record while reading from element " + fromSequence);
            } else if (reader.kind() == Records.ELEMENT && reader.index() >= fromSequence) {
                size += reader.size(); // includes the header, so that empty elements count too
                if (size > maxBytes && !found.isEmpty()) {
                    return maxBytes;
                }
                found.add(factory.create(reader.index(), reader.time(), reader.payload()));
            }
            at += reader.size();
        }
        return size;
    }

    /** Reports an element of which this node has no intact copy, with the offset from which a read seeks it. */
    public CorruptionException damagedElement(long sequence) {
        return corruption(seekOffset(sequence), "element " + sequence + " is damaged");
    }

    /** Receives the elements of a segment. */
    public interface ElementVisitor {
        void visit(long sequence, long time, byte[] body) throws IOException;
    }

    /** Passes all elements, including released ones, to a visitor. Reads them in pages of the given size. */
    public void forEach(long pageBytes, ElementVisitor visitor) throws IOException {
        record Stored(long sequence, long time, byte[] body) {}
        long next = first();
        while (next <= last) {
            List<Stored> page = new ArrayList<>();
            range(next, pageBytes, Stored::new, page);
            if (page.isEmpty()) {
                return;
            }
            for (Stored element : page) {
                visitor.visit(element.sequence, element.time, element.body);
                next = element.sequence + 1;
            }
        }
    }

    /** A record's checksum cannot tell which file of a spliced segment is damaged. */
    CorruptionException corruption(long offset, String detail) {
        return new CorruptionException(
                path,
                offset,
                spliced == null
                        ? detail
                        : detail + "; the offset includes the bodies in " + SplicedLayout.linkPath(path)
                                + ", which may be the damaged file");
    }

    /** Truncates and syncs the file. An unsynced file would have to stay open. */
    void truncateFile(long newLength) throws IOException {
        file.truncate(newLength);
        force();
    }

    void force() {
        StorageFailures.force(file, path);
    }

    /** Describes this segment for a checkpoint. */
    public QueueStore.ListedSegment listed() {
        return new QueueStore.ListedSegment(first(), copy, length, sealed, live());
    }

    /** Returns whether a checkpoint's entry names this file, with any length. */
    public boolean isListedAs(QueueStore.ListedSegment listed) {
        return listed.first() == first() && listed.copy() == copy;
    }

    @Override
    public String toString() {
        return path;
    }
}
