package io.ngrid.spi.storage;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogReader;
import java.util.List;

/**
 * The on-disk log. The event loop stages changes and reads, and the log writer thread writes the changes. A change is
 * visible to readers immediately, and is durable once {@link #flush} has returned its ticket or a higher one.
 */
public interface ChangeLog extends LogReader {
    /**
     * Stages entries. Event loop only. Never blocks, because the node limits its proposals.
     *
     * @param ticket the sequence number of this change; increases by one
     * @param entries the entries, starting directly after the last one in the log
     */
    void append(long ticket, List<LogEntry> entries);

    /**
     * Stages a truncation of the tail. Event loop only.
     *
     * @param ticket the sequence number of this change; increases by one
     * @param fromIndex the first index to remove
     */
    void truncate(long ticket, long fromIndex);

    /**
     * Stages a compaction, which may delete segments that hold only entries up to an index. Event loop only; needs no
     * ticket.
     *
     * @param index the index
     * @param keepBytes the minimum size of log to retain for briefly disconnected nodes; ignored when disk space is low
     *     [D3]
     */
    void compact(long index, long keepBytes);

    /**
     * Writes all staged changes with a single fsync [R1]. Log writer thread only. Writes one seal a second after the
     * last change. Changes for which there is no space stay staged and are retried [D3].
     *
     * @param nowNanos monotonic time
     * @return the highest durable ticket, or 0 if there is none yet
     * @throws StorageException on any failure; the log is unusable afterwards [D1]
     */
    long flush(long nowNanos);

    /**
     * Whether staged changes are waiting for disk space [D3]. Thread-safe.
     *
     * @return true if they are
     */
    boolean isStalled();

    /**
     * Whether {@link #flush} has work to do. Thread-safe.
     *
     * @return true if it has
     */
    boolean hasStaged();

    /**
     * When {@link #flush} must write a seal if nothing is staged first, or {@link Long#MAX_VALUE} for never. Log writer
     * thread only.
     *
     * @return monotonic time
     */
    long nextFlushNanos();

    /**
     * The index up to which the log is durable. Thread-safe.
     *
     * @return the index
     */
    long flushedIndex();

    /**
     * The size of the staged changes that are not yet durable. Thread-safe.
     *
     * @return the bytes
     */
    long stagedBytes();

    /**
     * The segment size. A shorter log cannot be compacted. Thread-safe.
     *
     * @return the size, in bytes
     */
    long segmentBytes();

    /**
     * Flush statistics since the log was opened. Thread-safe.
     *
     * @return the statistics
     */
    FlushStats flushStats();

    /**
     * Flush statistics.
     *
     * @param forces number of fsyncs
     * @param entries entries made durable
     * @param bytes bytes written
     * @param lastForceNanos duration of the last fsync
     * @param maxForceNanos duration of the longest fsync
     */
    record FlushStats(long forces, long entries, long bytes, long lastForceNanos, long maxForceNanos) {}
}
