package io.ngrid.benchmarks.sustained.node;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.benchmarks.cluster.BareNode;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Path;

/** A plain Java process: an NGrid node, a node of the bare log, or a RabbitMQ client. */
public final class NodeMain {
    private NodeMain() {}

    /**
     * Executes commands until the input closes.
     *
     * @param arguments {@code ngrid ID DIRECTORY HOST PORT PEERS}, {@code bare NUMBER DIRECTORY PORT} or
     *     {@code rabbitmq PORT QUEUE}
     * @throws Exception if a command fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        loop.run(
                switch (arguments[0]) {
                    case "ngrid" -> ngrid(arguments);
                    case "bare" -> {
                        BareNode node = new BareNode(
                                Integer.parseInt(arguments[1]), Path.of(arguments[2]), Integer.parseInt(arguments[3]));
                        yield new Commands(name -> node::offer, command -> "");
                    }
                    case "rabbitmq" -> {
                        RabbitEndpoint queue = new RabbitEndpoint(Integer.parseInt(arguments[1]), arguments[2]);
                        yield new Commands(name -> queue, command -> queue.version());
                    }
                    default -> throw new IllegalArgumentException("unknown system " + arguments[0]);
                });
        System.exit(0); // the data is discarded, so nothing needs closing
    }

    private static Commands ngrid(String[] arguments) {
        NGridNode node = NGridNodes.start(NGridConfig.builder()
                .nodeId(arguments[1])
                .dataDirectory(Path.of(arguments[2]))
                .host(arguments[3])
                .port(Integer.parseInt(arguments[4]))
                .peers(arguments[5].split(","))
                .build());
        return new Commands(
                name -> {
                    DistributedQueue<byte[]> queue = node.queue(name, Codecs.bytes());
                    return new NGridEndpoint(
                            queue, (settings, listener) -> QueueConsumer.start(queue, settings, listener));
                },
                new NodeMonitor((NodeView) node));
    }
}
