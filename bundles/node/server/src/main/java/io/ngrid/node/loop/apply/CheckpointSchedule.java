package io.ngrid.node.loop.apply;

import io.ngrid.node.state.GridState;
import io.ngrid.spi.storage.Group;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a checkpoint is due [C3]. A checkpoint rewrites the whole state, so a large state waits until that frees a comparable amount
 * of disk space. The size of the log bounds the replay after a crash. Event loop only.
 */
final class CheckpointSchedule {
    /** The time from the first change after a checkpoint to the next checkpoint, if that is worthwhile. */
    private static final long AGE_NANOS = 30_000_000_000L;

    /** The time while the disk is full: consumed elements free disk space only after a checkpoint [D3]. */
    private static final long FULL_AGE_NANOS = 2_000_000_000L;

    /** A checkpoint may write this many bytes for each byte that it frees. */
    private static final int MAX_AMPLIFICATION = 4;

    /** The average rate of checkpoints that free nothing, which is 177 MB a day. */
    private static final long IDLE_BYTES_PER_SECOND = 2 << 10;

    private final Group store;
    private boolean dirty;
    private long dirtySinceNanos;
    private long savedMemoryBytes;
    private long lastWrittenBytes;
    private boolean failed;

    CheckpointSchedule(Group store, GridState saved) {
        this.store = store;
        this.savedMemoryBytes = memory(saved);
    }

    /** Returns whether the state has changes that no checkpoint contains. */
    boolean update(GridState state, long nowNanos) {
        if (state.appliedIndex() > store.checkpoints().index() && !dirty) {
            dirty = true;
            dirtySinceNanos = nowNanos;
        }
        return dirty;
    }

    boolean isDue(GridState state, boolean spaceNeeded, long nowNanos) {
        long segment = store.log().segmentBytes();
        long logBytes = store.log().bytesAfter(store.checkpoints().index());
        long age = nowNanos - dirtySinceNanos;
        return (spaceNeeded && age >= FULL_AGE_NANOS)
                || (age >= AGE_NANOS && (failed || isWorthwhile(state, logBytes, age)))
                || store.bodies().memoryBytes() >= Math.min(segment, ApplyScheduler.MAX_BODIES_IN_MEMORY / 2)
                || logBytes >= Math.max(segment, lastWrittenBytes);
    }

    private boolean isWorthwhile(GridState state, long logBytes, long ageNanos) {
        long freed = logBytes + store.bodies().reclaimableBytes() + Math.max(0, savedMemoryBytes - memory(state));
        return store.checkpoints().diskBytes()
                <= MAX_AMPLIFICATION * freed + IDLE_BYTES_PER_SECOND * TimeUnit.NANOSECONDS.toSeconds(ageNanos);
    }

    /** Whether changes have waited longer than they would in a small state. */
    boolean isPostponed(long nowNanos) {
        return dirty && nowNanos - dirtySinceNanos >= AGE_NANOS;
    }

    void started() {
        dirty = false;
    }

    void succeeded(GridState saved, long writtenBytes) {
        savedMemoryBytes = memory(saved);
        lastWrittenBytes = writtenBytes;
        failed = false;
    }

    /** The attempt has reset the count of reclaimable bytes, so the retry must not depend on it. */
    void failed() {
        dirty = true;
        failed = true;
    }

    private static long memory(GridState state) {
        return state.mapsMemory() + state.queuesMemory().bytes();
    }
}
