package io.ngrid.node.loop.apply;

import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import java.util.Iterator;
import java.util.Map;

/**
 * One measurement of the disk, from which each queue's share follows [Q34].
 *
 * @param availableBytes the space that can be used before the disk counts as full; negative if it does
 * @param lowBytes the free space below which the disk counts as full [D3]
 * @param stepBytes how much atomic steps that free space may add until the next measurement
 * @param queues the size of the files under each key of the body store, largest first
 * @param copyBytes the size of a backup, or of the copy that a new node receives
 */
public record DiskRoom(long availableBytes, long lowBytes, long stepBytes, Map<Long, Long> queues, long copyBytes) {
    /** Before the first measurement. */
    public static final DiskRoom UNKNOWN = new DiskRoom(Long.MAX_VALUE / 2, 0, 0, Map.of(), 0);

    /** The size of a queue with its dead letters and their reasons. */
    public long bytesOf(ReadOnlyQueue queue) {
        return bodyBytesOf(queue) + queues.getOrDefault(StoredReasons.key(queue), 0L);
    }

    /** A queue shares its creation index, and the files of its bodies, with its dead-letter queue. */
    public long bodyBytesOf(ReadOnlyQueue queue) {
        return queues.getOrDefault(queue.created(), 0L);
    }

    /** An upper bound on the size of the largest queue. Each has two keys, for its bodies and for its reasons [Q32]. */
    public long largestBytes() {
        Iterator<Long> sizes = queues.values().iterator();
        return (sizes.hasNext() ? sizes.next() : 0) + (sizes.hasNext() ? sizes.next() : 0);
    }

    /** The size up to which a queue is within its share, however little space is left. */
    public long minimumShare() {
        return lowBytes / 8;
    }

    /** The space that a queue of the given size must leave to the others. */
    public long headroom(long queueBytes) {
        return Math.min(queueBytes / 4, 8 * lowBytes);
    }

    /** Whether a queue of the given size has reached its share once more bytes are written. */
    public boolean exceedsShare(long queueBytes, long writtenBytes) {
        return queueBytes > minimumShare() && availableBytes - writtenBytes < headroom(queueBytes);
    }
}
