package io.ngrid.metrics;

import io.ngrid.spi.admin.GatewaySummary;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metrics of this node's gateways. The protocol is their only label, so clients cannot add series. */
final class GatewayMetrics {
    private GatewayMetrics() {}

    static void collect(List<GatewaySummary> all, Families out) {
        if (all.isEmpty()) {
            return;
        }
        Families.Series<GatewaySummary> gateways = out.each(all, gateway -> Labels.of("protocol", gateway.protocol()));
        gateways.gauge(
                "gateway_problem",
                "Whether something keeps the gateway from accepting connections as configured.",
                gateway -> gateway.problem().isEmpty() ? 0 : 1);
        gateways.gauge("gateway_connections", "Open connections.", GatewaySummary::connections);
        gateways.gauge("gateway_producers", "Producers of all connections.", GatewaySummary::producers);
        gateways.gauge(
                "gateway_blocked_producers",
                "Producers whose messages have to wait, for example for a full queue.",
                GatewaySummary::blockedProducers);
        gateways.gauge("gateway_consumers", "Consumers of all connections.", GatewaySummary::consumers);
        gateways.gauge("gateway_browsers", "Browsers of all connections.", GatewaySummary::browsers);
        gateways.gauge(
                "gateway_unsettled_messages",
                "Messages in either direction that have no outcome yet.",
                GatewaySummary::unsettled);
        gateways.gauge(
                "gateway_open_transactions",
                "Transactions that clients have begun and not ended.",
                GatewaySummary::openTransactions);
        gateways.counter(
                "gateway_accepted_connections",
                "Connections that clients have opened.",
                GatewaySummary::connectionsAccepted);
        gateways.counter(
                "gateway_refused_connections",
                "Connections that were refused, apart from failed logins.",
                GatewaySummary::connectionsRefused);
        gateways.counter("gateway_failed_logins", "Failed logins.", GatewaySummary::loginsFailed);
        gateways.counter(
                "gateway_received_messages",
                "Messages that clients have sent and the cluster has committed.",
                GatewaySummary::messagesIn);
        gateways.counter(
                "gateway_delivered_messages",
                "Messages delivered to clients, including redeliveries.",
                GatewaySummary::messagesOut);
        gateways.counter(
                "gateway_rejected_messages",
                "Messages that clients have sent and the gateway has rejected.",
                GatewaySummary::messagesRejected);
        gateways.counter(
                "gateway_missed_messages",
                "Publications that non-durable subscribers have missed.",
                gateway -> gateway.health().missedMessages());
        gateways.counter("gateway_commits", "Committed transactions.", GatewaySummary::commits);
        gateways.counter("gateway_rollbacks", "Transactions that were rolled back.", GatewaySummary::rollbacks);
    }
}
