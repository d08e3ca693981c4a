package io.ngrid.spi.admin;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Searches the elements of a queue, and changes all matches. A search runs in the background on the node that started it, and only that
 * node knows its ID. An unknown or expired ID causes a {@link NotFoundException}.
 */
public interface SearchOperations {

    /** The parts of an element in which a text is searched. */
    enum Field {
        CONTENT,
        HEADER,
        KEY,
        JOB,
        REASON
    }

    /** What is done to the matches. */
    enum Action {
        RETRY,
        MOVE,
        DELETE
    }

    /** The phases of a search. {@link #SEARCHING} and {@link #APPLYING} end automatically. */
    enum Phase {
        SEARCHING,
        SEARCHED,
        APPLYING,
        APPLIED,
        CANCELLED,
        FAILED
    }

    /**
     * The elements to find. A match meets all conditions.
     *
     * @param groups the states to search; empty for all
     * @param text the text that one of the fields must contain, ignoring case; empty matches every element
     * @param fields empty for all
     * @param cause the {@link Cause#cause} of a dead letter; empty for no such condition
     */
    record Query(String queue, Set<ElementGroup> groups, String text, Set<Field> fields, String cause) {}

    /**
     * The progress of a search.
     *
     * @param scanned the elements examined so far
     * @param total the elements to examine, as counted at the start
     * @param matches the matches so far
     * @param truncated whether it stopped at the limit of matches, so that more may exist
     * @param changed the matches that the action has changed
     * @param skipped the matches that the action left alone, because they were gone or no longer in the state in which they were found, had a job ID that is taken, or are no dead letters to retry
     * @param message why it failed, or a caveat about its result such as content that could not be searched; otherwise empty
     */
    record Status(
            String id,
            Query query,
            Phase phase,
            long scanned,
            long total,
            long matches,
            boolean truncated,
            long changed,
            long skipped,
            long elapsedMillis,
            String message) {

        /** Whether it is still searching or applying. */
        public boolean running() {
            return phase == Phase.SEARCHING || phase == Phase.APPLYING;
        }
    }

    /**
     * The dead letters among the matches whose reasons differ only in details, such as IDs and nodes.
     *
     * @param cause their common text
     * @param example the sequence of one of them
     */
    record Cause(String cause, long count, long example) {}

    /**
     * Starts a search, and returns without waiting for it.
     *
     * @throws io.ngrid.api.OverloadedException if the user or the node has too many searches
     */
    Status start(Query query);

    /** Returns the status once the search is no longer running, or after a timeout, which may be zero. */
    Status status(String id, Duration timeout);

    /**
     * Returns up to 1,000 of the matches so far as they are now, in the order of their sequences and with a preview of their content. Those
     * that have left the queue are omitted, so the next page starts at {@code offset + max} even if this one is shorter.
     */
    List<ElementView> matches(String id, long offset, int max);

    /** Groups the dead letters among the matches so far, the largest group first. Only the first 1,000 causes that occur are counted. */
    List<Cause> causes(String id);

    /** Stops searching or applying. Changes that have been made remain. Has no effect on a search that is not running. Only the user who
     * started the current phase may cancel it. An action first completes its current batch, so the result may still be running. */
    Status cancel(String id);

    /**
     * Starts to change the matches of a search in the phase {@link Phase#SEARCHED}, and returns once the cluster has accepted the action and its target. Only the elements that it found
     * are changed, and only if they are still in the state in which it found them.
     *
     * @param target the queue to move them to; empty for other actions
     * @param confirmed the number of matches that the operator has confirmed
     * @throws IllegalStateException if the search is in another phase or has another number of matches, if its queue has been
     *     deleted, or if the target cannot take its elements
     * @throws NotFoundException if the target does not exist
     */
    Status apply(String id, Action action, String target, long confirmed);
}
