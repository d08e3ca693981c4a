package io.ngrid.management.status;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.PolicyHolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The gateways of this node. Thread-safe. */
public final class Gateways {
    /**
     * A gateway and its owner.
     *
     * @param bundle the name under which the node reports the gateway's own receives; empty in plain Java
     */
    public record Entry(ClientGateway gateway, String bundle) {}

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    public void add(ClientGateway gateway, String bundle) {
        entries.add(new Entry(gateway, bundle));
    }

    public void remove(ClientGateway gateway) {
        entries.removeIf(entry -> entry.gateway().equals(gateway));
    }

    /** The gateways by protocol. While one replaces another, only the new one counts. */
    public List<Entry> all() {
        Map<String, Entry> byProtocol = new TreeMap<>();
        entries.forEach(entry -> byProtocol.put(entry.gateway().protocol(), entry));
        return List.copyOf(byProtocol.values());
    }

    /** Empty if no gateway lets clients create queues. */
    public Optional<Policies> policies() {
        return all().stream()
                .map(Entry::gateway)
                .filter(PolicyHolder.class::isInstance)
                .map(gateway -> ((PolicyHolder) gateway).policies())
                .findFirst();
    }

    public List<GatewaySummary> summaries() {
        return all().stream().map(entry -> summary(entry.gateway())).toList();
    }

    private static GatewaySummary summary(ClientGateway gateway) {
        List<ClientConnection> connections = gateway.connections();
        LinkCounts links = new LinkCounts();
        connections.forEach(connection -> links.add(connection.links()));
        return new GatewaySummary(
                gateway.protocol(),
                Printable.value(gateway.endpoint()),
                gateway.isTls(),
                gateway.problem().map(Printable::message).orElse(""),
                connections.size(),
                links.of(ClientLink.Role.PRODUCER),
                links.of(ClientLink.Role.CONSUMER),
                links.of(ClientLink.Role.BROWSER),
                links.blockedProducers(),
                links.unsettled(),
                connections.stream()
                        .mapToInt(ClientConnection::openTransactions)
                        .sum(),
                gateway.count(Counter.CONNECTIONS_ACCEPTED),
                gateway.count(Counter.CONNECTIONS_REFUSED),
                gateway.count(Counter.LOGINS_FAILED),
                gateway.count(Counter.MESSAGES_IN),
                gateway.count(Counter.MESSAGES_OUT),
                gateway.count(Counter.MESSAGES_REJECTED),
                gateway.count(Counter.COMMITS),
                gateway.count(Counter.ROLLBACKS),
                gateway instanceof GatewayHealth source ? source.health() : GatewayHealth.Report.NONE);
    }
}
