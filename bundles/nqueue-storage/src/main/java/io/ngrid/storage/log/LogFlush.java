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
 * Carries out staged changes of the log, with one fsync for all entries, and seals the log when there is a pause. Entries for
 * which there is no space wait [D3]. Log-writer thread only, unless it says otherwise.
 */
final class LogFlush {
    private static final long SEAL_AFTER_NANOS = 1_000_000_000L;
    private static final long NO_SPACE_PAUSE_NANOS = 500_000_000L;
    private static final Logger LOG = LoggerFactory.getLogger(LogFlush.class);

    /** An entry to write, and the ticket of the change that it belongs to. */
    record Waiting(long ticket, Slot slot) {}

    /**
     * What became of the entries.
     *
     * @param written on disk now
     * @param left without space, to be staged again
     * @param droppedBytes length of those that were cut before they were written
     */
    record Result(List<Waiting> written, List<Waiting> left, long droppedBytes) {}

    private final String root;
    private final LogFiles files;
    private final LogWriter writer;
    private final BooleanSupplier reserve;
    private final Object cutting = new Object();
    private long cuts; // guarded by it
    private int readers; // guarded by it
    private long durableTicket;
    private long carriedOutTicket; // beyond the durable one while entries wait for space
    private boolean sealed = true;
    private long sealDueNanos;
    private long retryNanos;
    private boolean toldStalled;
    private volatile boolean stalled;
    private volatile @Nullable Shortage shortage;
    private volatile long endPosition;
    private volatile FlushStats figures = new FlushStats(0, 0, 0, 0, 0);

    /**
     * @param root where the disk is, for messages
     * @param reserve makes room when there is none; false if it cannot
     */
    LogFlush(String root, LogFiles files, LogWriter writer, BooleanSupplier reserve) {
        this.root = root;
        this.files = files;
        this.writer = writer;
        this.reserve = reserve;
        this.endPosition = writer.position();
    }

    /** Held while files of the log go or get shorter, and while their reader opens them. Any thread. */
    Object cutting() {
        return cutting;
    }

    /** How often the log was cut. Holds {@link #cutting}. */
    long cuts() {
        return cuts;
    }

    /** Somebody begins, or ends, to read files of the log: until then none is used again. Holds {@link #cutting}. */
    void reading(boolean begins) {
        readers += begins ? 1 : -1;
    }

    /** Position behind the last record that is written. Any thread. */
    long endPosition() {
        return endPosition;
    }

    /** Any thread. */
    FlushStats figures() {
        return figures;
    }

    /** Whether entries wait for space. Any thread. */
    boolean isStalled() {
        return stalled;
    }

    /** Why entries wait, if they do. Any thread. */
    @Nullable
    Shortage shortage() {
        return stalled ? shortage : null;
    }

    /** Whether entries wait for space, and it is too early to try again. */
    boolean isWaiting(long nowNanos) {
        return stalled && nowNanos - retryNanos < 0;
    }

    /** Up to this ticket everything is on disk. */
    long durableTicket() {
        return durableTicket;
    }

    /** When there is something to do without a change; {@link Long#MAX_VALUE} for never. */
    long nextNanos() {
        if (stalled) {
            return retryNanos;
        }
        return sealed ? Long.MAX_VALUE : sealDueNanos;
    }

