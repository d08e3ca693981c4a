package io.ngrid.management;

/**
 * A client's connection to a gateway.
 *
 * @param id the gateway's protocol, the number of the connection and its node, such as {@code amqp-17@node-1}
 * @param clientId the name that the client has given itself
 * @param user the user who has logged in
 * @param remoteAddress the client's host and port
 * @param product the client library; empty if unknown
 * @param ageMillis the time since the connection was accepted
 * @param producers the number of its producers
 * @param consumers the number of its consumers
 * @param browsers the number of its browsers
 * @param blockedProducers the number of producers whose messages have to wait
 * @param unsettled the messages in either direction that have no outcome yet
 * @param openTransactions the transactions that the client has begun and not ended
 * @since 1.5
 */
public record ConnectionInfo(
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
        int openTransactions) {}
