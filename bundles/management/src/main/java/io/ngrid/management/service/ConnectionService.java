package io.ngrid.management.service;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.view.Audit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Implements {@link ConnectionOperations} on the gateways of a node. */
record ConnectionService(String node, Gateways gateways, Audit audit) implements ConnectionOperations {
    private record Open(String id, ClientConnection connection) {}

    @Override
    public List<ConnectionSummary> list(String filter, String destination) {
        String wanted = filter.toLowerCase(Locale.ROOT);
        return all().filter(open -> destination.isEmpty() || uses(open.connection(), destination))
                .map(open -> summary(open, open.connection().links()))
                .filter(summary -> wanted.isEmpty() || mentions(summary, wanted))
                .sorted(ConnectionSummary.BY_ID)
                .toList();
    }

    private static boolean uses(ClientConnection connection, String destination) {
        return connection.links().stream()
                .anyMatch(
                        link -> link.queue().equals(destination) || link.topic().equals(destination));
    }

    private static boolean mentions(ConnectionSummary summary, String lowerCase) {
        return Stream.of(summary.id(), summary.clientId(), summary.user(), summary.remoteAddress(), summary.product())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(lowerCase));
    }

    @Override
    public ConnectionDetail detail(String id) {
        Open open = find(id);
        List<ClientLink> links = open.connection().links();
        return new ConnectionDetail(
                summary(open, links),
                links.stream().map(ConnectionService::link).toList());
    }

    /** The client is not told who has closed its connection. */
    @Override
    public String close(String id) {
        return audit.run("connection-close", id, () -> {
            ClientConnection connection = find(id).connection();
            connection.close("An operator has closed the connection.");
            return "closing the connection of user " + Printable.value(connection.user()) + " from "
                    + Printable.value(connection.remoteAddress())
                    + (connection.clientId().isEmpty()
                            ? ""
                            : " with client ID " + Printable.value(connection.clientId()));
        });
    }

    private Stream<Open> all() {
        return gateways.all().stream()
                .map(Gateways.Entry::gateway)
                .flatMap(gateway -> gateway.connections().stream()
                        .map(connection -> new Open(gateway.protocol() + "-" + connection.id(), connection)));
    }

    private Open find(String id) {
        return all().filter(open -> open.id().equals(id))
                .findAny()
                .orElseThrow(() -> new NotFoundException("there is no connection " + Printable.value(id) + " on " + node
                        + "; it has ended, or belongs to another node"));
    }

    private static ConnectionSummary summary(Open open, List<ClientLink> links) {
        ClientConnection connection = open.connection();
        LinkCounts counts = new LinkCounts();
        counts.add(links);
        return new ConnectionSummary(
                open.id(),
                Printable.value(connection.clientId()),
                Printable.value(connection.user()),
                Printable.value(connection.remoteAddress()),
                Printable.value(connection.product()),
                connection.age().toMillis(),
                counts.of(ClientLink.Role.PRODUCER),
                counts.of(ClientLink.Role.CONSUMER),
                counts.of(ClientLink.Role.BROWSER),
                counts.blockedProducers(),
                counts.unsettled(),
                connection.openTransactions());
    }

    private static ConnectionDetail.Link link(ClientLink link) {
        return new ConnectionDetail.Link(
                link.role(),
                Printable.value(link.address()),
                link.queue(),
                link.topic(),
                Printable.message(link.selector()),
                link.credit(),
                link.unsettled(),
                Printable.message(link.blocked()));
    }
}
