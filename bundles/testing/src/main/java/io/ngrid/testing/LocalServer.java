package io.ngrid.testing;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import java.util.Set;

/** The AMQP server of a test node. Only this class needs the optional dependency {@code ngrid-amqp}. */
final class LocalServer {
    private static final String ROLE = "all";

    private final AmqpServer server;

    LocalServer(NGridNode node) {
        AmqpConfig.Builder config = AmqpConfig.builder().port(0).authenticator((user, password) -> Set.of(ROLE));
        for (Permission permission : Permission.values()) {
            config.role(ROLE, permission, "*");
        }
        server = AmqpServers.start(node, config.build());
    }

    String address() {
        if (server.port() <= 0) {
            throw new IllegalStateException("the test node's AMQP server has no port: " + server.problem());
        }
        return "amqp://127.0.0.1:" + server.port();
    }

    void close() {
        server.close();
    }
}
