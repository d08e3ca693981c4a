package io.ngrid.storage.segment;

import org.jspecify.annotations.Nullable;

/** A savepoint of a fully synced {@link QueueStore}, to which it can {@linkplain QueueStore#rollBack roll back}. */
public final class StoreMark {
    final int segments;
    final long lastSequence;
    final long nextBase;
    final long flushed;

    /** Null if there was no active segment. */
    final QueueSegment.@Nullable End tail;

    StoreMark(int segments, long lastSequence, long nextBase, long flushed, QueueSegment.@Nullable End tail) {
        this.segments = segments;
        this.lastSequence = lastSequence;
        this.nextBase = nextBase;
        this.flushed = flushed;
        this.tail = tail;
    }
}
