package io.ngrid.spi.storage;

import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot being received [C1]. It is kept apart from the active state, and nothing depends on it before
 * {@link Group#install}. Chunks arrive in order. Checkpoint thread only.
 */
public interface IncomingSnapshot {
    /**
     * The snapshot's applied index.
     *
     * @return the index
     */
    long index();

    /**
     * The epoch of the entry at that index.
     *
     * @return the epoch
     */
    long epoch();

    /**
     * The offset of the next chunk in the concatenation of all files.
     *
     * @return the position, in bytes
     */
    long position();

    /**
     * The total length of all files.
     *
     * @return the length in bytes; 0 until the first file, which lists the others, is complete
     */
    long length();

    /**
     * Writes the next chunk. Each file is synced and verified when it is complete.
     *
     * @param bytes the chunk
     * @return whether the snapshot is now complete, verified and durable
     * @throws IllegalArgumentException if the chunk extends beyond its file, or the snapshot is already complete
     * @throws CorruptionException if the received data is corrupt; discard the snapshot
     * @throws UnfinishedException if the write failed, for example for lack of space [D3]; discard the snapshot
     * @throws StorageException if an fsync failed [D1]
     */
    boolean write(byte[] bytes);

    /** Deletes all received files. */
    void discard();

    /** The sequences of the bodies that the complete snapshot lacks, by their key [D6]. */
    Map<Long, List<Long>> gaps();

    /**
     * Durably adds this node's copies of the bodies that the snapshot lacks, because its installation deletes their files.
     *
     * @param bodies returns the body of a sequence, or null
     * @throws UnfinishedException if that fails; the snapshot must not be installed
     */
    void fillGaps(long queue, LongFunction<byte @Nullable []> bodies);

    /**
     * Durably saves a body for an operator, outside the group's files.
     *
     * @return the path of the file
     * @throws UnfinishedException if that fails; the snapshot must not be installed
     */
    String keepUnconfirmed(long queue, long sequence, byte[] body);
}
