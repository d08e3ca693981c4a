package io.ngrid.spi.admin;

import java.util.Comparator;

/**
 * The current figures of a client's connection. Text that the client chooses is escaped and truncated.
 *
 * @param id the gateway's protocol, the number of the connection and its node, such as {@code amqp-17@node-1}
 * @param blockedProducers the producers whose messages have to wait
 * @param unsettled the messages in either direction that have no outcome yet
 * @since 1.5
 */
public record ConnectionSummary(
        String id,
        String clientId,
        String user,
        String remoteAddress,
        String product,
        long ageMillis,
        int producers,
        int consumers,
        int browsers,
        int blockedProducers,
        long unsettled,
        int openTransactions) {
    /** Orders connections by node, and those of a gateway by their numbers, so that the oldest is first. */
    public static final Comparator<ConnectionSummary> BY_ID = Comparator.<ConnectionSummary, String>comparing(
                    connection -> connection.id().substring(connection.id().indexOf('@') + 1))
            .thenComparingInt(connection -> connection.id().length())
            .thenComparing(ConnectionSummary::id);
}