    Result carryOut(List<LogChange> changes, long nowNanos) throws IOException {
        List<Waiting> waiting = new ArrayList<>();
        long firstKept = 0;
        long ticket = carriedOutTicket;
        long bytes = 0;
        boolean cut = false;
        for (LogChange change : changes) {
            if (change instanceof LogChange.Append append) {
                append.slots().forEach(slot -> waiting.add(new Waiting(append.ticket(), slot)));
                bytes += append.slots().stream().mapToLong(s -> s.entry.size()).sum();
                ticket = Math.max(ticket, append.ticket());
            } else if (change instanceof LogChange.Cut gone) {
                waiting.removeIf(next -> next.slot.entry.index() >= gone.fromIndex());
                if (gone.fromIndex() <= writer.lastIndex()) {
                    cut(gone.fromIndex());
                    cut = true;
                }
                ticket = gone.ticket();
            } else if (change instanceof LogChange.Compact compact) {
                firstKept = compact.firstIndex();
            }
        }
        long droppedBytes = bytes - size(waiting);
        stalled = false;
        int count = waiting.isEmpty() ? 0 : write(waiting, nowNanos);
        if (count > 0 || cut) {
            sealed = false;
            sealDueNanos = nowNanos + SEAL_AFTER_NANOS;
        } else if (!stalled && !sealed && nowNanos - sealDueNanos >= 0) {
            seal(nowNanos);
        }
        List<Waiting> written = waiting.subList(0, count);
        List<Waiting> left = waiting.subList(count, waiting.size());
        carriedOutTicket = ticket;
        durableTicket = left.isEmpty() ? ticket : left.get(0).ticket - 1;
        endPosition = writer.position();
        if (firstKept > 0) {
            synchronized (cutting) {
                writer.compact(firstKept, readers > 0);
            }
        }
        files.shrinkSpare();
        if (count > 0 && !stalled) {
            writer.prepare(size(written));
        }
        if (toldStalled && !stalled) {
            toldStalled = false;
            LOG.info("event=space_found directory={}: the log goes on", root);
        }
        return new Result(written, left, droppedBytes);
    }

    private static long size(List<Waiting> entries) {
        return entries.stream().mapToLong(next -> next.slot.entry.size()).sum();
    }

    private void cut(long fromIndex) throws IOException {
        synchronized (cutting) {
            cuts++;
            writer.cut(fromIndex);
            endPosition = writer.position();
        }
    }

    /** Returns how many were written; all of them, unless there is no space for another segment [D3]. */
    private int write(List<Waiting> waiting, long nowNanos) throws IOException {
        long before = writer.position();
        int written = 0;
        while (written < waiting.size() && append(waiting.get(written).slot.entry, nowNanos)) {
            written++;
        }
        if (written == 0) {
            return 0;
        }
        writer.write();
        long begun = System.nanoTime();
        writer.force();
        long took = System.nanoTime() - begun;
        FlushStats f = figures;
        figures = new FlushStats(
                f.forces() + 1,
                f.entries() + written,
                f.bytes() + writer.position() - before,
                took,
                Math.max(f.maxForceNanos(), took));
        return written;
    }

    private boolean append(LogEntry entry, long nowNanos) throws IOException {
        try {
            writer.append(entry);
            return true;
        } catch (NoSpaceException e) {
            if (e.needsSpace() && reserve.getAsBoolean()) {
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
            if (e.needsSpace() && reserve.getAsBoolean()) { // a leader may refuse writes while its log is stalled
                seal(nowNanos);
            } else {
                stall(e, nowNanos);
            }
        }
    }

    /**
     * When the log is closed. Without the seal it is as whole as after a crash.
     *
     * @throws StorageException if an fsync fails: the node must not reopen the log then [D1]
     */
    void sealEnd() {
        if (sealed) {
            return;
        }
        try {
            writer.sealEnd();
            sealed = true;
        } catch (IOException e) {
            LOG.warn("event=seal_failed directory={} reason=\"{}\"", root, Printable.message(e.getMessage()));
        }
    }

    private void stall(NoSpaceException e, long nowNanos) {
        if (!toldStalled) {
            LOG.warn(
                    "event={} directory={} reason=\"{}\": nothing more is acknowledged until the shortage ends",
                    e.needsSpace() ? "no_space" : "log_stalled",
                    root,
                    Printable.message(e.getMessage()));
        }
        toldStalled = true;
        shortage = Shortage.of(e);
        stalled = true;
        retryNanos = nowNanos + NO_SPACE_PAUSE_NANOS;
    }
}
