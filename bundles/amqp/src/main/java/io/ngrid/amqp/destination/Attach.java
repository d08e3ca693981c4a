package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import org.apache.qpid.protonj2.engine.Link;

/** One link, with what has been acquired for it. Thread-safe. No method blocks. */
final class Attach {
    final Holdings holdings;

    private final Client client;
    private final Link<?> link;

    Attach(Grid grid, Client client, Link<?> link) {
        this.holdings = new Holdings(grid);
        this.client = client;
        this.link = link;
    }

    /** Ends the link, unless it has ended. */
    void refuse(Refusal reason) {
        whileAttached(() -> client.refuse(link, reason));
    }

    /** Ends the connection, unless the link has ended. */
    void abort(Refusal reason) {
        whileAttached(() -> client.abort(reason));
    }

    private void whileAttached(Runnable task) {
        client.loop().execute(() -> {
            if (!holdings.isReleased()) {
                task.run();
            }
        });
    }
}
