package io.ngrid.spi.storage;

import io.ngrid.spi.LogEntry;
import java.util.Arrays;
import java.util.Map;

/**
 * Stores the bodies of queue elements. Between checkpoints the changelog is authoritative and new bodies stay in
 * memory. A checkpoint writes those that are still live to the queue's NQueue segments. Queues are identified by their
 * creation index.
 */
public interface Bodies {
    /**
     * Names the entry whose bodies are stored next. A checkpoint can then refer to their copy in the log instead of
     * writing them again. Apply thread only; no I/O.
     *
     * @param entry the entry being applied
     */
    default void applying(LogEntry entry) {}

    /**
     * Stores a new body in memory. Apply thread only; no I/O.
     *
     * @param queue the queue's creation index
     * @param sequence the element's sequence, higher than all earlier ones in this queue; gaps are allowed
     * @param body the body; the store takes ownership
     */
    void put(long queue, long sequence, byte[] body);

    /**
     * Like {@link #put(long, long, byte[])}, for consecutive elements whose bodies are in one array.
     *
     * @param queue the queue's creation index
     * @param first the first element's sequence
     * @param data the array; the store may retain all of it while it needs any body
     * @param starts the start offset of each body
     * @param ends the end offset of each body, exclusive
     */
    default void put(long queue, long first, byte[] data, int[] starts, int[] ends) {
        for (int i = 0; i < starts.length; i++) {
            put(queue, first + i, Arrays.copyOfRange(data, starts[i], ends[i]));
        }
    }

    /**
     * Releases the bodies of consecutive elements, which must all exist. Apply thread only; no I/O, because files are
     * deleted after the next checkpoint.
     *
     * @param queue the queue's creation index
     * @param first the first element's sequence
     * @param last the last element's sequence
     */
    void release(long queue, long first, long last);

    /**
     * Reads a body from memory or disk. May be called concurrently by reader threads. A body is not released while a
     * stored result refers to it [S3].
     *
     * @param queue the queue's creation index
     * @param sequence the element's sequence
     * @return the body; must not be modified
     * @throws StorageException if it is missing or unreadable
     */
    byte[] read(long queue, long sequence);

    /**
     * Prefetches bodies from disk, skipping unreadable ones. Called by reader threads.
     *
     * @param queue the queue's creation index
     * @param fromSequence the first sequence to read, if it exists
     * @param maxBytes the size limit, which the last body may exceed
     * @param filter selects the bodies. The others count towards the limit with a fraction of their size
     * @return the bodies by sequence; may be empty
     */
    default Map<Long, byte[]> readAhead(long queue, long fromSequence, long maxBytes, BodyFilter filter) {
        return Map.of();
    }

    /**
     * Whether {@link #read} would be served from memory. Thread-safe.
     *
     * @param queue the queue's creation index
     * @param sequence the element's sequence
     * @return true if it would
     */
    boolean inMemory(long queue, long sequence);

    /**
     * Captures the set of live bodies. Apply thread only, between two entries; no I/O. Bodies released later remain
     * readable by the checkpoint until it is published.
     *
     * @param index the applied index
     * @param epoch that entry's epoch
     * @param time that entry's log time
     * @return the captured set
     */
    FrozenBodies freeze(long index, long epoch, long time);

    /**
     * The memory used by unwritten bodies, including overhead. Thread-safe.
     *
     * @return the bytes
     */
    long memoryBytes();

    /**
     * An estimate of the space in queue files that the next checkpoint can free. Thread-safe; no I/O, and constant time.
     *
     * @return the bytes
     */
    default long reclaimableBytes() {
        return 0;
    }

    /**
     * The disk space of each queue's bodies, as of the last published checkpoint. It includes released bodies whose
     * space has not been reclaimed yet. Thread-safe; no I/O, and constant time.
     *
     * @return an immutable map from creation index to bytes that iterates from the largest queue to the smallest, and
     *     omits queues without bodies on disk; the same instance until the next checkpoint
     * @since 1.5
     */
    default Map<Long, Long> diskBytesByQueue() {
        return Map.of();
    }
}
