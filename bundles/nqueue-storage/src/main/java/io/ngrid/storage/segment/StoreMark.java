package io.ngrid.storage.segment;

import org.jspecify.annotations.Nullable;

/**
 * A savepoint of a fully synced {@link CheckpointedStore}, to which it can {@linkplain CheckpointedStore#rollBack roll back}.
 *
 * @param tail the end of the active segment, or null if there was none
 */
public record StoreMark(
        int segments, long lastSequence, long nextBase, long flushed, QueueSegment.@Nullable End tail) {}
