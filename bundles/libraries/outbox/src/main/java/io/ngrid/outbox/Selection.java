package io.ngrid.outbox;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.regex.Pattern;

/**
 * The rows that one batch may contain, in the order of their IDs. Each query for ready rows starts at the lowest ID, because transactions commit
 * in another order than that of their IDs.
 *
 * @param condition an SQL condition on the row {@code o}. It has no parameters, for which PostgreSQL would soon choose a much slower plan
 * @param onlyReady whether it excludes the refused rows, and the others with their ordering keys
 * @param index the index that has the rows in that order, by its name in MySQL
 */
record Selection(String condition, boolean onlyReady, String index, int limit) {
    /** The most rows of a batch. */
    static final int MAX_ROWS = 500;

    private static final Pattern PLAIN = Pattern.compile("[!-~&&[^'\\\\]]+");

    static Selection readyExcept(Collection<String> destinations) {
        String others = destinations.stream().map(Selection::literal).collect(joining(","));
        return new Selection(
                others.isEmpty() ? "1 = 1" : "o.destination NOT IN (" + others + ")", true, "PRIMARY", MAX_ROWS);
    }

    static Selection readyFor(String destination, int limit) {
        return new Selection("o.destination = " + literal(destination), true, "ngrid_outbox_destination", limit);
    }

    /**
     * The next refused row that is due. It cannot overtake a row with its ordering key, because only the first row of a selection is ever marked
     * as refused.
     *
     * @param latest a later time was written by a wrong clock
     */
    static Selection dueRetry(long afterId, long nowMillis, long latest) {
        return new Selection(
                "o.id > " + afterId + " AND (o.retry_at <= " + nowMillis + " OR o.retry_at > " + latest + ")",
                false,
                "PRIMARY",
                1);
    }

    Selection within(ClusterRows rows) {
        return new Selection(condition + " AND " + rows.condition(), onlyReady, index, limit);
    }

    /** The query from {@code FROM} on. */
    String clauses(Dialect dialect) {
        return "FROM ngrid_outbox o" + dialect.using(index) + " WHERE " + condition
                + (onlyReady ? " AND o.retry_at IS NULL AND " + dialect.keyIsNotRefused() : "")
                + " ORDER BY o.id" + dialect.limit(limit);
    }

    /** @throws IllegalArgumentException if the text could end the literal, which no name of a queue or topic can */
    static String literal(String destination) {
        if (!PLAIN.matcher(destination).matches()) {
            throw new IllegalArgumentException("its destination is not the name of a queue or topic");
        }
        return "'" + destination + "'";
    }
}
