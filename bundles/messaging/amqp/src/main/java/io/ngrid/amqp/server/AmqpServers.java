package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.api.NGridNode;

/**
 * Starts AMQP servers.
 *
 * @since 1.5
 */
public final class AmqpServers {
    private AmqpServers() {}

    /**
     * Starts a server for a node. If its port cannot be opened, the server reports that as its
     * {@link AmqpServer#problem()} and keeps trying.
     *
     * @param node a node that NGrid has provided, which the server does not close
     */
    public static AmqpServer start(NGridNode node, AmqpConfig config) {
        Backend backend = new GridBackend();
        backend.bind(node);
        return RunningServer.start(config, backend);
    }

    /** Starts a server whose clients wait until it is given a node with {@link AmqpServer#bind}. */
    public static AmqpServer start(AmqpConfig config) {
        return RunningServer.start(config, new GridBackend());
    }
}
