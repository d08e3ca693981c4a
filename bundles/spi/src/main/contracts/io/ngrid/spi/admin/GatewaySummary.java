package io.ngrid.spi.admin;

import io.ngrid.spi.gateway.GatewayHealth;

/**
 * The current figures of a {@link io.ngrid.api.ClientGateway} on this node. The counters start with the gateway.
 *
 * @param problem what keeps it from accepting connections as configured; empty if all is well
 * @param blockedProducers the producers whose messages have to wait
 * @param unsettled the messages in either direction that have no outcome yet
 * @since 1.5
 */
public record GatewaySummary(
        String protocol,
        String endpoint,
        boolean tls,
        String problem,
        int connections,
        int producers,
        int consumers,
        int browsers,
        int blockedProducers,
        long unsettled,
        int openTransactions,
        long connectionsAccepted,
        long connectionsRefused,
        long loginsFailed,
        long messagesIn,
        long messagesOut,
        long messagesRejected,
        long commits,
        long rollbacks,
        GatewayHealth.Report health) {
    /** One line that says where it listens, or what is wrong. */
    public String describe() {
        String name = protocol + (endpoint.isEmpty() ? "" : " at " + endpoint) + (tls ? " with TLS" : "");
        return name
                + (problem.isEmpty()
                        ? ", " + connections + (connections == 1 ? " connection" : " connections")
                        : ": " + problem);
    }
}
