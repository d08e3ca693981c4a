package io.ngrid.spi.storage;

import java.io.IOException;
import java.util.List;

/**
 * A directory tree through which all file access goes, so that tests can simulate it. Paths are relative to its root
 * and separated by {@code /}.
 *
 * <p>Written data is durable only after {@link DiskFile#force}. A new file, rename or deletion is durable only after
 * {@link #forceDirectory} on its directory. Called only by private threads that are never interrupted [D4].
 *
 * <p>Any operation except close and fsync may throw a {@link ShortageException}.
 */
public interface Disk extends AutoCloseable {
    /**
     * Opens a file for reading and writing.
     *
     * @param path the file
     * @param create whether to create it if it is missing
     * @return the file
     * @throws java.nio.file.NoSuchFileException if it is missing and {@code create} is false
     * @throws IOException if it cannot be opened
     */
    DiskFile open(String path, boolean create) throws IOException;

    /**
     * Whether a file or directory exists.
     *
     * @param path the path
     * @return true if it does
     * @throws IOException if that cannot be determined
     */
    boolean exists(String path) throws IOException;

    /**
     * Lists a directory in sorted order.
     *
     * @param directory the directory, empty for the root
     * @return the names; empty if there is no such directory
     * @throws IOException if it cannot be read
     */
    List<String> list(String directory) throws IOException;

    /**
     * Creates a directory and any missing parents, with owner-only permissions.
     *
     * @param directory the directory
     * @throws IOException if that fails
     */
    void createDirectory(String directory) throws IOException;

    /**
     * Renames a file or directory atomically, replacing a file or an empty directory. The source may be open, and remains
     * readable and writable. The target must not be open, because Windows cannot replace an open file.
     *
     * @param from the file
     * @param to its new path
     * @throws IOException if that fails
     */
    void rename(String from, String to) throws IOException;

    /**
     * Creates a hard link: a second name for a file, which is durable after an fsync of its directory.
     *
     * @param existing the file
     * @param link the new name, which must not exist
     * @return false if the file system cannot link these paths, or cannot report {@link #hasHardLink}
     * @throws IOException in a shortage
     */
    default boolean hardLink(String existing, String link) throws IOException {
        return false;
    }

    /**
     * Whether a file has another name, so that overwriting it would change that file too.
     *
     * @param path the file
     * @return true if it has
     * @throws IOException if that cannot be determined
     */
    default boolean hasHardLink(String path) throws IOException {
        return false;
    }

    /**
     * Deletes a file or an empty directory; does nothing if it is missing.
     *
     * @param path the path
     * @throws IOException if that fails
     */
    void delete(String path) throws IOException;

    /**
     * Whether a path is a symbolic link. Code that walks a tree must not descend into one.
     *
     * @param path the path
     * @return false if it is anything else, or missing
     * @throws IOException if that cannot be determined
     */
    default boolean isLink(String path) throws IOException {
        return false;
    }

    /**
     * Prepares a directory for deletion: deletes the entries, left by other programs, whose names the other methods reject.
     * Symbolic links are not followed.
     *
     * @param directory the directory; anything else is ignored
     * @throws IOException if that fails
     */
    default void deleteInvalidNames(String directory) throws IOException {}

    /**
     * Makes the entries of a directory durable.
     *
     * @param directory the directory, empty for the root
     * @throws IOException if that fails
     */
    void forceDirectory(String directory) throws IOException;

    /**
     * Opens a directory before a change, so that no shortage can occur between the change and its fsync.
     *
     * @param directory the directory, empty for the root
     * @return the open directory
     * @throws IOException if it cannot be opened
     */
    default OpenDirectory openDirectory(String directory) throws IOException {
        return () -> forceDirectory(directory);
    }

    /** A directory that is open for fsync. */
    interface OpenDirectory extends AutoCloseable {
        /**
         * Makes the entries durable.
         *
         * @throws IOException if the fsync failed; it must not be retried [D1]
         */
        void force() throws IOException;

        @Override
        default void close() {}
    }

    /**
     * Runs a worker on several threads, so that the fsyncs of different files overlap, and returns when all have ended.
     * The default runs it once, on the calling thread, which keeps a simulation deterministic.
     *
     * @param threads the maximum number of threads, including the calling one; at least 1
     * @param worker takes tasks from a shared list until none is left; must not throw
     * @since 1.5
     */
    default void runOnThreads(int threads, Runnable worker) {
        worker.run();
    }

    /**
     * Locks the tree for this process until {@link #close}.
     *
     * @param path name of the lock file
     * @return false if another process, or another instance in this one, holds it
     * @throws IOException if the lock file cannot be created
     */
    boolean lock(String path) throws IOException;

    /**
     * The usable free space.
     *
     * @return the space, in bytes
     * @throws IOException if that cannot be determined
     */
    long usableBytes() throws IOException;

    /**
     * The total size of the file system.
     *
     * @return the size, in bytes
     * @throws IOException if that cannot be determined
     */
    long totalBytes() throws IOException;

    /**
     * The root directory, for messages.
     *
     * @return its path
     */
    String root();

    /** Releases the lock. Open files must be closed by their owners. */
    @Override
    void close() throws IOException;
}
