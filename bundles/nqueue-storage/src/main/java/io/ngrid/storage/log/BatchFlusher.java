package io.ngrid.storage.log;

import io.ngrid.api.Printable;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.ChangeLog.FlushStats;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.storage.file.NoSpaceException;
import io.ngrid.storage.log.TailCache.Slot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes staged changes to the log with one fsync per batch, and seals the log when it is idle. If the disk is full,
 * entries stay pending [D3]. Log-writer thread only, unless a method is marked otherwise.
 */
final class BatchFlusher {
    private static final long SEAL_AFTER_NANOS = 1_000_000_000L;
    private static final long STALL_RETRY_NANOS = 500_000_000L;
    private static final long CLEANUP_RETRY_NANOS = 5_000_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(BatchFlusher.class);

    /** An entry to write, with the ticket of the change it belongs to. */
    record PendingEntry(long ticket, Slot slot) {}

    /**
     * The outcome of a flush.
     *
     * @param written the entries that were written
     * @param remaining the entries that did not fit and must be staged again
     * @param droppedBytes the size of the entries that were truncated before being written
     */
    record Result(List<PendingEntry> written, List<PendingEntry> remaining, long droppedBytes) {}

    private final String root;
    private final LogFiles files;
    private final LogWriter writer;
    private final BooleanSupplier releaseReserve;
    private final Object truncationLock = new Object();
    private long truncations; // guarded by truncationLock
    private int readers; // guarded by truncationLock
    private long durableTicket;
    private long processedTicket; // ahead of durableTicket while the log is stalled
    private boolean sealed = true;
    private long sealDueNanos;
    private long retryNanos;
    private long cleanupNanos = Long.MAX_VALUE; // while no deletion has to be retried
    private boolean stallLogged;
    private volatile boolean stalled;
    private volatile @Nullable Shortage shortage;
    private volatile long endPosition;
    private volatile FlushStats stats = new FlushStats(0, 0, 0, 0, 0);

    /**
     * @param root the disk's location, used in messages
     * @param releaseReserve frees reserved space when the disk is full; returns false if there is none
     */
    BatchFlusher(String root, LogFiles files, LogWriter writer, BooleanSupplier releaseReserve) {
        this.root = root;
        this.files = files;
        this.writer = writer;
        this.releaseReserve = releaseReserve;
        this.endPosition = writer.position();
    }

    /** Returns the lock held while segments are deleted or truncated, and while a reader opens them. */
    Object truncationLock() {
        return truncationLock;
    }

    /** Returns the number of truncations so far. Requires {@link #truncationLock}. */
    long truncations() {
        return truncations;
    }

    /**
     * Registers or unregisters a reader. No segment is recycled while one is registered. Requires
     * {@link #truncationLock}.
     */
    void setReading(boolean active) {
        readers += active ? 1 : -1;
    }

    /** Returns the position after the last written record. Thread-safe. */
    long endPosition() {
        return endPosition;
    }

    /** Thread-safe. */
    FlushStats stats() {
        return stats;
    }

    /** Returns whether entries are waiting for disk space. Thread-safe. */
    boolean isStalled() {
        return stalled;
    }

    /** Returns the cause of the stall, if any. Thread-safe. */
    @Nullable
    Shortage shortage() {
        return stalled ? shortage : null;
    }

    /** Returns whether the log is stalled and the next retry is not yet due. */
    boolean isBackingOff(long nowNanos) {
        return stalled && nowNanos - retryNanos < 0;
    }

    /** Returns the ticket up to which all changes are durable. */
    long durableTicket() {
        return durableTicket;
    }

    /** Returns when the next retry or seal is due, or {@link Long#MAX_VALUE} if none is. */
    long nextNanos() {
        if (stalled) {
            return retryNanos;
        }
        return sealed ? cleanupNanos : sealDueNanos;
    }

