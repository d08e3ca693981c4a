package io.ngrid.node.state;

import io.ngrid.node.state.queue.ReadOnlyQueue;
import org.jspecify.annotations.Nullable;

/**
 * The sum of {@link ReadOnlyQueue#memoryBytes} over all queues, including dead-letter queues. It is updated with each change, so that no work
 * depends on the number of idle queues. Immutable.
 *
 * <p>The estimates depend on how this node has packed the state, and can differ between nodes. They must not affect the result of an entry,
 * and all instances are equal.
 */
public record QueueMemory(long bytes) {
    /** More than a backlog of any length takes if it is only offered to and polled. */
    public static final long SMALL_BYTES = 32 * 1024;

    static final QueueMemory NONE = new QueueMemory(0);

    QueueMemory changed(@Nullable ReadOnlyQueue before, @Nullable ReadOnlyQueue after) {
        long from = before == null ? 0 : before.memoryBytes();
        long to = after == null ? 0 : after.memoryBytes();
        return from == to ? this : new QueueMemory(bytes + to - from);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof QueueMemory;
    }

    @Override
    public int hashCode() {
        return 0;
    }
}
