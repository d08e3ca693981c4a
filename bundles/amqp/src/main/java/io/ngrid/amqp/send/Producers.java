package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.transaction.Transactions;
import java.util.HashMap;
import java.util.Map;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Session;

/** The links on which one client sends. Use it only on the connection's loop. */
public final class Producers {
    private record Route(Session session, String address) {}

    private final Client client;
    private final Grid grid;
    private final Destinations destinations;
    private final Transactions transactions;
    private final Map<Route, Lane> lanes = new HashMap<>();

    /** Creates the producers of a connection. */
    public Producers(Client client, Grid grid, Destinations destinations, Transactions transactions) {
        this.client = client;
        this.grid = grid;
        this.destinations = destinations;
        this.transactions = transactions;
    }

    /** Begins to open or refuse a link. */
    public LinkHandler attach(Receiver link) {
        return new ProducerLink(client, destinations, transactions, link, address -> lane(link.getSession(), address))
                .open();
    }

    private Lane lane(Session session, String address) {
        return lanes.computeIfAbsent(
                new Route(session, address), route -> new Lane(client, grid, () -> lanes.remove(route)));
    }
}
