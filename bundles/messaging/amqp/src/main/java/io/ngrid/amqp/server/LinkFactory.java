package io.ngrid.amqp.server;

import io.ngrid.amqp.consume.ConsumerLink;
import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.send.Producers;
import io.ngrid.amqp.transaction.OutcomeLink;
import io.ngrid.amqp.transaction.TransactionIds;
import io.ngrid.amqp.transaction.Transactions;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transactions.Coordinator;

/** Creates the handlers for the links of one connection. Call it on the connection's loop. No method blocks. */
final class LinkFactory {
    private final Client client;
    private final Grid grid;
    private final Destinations destinations;
    private final Transactions transactions;
    private final Producers producers;

    LinkFactory(Client client, Grid grid, Destinations destinations, TransactionIds ids) {
        this.client = client;
        this.grid = grid;
        this.destinations = destinations;
        this.transactions = new Transactions(client, grid, ids);
        this.producers = new Producers(client, grid, destinations, transactions);
    }

    /** Serves a link on which the client sends messages or controls transactions. The handler opens or refuses it. */
    LinkHandler attach(Receiver link) {
        Terminus target = link.getRemoteTarget();
        if (target instanceof Coordinator) {
            return transactions.coordinate(link);
        }
        LinkHandler question = OutcomeLink.open(client, grid, link);
        return question != null ? question : producers.attach(link);
    }

    /** Serves a link on which the client consumes or browses. The handler opens or refuses it. */
    LinkHandler attach(Sender link) {
        return ConsumerLink.open(client, grid, destinations, transactions, link);
    }
}
