package io.ngrid.testing;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import io.ngrid.runtime.BundleAware;
import java.util.Set;

/** The AMQP server of a test node. Only this class needs the optional dependency {@code ngrid-amqp}. */
final class LocalServer {
    private static final String ROLE = "all";

    private final AmqpServer server;
    private NGridNode bound;

    LocalServer(NGridNode node) {
        AmqpConfig.Builder config = AmqpConfig.builder().port(0).authenticator((user, password) -> Set.of(ROLE));
        for (Permission permission : Permission.values()) {
            config.role(ROLE, permission, "*");
        }
        bound = asBundle(node);
        server = AmqpServers.start(bound, config.build());
    }

    /** A node that closes deletes the temporary queues of plain Java, and keeps those of a bundle for its successor. */
    private static NGridNode asBundle(NGridNode node) {
        return ((BundleAware) node).forBundle("ngrid-testing");
    }

    String address() {
        if (server.port() <= 0) {
            throw new IllegalStateException("the test node's AMQP server has no port: " + server.problem());
        }
        // A closed test node never returns, and a client that kept reconnecting would keep its JVM alive.
        return "amqp://127.0.0.1:" + server.port() + "?failover.maxReconnectAttempts=10";
    }

    void unbind() {
        server.unbind(bound);
    }

    void bind(NGridNode node) {
        bound = asBundle(node);
        server.bind(bound);
    }

    void close() {
        server.close();
    }
}
