package io.ngrid.spi.storage;

import java.util.function.Consumer;

/**
 * A published checkpoint and the files that it lists. They are pinned until {@link #close}, even if newer checkpoints
 * are written [C1]. Read by one thread at a time.
 */
public interface Snapshot extends AutoCloseable {
    /**
     * The applied index.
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
     * The length of the checkpoint file, which comes first and lists the other files.
     *
     * @return the length, in bytes
     */
    long checkpointLength();

    /**
     * The total length of all files.
     *
     * @return the length, in bytes
     */
    long length();

    /**
     * Reads a chunk, which never spans two files.
     *
     * @param position the offset, less than {@link #length}
     * @param max the maximum number of bytes
     * @return the bytes, at least one
     * @throws StorageException if that fails
     */
    byte[] read(long position, int max);

    /**
     * Verifies all files. Thread-safe; may run concurrently with {@link #read}.
     *
     * @param reading called before each file is read; may throw to abort
     * @throws CorruptionException if the checkpoint is corrupt
     * @throws UnfinishedException if files of queues are damaged; their repair has started [D6]
     * @throws StorageException if that fails
     */
    void verify(Consumer<String> reading);

    /** Unpins the files. The next checkpoint deletes those that it does not list. */
    @Override
    void close();
}
