package io.ngrid.benchmarks.processes.node;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQConnectionMetaData;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.broker.BrokerService;

/** A plain Java process: a node of NGrid, Artemis or ActiveMQ. */
public final class NodeMain {
    /** The user and password of JMS clients. */
    public static final String GUEST = "guest";

    /** The system property that turns on TLS for the AMQP server. It names the directory of a generated certificate. */
    public static final String TLS = "bench.tls";

    private NodeMain() {}

    /**
     * Executes commands until the input closes.
     *
     * @param arguments {@code ngrid ID DIRECTORY HOST PORT PEERS},
     *     {@code artemis primary|backup DIRECTORY PORT OTHER_PORT}, or {@code activemq DIRECTORY PORT}
     * @throws Exception if a command fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        loop.run(
                switch (arguments[0]) {
                    case "ngrid" -> commands(startNode(arguments));
                    case "artemis" -> artemis(arguments);
                    case "activemq" -> activeMq(arguments);
                    default -> throw new IllegalArgumentException("unknown system " + arguments[0]);
                });
        System.exit(0); // the data is discarded, so nothing needs closing
    }

    /** Starts an NGrid node from the arguments of {@link #main}. */
    public static NGridNode startNode(String[] arguments) {
        return NGridNodes.start(NGridConfig.builder()
                .nodeId(arguments[1])
                .dataDirectory(Path.of(arguments[2]))
                .host(arguments[3])
                .port(Integer.parseInt(arguments[4]))
                .peers(arguments[5].split(","))
                .build());
    }

    /** Opens a queue of bytes. */
    public static Endpoint endpoint(Grid grid, String name) {
        return new NGridEndpoint(grid.queue(name, Codecs.bytes()));
    }

    /** Executes {@link Command}s on an NGrid node. */
    public static CommandLoop.Handler commands(NGridNode node) {
        NodeMonitor monitor = new NodeMonitor((NodeAdmin) node);
        Stamps stamps = new Stamps(node);
        List<AmqpServer> servers = new ArrayList<>();
        return new Commands(name -> endpoint(node, name), command -> switch (command) {
            case SERVE_AMQP -> {
                servers.add(startAmqp(node));
                yield String.valueOf(servers.getLast().port());
            }
            case CONNECTIONS -> String.valueOf(servers.getLast().connections().size());
            case START_WORKER, START_LISTENER, STOP_RECEIVER, OFFER_STAMPED, PUT_STAMPED, AWAIT_STAMPED ->
                stamps.execute(command);
            default -> monitor.apply(command);
        });
    }

    /** Starts an AMQP server on loopback, and returns its port. */
    public static int serveAmqp(NGridNode node) {
        return startAmqp(node).port();
    }

    private static AmqpServer startAmqp(NGridNode node) {
        AmqpConfig.Builder config = AmqpConfig.builder().port(0).authenticator(Authenticator.of(GUEST, GUEST, "admin"));
        String tls = System.getProperty(TLS);
        if (tls != null) {
            config.settings(Map.of("tls.certificate", tls + "/certificate.pem", "tls.key", tls + "/key.pem"));
        }
        return AmqpServers.start(node, config.build());
    }

    private static Commands artemis(String[] arguments) throws Exception {
        ActiveMQServer server = ArtemisServer.start(
                arguments[1].equals("primary"),
                Path.of(arguments[2]),
                Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]));
        String version = "Artemis " + server.getVersion().getFullVersion() + " with the "
                + server.getConfiguration().getJournalType() + " journal";
        return broker(command -> command == Command.REPLICATED ? String.valueOf(server.isReplicaSync()) : version);
    }

    private static Commands activeMq(String[] arguments) throws Exception {
        BrokerService server = new BrokerService();
        server.setUseJmx(false);
        server.setUseShutdownHook(false);
        server.setDataDirectory(arguments[1]);
        server.addConnector("tcp://127.0.0.1:" + arguments[2]);
        server.start();
        return broker(command -> "ActiveMQ " + ActiveMQConnectionMetaData.PROVIDER_VERSION + " with KahaDB");
    }

    private static Commands broker(Commands.Status status) {
        return new Commands(
                name -> {
                    throw new UnsupportedOperationException("the application runs in the client");
                },
                status);
    }
}
