package io.ngrid.amqp.contracts;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Durability;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The node and the factories of all cases. A pool therefore lends connections and sessions that earlier cases have used. */
final class SharedNode implements AutoCloseable {
    final AmqpCluster cluster;
    private final Map<Factory, ConnectionFactory> factories = new EnumMap<>(Factory.class);
    private int names;
    private boolean hasRestarted;

    SharedNode(Path directory) {
        cluster = AmqpCluster.start(
                directory,
                1,
                server -> server.settings(Map.of("redelivery.delay", "5ms", "redelivery.delay.max", "20ms")),
                node -> node.durability(Durability.OS));
    }

    String newName() {
        return "case" + ++names;
    }

    /** Makes all connections fail over. The next case gets new pools, so that it does not start within that failover. */
    void restartServer() {
        hasRestarted = true;
        cluster.restartServer(1);
    }

    ConnectionFactory factory(Factory kind) throws Exception {
        if (hasRestarted) {
            hasRestarted = false;
            discardFactories();
        }
        return factories.computeIfAbsent(kind, absent -> kind.create(cluster));
    }

    /** Closes the pools, so that the remains of a failed case do not fail others. */
    void discardFactories() throws Exception {
        for (Factory kind : Factory.values()) {
            if (factories.remove(kind) instanceof AutoCloseable bundle) {
                bundle.close();
            }
        }
    }

    @Override
    public void close() throws Exception {
        try (cluster) {
            discardFactories();
        }
    }
}
