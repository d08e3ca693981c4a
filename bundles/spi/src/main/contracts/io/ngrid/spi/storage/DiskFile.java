package io.ngrid.spi.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file of a {@link Disk}. Reads are thread-safe. Other calls must not overlap, except that {@link #force} may
 * run concurrently with a write. No operation needs another file descriptor.
 */
public interface DiskFile extends AutoCloseable {
    /**
     * The file's length.
     *
     * @return the length, in bytes
     * @throws IOException if that cannot be determined
     */
    long size() throws IOException;

    /**
     * Reads at a position until the buffer is full or the file ends.
     *
     * @param target the destination
     * @param position the file offset
     * @return the bytes read; 0 at or beyond the end
     * @throws IOException if reading fails
     */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Writes the buffers completely and consecutively at a position, extending the file as needed. An interrupt neither
     * aborts the write nor closes the file, so any thread may call this [D4].
     *
     * @param sources the data
     * @param position the file offset
     * @throws IOException if writing fails; an unknown part may have been written
     */
    void write(ByteBuffer[] sources, long position) throws IOException;

    /**
     * Hints that a range will receive many small writes. To make them cheaper, the file may be extended to the end of
     * the range with allocated zeros. Does nothing where that is unsupported. May run concurrently with writes to the
     * existing part of the file. While this object is open, the file must not be truncated through another one.
     *
     * @param from the start of the range; existing data from here on will be overwritten
     * @param to the end of the range, exclusive
     * @throws IOException if the file is left in an unknown state
     */
    default void prepare(long from, long to) throws IOException {}

    /**
     * Truncates the file if it is longer than the given size.
     *
     * @param size its new length
     * @throws IOException if that fails
     */
    void truncate(long size) throws IOException;

    /**
     * Makes the content and length durable. Never retry after a failure, because the file's content is then unknown
     * [D1].
     *
     * @throws IOException if it failed
     */
    void force() throws IOException;

    /**
     * Checks that a restart would find this file: the operating system still accepts writes to a deleted one.
     * {@link #force} includes this check.
     *
     * @throws MissingFileException if another program has deleted, moved or replaced the file
     */
    default void checkPresent() throws IOException {}

    /** Closes the file. */
    @Override
    void close() throws IOException;
}
