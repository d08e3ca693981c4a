package io.ngrid.storage.log;

import io.ngrid.api.Printable;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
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
 * Makes and deletes segment files of the changelog. A segment is filled with zeros under another name, with an fsync, and only
 * then gets its own; so a {@code .log} file always has a valid header and its whole size. One spare is made ahead, in
 * steps, so that no flush waits long for it. A segment that leaves the log is kept to be used again instead of zeros: its old
 * records name other positions, so none of them counts.
 */
public final class LogFiles {
    public static final String SUFFIX = ".log";
    static final String UNFINISHED = ".new";
    private static final String LEFT = "left-";

    /** So many segments leave the log together when a checkpoint takes long. */
    private static final int MOST_LEFT = 3;

    private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);
    private static final int PAGE = 4096;
    private static final long MIN_STEP = 1 << 20;
    private static final long FSYNC_EVERY = 8 << 20;
    private static final int STEPS_AFTER_FAILURE = 256;

    /** Segments on a small disk are so many times smaller: they go sooner, and the spare takes less. */
    private static final int SMALLER = 8;

    private final Disk disk;
    private final String directory;
    private final long seed;
    private final long segmentBytes;

    /** Every open segment, so that {@link #close} also finds those that a failed step has left behind. */
    private final Set<DiskFile> open = new HashSet<>();

    private volatile boolean saving;
    private volatile @Nullable LogSegment spare;
    private @Nullable LogSegment unfinished;
    private volatile List<LogSegment> left = List.of(); // by the log, to be used again
    private long filled;
    private long forced;
    private int skip;

    /** @param inUse the open segments of the log; {@link #close} closes them too */
    LogFiles(
            Disk disk,
            String directory,
            long seed,
            long segmentBytes,
            List<LogSegment> inUse,
            @Nullable LogSegment spare) {
        this.disk = disk;
        this.directory = directory;
        this.seed = seed;
        this.segmentBytes = segmentBytes;
        this.spare = spare;
        inUse.forEach(segment -> open.add(segment.file));
        if (spare != null) {
            open.add(spare.file);
        }
    }

    /** Makes some progress with the segment to follow another one. No space is no failure [D3]: it is tried again. */
    void prepare(LogSegment current, long writtenBytes) {
        if (spare != null) {
            return;
        }
        if (skip > 0) {
            skip--;
            return;
        }
        try {
            fill(begin(current, nextBytes()), Math.max(MIN_STEP, 4 * writtenBytes));
        } catch (IOException e) {
            LOG.warn(
                    "event=preallocation_failed directory={} reason=\"{}\"",
                    directory,
                    Printable.message(e.getMessage()));
            skip = STEPS_AFTER_FAILURE;
            abandon();
        }
    }

    /**
     * The segment to follow another one, with room for a record of some size.
     *
     * @throws NoSpaceException if it could not be made; nothing has changed
     */
    LogSegment next(LogSegment current, long recordBytes) throws IOException {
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
                fill(begin(current, size), Long.MAX_VALUE);
            } catch (IOException e) {
                abandon();
                throw new NoSpaceException(e);
            }
            ready = spare;
        }
        spare = null;
        return ready;
    }

    /** Whether there is little space, so that less of it is to be taken ahead. Any thread. */
    void save(boolean little) {
        saving = little;
    }

    boolean isSaving() {
        return saving;
    }

    /** Size of the next segment, unless a record needs a larger one. Any thread. */
    long nextBytes() {
        return saving ? (segmentBytes / SMALLER + PAGE - 1) / PAGE * PAGE : segmentBytes;
    }

    /** Deletes spares that take more than there is to spare now. */
    void shrinkSpare() throws IOException {
        if (!saving) {
            return;
        }
        LogSegment made = spare == null ? unfinished : spare;
        if (made != null && made.header.size() > nextBytes()) {
            dropSpare();
        }
        List<LogSegment> old = left;
        left = List.of();
        for (LogSegment segment : old) {
            delete(segment);
        }
    }

    /** Deletes the spare, ready or not. */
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

    /** Takes a segment out of the log, durably, and keeps it if it can be used again. Nobody may read it any more. */
    void leave(LogSegment segment) throws IOException {
        if (saving || left.size() == MOST_LEFT || segment.header.size() != segmentBytes) {
            delete(segment);
            return;
        }
        String kept = Segments.path(directory, LEFT + segment.header.number() + UNFINISHED);
        StorageFailures.rename(disk, directory, segment.path, kept);
        left = Stream.concat(left.stream(), Stream.of(new LogSegment(kept, segment.file, segment.header)))
                .toList();
    }

    /** Deletes a segment, durably. */
    void delete(LogSegment segment) throws IOException {
        close(segment);
        disk.delete(segment.path);
        StorageFailures.forceDirectory(disk, directory);
    }

    /** Cuts a segment, durably, and fills it with zeros again. */
    static void cut(LogSegment segment, long offset) throws IOException {
        segment.file.truncate(offset);
        StorageFailures.force(segment.file, segment.path);
        Segments.fillWithZeros(segment.file, offset, segment.header.size());
        StorageFailures.force(segment.file, segment.path);
    }

    long segmentBytes() {
        return segmentBytes;
    }

    long spareBytes() {
        LogSegment ready = spare;
        return (ready == null ? 0 : ready.header.size())
                + left.stream().mapToLong(segment -> segment.header.size()).sum();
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
     * Makes the first segment of a log, in one durable step; it begins with a {@code START} record. It is small: a cluster
     * waits for it while it forms, on a busy disk a second for the whole size.
     */
    static void createFirst(Disk disk, String directory, long seed, long segmentBytes, LogPosition behind)
            throws IOException {
        LogFiles files = new LogFiles(disk, directory, seed, segmentBytes, List.of(), null);
        try {
            files.writeFirst(behind);
        } finally {
            files.close();
        }
    }

    private void writeFirst(LogPosition behind) throws IOException {
        long size = (Math.min(segmentBytes, MIN_STEP) + PAGE - 1) / PAGE * PAGE;
        LogSegment first = begin(new SegmentHeader(0, seed, 1, 0, size));
        Segments.fillWithZeros(first.file, SegmentHeader.BYTES, size);
        RecordWriter writer =
                new RecordWriter(ByteBuffer.allocate(Records.HEADER), seed, first.file, 0, LogSegment.FIRST_RECORD, 0);
        writer.add(Records.START, behind.epoch(), behind.index(), 0, 0, new byte[0]);
        writer.drain();
        filled = size;
        finish(first);
    }

    private LogSegment begin(LogSegment current, long size) throws IOException {
        LogSegment begun = unfinished;
        if (begun == null) {
            begun = begin(new SegmentHeader(0, seed, current.header.number() + 1, current.end(), size));
        }
        return begun;
    }

    private LogSegment begin(SegmentHeader header) throws IOException {
        if (!left.isEmpty() && left.get(0).header.size() == header.size()) {
            LogSegment old = left.get(0);
            left = List.copyOf(left.subList(1, left.size()));
            unfinished = new LogSegment(old.path, old.file, header);
            filled = header.size();
            forced = filled;
            return unfinished;
        }
        String path = Segments.path(directory, Segments.name(header.number(), UNFINISHED));
        disk.delete(path);
        LogSegment begun = new LogSegment(path, disk.open(path, true), header);
        open.add(begun.file);
        unfinished = begun;
        filled = SegmentHeader.BYTES;
        forced = 0;
        return begun;
    }

    private void fill(LogSegment segment, long step) throws IOException {
        long to = step > segment.header.size() - filled ? segment.header.size() : filled + step;
        Segments.fillWithZeros(segment.file, filled, to);
        filled = to;
        if (filled == segment.header.size()) {
            finish(segment);
        } else if (filled - forced >= FSYNC_EVERY) {
            StorageFailures.force(segment.file, segment.path);
            forced = filled;
        }
    }

    private void finish(LogSegment segment) throws IOException {
        segment.file.write(new ByteBuffer[] {segment.header.encode()}, 0);
        StorageFailures.force(segment.file, segment.path);
        String path = Segments.path(directory, Segments.name(segment.header.number(), SUFFIX));
        StorageFailures.rename(disk, directory, segment.path, path);
        spare = new LogSegment(path, segment.file, segment.header);
        unfinished = null;
    }

    private void abandon() {
        LogSegment begun = unfinished;
        unfinished = null;
        if (begun != null) {
            try {
                close(begun);
                disk.delete(begun.path);
            } catch (IOException e) {
                LOG.warn("event=cleanup_failed file={} reason=\"{}\"", begun.path, Printable.message(e.getMessage()));
            }
        }
    }
}
