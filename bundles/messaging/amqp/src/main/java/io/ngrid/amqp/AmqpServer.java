package io.ngrid.amqp;

import io.ngrid.api.ClientGateway;
import io.ngrid.api.NGridNode;
import java.util.Set;

/**
 * A running AMQP 1.0 server, whose ports also serve the library {@code ngrid-client}. All methods can be called on any thread.
 *
 * @since 1.5
 */
public interface AmqpServer extends ClientGateway, AutoCloseable {
    /**
     * Returns the port on which the server listens.
     *
     * @return the port, or -1 if the port is off or cannot be opened; see {@link #problem()}
     */
    int port();

    /** Serves a node from now on, in place of the previous one. Connections stay open. */
    void bind(NGridNode node);

    /**
     * Stops using a node, if it is the current one. Connections wait for the next node, at most for
     * {@code outage.timeout} unless they use a {@link LocalLogin}.
     */
    void unbind(NGridNode node);

    /**
     * Applies the roles and {@code auto.create} of a configuration, and ignores its other settings.
     * The server then closes the producers and consumers that have lost their permission, and the connections of users who
     * have none left.
     *
     * @since 1.6
     */
    void updateAccess(AmqpConfig config);

    /**
     * Issues a credential for clients inside this process. The first call opens the loopback port for them.
     *
     * @param user the name under which the connections appear
     * @param roles the roles of the connections
     * @throws io.ngrid.api.NGridException if the server is closed, or no loopback port can be opened
     */
    LocalLogin issueLogin(String user, Set<String> roles);

    /**
     * Closes the connections with {@code amqp:connection:forced}, so that clients fail over, and waits until the
     * server's threads have ended. Close the server before its node, so that unsettled messages return immediately.
     */
    @Override
    void close();
}
