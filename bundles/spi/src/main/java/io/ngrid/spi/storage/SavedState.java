package io.ngrid.spi.storage;

import io.ngrid.spi.LogEntry;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a backup holds, or the data directory of a node that is not running. Changes nothing there. One thread, which nobody
 * interrupts.
 */
public interface SavedState extends AutoCloseable {
    /**
     * Whose it is, and which {@link io.ngrid.spi.FeatureLevel} its readers need [U1].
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
     * @return it, or null if there is none yet: then the log holds all there ever was
     * @throws CorruptionException if it is damaged
     */
    Checkpoints.@Nullable Loaded checkpoint();

    /**
     * Reads bodies that the checkpoint lists, in their order.
     *
     * @param queue the queue's creation index
     * @param from first sequence
     * @param to behind the last sequence; every one before it has to be there
     * @param sink given each body
     * @throws CorruptionException if one is damaged or missing; those before it were given
     */
    void bodies(long queue, long from, long to, BodySink sink);

    /**
     * Reads the log behind the checkpoint, up to its end. Only the cluster knows how much of it is committed; a backup has none.
     *
     * @param entries given each entry
     * @throws CorruptionException if the log is damaged [D2]; the entries before that place were given
     */
    void log(Consumer<LogEntry> entries);

    /** Closes its files. */
    @Override
    void close();

    /** Takes the bodies of a queue's elements. */
    @FunctionalInterface
    interface BodySink {
        /**
         * The next one.
         *
         * @param sequence the element's sequence
         * @param body the body; belongs to the sink
         */
        void body(long sequence, byte[] body);
    }
}
