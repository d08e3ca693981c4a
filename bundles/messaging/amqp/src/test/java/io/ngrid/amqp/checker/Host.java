package io.ngrid.amqp.checker;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.ObservedNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** A node with its AMQP server and its disk. One thread at a time may start, stop or pause them. */
final class Host {
    /** The server's default. It decides how often a client looks at its own idle timeout. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    record Timing(Duration lease, Duration operationTimeout) {
        static final Timing NORMAL = new Timing(Duration.ofSeconds(10), Timeouts.HANG);
        static final Timing SHORT_LEASE = new Timing(Duration.ofSeconds(1), Timeouts.HANG);
        static final Timing HALVED = new Timing(Duration.ofSeconds(5), Duration.ofSeconds(5));
    }

    final int port = Ports.free(1)[0];
    final SlowDisk disk = new SlowDisk();

    private final NGridConfig.Builder config;
    private final List<Executor> lanes = new CopyOnWriteArrayList<>();
    private Timing timing = Timing.NORMAL;
    private volatile NGridNode node;
    private AmqpServer server;

    Host(NGridConfig.Builder config) {
        this.config = config.durability(Durability.OS).electionTimeout(Duration.ofSeconds(3));
        node = startNode();
        server = startServer();
    }

    private NGridNode startNode() {
        lanes.clear();
        return ObservedNodes.start(
                config.operationTimeout(timing.operationTimeout()).build(), lanes::add, disk::wrap);
    }

    private AmqpServer startServer() {
        AmqpConfig settings = AmqpCluster.config()
                .port(port)
                .settings(Map.of(
                        "lease",
                        timing.lease().toMillis() + "ms",
                        "idle.timeout",
                        IDLE_TIMEOUT.toMillis() + "ms",
                        "redelivery.delay",
                        Cluster.REDELIVERY_DELAY.toMillis() + "ms",
                        "transaction.timeout",
                        Cluster.TRANSACTION_TIMEOUT.toMillis() + "ms"))
                .build();
        return AmqpServers.start(node, settings);
    }

    NGridNode node() {
        return node;
    }

    /** Restarts the parts whose settings change. */
    void use(Timing next) {
        Timing previous = timing;
        timing = next;
        if (!next.operationTimeout().equals(previous.operationTimeout())) {
            restart();
        } else if (!next.equals(previous)) {
            restartServer();
        }
    }

    /** Blocks the node's lanes and the server's loops, which also serve all sockets. As in a paused process, the clocks continue. */
    void pauseUntil(CompletableFuture<?> end) {
        List<?> loops = (List<?>) Reflection.field(Reflection.field(server, "loops"), "loops");
        loops.forEach(loop -> ((Executor) loop).execute(end::join));
        lanes.forEach(lane -> lane.execute(end::join));
    }

    void unbind() {
        server.unbind(node);
    }

    void restartServer() {
        server.close();
        server = startServer();
    }

    void restartNode() {
        unbind();
        node.close();
        node = startNode();
        server.bind(node);
    }

    void restart() {
        stop();
        node = startNode();
        server = startServer();
    }

    void stop() {
        server.close();
        node.close();
    }
}
