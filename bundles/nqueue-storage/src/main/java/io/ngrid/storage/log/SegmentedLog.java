package io.ngrid.storage.log;

import io.ngrid.api.Durability;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.NoSpaceException;
import io.ngrid.storage.file.StorageFailures;
import io.ngrid.storage.log.TailCache.Slot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changelog. What the event loop stages is in the tail cache at once, and stays there until it is on disk; entries
 * that left the cache are read at their positions.
 */
public final class SegmentedLog implements ChangeLog {
    private static final int READS = 10;
    private static final int READ_WINDOW = 256 << 10;

    private final Disk disk;
    private final LogFiles files;
    private final LogWriter writer;
    private final LongSupplier checkpointIndex;
    private final LogFlush flush;

    // Guarded by this.
    private final EpochRuns runs;
    private final TailCache cache;
    private long firstIndex;
    private LogPosition last;
    private long lastTicket;
    private List<LogChange> staged = new ArrayList<>();
    private long stagedBytes;

    private volatile long flushedIndex;
    private volatile @Nullable Throwable failure;

    private SegmentedLog(
            Disk disk,
            LogFiles files,
            LogWriter writer,
            LogChain found,
            long cacheBytes,
            LongSupplier checkpoint,
            BooleanSupplier reserve) {
        this.disk = disk;
        this.files = files;
        this.writer = writer;
        this.checkpointIndex = checkpoint;
        this.runs = found.runs;
        this.cache = new TailCache(cacheBytes, found.lastIndex + 1);
        this.firstIndex = found.segments.get(0).firstIndex;
        this.last = new LogPosition(found.lastEpoch, found.lastIndex);
        this.flushedIndex = found.lastIndex;
        this.flush = new LogFlush(disk.root(), files, writer, reserve);
    }

    /** Makes an empty log, durably, that begins behind an entry. */
    public static void create(Disk disk, String directory, long seed, long segmentBytes, LogPosition behind)
            throws IOException {
        LogFiles.createFirst(disk, directory, seed, segmentBytes, behind);
    }

