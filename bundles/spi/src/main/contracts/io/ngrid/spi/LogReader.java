package io.ngrid.spi;

import java.util.List;

/**
 * Reads the log, including entries that are not yet on disk. Called by the event loop. An entry that has left the tail
 * cache causes a short disk read.
 */
public interface LogReader {
    /**
     * The index of the first retained entry, or {@code last().index() + 1} if the log is empty.
     *
     * @return the index, at least 1
     */
    long firstIndex();

    /**
     * The position of the last entry, or {@link LogPosition#ZERO} if the log never had one.
     *
     * @return the position
     */
    LogPosition last();

    /**
     * Epoch of the entry at an index.
     *
     * @param index from {@code firstIndex() - 1} to {@code last().index()}; 0 is allowed and gives 0
     * @return the epoch
     * @throws IndexOutOfBoundsException if the index is not in that range
     */
    long epochAt(long index);

    /**
     * The size of the entries after an index: exact near the end of the log, approximate further back. Thread-safe.
     *
     * @param index at least {@code firstIndex() - 1}
     * @return the size in bytes
     */
    long bytesAfter(long index);

    /**
     * Reads consecutive entries.
     *
     * @param fromIndex first index, {@code firstIndex()} to {@code last().index()}
     * @param maxBytes limit on the sum of {@link LogEntry#size}; the first entry is returned regardless of its size
     * @return at least one entry
     * @throws io.ngrid.spi.storage.StorageException if the disk cannot be read
     */
    List<LogEntry> entries(long fromIndex, int maxBytes);

    /**
     * Like {@link #entries}, for entries that a checkpoint may cover. The log compacts those if it cannot read them [D8].
     *
     * @param fromIndex first index
     * @param maxBytes limit on their size
     * @return an empty list if {@link #firstIndex} has therefore passed the index
     * @since 1.10
     */
    default List<LogEntry> entriesUnlessDamaged(long fromIndex, int maxBytes) {
        return entries(fromIndex, maxBytes);
    }
}
