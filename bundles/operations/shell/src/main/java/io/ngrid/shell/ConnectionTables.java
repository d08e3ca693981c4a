package io.ngrid.shell;

import static io.ngrid.shell.Column.name;
import static io.ngrid.shell.Column.number;
import static io.ngrid.shell.Column.preview;
import static io.ngrid.shell.Column.text;
import static io.ngrid.shell.Formats.duration;
import static io.ngrid.shell.Formats.orDash;
import static io.ngrid.shell.Formats.word;

import io.ngrid.spi.admin.ConnectionDetail;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.GatewaySummary;
import java.util.List;

/** The tables of gateways and their connections. */
final class ConnectionTables {
    static final String NO_GATEWAY = "this node has no gateway; the feature ngrid-amqp provides one";

    private ConnectionTables() {}

    static Table gateways(List<GatewaySummary> gateways) {
        Table table = Table.properties();
        for (GatewaySummary gateway : gateways) {
            table.row("Protocol", gateway.protocol())
                    .row("Endpoint", orDash(gateway.endpoint()))
                    .row("TLS", gateway.tls())
                    .row("Certificate expiry", Formats.date(gateway.health().certificateExpiryMillis()))
                    .row("Problem", orDash(gateway.problem()))
                    .row("Connections", gateway.connections())
                    .row("Producers", gateway.producers())
                    .row("Blocked producers", gateway.blockedProducers())
                    .row("Consumers", gateway.consumers())
                    .row("Browsers", gateway.browsers())
                    .row("Unsettled messages", gateway.unsettled())
                    .row("Open transactions", gateway.openTransactions())
                    .row("Accepted connections", gateway.connectionsAccepted())
                    .row("Refused connections", gateway.connectionsRefused())
                    .row("Failed logins", gateway.loginsFailed())
                    .row("Messages in", gateway.messagesIn())
                    .row("Messages out", gateway.messagesOut())
                    .row("Rejected messages", gateway.messagesRejected())
                    .row("Commits", gateway.commits())
                    .row("Rollbacks", gateway.rollbacks());
        }
        return table.whenEmpty(NO_GATEWAY);
    }

    static Table connections(List<ConnectionSummary> connections) {
        Table table = new Table(
                name("Connection", 0),
                preview("Client ID", 0),
                preview("User", 0),
                name("From", 3),
                number("Age", 4),
                number("Producers", 0),
                number("Blocked", 1),
                number("Consumers", 0),
                number("Unsettled", 2),
                number("Transactions", 5),
                preview("Product", 6));
        for (ConnectionSummary connection : connections) {
            table.row(
                    connection.id(),
                    orDash(connection.clientId()),
                    connection.user(),
                    connection.remoteAddress(),
                    duration(connection.ageMillis()),
                    connection.producers(),
                    connection.blockedProducers(),
                    connection.consumers(),
                    connection.unsettled(),
                    connection.openTransactions(),
                    orDash(connection.product()));
        }
        return table;
    }

    static Table details(ConnectionSummary connection) {
        return Table.properties()
                .row("Connection", connection.id())
                .row("Client ID", orDash(connection.clientId()))
                .row("User", connection.user())
                .row("From", connection.remoteAddress())
                .row("Product", orDash(connection.product()))
                .row("Age", duration(connection.ageMillis()))
                .row("Open transactions", connection.openTransactions());
    }

    static Table links(List<ConnectionDetail.Link> links) {
        Table table = new Table(
                name("Role", 0),
                text("Address", 0),
                text("Queue", 2),
                text("Topic", 3),
                number("Credit", 0),
                number("Unsettled", 0),
                text("Blocked", 0),
                text("Selector", 1));
        for (ConnectionDetail.Link link : links) {
            table.row(
                    word(link.role()),
                    orDash(link.address()),
                    link.queue().isEmpty() ? Formats.DASH : new Cell(link.queue(), link.displayName()),
                    orDash(link.topic()),
                    link.credit(),
                    link.unsettled(),
                    orDash(link.blocked()),
                    orDash(link.selector()));
        }
        return table.whenEmpty("no producers or consumers");
    }
}
