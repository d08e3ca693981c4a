package io.ngrid.spi.storage;

import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogEntry;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's open and locked data directory. Called by one thread; its components document their own threading rules. */
public interface Storage extends AutoCloseable {
    /**
     * The owner of the directory.
     *
     * @return the identity, as it is on disk
     */
    Identity identity();

    /**
     * Initializes a cluster. Persists the vote (epoch 1, no candidate), a log with the formation entry, and the cluster
     * ID in {@code identity}, in this order [M1].
     *
     * @param entry the formation entry
     * @param cluster the cluster that it forms
     * @return the open group
     * @throws StorageException if that fails
     */
    Group form(LogEntry entry, ClusterId cluster);

    /**
     * Opens and recovers the group of a node that has a cluster.
     *
     * @return the group
     * @throws CorruptionException if a file is corrupt [D2]
     * @throws StorageException if reading or writing fails
     */
    Group openGroup();

    /**
     * Drops a provisional cluster [M1]. Persists an identity with a new storage ID and no cluster ID, then deletes
     * group 0, including its vote. The group must be closed.
     *
     * @return the new identity
     * @throws StorageException if that fails
     */
    Identity dropCluster();

    /**
     * Prepares a refill [D2]: like {@link #dropCluster}, but group 0 becomes a {@link KeptCopy}. May be repeated after a failure.
     *
     * @return the new identity
     * @throws StorageException if that fails
     */
    Identity moveAside();

    /**
     * Lists the kept copies. Any thread that is never interrupted [D4].
     *
     * @return the copies by name
     * @throws StorageException if the directory cannot be read
     */
    List<KeptCopy> keptCopies();

    /**
     * Deletes a kept copy. After a failure, its remains are still listed. Any thread that is never interrupted [D4].
     *
     * @param directory the name of the copy
     * @param deleting called before each file is deleted; may throw to abort
     * @throws IllegalArgumentException if there is no such copy
     * @throws StorageException if that fails
     */
    void deleteKeptCopy(String directory, Consumer<String> deleting);

    /**
     * Persists a higher feature level. Must be called before writing anything of that level. Versions that do not
     * support it then reject the directory without modifying it [U1].
     *
     * @param level the level; ignored if it is lower than the current one
     * @throws StorageException if that fails
     */
    default void raise(int level) {}

    /**
     * Persists another {@link Identity#restore}.
     *
     * @param restore the new mark, or null to remove it
     * @throws StorageException if that fails
     */
    void mark(@Nullable Restore restore);

    /**
     * Verifies the whole directory while no group is open or being formed. Read-only. Any thread that is never
     * interrupted [D4].
     *
     * @param reading called before each file is read; may throw to abort
     * @return the report
     * @throws StorageException if a directory cannot be read
     */
    StorageReport verify(Consumer<String> reading);

    /** Closes all files and releases the lock. */
    @Override
    void close();
}
