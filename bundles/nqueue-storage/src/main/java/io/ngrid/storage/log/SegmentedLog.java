package io.ngrid.storage.log;

import io.ngrid.api.Durability;
import io.ngrid.api.Printable;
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
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable change log. Entries staged by the event loop enter the tail cache immediately and stay there at least
 * until they are written. Evicted entries are read from their segments.
 */
public final class SegmentedLog implements ChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentedLog.class);
    private static final int MAX_READ_ATTEMPTS = 10;
    private static final int READ_WINDOW = 256 << 10;

    private final Disk disk;
    private final LogFiles files;
    private final LogWriter writer;
    private final LongSupplier checkpointIndex;
    private final BatchFlusher flusher;

    // Guarded by this.
    private final EpochRuns runs;
    private final TailCache cache;
    private long firstIndex;
    private LogPosition last;
    private long lastTicket;
    private List<LogChange> staged = new ArrayList<>();
    private long stagedBytes;

    private volatile String loggedDamage = "";
    private volatile long flushedIndex;
    private volatile @Nullable Throwable failure;

    private SegmentedLog(
            Disk disk,
            LogFiles files,
            LogWriter writer,
            LogChain found,
            long cacheBytes,
            LongSupplier checkpoint,
            BooleanSupplier releaseReserve) {
        this.disk = disk;
        this.files = files;
        this.writer = writer;
        this.checkpointIndex = checkpoint;
        this.runs = found.runs;
        this.cache = new TailCache(cacheBytes, found.lastIndex + 1);
        this.firstIndex = found.segments.getFirst().firstIndex;
        this.last = new LogPosition(found.lastEpoch, found.lastIndex);
        this.flushedIndex = found.lastIndex;
        this.flusher = new BatchFlusher(disk.root(), files, writer, releaseReserve);
    }

    /** Durably creates an empty log that starts after the given entry. */
    public static void create(Disk disk, String directory, long seed, long segmentBytes, LogPosition previous)
            throws IOException {
        LogFiles.createFirst(disk, directory, seed, segmentBytes, previous);
    }

    /**
     * Opens and recovers a log.
     *
     * @param verified the last entry of a verified checkpoint, up to which the log may be damaged; or null
     * @param checkpoint supplies the index of the published checkpoint, which limits compaction
     * @param releaseReserve frees reserved space when the disk is full; returns false if there is none
     */
    public static SegmentedLog open(
            Disk disk,
            String directory,
            Durability durability,
            long segmentBytes,
            long cacheBytes,
            int largeBodyBytes,
            @Nullable LogPosition verified,
            LongSupplier checkpoint,
            BooleanSupplier releaseReserve)
            throws IOException {
        LogRecovery recovery = LogRecovery.run(disk, directory, verified);
        LogChain found = recovery.chain;
        long seed = found.segments.getFirst().header.seed();
        LogFiles files =
                new LogFiles(disk, directory, seed, segmentBytes, found.segments, recovery.spare, recovery.temporaries);
        try {
            LogWriter writer = openWriter(files, durability, found, new WriteLoad(largeBodyBytes), releaseReserve);
            SegmentedLog log = new SegmentedLog(disk, files, writer, found, cacheBytes, checkpoint, releaseReserve);
            log.warnOf(found.skippedDamage);
            return log;
        } catch (IOException | RuntimeException e) {
            files.close();
            throw e;
        }
    }

    private static LogWriter openWriter(
            LogFiles files, Durability durability, LogChain found, WriteLoad load, BooleanSupplier releaseReserve)
            throws IOException {
        try {
            return new LogWriter(files, durability, found, load);
        } catch (NoSpaceException e) {
            if (!e.needsSpace() || !releaseReserve.getAsBoolean()) {
                throw e;
            }
            return new LogWriter(files, durability, found, load);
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

    /** Such damage stays until the log is compacted, and each verification finds it again. */
    private void warnOf(String skippedDamage) {
        if (!skippedDamage.isEmpty() && !skippedDamage.equals(loggedDamage)) {
            loggedDamage = skippedDamage;
            LOG.warn(
                    "event=log_damage_skipped directory={} reason=\"{}\": the checkpoint replaces these entries; check the disk",
                    disk.root(),
                    Printable.message(skippedDamage));
        }
    }

    @Override
    public List<LogEntry> entriesUnlessDamaged(long fromIndex, int maxBytes) {
        try {
            return entries(fromIndex, maxBytes);
        } catch (StorageException e) {
            long covered = checkpointIndex.getAsLong();
            if (fromIndex > covered
                    || !StorageFailures.isDamage(e.getCause() instanceof IOException cause ? cause : e)) {
                throw e;
            }
            warnOf(String.valueOf(e.getMessage()));
            discardBefore(covered + 1);
            return List.of();
        }
    }

    @Override
    public synchronized void append(long ticket, List<LogEntry> entries) {
        advanceTicket(ticket);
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
        advanceTicket(ticket);
        if (fromIndex < firstIndex || fromIndex > last.index() + 1) {
            throw new IllegalStateException(
                    "cannot truncate from " + fromIndex + " in a log of " + firstIndex + ".." + last.index());
        }
        cache.truncate(fromIndex);
        flushedIndex = Math.min(flushedIndex, fromIndex - 1);
        runs.truncate(fromIndex);
        last = fromIndex == 1 ? LogPosition.ZERO : new LogPosition(runs.at(fromIndex - 1), fromIndex - 1);
        staged.add(new LogChange.Truncate(ticket, fromIndex, last.epoch()));
    }

    @Override
    public synchronized void compact(long index, long keepBytes) {
        if (index > checkpointIndex.getAsLong()) { // the checkpoint that replaces the entries must be durable first
            throw new IllegalStateException(
                    "compaction to " + index + " beyond the checkpoint at " + checkpointIndex.getAsLong());
        }
        long first = firstIndex;
        long kept = files.isLowSpace() ? 0 : keepBytes;
        List<LogSegment> segments = writer.segments();
        for (LogSegment segment : segments.subList(1, segments.size())) {
            if (segment.firstIndex - 1 <= index && flusher.endPosition() - segment.header.base() >= kept) {
                first = Math.max(first, segment.firstIndex);
            }
        }
        discardBefore(first);
    }

    private synchronized void discardBefore(long first) {
        if (first > firstIndex) {
            firstIndex = first;
            runs.discardBefore(first - 1);
            cache.discardBefore(first);
            staged.add(new LogChange.Compact(first));
        }
    }

    @Override
    public long flush(long nowNanos) {
        checkNotFailed();
        if (flusher.isBackingOff(nowNanos)) {
            return flusher.durableTicket();
        }
        List<LogChange> changes;
        synchronized (this) {
            changes = staged;
            staged = new ArrayList<>();
        }
        try {
            // Publish the result last, so that a failed flush marks nothing as flushed [D1].
            complete(flusher.process(changes, nowNanos));
            return flusher.durableTicket();
        } catch (IOException e) {
            failure = e;
            throw StorageFailures.of(disk, "write the log", e);
        } catch (RuntimeException | Error e) { // the staged changes are lost, whatever the cause
            failure = e;
            throw e;
        }
    }

    @Override
    public synchronized boolean hasStaged() {
        return !staged.isEmpty() && !flusher.isStalled();
    }

    @Override
    public boolean isStalled() {
        return flusher.isStalled();
    }

    /** Returns the shortage that stalled the log, or null if there is no stall or it has another cause. Thread-safe. */
    public @Nullable Shortage shortage() {
        return flusher.shortage();
    }

    /**
     * Syncs the flushed entries up to the given index regardless of the durability setting, because a checkpoint must
     * not be ahead of its log. Thread-safe.
     *
     * @throws StorageException if the fsync fails; any exception stops the log permanently [D1]
     */
    public void forceUpTo(long index) {
        checkNotFailed(); // a second fsync would succeed although the first one lost data
        try {
            writer.forceUpTo(index);
        } catch (RuntimeException | Error e) {
            failure = e;
            throw e;
        }
    }

    /** Where the payload of an entry is stored. */
    public record Location(LogSegment segment, long offset) {}

    /**
     * Locates a committed entry that no published checkpoint covers, so that a checkpoint can share its segment.
     * Returns null if the entry is not flushed. Also returns null unless it was written under bulk load, because
     * zero-filling a new segment would then cost as much as the copy that sharing avoids.
     */
    public @Nullable Location locate(long index) {
        if (index > flushedIndex) {
            return null; // the files may still hold a truncated entry at this index
        }
        LogSegment segment = LogWriter.segmentOf(writer.segments(), index);
        long offset = segment.payloads.get(index);
        return offset < 0 ? null : new Location(segment, offset);
    }

    /** The number of the oldest segment file. */
    public long firstSegment() {
        return writer.segments().getFirst().header.number();
    }

    @Override
    public long nextFlushNanos() {
        return flusher.nextNanos();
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
                return cache.bytesAfter(index);
            }
            waiting = stagedBytes;
        }
        LogSegment segment = LogWriter.segmentOf(writer.segments(), index + 1);
        long offset = segment.offsets.floor(index + 1, LogSegment.FIRST_RECORD);
        return Math.max(0, flusher.endPosition() - segment.header.base() - offset) + waiting;
    }

    /**
     * Enables or disables low-space mode [D3], in which {@link #compact} retains nothing extra and new segments are
     * smaller. Thread-safe.
     */
    public void setLowSpace(boolean little) {
        files.setLowSpace(little);
    }

    /** Returns the size of the next segment. Thread-safe. */
    public long nextSegmentBytes() {
        return files.nextBytes();
    }

    @Override
    public FlushStats flushStats() {
        return flusher.stats();
    }

    /** Returns the log's disk usage. Thread-safe. */
    public long diskBytes() {
        return files.spareBytes()
                + writer.segments().stream().mapToLong(s -> s.header.size()).sum();
    }

    /**
     * Verifies the written part of the log. May run on any thread that is never interrupted.
     *
     * @param onFile called before each segment is read
     * @throws CorruptionException if the log is corrupt after the published checkpoint
     */
    public LogChain read(Consumer<String> onFile) throws IOException {
        for (int attempt = 0; attempt < MAX_READ_ATTEMPTS; attempt++) {
            LogChain chain = new LogChain(onFile);
            long truncationsBefore = -1;
            long end;
            LogPosition checkpoint = checkpointPosition();
            try {
                synchronized (flusher.truncationLock()) {
                    flusher.setReading(true);
                    truncationsBefore = flusher.truncations();
                    end = flusher.endPosition();
                    chain.open(disk, writer.segments());
                }
                chain.verifyUpTo(end, disk, checkpoint);
                warnOf(chain.skippedDamage);
                return chain;
            } catch (CorruptionException | NoSuchFileException e) {
                synchronized (flusher.truncationLock()) {
                    if (flusher.truncations() == truncationsBefore) {
                        throw e;
                    }
                }
            } finally {
                synchronized (flusher.truncationLock()) {
                    flusher.setReading(false);
                }
                chain.close();
            }
        }
        throw new StorageException(
                "the log in " + disk.root() + " was truncated during every attempt to read it: try again", null);
    }

    private synchronized @Nullable LogPosition checkpointPosition() {
        long index = checkpointIndex.getAsLong();
        return index == 0 ? null : new LogPosition(epochAt(index), index);
    }

    /**
     * Seals the log, so that later corruption of the last entries is detected, and closes the files. No other thread
     * may be using the log.
     */
    public void close() throws IOException {
        try {
            if (failure == null) { // never write to a failed log [D1]
                flusher.sealEnd();
            }
        } finally {
            closeFiles();
        }
    }

    public void closeFiles() throws IOException {
        files.close();
    }

    private void checkNotFailed() {
        Throwable earlier = failure;
        if (earlier != null) {
            throw StorageFailures.stopped("the log", earlier);
        }
    }

    private void advanceTicket(long ticket) {
        if (ticket <= lastTicket) {
            throw new IllegalStateException("ticket " + ticket + " is not greater than " + lastTicket);
        }
        lastTicket = ticket;
    }

    private synchronized void complete(BatchFlusher.Result result) {
        for (BatchFlusher.PendingEntry next : result.written()) {
            next.slot().written = true;
            stagedBytes -= next.slot().entry.size();
        }
        List<LogChange> first = new ArrayList<>();
        for (BatchFlusher.PendingEntry next : result.remaining()) {
            first.add(new LogChange.Append(next.ticket(), List.of(next.slot())));
        }
        staged.addAll(0, first);
        stagedBytes -= result.droppedBytes();
        cache.evict();
        long durable = writer.lastIndex();
        for (LogChange change : staged) {
            if (change instanceof LogChange.Truncate cut) {
                // later entries are on disk but already truncated in memory
                durable = Math.min(durable, cut.fromIndex() - 1);
            }
        }
        flushedIndex = durable;
    }
}
