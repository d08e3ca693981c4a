package io.ngrid.amqp.server;

import io.ngrid.amqp.destination.Destinations;
import io.ngrid.amqp.destination.Directory;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.transaction.TransactionIds;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.jspecify.annotations.Nullable;

/** Serves links from the queues and topics of a node. */
final class GridBackend implements Backend {
    private final Grid grid = new Grid();
    private final Directory directory = new Directory(grid);
    private final TransactionIds transactionIds = new TransactionIds();

    @Override
    public void bind(NGridNode node) {
        grid.bind(node);
    }

    @Override
    public void unbind(NGridNode node) {
        grid.unbind(node);
    }

    @Override
    public @Nullable GatewayNode node() {
        return grid.node();
    }

    @Override
    public boolean canServe() {
        return grid.serving() != null;
    }

    @Override
    public Service open(Client client) {
        Destinations destinations = directory.open(client);
        LinkFactory links = new LinkFactory(client, grid, destinations, transactionIds);
        return new Service() {
            @Override
            public CompletionStage<?> claim(String containerId) {
                return destinations.claim(containerId);
            }

            @Override
            public LinkHandler attach(Sender link) {
                return links.attach(link);
            }

            @Override
            public LinkHandler attach(Receiver link) {
                return links.attach(link);
            }
        };
    }

    @Override
    public void close() {
        try {
            directory.close();
        } finally {
            grid.close();
        }
    }
}
