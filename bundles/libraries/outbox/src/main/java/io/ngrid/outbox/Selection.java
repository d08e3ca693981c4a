package io.ngrid.outbox;

import java.util.Collections;
import java.util.List;

/**
 * The rows that one batch may contain. Each query starts at the lowest ID, because transactions commit in another order than that of their IDs.
 *
 * @param condition an SQL condition on the row {@code o}
 * @param destinations the values of its parameters
 */
record Selection(String condition, List<String> destinations, int limit) {
    /** The most rows of a batch. */
    static final int MAX_ROWS = 500;

    /** Excludes the refused rows, and the others with their ordering keys. */
    private static final String READY = "o.retry_at IS NULL AND NOT EXISTS"
            + " (SELECT 1 FROM ngrid_outbox r WHERE r.key_hash = o.key_hash AND r.retry_at IS NOT NULL)";

    static Selection readyExcept(List<String> destinations) {
        String others = " AND o.destination NOT IN (" + String.join(",", Collections.nCopies(destinations.size(), "?"));
        return new Selection(destinations.isEmpty() ? READY : READY + others + ")", destinations, MAX_ROWS);
    }

    static Selection readyFor(String destination, int limit) {
        return new Selection(READY + " AND o.destination = ?", List.of(destination), limit);
    }

    /**
     * One refused row that is due. It cannot overtake a row with its ordering key, because only the first row of a selection is ever marked as
     * refused.
     *
     * @param latest a later time was written by a wrong clock
     */
    static Selection dueRetry(long nowMillis, long latest) {
        return new Selection("(o.retry_at <= " + nowMillis + " OR o.retry_at > " + latest + ")", List.of(), 1);
    }
}
