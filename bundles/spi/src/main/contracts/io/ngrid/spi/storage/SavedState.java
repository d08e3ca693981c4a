package io.ngrid.spi.storage;

import io.ngrid.spi.LogEntry;
import java.util.List;
import java.util.Map;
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
     * @throws CorruptionException if it is lost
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
     * @throws CorruptionException if a body is corrupt or missing, unless the sink overrides {@link BodySink#lost}; the earlier
     *     ones have been delivered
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

    /**
     * The damage that {@link StorageFactory#salvage} and {@link #log} have tolerated so far.
     *
     * @return the damage, in the order of its discovery
     */
    default List<Damage> damage() {
        return List.of();
    }

    /**
     * Reads the intact entries of a damaged log, in order. Entries between them may be missing.
     *
     * @param after the index after which to begin
     * @param entries receives each entry
     * @return the highest index that the log is known to have had, and at least {@code after}
     */
    default long remainingLog(long after, Consumer<LogEntry> entries) {
        return after;
    }

    /**
     * The bodies that only a lost checkpoint could assign to queues. They include those of consumed elements.
     *
     * @return a source of bodies for each key of the body store; empty if no checkpoint is lost
     */
    default Map<Long, Consumer<BodySink>> unlistedBodies() {
        return Map.of();
    }

    /**
     * A damaged or missing file.
     *
     * @param cause names the file
     * @param scope what it affects
     */
    record Damage(CorruptionException cause, Scope scope) {
        /** What a damaged file affects. */
        public enum Scope {
            /** At most the bodies that {@link BodySink#lost} reports. */
            BODIES,
            /** The proof that the state is complete and the latest. */
            PROOF,
            /** The state, which is missing or stale. */
            STATE
        }
    }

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

        /**
         * Receives a range of lost bodies, in its place among the others.
         *
         * @param first the first sequence
         * @param last the last sequence, inclusive
         * @param setAside whether the cluster had already recorded the loss [D6]
         * @param cause names the file; thrown by default
         */
        default void lost(long first, long last, boolean setAside, CorruptionException cause) {
            throw cause;
        }
    }
}
