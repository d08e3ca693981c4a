package io.ngrid.spi.view;

import io.ngrid.api.ElementState;
import io.ngrid.api.QueueElement;
import java.util.List;
import java.util.Set;

/**
 * The elements and dead letters of one queue, for a search. Reads use this node's replica, and need no leader. Changes are replicated.
 *
 * <p>Thread-safe. Its methods block, ignore interrupts, and throw {@link io.ngrid.api.NGridException} once the queue has been deleted, even
 * if it has been created again.
 *
 * @since 1.5
 */
public interface ElementStore {
    /** The maximum number of elements in a page or a change. */
    int MAX_PAGE = 1_000;
    /** The value of {@link Page#next} on the last page. */
    long END = Long.MAX_VALUE;

    /** What is done to elements. */
    enum Change {
        RETRY,
        MOVE,
        DELETE
    }

    /**
     * An element as it was when it was read.
     *
     * @param dead whether it is a dead letter, which has another state if the dead-letter queue was opened by its own name
     * @param blocked whether it waits for an earlier element with its ordering key
     * @param stamp identifies its state
     * @param unblockedStamp like the stamp, but remains valid when it no longer waits for its ordering key
     */
    record Entry(QueueElement<byte[]> element, boolean dead, boolean blocked, long stamp, long unblockedStamp) {}

    /**
     * Elements in the order of their sequences. A page ends with the element that reaches 1 MiB, and can be empty although more follow.
     *
     * @param next the first sequence that was not examined, or {@link #END}
     */
    record Page(List<Entry> entries, long next) {}

    /** An element in the state that a stamp of its {@link Entry} identifies. */
    record Stamped(long sequence, long stamp) {}

    /**
     * The result of a change.
     *
     * @param examined how many of the first elements were changed or skipped
     */
    record Progress(int examined, int changed) {}

    /** The number of elements that were in some states when the queue was opened. */
    long count(Set<ElementState> states);

    /** Reads the elements in some states from a sequence on, without those that were offered after the queue was opened. */
    Page scan(Set<ElementState> states, long from);

    /** Reads those of some ascending sequences that exist. */
    Page read(List<Long> sequences);

    /**
     * Changes the first of some elements, at least one, and skips those that are gone or have another stamp. A retry also skips those that
     * are no dead letters or are leased. Without elements, it checks only the feature level and the target.
     *
     * @param target the queue to move them to; otherwise empty
     * @param elements in ascending order for a move
     * @throws io.ngrid.api.OutcomeUnknownException if some may have been changed; after any other exception, none was
     */
    Progress change(Change change, String target, List<Stamped> elements);
}
