package io.ngrid.node.client.queue;

import org.jspecify.annotations.Nullable;

/** The decoded elements of one poll of a drain, until the drain has added them to its target. */
interface PolledBatch {
    /** A batch without elements. */
    PolledBatch EMPTY = first -> new Returned(0, false, null);

    /**
     * What the cluster has taken back.
     *
     * @param count the number of elements, from the first one that was offered
     * @param deadLetters whether they have become dead letters, instead of returning to their positions
     * @param failure why it has not taken the others, if a call has failed
     */
    record Returned(
            int count, boolean deadLetters, @Nullable RuntimeException failure) {}

    /** Returns the elements from a position to the cluster. Blocks. */
    Returned returnFrom(int first);

    /** Declares that no further element will be returned. */
    default void close() {}
}
