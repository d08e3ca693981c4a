package io.ngrid.amqp;

import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.client.ConnectionOptions;
import org.apache.qpid.protonj2.client.exceptions.ClientException;

/**
 * Real nodes in this JVM, each with an AMQP server on a fixed free port. Nodes are numbered from 1. Closing the cluster
 * also closes the connections that it has created.
 */
public final class AmqpCluster implements AutoCloseable {
    /** A user with the role {@code admin}. */
    public static final String USER = "tester";

    public static final String PASSWORD = "secret";

    private static final int TOPICS_LEVEL = 10;

    private final List<NGridConfig> nodeConfigs = new ArrayList<>();
    private final List<AmqpConfig> serverConfigs = new ArrayList<>();
    private final List<NGridNode> nodes = new CopyOnWriteArrayList<>();
    private final List<AmqpServer> servers = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> clients = new CopyOnWriteArrayList<>();

    private AmqpCluster() {}

    public static AmqpCluster start(Path directory, int size) {
        return start(directory, size, server -> {});
    }

    public static AmqpCluster start(Path directory, int size, Consumer<AmqpConfig.Builder> server) {
        return start(directory, size, server, node -> {});
    }

    /**
     * Starts the nodes, and waits until they accept writes. Any user logs in with {@link #PASSWORD}: {@link #USER} has
     * the role {@code admin}, and each other one the role that is named like it. Nodes have the settings of
     * {@link Timeouts#config()}, so a test that stops the leader abruptly should shorten the election timeout.
     */
    public static AmqpCluster start(
            Path directory, int size, Consumer<AmqpConfig.Builder> server, Consumer<NGridConfig.Builder> node) {
        AmqpCluster cluster = new AmqpCluster();
        int[] ports = Ports.free(2 * size);
        String[] peers = Arrays.stream(ports, 0, size == 1 ? 0 : size)
                .mapToObj(port -> "127.0.0.1:" + port)
                .toArray(String[]::new);
        for (int i = 0; i < size; i++) {
            NGridConfig.Builder nodeConfig = Timeouts.config()
                    .nodeId("node-" + (i + 1))
                    .port(ports[i])
                    .peers(peers)
                    .dataDirectory(directory.resolve("node-" + (i + 1)));
            node.accept(nodeConfig);
            cluster.nodeConfigs.add(nodeConfig.build());
            AmqpConfig.Builder serverConfig = config().port(ports[size + i]);
            server.accept(serverConfig);
            cluster.serverConfigs.add(serverConfig.build());
        }
        try {
            cluster.nodeConfigs.forEach(config -> cluster.nodes.add(NGridNodes.start(config)));
            for (int i = 0; i < size; i++) {
                awaitReady(cluster.nodes.get(i));
                cluster.servers.add(AmqpServers.start(cluster.nodes.get(i), cluster.serverConfigs.get(i)));
            }
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /** Server settings with the test users, and with timeouts that a busy machine does not reach. */
    public static AmqpConfig.Builder config() {
        return AmqpConfig.builder()
                .port(0)
                .handshakeTimeout(Timeouts.HANG)
                .idleTimeout(Timeouts.HANG)
                .outageTimeout(Timeouts.HANG)
                .authenticator((user, password) ->
                        password.equals(PASSWORD) ? Set.of(user.equals(USER) ? "admin" : user) : Set.of());
    }

    private static void awaitReady(NGridNode node) {
        await().atMost(Timeouts.HANG).until(() -> node.canServe() && node.featureLevel() >= TOPICS_LEVEL);
    }

    public NGridNode node(int number) {
        return nodes.get(number - 1);
    }

    public AmqpServer server(int number) {
        return servers.get(number - 1);
    }

    public int port(int number) {
        return serverConfigs.get(number - 1).port();
    }

    public String uri(int number) {
        return "amqp://127.0.0.1:" + port(number);
    }

    /** A Qpid JMS address that tries the nodes in the given order. Append options with {@code &}. */
    public String failoverUri(int... numbers) {
        List<String> uris = Arrays.stream(numbers).mapToObj(this::uri).toList();
        return "failover:(" + String.join(",", uris) + ")?failover.maxReconnectDelay=200";
    }

    /** A started JMS connection. Set a client ID with the option {@code jms.clientID}. */
    public jakarta.jms.Connection jms(int number, String... options) throws JMSException {
        return jms(uri(number) + (options.length == 0 ? "" : "?" + String.join("&", options)), USER);
    }

    /** A started JMS connection to any Qpid JMS address. */
    public jakarta.jms.Connection jms(String uri, String user) throws JMSException {
        jakarta.jms.Connection connection = new JmsConnectionFactory(user, PASSWORD, uri).createConnection();
        clients.add(connection);
        connection.start();
        return connection;
    }

    /** A connection of the protonj2 client, which opens in the background. */
    public org.apache.qpid.protonj2.client.Connection proton(int number) throws ClientException {
        return proton(number, new ConnectionOptions().user(USER).password(PASSWORD));
    }

    public org.apache.qpid.protonj2.client.Connection proton(int number, ConnectionOptions options)
            throws ClientException {
        var client = org.apache.qpid.protonj2.client.Client.create();
        clients.add(client);
        return client.connect("127.0.0.1", port(number), options);
    }

    /** Stops only the node, as a restart of its bundle does. The server's connections stay open. */
    public void stopNode(int number) {
        server(number).unbind(node(number));
        node(number).close();
    }

    /** Starts a stopped node, and binds it to its server. It does not wait for the cluster. */
    public void startNode(int number) {
        nodes.set(number - 1, NGridNodes.start(nodeConfigs.get(number - 1)));
        server(number).bind(node(number));
    }

    /** Starts a server on the port of the previous one, which it closes if necessary. */
    public void restartServer(int number) {
        server(number).close();
        servers.set(number - 1, AmqpServers.start(node(number), serverConfigs.get(number - 1)));
    }

    /** Closes the connections that the cluster has created so far, for example after each test. */
    public void closeClients() {
        for (AutoCloseable client : clients) {
            try {
                client.close();
            } catch (Exception e) {
                // The test has broken this connection on purpose.
            }
        }
        clients.clear();
    }

    @Override
    public void close() {
        closeClients();
        servers.forEach(AmqpServer::close);
        nodes.forEach(NGridNode::close);
    }
}
