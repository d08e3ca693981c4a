package io.ngrid.storage.log;

import io.ngrid.storage.log.TailCache.Slot;
import java.util.List;

/** A staged change to the log that has not been written yet. */
sealed interface LogChange {
    record Append(long ticket, List<Slot> slots) implements LogChange {}

    record Truncate(long ticket, long fromIndex, long previousEpoch) implements LogChange {}

    record Compact(long firstIndex) implements LogChange {}
}
