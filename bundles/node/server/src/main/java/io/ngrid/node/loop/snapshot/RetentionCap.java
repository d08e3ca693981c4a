package io.ngrid.node.loop.snapshot;

import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;

/**
 * Limits the log that is retained for learners, and for the voters that writes do not wait for, and for their snapshots [C1].
 *
 * <p>The cap grows with the stored data. If a link is faster than the writes, the log then stays within the cap during a snapshot, so one
 * snapshot suffices. Event loop only.
 */
public final class RetentionCap {
    private static final int MIN_SEGMENTS = 16;

    /** Measuring the log visits all of its segments, which is too slow for every turn. */
    private static final long INTERVAL_NANOS = 100_000_000L;

    private final Group store;
    private long checkedNanos;

    public RetentionCap(Group store, long now) {
        this.store = store;
        this.checkedNanos = now;
    }

    /** Returns whether to compute the index again. That is unnecessary while no follower delays the compaction. */
    public boolean isDue(long releaseIndex, long now) {
        if (now - checkedNanos < INTERVAL_NANOS) {
            return false;
        }
        checkedNanos = now;
        return releaseIndex < store.checkpoints().index();
    }

    /**
     * Returns the index up to which the log may be compacted even if a follower needs it. It never exceeds that of the checkpoint.
     *
     * @param availableBytes the space that can be used before the disk counts as full
     */
    public long index(long availableBytes) {
        long segment = store.log().segmentBytes();
        long wanted = Math.max(MIN_SEGMENTS * segment, store.copyBytes());
        return lowestIndexWithin(Math.max(segment, Math.min(wanted, availableBytes)));
    }

    /** Releases no more than necessary, because another follower may lag less. */
    private long lowestIndexWithin(long capBytes) {
        ChangeLog log = store.log();
        long low = log.firstIndex() - 1;
        long high = store.checkpoints().index();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (log.bytesAfter(middle) > capBytes) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
