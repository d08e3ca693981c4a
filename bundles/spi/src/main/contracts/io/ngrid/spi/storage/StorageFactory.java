package io.ngrid.spi.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates disks and storages. Registered as an OSGi service, and found by ServiceLoader in plain Java. */
public interface StorageFactory {
    /**
     * Opens a directory of the real file system.
     *
     * @param directory the root; created if missing
     * @return the disk
     * @throws IOException if the directory cannot be created or written; the message includes the remedy
     */
    Disk disk(Path directory) throws IOException;

    /**
     * Opens a node's storage: acquires the lock, reads {@code identity} or creates it (new storage ID, start 1), and
     * durably increments the start count. If the identity has no cluster ID, group 0 is deleted [M1] and the directory
     * is assigned to the given node. Otherwise it keeps its node ID; on a mismatch the caller either drops the cluster
     * or fails.
     *
     * @param disk the disk; closed with the storage
     * @param options the settings
     * @param random generates storage IDs and log seeds
     * @return the storage
     * @throws io.ngrid.api.ConfigurationException if another process or node holds the lock
     * @throws StorageException if reading or writing fails
     */
    Storage open(Disk disk, StorageOptions options, java.util.random.RandomGenerator random);

    /**
     * Opens a backup, or the data directory of a stopped node, for reading.
     *
     * @param directory the directory
     * @param reading called before each file of a backup is read
     * @return the saved state
     * @throws IllegalArgumentException if the directory is neither, requires a newer version of NGrid, or belongs to a
     *     running node
     * @throws CorruptionException if a backup is incomplete or modified
     * @throws StorageException if it cannot be read
     */
    SavedState saved(Path directory, Consumer<String> reading);

    /**
     * Like {@link #saved}, but reports damaged and missing files in {@link SavedState#damage}, and reads what remains.
     *
     * @param directory the directory
     * @param reading called before each file of a backup is read
     * @return the saved state
     */
    default SavedState salvage(Path directory, Consumer<String> reading) {
        return saved(directory, reading);
    }

    /**
     * Reads the manifest of a backup, without verifying its other files.
     *
     * @param directory the backup
     * @return empty if the manifest is missing, damaged, unreadable or in a newer format
     * @since 1.10
     */
    default Optional<BackupLabel> backupLabel(Path directory) {
        return Optional.empty();
    }

    /**
     * Creates the data directory of a single-node cluster with an initial state. No node can start on it until it is
     * complete.
     *
     * @param directory the directory; missing or empty
     * @param identity the owner, which must have a cluster ID
     * @param seed the state
     * @param random generates checksum seeds
     * @throws IllegalArgumentException if the directory is not empty
     * @throws StorageException if it cannot be written; the partial content is deleted
     */
    void create(Path directory, Identity identity, Seed seed, java.util.random.RandomGenerator random);

    /**
     * Reads the identity of a data directory. It changes nothing, and a node may be running there.
     *
     * @param directory the directory, which need not exist
     * @return the identity, or empty if no node has used the directory
     * @throws IOException if it cannot be read
     */
    Optional<Identity> identity(Path directory) throws IOException;
}
