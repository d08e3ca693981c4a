package io.ngrid.spi.storage;

import io.ngrid.spi.LogEntry;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a backup, or of the data directory of a stopped node. Must be used by a single thread that is
 * never interrupted.
 */
public interface SavedState extends AutoCloseable {
    /**
     * The owner, and the {@link io.ngrid.spi.FeatureLevel} required to read the state [U1].
     *
     * @return the identity of the node that wrote it
     */
    Identity identity();

    /**
     * The log time at which the backup was taken or the node stopped [T6].
     *
     * @param lastEpoch the epoch of the last entry that was read
     * @return the time, or 0 if it is unknown
     */
    long logTime(long lastEpoch);

    /**
     * The state at the last checkpoint.
     *
     * @return the checkpoint, or null if there is none yet, in which case the log is complete
     * @throws CorruptionException if it is corrupt
     */
    Checkpoints.@Nullable Loaded checkpoint();

    /**
     * Reads bodies that the checkpoint lists, in sequence order. Reads each file at most once, however many ranges there are.
     *
     * @param queue the queue's creation index
     * @param ranges the last sequence of each range by its first; the ranges are disjoint, and all their bodies must exist
     * @param sink receives each body
     * @throws CorruptionException if a body is corrupt or missing; the earlier ones have been delivered
     */
    void bodies(long queue, SortedMap<Long, Long> ranges, BodySink sink);

    /**
     * Reads all log entries after the checkpoint. Only the cluster knows which of them are committed. A backup has no
     * log.
     *
     * @param entries receives each entry
     * @throws CorruptionException if the log is corrupt [D2]; the earlier entries have been delivered
     */
    void log(Consumer<LogEntry> entries);

    /** Closes its files. */
    @Override
    void close();

    /** Receives the bodies of a queue's elements. */
    @FunctionalInterface
    interface BodySink {
        /**
         * Receives the next body.
         *
         * @param sequence the element's sequence
         * @param body the body; the sink takes ownership
         */
        void body(long sequence, byte[] body);
    }
}
