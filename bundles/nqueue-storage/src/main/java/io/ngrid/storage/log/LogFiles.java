package io.ngrid.storage.log;

import io.ngrid.api.Printable;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.Leftovers;
import io.ngrid.storage.file.NoSpaceException;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, recycles and deletes log segment files. A segment is zero-filled and synced under a temporary name and then
 * renamed, so a {@code .log} file always has a valid header and its full size. One spare segment is preallocated
 * incrementally, so that flushes do not wait long for it. Compacted segments are recycled without zero-filling: their
 * stale records are ignored because the positions in them do not match.
 */
public final class LogFiles {
    public static final String SUFFIX = ".log";
    static final String TEMP_SUFFIX = ".new";
    private static final String RECYCLED_PREFIX = "left-";

    /** Maximum number of segments kept for recycling. A slow checkpoint can release this many together. */
    private static final int MAX_RECYCLED = 3;

    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);
    private static final int PAGE = 4096;
    private static final long MIN_STEP = 1 << 20;
    private static final long FSYNC_INTERVAL_BYTES = 8 << 20;
    private static final int STEPS_AFTER_FAILURE = 256;

    /** Segments shrink by this factor on a nearly full disk, so they are released sooner and the spare is smaller. */
    private static final int LOW_SPACE_DIVISOR = 8;

    /** A segment may grow only if the disk has room for this many, so that it is unlikely to run out of space. */
    private static final int FREE_SEGMENTS_TO_GROW = 8;

    private final Disk disk;
    private final String directory;
    private final long seed;
    private final long segmentBytes;

    /** All open segment files, so that {@link #close} also closes those left by a failed operation. */
    private final Set<DiskFile> open = new HashSet<>();

    /** Compacted segments. Recovery takes those that remain for the start of the log, so they must have no gap. */
    private final Leftovers compacted;

    private final Leftovers temporaries;

    private volatile boolean lowSpace;
    private volatile @Nullable LogSegment spare;
    private @Nullable LogSegment unfinished;
    private volatile List<LogSegment> recycled = List.of();
    private long filled;
    private long forced;
    private int stepsToSkip;

    /**
     * @param inUse the log's open segments, which {@link #close} also closes
     * @param temporaries the temporary files that recovery could not delete
     */
    LogFiles(
            Disk disk,
            String directory,
            long seed,
            long segmentBytes,
            List<LogSegment> inUse,
            @Nullable LogSegment spare,
            Leftovers temporaries) {
        this.disk = disk;
        this.compacted = new Leftovers(disk);
        this.temporaries = temporaries;
        this.directory = directory;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.spare = spare;
        inUse.forEach(segment -> open.add(segment.file));
        if (spare != null) {
            open.add(spare.file);
        }
    }

    /** Preallocates another part of the next segment. Lack of space is not fatal [D3] and is retried later. */
    void preallocate(LogSegment current, long writtenBytes) {
        if (spare != null) {
            return;
        }
        if (stepsToSkip > 0) {
            stepsToSkip--;
            return;
        }
        try {
            fill(begin(current, nextBytes()), step(writtenBytes));
        } catch (IOException e) {
            LOG.warn(
                    "event=preallocation_failed directory={} reason=\"{}\"",
                    directory,
                    Printable.message(e.getMessage()));
            stepsToSkip = STEPS_AFTER_FAILURE;
            abandon();
        }
    }

    /**
     * Returns the next segment, large enough for a record of the given size.
     *
     * @throws NoSpaceException if the segment could not be created; the log is unchanged
     */
    LogSegment next(LogSegment current, long recordBytes, boolean mayGrow) throws IOException {
        long needed = SegmentHeader.BYTES + 2L * Records.HEADER + recordBytes;
        long size = Math.max(nextBytes(), (needed + PAGE - 1) / PAGE * PAGE);
        LogSegment ready = spare;
        if (ready != null && ready.header.size() < needed) {
            dropSpare();
            ready = null;
        }
        if (ready == null && unfinished != null && unfinished.header.size() < needed) {
            abandon();
        }
        while (ready == null) {
            try {
                LogSegment segment = begin(current, size);
                if (mayGrow && disk.usableBytes() / FREE_SEGMENTS_TO_GROW >= size) {
                    finish(segment);
                } else {
                    fill(segment, Long.MAX_VALUE);
                }
            } catch (IOException e) {
                abandon();
                throw new NoSpaceException(e);
            }
            ready = spare;
        }
        spare = null;
        return ready;
    }

    /** Enables or disables low-space mode, which preallocates less. Thread-safe. */
    void setLowSpace(boolean enabled) {
        lowSpace = enabled;
    }

    boolean isLowSpace() {
        return lowSpace;
    }

    /** Returns the size of the next segment, unless a record requires a larger one. Thread-safe. */
    long nextBytes() {
        return lowSpace ? (segmentBytes / LOW_SPACE_DIVISOR + PAGE - 1) / PAGE * PAGE : segmentBytes;
    }

    /** In low-space mode, deletes an oversized spare and all recyclable segments. */
    void shrinkSpare() throws IOException {
        if (!lowSpace) {
            return;
        }
        LogSegment next = spare == null ? unfinished : spare;
        if (next != null && next.header.size() > nextBytes()) {
            dropSpare();
        }
        List<LogSegment> old = recycled;
        recycled = List.of();
        for (LogSegment segment : old) {
            temporaries.delete(segment.path, () -> delete(segment));
        }
    }

    /** Deletes the spare segment, even if it is only partly allocated. */
    void dropSpare() throws IOException {
        if (unfinished != null) {
            abandon();
        }
        LogSegment ready = spare;
        spare = null;
        if (ready != null) {
            delete(ready);
        }
    }

    /** Durably removes a segment from the log and keeps its file for reuse if possible. It must have no readers. */
    void recycle(LogSegment segment) throws IOException {
        if (lowSpace
                || !compacted.isEmpty()
                || recycled.size() == MAX_RECYCLED
                || segment.header.size() != segmentBytes
                || mayBeShared(segment)) {
            discard(segment);
            return;
        }
        String kept = Segments.path(directory, RECYCLED_PREFIX + segment.header.number() + TEMP_SUFFIX);
        try {
            StorageFailures.rename(disk, directory, segment.path, kept);
        } catch (IOException e) {
            Leftovers.tolerate(segment.path, e);
            discard(segment);
            return;
        }
        temporaries.forget(kept);
        recycled = Stream.concat(recycled.stream(), Stream.of(new LogSegment(kept, segment.file, segment.header)))
                .toList();
    }

    /** Deletes the oldest segment after its compaction, now or at a later {@link #deleteLeftovers}. */
    void discard(LogSegment segment) throws IOException {
        close(segment);
        String path = segment.path;
        compacted.deleteInOrder(path, () -> deleteFile(path));
    }

    boolean hasLeftovers() {
        return !compacted.isEmpty() || !temporaries.isEmpty();
    }

    void deleteLeftovers() {
        temporaries.retry();
        try {
            compacted.finish();
        } catch (IOException e) {
            LOG.debug("a compacted segment cannot be deleted yet: {}", e.getMessage());
        }
    }

    /** Durably deletes a segment. */
    void delete(LogSegment segment) throws IOException {
        close(segment);
        deleteFile(segment.path);
    }

    private void deleteFile(String path) throws IOException {
        disk.delete(path);
        StorageFailures.forceDirectory(disk, directory);
    }

    /** Durably truncates a segment and refills it with zeros. */
    static void truncate(LogSegment segment, long offset) throws IOException {
        segment.file.truncate(offset);
        StorageFailures.force(segment.file, segment.path);
        Segments.fillWithZeros(segment.file, offset, segment.header.size());
        segment.allocated = segment.header.size();
        StorageFailures.force(segment.file, segment.path);
    }

    /** The number of bytes to zero-fill after a write. */
    static long step(long writtenBytes) {
        return Math.max(MIN_STEP, 4 * writtenBytes);
    }

    boolean hasRecycled() {
        return !recycled.isEmpty();
    }

    /** Reusing a file that a queue segment links to would overwrite its element bodies. */
    private boolean mayBeShared(LogSegment segment) throws IOException {
        try {
            return disk.hasHardLink(segment.path);
        } catch (ShortageException e) {
            return true;
        }
    }

    long segmentBytes() {
        return segmentBytes;
    }

    long spareBytes() {
        LogSegment ready = spare;
        return (ready == null ? 0 : ready.header.size())
                + recycled.stream().mapToLong(segment -> segment.header.size()).sum();
    }

    void close() throws IOException {
        for (DiskFile file : open) {
            file.close();
        }
        open.clear();
    }

    private void close(LogSegment segment) throws IOException {
        open.remove(segment.file);
        segment.file.close();
    }

    /**
     * Atomically creates the first segment of a log, containing a {@code START} record. The segment is small because
     * cluster formation waits for it, and a full-size one can take a second on a busy disk.
     */
    static void createFirst(Disk disk, String directory, long seed, long segmentBytes, LogPosition previous)
            throws IOException {
        LogFiles files = new LogFiles(disk, directory, seed, segmentBytes, List.of(), null, new Leftovers(disk));
        try {
            files.writeFirst(previous);
        } finally {
            files.close();
        }
    }

    private void writeFirst(LogPosition previous) throws IOException {
        long size = (Math.min(segmentBytes, MIN_STEP) + PAGE - 1) / PAGE * PAGE;
        LogSegment first = begin(new SegmentHeader(0, seed, 1, 0, size));
        Segments.fillWithZeros(first.file, SegmentHeader.BYTES, size);
        RecordWriter writer =
                new RecordWriter(ByteBuffer.allocate(Records.HEADER), seed, first.file, 0, LogSegment.FIRST_RECORD, 0);
        writer.add(Records.START, previous.epoch(), previous.index(), 0, 0, new byte[0]);
        writer.drain();
        filled = size;
        finish(first);
    }

    private LogSegment begin(LogSegment current, long size) throws IOException {
        LogSegment segment = unfinished;
        if (segment == null) {
            segment = begin(new SegmentHeader(0, seed, current.header.number() + 1, current.end(), size));
        }
        return segment;
    }

    private LogSegment begin(SegmentHeader header) throws IOException {
        if (!recycled.isEmpty() && recycled.getFirst().header.size() == header.size()) {
            LogSegment old = recycled.getFirst();
            recycled = List.copyOf(recycled.subList(1, recycled.size()));
            unfinished = new LogSegment(old.path, old.file, header);
            filled = header.size();
            forced = filled;
            return unfinished;
        }
        String path = Segments.path(directory, Segments.name(header.number(), TEMP_SUFFIX));
        disk.delete(path);
        temporaries.forget(path);
        LogSegment segment = new LogSegment(path, disk.open(path, true), header);
        open.add(segment.file);
        unfinished = segment;
        filled = SegmentHeader.BYTES;
        forced = 0;
        return segment;
    }

    private void fill(LogSegment segment, long step) throws IOException {
        long to = step > segment.header.size() - filled ? segment.header.size() : filled + step;
        Segments.fillWithZeros(segment.file, filled, to);
        filled = to;
        if (filled == segment.header.size()) {
            finish(segment);
        } else if (filled - forced >= FSYNC_INTERVAL_BYTES) {
            StorageFailures.force(segment.file, segment.path);
            forced = filled;
        }
    }

    private void finish(LogSegment segment) throws IOException {
        segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
        StorageFailures.force(segment.file, segment.path);
        String path = Segments.path(directory, Segments.name(segment.header.number(), SUFFIX));
        StorageFailures.rename(disk, directory, segment.path, path);
        LogSegment finished = new LogSegment(path, segment.file, segment.header);
        finished.allocated = filled;
        spare = finished;
        unfinished = null;
    }

    private void abandon() {
        LogSegment segment = unfinished;
        unfinished = null;
        if (segment != null) {
            try {
                close(segment);
                temporaries.delete(segment.path);
            } catch (IOException e) {
                LOG.warn("event=cleanup_failed file={} reason=\"{}\"", segment.path, Printable.message(e.getMessage()));
            }
        }
    }
}
