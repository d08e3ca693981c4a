package io.ngrid.storage.segment;

import org.jspecify.annotations.Nullable;

/** The end of a {@link QueueStore} whose elements are all durable, to which it can {@linkplain QueueStore#rollBack roll back}. */
public final class StoreMark {
    final int segments;
    final long lastSequence;
    final long nextBase;
    final long flushed;

    /** Null if no segment takes more elements. */
    final QueueSegment.@Nullable End tail;

    StoreMark(int segments, long lastSequence, long nextBase, long flushed, QueueSegment.@Nullable End tail) {
        this.segments = segments;
        this.lastSequence = lastSequence;
        this.nextBase = nextBase;
        this.flushed = flushed;
        this.tail = tail;
    }
}
