package io.ngrid.spi.message;

import io.ngrid.spi.LogPosition;

/**
 * SNAPSHOT_CHUNK: part of the leader's checkpoint, for a follower that needs entries that have been compacted [C1].
 *
 * @param epoch the leader's epoch
 * @param snapshot the last entry included in the checkpoint
 * @param checkpointLength the length in bytes of the checkpoint file, which comes first and lists the other files
 * @param position the chunk's byte offset in the concatenation of all files
 * @param bytes the chunk; never spans two files
 */
public record SnapshotChunk(long epoch, LogPosition snapshot, long checkpointLength, long position, byte[] bytes)
        implements Message {
    /** Prints the chunk's length, because an array's identity hash is useless and differs between runs. */
    @Override
    public String toString() {
        return "SnapshotChunk[epoch=" + epoch + ", snapshot=" + snapshot + ", checkpointLength=" + checkpointLength
                + ", position=" + position + ", bytes=" + bytes.length + "]";
    }
}
