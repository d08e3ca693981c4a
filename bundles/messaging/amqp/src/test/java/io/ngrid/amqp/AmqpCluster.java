package io.ngrid.amqp;

import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.client.ConnectionOptions;
import org.apache.qpid.protonj2.client.exceptions.ClientException;

/**
 * A {@link TestCluster} whose nodes each have an AMQP server on a fixed free port. Closing the cluster
 * also closes the connections that it has created.
 */
public final class AmqpCluster implements AutoCloseable {
    /** A user with the role {@code admin}. */
    public static final String USER = "tester";

    public static final String PASSWORD = "secret";

    private final TestCluster nodes;
    private final List<AmqpConfig> serverConfigs = new ArrayList<>();
    private final List<AmqpServer> servers = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> clients = new CopyOnWriteArrayList<>();

    private AmqpCluster(TestCluster nodes) {
        this.nodes = nodes;
    }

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
        AmqpCluster cluster = new AmqpCluster(new TestCluster(directory, size, NGridNodes::start)
                .with(node)
                .start()
                .awaitReady());
        try {
            for (int number = 1; number <= size; number++) {
                AmqpConfig.Builder serverConfig = config().port(Ports.free(1)[0]);
                server.accept(serverConfig);
                cluster.serverConfigs.add(serverConfig.build());
                cluster.servers.add(AmqpServers.start(cluster.node(number), cluster.serverConfigs.get(number - 1)));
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
                .settings(Map.of(
                        "handshake.timeout",
                        Timeouts.HANG.toMillis() + "ms",
                        "idle.timeout",
                        Timeouts.HANG.toMillis() + "ms",
                        "outage.timeout",
                        Timeouts.HANG.toMillis() + "ms"))
                .authenticator((user, password) ->
                        password.equals(PASSWORD) ? Set.of(user.equals(USER) ? "admin" : user) : Set.of());
    }

    public NGridNode node(int number) {
        return nodes.node(number);
    }

    public AmqpServer server(int number) {
        return servers.get(number - 1);
    }

    public int port(int number) {
        return serverConfigs.get(number - 1).get(AmqpSettings.PORT);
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
        // A closed connection still has megabytes of buffers.
        clients.removeIf(client -> client instanceof JmsConnection other && other.isClosed());
        clients.add(connection);
        connection.start();
        return connection;
    }

    /** A started connection of NGrid's factory. */
    public jakarta.jms.Connection ngrid(String addresses) throws JMSException {
        jakarta.jms.Connection connection = new NGridConnectionFactory(addresses, USER, PASSWORD).createConnection();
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
        server(number).bind(nodes.start(number));
    }

    /** Starts a server on the port of the previous one, which it closes if necessary. */
    public void restartServer(int number) {
        server(number).close();
        servers.set(number - 1, AmqpServers.start(node(number), serverConfigs.get(number - 1)));
    }

    /** Starts a node and its server, and closes the previous ones if necessary. It does not wait for the cluster. */
    public void restartBoth(int number) {
        server(number).close();
        nodes.start(number);
        restartServer(number);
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
        nodes.close();
    }
}