    Result process(List<LogChange> changes, long nowNanos) throws IOException {
        List<PendingEntry> pending = new ArrayList<>();
        long firstKept = 0;
        long ticket = processedTicket;
        long bytes = 0;
        boolean truncated = false;
        for (LogChange change : changes) {
            switch (change) {
                case LogChange.Append append -> {
                    for (Slot slot : append.slots()) {
                        pending.add(new PendingEntry(append.ticket(), slot));
                        bytes += slot.entry.size();
                    }
                    ticket = Math.max(ticket, append.ticket());
                }
                case LogChange.Truncate truncation -> {
                    pending.removeIf(next -> next.slot.entry.index() >= truncation.fromIndex());
                    if (truncation.fromIndex() <= writer.lastIndex()) {
                        truncate(truncation);
                        truncated = true;
                    }
                    ticket = truncation.ticket();
                }
                case LogChange.Compact compact -> firstKept = compact.firstIndex();
            }
        }
        long droppedBytes = bytes - size(pending);
        stalled = false;
        int count = pending.isEmpty() ? 0 : write(pending, nowNanos);
        if (count > 0 || truncated) {
            sealed = false;
            sealDueNanos = nowNanos + SEAL_AFTER_NANOS;
        } else if (!stalled && !sealed && nowNanos - sealDueNanos >= 0) {
            seal(nowNanos);
        }
        List<PendingEntry> written = pending.subList(0, count);
        List<PendingEntry> left = pending.subList(count, pending.size());
        processedTicket = ticket;
        durableTicket = left.isEmpty() ? ticket : left.getFirst().ticket - 1;
        endPosition = writer.position();
        if (firstKept > 0) {
            synchronized (truncationLock) {
                writer.compact(firstKept, readers > 0);
            }
        }
        files.shrinkSpare();
        if (count > 0 && !stalled) {
            writer.preallocate(size(written));
        }
        retryCleanup(nowNanos);
        if (stallLogged && !stalled) {
            stallLogged = false;
            LOG.info("event=space_found directory={}: log writes have resumed", root);
        }
        return new Result(written, left, droppedBytes);
    }

    private void retryCleanup(long nowNanos) {
        if (cleanupNanos != Long.MAX_VALUE && nowNanos - cleanupNanos >= 0) {
            files.deleteLeftovers();
            cleanupNanos = Long.MAX_VALUE;
        }
        if (cleanupNanos == Long.MAX_VALUE && files.hasLeftovers()) {
            cleanupNanos = nowNanos + CLEANUP_RETRY_NANOS;
        }
    }

    private static long size(List<PendingEntry> entries) {
        long bytes = 0;
        for (PendingEntry next : entries) {
            bytes += next.slot.entry.size();
        }
        return bytes;
    }

    private void truncate(LogChange.Truncate truncation) throws IOException {
        synchronized (truncationLock) {
            truncations++;
            writer.truncate(truncation.fromIndex(), truncation.previousEpoch());
            endPosition = writer.position();
        }
    }

    /** Returns the number of entries written: all of them, unless the next segment cannot be created [D3]. */
    private int write(List<PendingEntry> pending, long nowNanos) throws IOException {
        long before = writer.position();
        int written = 0;
        while (written < pending.size() && append(pending.get(written).slot.entry, nowNanos)) {
            written++;
        }
        if (written == 0) {
            return 0;
        }
        writer.write();
        long startNanos = System.nanoTime();
        writer.force();
        long elapsedNanos = System.nanoTime() - startNanos;
        FlushStats f = stats;
        stats = new FlushStats(
                f.forces() + 1,
                f.entries() + written,
                f.bytes() + writer.position() - before,
                elapsedNanos,
                Math.max(f.maxForceNanos(), elapsedNanos));
        return written;
    }

    private boolean append(LogEntry entry, long nowNanos) throws IOException {
        try {
            writer.append(entry);
            return true;
        } catch (NoSpaceException e) {
            if (e.needsSpace() && releaseReserve.getAsBoolean()) {
                return append(entry, nowNanos);
            }
            stall(e, nowNanos);
            return false;
        }
    }

    private void seal(long nowNanos) throws IOException {
        try {
            writer.seal();
            sealed = true;
        } catch (NoSpaceException e) {
            if (e.needsSpace()
                    && releaseReserve.getAsBoolean()) { // a leader may reject writes while its log is stalled
                seal(nowNanos);
            } else {
                stall(e, nowNanos);
            }
        }
    }

    /**
     * Seals the log on close. Without the seal the log is still consistent, as it is after a crash.
     *
     * @throws StorageException if an fsync fails, or a write for another reason than a shortage, in which case the node must not reopen the log [D1]
     */
    void sealEnd() {
        try {
            if (!sealed) {
                writer.sealEnd();
                sealed = true;
            }
            writer.allocateRest(); // a short file would be reported as torn
        } catch (IOException e) {
            if (!(e instanceof NoSpaceException) && Shortage.of(e) == null) {
                throw new StorageException("cannot seal the log in " + root + ": " + e.getMessage(), e);
            }
            LOG.warn("event=seal_failed directory={} reason=\"{}\"", root, Printable.message(e.getMessage()));
        }
    }

    private void stall(NoSpaceException e, long nowNanos) {
        if (!stallLogged) {
            LOG.warn(
                    "event={} directory={} reason=\"{}\": no writes are acknowledged until the shortage ends",
                    e.needsSpace() ? "no_space" : "log_stalled",
                    root,
                    Printable.message(e.getMessage()));
        }
        stallLogged = true;
        shortage = Shortage.of(e);
        stalled = true;
        retryNanos = nowNanos + STALL_RETRY_NANOS;
    }
}
