package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;

/** What the connections of one server share to find their destinations. Thread-safe. */
public final class Directory implements AutoCloseable {
    final Grid grid;
    final Selectors selectors = new Selectors();
    final Claims claims;

    private final Sweeper sweeper;

    /** Starts the server's heartbeat and its sweeper, which write nothing until clients need them. */
    public Directory(Grid grid) {
        this.grid = grid;
        claims = new Claims(grid);
        sweeper = new Sweeper(grid, selectors, claims);
        claims.start();
        sweeper.start();
    }

    /** Returns the destinations of a new connection, which releases them when it ends. Call it on the connection's loop. */
    public Destinations open(Client client) {
        Destinations destinations = new Destinations(this, client);
        client.onClose(destinations::close);
        client.onRightsChange(destinations::recheck);
        return destinations;
    }

    /** Stops the threads, and blocks briefly. Call it after the connections have ended, and before the grid is closed. */
    @Override
    public void close() {
        sweeper.close();
        claims.close();
    }
}
