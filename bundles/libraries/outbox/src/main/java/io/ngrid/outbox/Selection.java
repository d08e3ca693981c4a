package io.ngrid.outbox;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.regex.Pattern;

/**
 * The rows that one batch may contain. Each query starts at the lowest ID, because transactions commit in another order than that of their IDs.
 *
 * @param condition an SQL condition on the row {@code o}. It has no parameters, for which PostgreSQL would soon choose a much slower plan
 * @param order a column of that row
 */
record Selection(String condition, String order, int limit) {
    /** The most rows of a batch. */
    static final int MAX_ROWS = 500;

    /** Excludes the refused rows, and the others with their ordering keys. */
    private static final String READY = "o.retry_at IS NULL AND NOT EXISTS"
            + " (SELECT 1 FROM ngrid_outbox r WHERE r.key_hash = o.key_hash AND r.retry_at IS NOT NULL)";

    private static final Pattern PLAIN = Pattern.compile("[!-~&&[^'\\\\]]+");

    static Selection readyExcept(Collection<String> destinations) {
        String others = destinations.stream().map(Selection::literal).collect(joining(","));
        return new Selection(
                others.isEmpty() ? READY : READY + " AND o.destination NOT IN (" + others + ")", "o.id", MAX_ROWS);
    }

    static Selection readyFor(String destination, int limit) {
        return new Selection(READY + " AND o.destination = " + literal(destination), "o.id", limit);
    }

    /**
     * One refused row that is due. It cannot overtake a row with its ordering key, because only the first row of a selection is ever marked as
     * refused.
     *
     * @param latest a later time was written by a wrong clock
     */
    static Selection dueRetry(long nowMillis, long latest) {
        return new Selection("(o.retry_at <= " + nowMillis + " OR o.retry_at > " + latest + ")", "o.retry_at", 1);
    }

    Selection within(ClusterRows rows) {
        return new Selection(condition + " AND " + rows.condition(), order, limit);
    }

    /** @throws IllegalArgumentException if the text could end the literal, which no name of a queue or topic can */
    static String literal(String destination) {
        if (!PLAIN.matcher(destination).matches()) {
            throw new IllegalArgumentException("its destination is not the name of a queue or topic");
        }
        return "'" + destination + "'";
    }
}
