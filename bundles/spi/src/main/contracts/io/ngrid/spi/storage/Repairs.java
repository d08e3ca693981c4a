package io.ngrid.spi.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The damaged files of a group's queues, and their repair [D6]. Every reader reports the damage that it finds. The node supplies the missing
 * bodies, and a checkpoint then rewrites the file. Thread-safe and without I/O, unless a method says otherwise.
 *
 * @since 1.10
 */
public interface Repairs {

    /**
     * A file that is damaged, or that was rewritten with gaps.
     *
     * @param queue the key of its bodies
     * @param damage describes the damage; empty if the file only has gaps
     * @param suppliedBytes the size of its supplied bodies in memory
     */
    record DamagedFile(String path, long queue, String damage, long suppliedBytes) {}

    /** Determines the elements of the files that could not be opened, from the checkpoint's state. It must precede any use of the bodies. */
    void opened(Checkpoints.LiveBodies live);

    /** A number that increases whenever damage is found. */
    long discoveries();

    /** The files that are damaged or have gaps. */
    List<DamagedFile> files();

    /**
     * Reads a file again, and returns the live bodies that this node lacks, in ascending order. Checkpoint thread only.
     *
     * @throws UnfinishedException during a shortage
     */
    List<Long> missing(DamagedFile file, Checkpoints.LiveBodies live);

    /**
     * Whether known damage makes a body unreadable. It may read the damaged file.
     *
     * @throws UnfinishedException during a shortage
     */
    boolean lacks(long queue, long sequence);

    /** Keeps a missing body in memory until its file is rewritten. Returns false if it is not needed. */
    boolean supply(long queue, long sequence, byte[] body);

    /** The size of the bodies that were supplied and are still in memory. */
    long suppliedBytes();

    /**
     * Lets the next checkpoint rewrite a file, if that improves it.
     *
     * @param gaps the number of its live bodies that no peer could supply; 0 below feature level 13
     */
    void scheduleRewrite(DamagedFile file, long gaps);

    /** Whether a rewrite waits for a checkpoint, which is then worthwhile even if the state has not changed. */
    boolean needsCheckpoint();

    /** Whether the checkpoint itself is damaged. Only a checkpoint of a later entry replaces it. */
    boolean isCheckpointDamaged();

    /** The number of files that are damaged, or whose rewrite no published checkpoint lists yet. */
    long pendingFiles();

    /** The number of files that have been rewritten without gaps. */
    long repairedFiles();

    /**
     * Verifies the file that precedes a position. The order is descending, so that a pass ends although files are added. Checkpoint thread only.
     *
     * @return the position of that file, or null if there is none
     * @throws UnfinishedException during a shortage
     */
    CheckProgress.@Nullable Position checkBefore(CheckProgress.Position position);
}
