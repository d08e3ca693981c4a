package io.ngrid.spi.storage;

import io.ngrid.spi.LogPosition;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The initial state of a new data directory.
 *
 * @param position the last applied entry; the log starts after it. Its index is at least 2, so that peers cannot
 *     mistake the log for one that starts at cluster formation
 * @param time that entry's log time
 * @param state writes the state
 * @param queues for each queue's creation index, a source of all its live bodies in order
 */
public record Seed(
        LogPosition position,
        long time,
        Checkpoints.StateWriter state,
        Map<Long, Consumer<SavedState.BodySink>> queues) {
    /** Checks the position. */
    public Seed {
        if (position.index() < 2) {
            throw new IllegalArgumentException(
                    "a state at " + position + " could be mistaken for that of a new cluster");
        }
    }
}
