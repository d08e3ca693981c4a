package io.ngrid.spi.storage;

import io.ngrid.spi.message.StorageHistories;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's persistent state for one replicated log: the vote, the log, checkpoints and element bodies. */
public interface Group extends AutoCloseable {
    /**
     * The vote.
     *
     * @return its store
     */
    VoteStore votes();

    /**
     * The known histories of the voters' storages, including this one [M8].
     *
     * @return the histories last saved; empty if they are unreadable
     */
    List<StorageHistories.Known> histories();

    /**
     * Saves the histories durably. Checkpoint thread only.
     *
     * @param known the histories
     * @throws UnfinishedException if there is no space
     * @throws StorageException if this or an earlier fsync failed [D1]
     */
    void saveHistories(List<StorageHistories.Known> known);

    /**
     * Reads the saved clock [T2].
     *
     * @return the clock; {@link SavedClock#NONE} if it is missing or unreadable
     */
    SavedClock savedClock();

    /**
     * Saves the clock durably. Only the first call needs free space. Checkpoint thread only.
     *
     * @param clock the clock
     * @throws UnfinishedException if it could not be written; the previous one is still valid
     * @throws StorageException if this or an earlier fsync failed [D1]
     */
    void saveClock(SavedClock clock);

    /**
     * The log.
     *
     * @return the log, recovered
     */
    ChangeLog log();

    /**
     * The checkpoints.
     *
     * @return their store
     */
    Checkpoints checkpoints();

    /**
     * The element bodies as of the latest checkpoint. Log replay restores the rest.
     *
     * @return their store
     */
    Bodies bodies();

    /** The damage to the files of the bodies, and its repair. */
    Repairs repairs();

    /** The saved progress of the background check; {@link CheckProgress#NONE} if it is missing or unreadable. */
    CheckProgress checkProgress();

    /** Saves that progress, with the same rules as {@link #saveHistories}. */
    void saveCheckProgress(CheckProgress progress);

    /** Like {@link #verify}, without the files of queues. */
    void verifyMetadata(Consumer<String> reading);

    /** The damage that a verification or a reader has found outside the files of queues, or null. Thread-safe. */
    @Nullable
    FileCheck metadataDamage();

    /**
     * Disk space [D3].
     *
     * @param freeBytes the estimated free space after the next checkpoint
     * @param lowBytes the free space below which operations that need space are rejected
     * @param reserveShortfall the part of the reserve that is not yet allocated
     * @param isCritical whether the reserve has been used, or was not even sufficient
     */
    record Space(long freeBytes, long lowBytes, long reserveShortfall, boolean isCritical) {
        /**
         * The free space needed to recover from a low-space condition: 25% above the threshold.
         *
         * @return the bytes
         */
        public long enoughBytes() {
            return lowBytes / 4 * 5;
        }
    }

    /**
     * Measures the disk space. If it is low, the log uses less from then on. Checkpoint thread only.
     *
     * @return the space
     * @throws UnfinishedException if that cannot be determined now, or if descriptors or memory have run out
     */
    Space space();

    /**
     * Allocates the next part of the reserve, which is released to the log when the disk is full [D3]. Checkpoint
     * thread only.
     *
     * @return whether the reserve is complete
     * @throws UnfinishedException if the step failed and no reserve is held
     */
    boolean reserve();

    /**
     * The disk usage.
     *
     * @return the total bytes of the log, checkpoints, bodies and reserve
     */
    long diskBytes();

    /**
     * The size of a backup or a snapshot of the latest checkpoint. It can exceed {@link #diskBytes}, because a copy repeats a body for
     * each subscription that shares it here. Thread-safe; no I/O, but it visits every queue.
     *
     * @since 1.10
     */
    default long copyBytes() {
        return checkpoints().diskBytes()
                + bodies().diskBytesByQueue().values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
    }

    /**
     * Atomically and durably replaces the state with a complete snapshot that is newer than the checkpoint [C1]. The
     * log is kept if the snapshot's last entry is on disk in it; otherwise it restarts after that entry. All threads of
     * the group must have ended, and the group must be closed afterwards. The next {@link Storage#openGroup} opens the
     * installed state, even after a crash.
     *
     * @param snapshot a snapshot that {@link IncomingSnapshot#write} has reported complete
     * @throws UnfinishedException if there is no space for {@code CURRENT}; the group is unchanged
     * @throws StorageException if an fsync failed [D1]
     */
    void install(IncomingSnapshot snapshot);

    /**
     * Verifies the identity and the written part of every file. Read-only. Any thread that is never interrupted [D4].
     *
     * @param reading called before each file is read; may throw to abort
     * @return the report
     * @throws StorageException if a directory cannot be read, or the group was closed meanwhile
     */
    StorageReport verify(Consumer<String> reading);

    /**
     * Durably writes the latest checkpoint and all bodies to a new directory, and verifies the copy. Any thread that is
     * never interrupted [D4]. A failure in that directory does not degrade the node.
     *
     * @param request the parameters
     * @return a summary of the backup
     * @throws IllegalArgumentException if the directory exists or its parent does not
     * @throws IllegalStateException if there is no checkpoint yet
     * @throws StorageException if it cannot be written or a file of the node is corrupt; the partial backup is deleted
     */
    Backup backUp(BackupRequest request);

    /** Closes all files. Unflushed changes are lost. */
    @Override
    void close();
}
