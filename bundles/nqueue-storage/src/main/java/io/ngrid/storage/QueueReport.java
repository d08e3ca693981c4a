package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import java.util.List;

/**
 * The result of {@link NQueue#verify}.
 *
 * @param segments number of segment files
 * @param elements number of unconsumed elements
 * @param bytes total length of the unconsumed elements
 * @param tornBytes size of the torn tail left by a crash; these bytes were never acknowledged and are truncated when
 *     the queue is next opened
 * @param problems the corruptions found, each with its file and offset; the rest of a corrupt file is not checked
 */
public record QueueReport(int segments, long elements, long bytes, long tornBytes, List<CorruptionException> problems) {
    /** Makes a defensive copy of the problems. */
    public QueueReport {
        problems = List.copyOf(problems);
    }

    /**
     * Returns whether the queue can be opened and all its elements can be read.
     *
     * @return true if no corruption was found
     */
    public boolean isSound() {
        return problems.isEmpty();
    }
}