    /**
     * Opens and recovers a log.
     *
     * @param checkpoint index of the published checkpoint: the log is not compacted beyond it
     * @param reserve makes room when there is none; false if it cannot
     */
    public static SegmentedLog open(
            Disk disk,
            String directory,
            Durability durability,
            long segmentBytes,
            long cacheBytes,
            LongSupplier checkpoint,
            BooleanSupplier reserve)
            throws IOException {
        LogRecovery recovery = LogRecovery.run(disk, directory);
        LogChain found = recovery.chain;
        long seed = found.segments.get(0).header.seed();
        LogFiles files = new LogFiles(disk, directory, seed, segmentBytes, found.segments, recovery.spare);
        try {
            LogWriter writer = begin(files, durability, found, reserve);
            return new SegmentedLog(disk, files, writer, found, cacheBytes, checkpoint, reserve);
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }

    private static LogWriter begin(LogFiles files, Durability durability, LogChain found, BooleanSupplier reserve)
            throws IOException {
        try {
            return new LogWriter(files, durability, found);
        } catch (NoSpaceException e) {
            if (!e.needsSpace() || !reserve.getAsBoolean()) {
                throw e;
            }
            return new LogWriter(files, durability, found);
        }
    }

    @Override
    public synchronized long firstIndex() {
        return firstIndex;
    }

    @Override
    public synchronized LogPosition last() {
        return last;
    }

    @Override
    public synchronized long epochAt(long index) {
        if (index == 0) {
            return 0;
        }
        if (index < firstIndex - 1 || index > last.index()) {
            throw new IndexOutOfBoundsException(index + " is not in " + (firstIndex - 1) + ".." + last.index());
        }
        return runs.at(index);
    }

    @Override
    public List<LogEntry> entries(long fromIndex, int maxBytes) {
        long end;
        synchronized (this) {
            if (fromIndex < firstIndex || fromIndex > last.index()) {
                throw new IndexOutOfBoundsException(fromIndex + " is not in " + firstIndex + ".." + last.index());
            }
            if (fromIndex >= cache.first()) {
                return cache.entries(fromIndex, maxBytes);
            }
            end = cache.first();
        }
        try {
            return LogScan.entries(writer.segments(), fromIndex, end, maxBytes, READ_WINDOW);
        } catch (IOException e) {
            throw StorageFailures.of(disk, "read the log", e);
        }
    }

    @Override
    public synchronized void append(long ticket, List<LogEntry> entries) {
        take(ticket);
        List<Slot> slots = new ArrayList<>(entries.size());
        for (LogEntry entry : entries) {
            if (entry.index() != last.index() + 1 || entry.epoch() < last.epoch()) {
                throw new IllegalStateException("entry " + entry + " cannot follow " + last);
            }
            slots.add(cache.add(entry));
            runs.add(entry.index(), entry.epoch());
            stagedBytes += entry.size();
            last = entry.position();
        }
        staged.add(new LogChange.Append(ticket, slots));
    }

    @Override
    public synchronized void truncate(long ticket, long fromIndex) {
        take(ticket);
        if (fromIndex < firstIndex || fromIndex > last.index() + 1) {
            throw new IllegalStateException(
                    "cut from " + fromIndex + " in a log of " + firstIndex + ".." + last.index());
        }
        cache.cut(fromIndex);
        flushedIndex = Math.min(flushedIndex, fromIndex - 1);
        runs.cut(fromIndex);
        last = fromIndex == 1 ? LogPosition.ZERO : new LogPosition(runs.at(fromIndex - 1), fromIndex - 1);
        staged.add(new LogChange.Cut(ticket, fromIndex));
    }

    @Override
    public synchronized void compact(long index, long keepBytes) {
        if (index > checkpointIndex.getAsLong()) { // what replaces it must be durable first
            throw new IllegalStateException(
                    "compaction to " + index + " beyond the checkpoint at " + checkpointIndex.getAsLong());
        }
        long first = firstIndex;
        long kept = files.isSaving() ? 0 : keepBytes;
        List<LogSegment> segments = writer.segments();
        for (LogSegment segment : segments.subList(1, segments.size())) {
            if (segment.firstIndex - 1 <= index && flush.endPosition() - segment.header.base() >= kept) {
                first = Math.max(first, segment.firstIndex);
            }
        }
        if (first > firstIndex) {
            firstIndex = first;
            runs.forgetBefore(first - 1);
            cache.forgetBefore(first);
            staged.add(new LogChange.Compact(first));
        }
    }

    @Override
    public long flush(long nowNanos) {
        refuseFailed();
        if (flush.isWaiting(nowNanos)) {
            return flush.durableTicket();
        }
        List<LogChange> changes;
        synchronized (this) {
            changes = staged;
            staged = new ArrayList<>();
        }
        try {
            settle(flush.carryOut(changes, nowNanos)); // last: nothing counts as flushed by a flush that fails [D1]
            return flush.durableTicket();
        } catch (IOException e) {
            failure = e;
            throw StorageFailures.of(disk, "write the log", e);
        } catch (RuntimeException | Error e) { // what was staged is lost, whatever the reason
            failure = e;
            throw e;
        }
    }

    @Override
    public synchronized boolean hasStaged() {
        return !staged.isEmpty() && !flush.isStalled();
    }

    @Override
    public boolean isStalled() {
        return flush.isStalled();
    }

    /** Why the log is stalled; null if it is not, or if the cause is another error. Any thread. */
    public @Nullable Shortage shortage() {
        return flush.shortage();
    }

    /**
     * Makes what is flushed up to an index durable, whatever the durability: a checkpoint must not be ahead of its log. Any
     * thread.
     *
     * @throws StorageException if that fails; whatever it throws, the log is poisoned [D1]
     */
    public void forceUpTo(long index) {
        refuseFailed(); // a second fsync would succeed without what the first one has lost
        try {
            writer.forceUpTo(index);
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public long nextFlushNanos() {
        return flush.nextNanos();
    }

    @Override
    public long flushedIndex() {
        return flushedIndex;
    }

    @Override
    public synchronized long stagedBytes() {
        return stagedBytes;
    }

    @Override
    public long segmentBytes() {
        return files.segmentBytes();
    }

    @Override
    public long bytesAfter(long index) {
        long waiting;
        synchronized (this) {
            if (index >= cache.first() - 1) {
                return cache.bytesBehind(index);
            }
            waiting = stagedBytes;
        }
        LogSegment segment = LogWriter.segmentOf(writer.segments(), index + 1);
        long offset = segment.offsets.floor(index + 1, LogSegment.FIRST_RECORD);
        return Math.max(0, flush.endPosition() - segment.header.base() - offset) + waiting;
    }

    /**
     * Whether there is little space on the disk [D3]: then {@link #compact} keeps nothing in any case, and the next segments are
     * smaller. Any thread.
     */
    public void save(boolean little) {
        files.save(little);
    }

    /** Size of the next segment. Any thread. */
    public long nextSegmentBytes() {
        return files.nextBytes();
    }

    @Override
    public FlushStats flushStats() {
        return flush.figures();
    }

    /** What the log takes on disk. Any thread. */
    public long diskBytes() {
        return files.spareBytes()
                + writer.segments().stream().mapToLong(s -> s.header.size()).sum();
    }

    /**
     * Reads the log as far as it is known to be written. Any thread that nobody interrupts.
     *
     * @param reading told each segment before it is read
     * @throws CorruptionException if it is corrupt
     */
    public LogChain read(Consumer<String> reading) throws IOException {
        for (int attempt = 0; attempt < READS; attempt++) {
            LogChain chain = new LogChain(reading);
            long then = -1;
            long end;
            try {
                synchronized (flush.cutting()) {
                    flush.reading(true);
                    then = flush.cuts();
                    end = flush.endPosition();
                    chain.open(disk, writer.segments());
                }
                chain.followTo(end);
                return chain;
            } catch (CorruptionException e) {
                synchronized (flush.cutting()) {
                    if (flush.cuts() == then) {
                        throw e;
                    }
                }
            } finally {
                synchronized (flush.cutting()) {
                    flush.reading(false);
                }
                chain.close();
            }
        }
        throw new StorageException(
                "the log in " + disk.root() + " was cut each time that it was read: try again", null);
    }

    /** Closes the files, when no thread uses the log any more; what is written has its proof then, so that rot is found. */
    public void close() throws IOException {
        try {
            if (failure == null) { // nothing is written to a log that has failed [D1]
                flush.sealEnd();
            }
        } finally {
            closeFiles();
        }
    }

    public void closeFiles() throws IOException {
        files.close();
    }

    private void refuseFailed() {
        Throwable earlier = failure;
        if (earlier != null) {
            throw StorageFailures.stopped("the log", earlier);
        }
    }

    private void take(long ticket) {
        if (ticket <= lastTicket) {
            throw new IllegalStateException("ticket " + ticket + " behind " + lastTicket);
        }
        lastTicket = ticket;
    }

    private synchronized void settle(LogFlush.Result result) {
        for (LogFlush.Waiting next : result.written()) {
            next.slot().written = true;
            stagedBytes -= next.slot().entry.size();
        }
        List<LogChange> first = new ArrayList<>();
        for (LogFlush.Waiting next : result.left()) {
            first.add(new LogChange.Append(next.ticket(), List.of(next.slot())));
        }
        staged.addAll(0, first);
        stagedBytes -= result.droppedBytes();
        cache.evict();
        long durable = writer.lastIndex();
        for (LogChange change : staged) {
            if (change instanceof LogChange.Cut cut) {
                durable = Math.min(durable, cut.fromIndex() - 1); // what lies behind is on disk, but not in this log
            }
        }
        flushedIndex = durable;
    }
}
