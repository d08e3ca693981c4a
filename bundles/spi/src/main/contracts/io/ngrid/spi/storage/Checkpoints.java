package io.ngrid.spi.storage;

import io.ngrid.spi.StorageId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The checkpoints of the state. {@code CURRENT} names the active one. After startup, checkpoint thread only. */
public interface Checkpoints {
    /**
     * Loads the checkpoint that {@code CURRENT} names.
     *
     * @return the checkpoint, or null if there is none yet
     * @throws CorruptionException if it is corrupt, or the log does not reach it [D2]
     */
    @Nullable
    Loaded load();

    /**
     * Durably writes a checkpoint and its live bodies, without updating {@code CURRENT}.
     *
     * @param instant the result of {@link Bodies#freeze}
     * @param state writes the state
     * @param live identifies the bodies that were live at that point
     * @return bytes written
     * @throws UnfinishedException if there is no space or a file cannot be written [D3]; can be retried
     * @throws StorageException if an fsync failed [D1]; nothing is released
     */
    long write(FrozenBodies instant, StateWriter state, LiveBodies live);

    /**
     * Durably points {@code CURRENT} to the last checkpoint written, then deletes unreferenced files and bodies
     * released before it. The local log must be durable up to the checkpoint's index.
     *
     * @throws UnfinishedException if there is no space for {@code CURRENT} [D3]; can be retried
     * @throws StorageException if an fsync failed [D1]
     */
    void publish();

    /**
     * The index of the checkpoint that {@code CURRENT} names. Thread-safe.
     *
     * @return the index, 0 if there is none
     */
    long index();

    /**
     * The size of the checkpoint that {@code CURRENT} names, without its element bodies. Thread-safe.
     *
     * @return the bytes, 0 if there is none
     */
    long diskBytes();

    /**
     * Pins the checkpoint that {@code CURRENT} names, so that it can be read or sent to a peer. Thread-safe.
     *
     * @return the checkpoint and its files, or null if there is none yet
     * @throws StorageException if it cannot be read
     */
    @Nullable
    Snapshot pin();

    /**
     * Whether a snapshot that kept obsolete files has been closed since the last call. Thread-safe; no I/O.
     *
     * @return true if {@link #deleteObsoleteFiles} should be called
     * @since 1.5
     */
    default boolean pollUnpinnedFiles() {
        return false;
    }

    /**
     * Deletes the files that {@link #publish} had to keep for a snapshot, without waiting for the next checkpoint.
     *
     * @throws StorageException if an fsync failed [D1]
     * @since 1.5
     */
    default void deleteObsoleteFiles() {}

    /**
     * Starts or resumes receiving a peer's checkpoint [C1], even across a restart. Complete, verified and durable files
     * of the same checkpoint are kept; leftovers of any other are deleted.
     *
     * @param index the checkpoint's applied index
     * @param epoch that entry's epoch
     * @param length the length of the checkpoint file, in bytes
     * @param source the storage that wrote the checkpoint
     * @return the sink for the chunks, which start at {@link IncomingSnapshot#position}
     * @throws UnfinishedException if it cannot start, for example for lack of space [D3]
     * @throws StorageException if an fsync failed [D1]
     */
    IncomingSnapshot receive(long index, long epoch, long length, StorageId source);

    /** Writes a state. */
    @FunctionalInterface
    interface StateWriter {
        /**
         * Writes the state.
         *
         * @param out the destination
         * @throws IOException from {@code out}
         */
        void write(DataOutput out) throws IOException;

        /**
         * Called between the steps of a checkpoint, so that a long one can be abandoned.
         *
         * @throws IOException to leave the checkpoint unfinished
         */
        default void checkDeadline() throws IOException {}
    }

    /**
     * Identifies the bodies that a state refers to. Consulted only for files that may have little live data, and
     * concurrently for different queues.
     */
    @FunctionalInterface
    interface LiveBodies {
        /**
         * The live bodies of a queue.
         *
         * @param queue the queue's creation index
         * @return whether the state refers to the body of a sequence
         */
        LongPredicate of(long queue);

        /**
         * The live sequences of a queue within an inclusive range, in ascending order. The stream is lazy.
         *
         * @since 1.10
         */
        default LongStream between(long queue, long first, long last) {
            return LongStream.rangeClosed(first, last).filter(of(queue));
        }
    }

    /**
     * A loaded checkpoint.
     *
     * @param index the applied index
     * @param epoch that entry's epoch
     * @param time that entry's log time
     * @param state the serialized state; can be read once
     */
    record Loaded(long index, long epoch, long time, DataInput state) {}
}
