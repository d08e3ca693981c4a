package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static java.util.stream.Collectors.joining;

import io.ngrid.api.NGridClient;
import io.ngrid.client.ClientConfig;
import io.ngrid.client.Login;
import io.ngrid.client.NGridClients;
import io.ngrid.demo.KarafCluster;
import io.ngrid.demo.KarafInstance;
import io.ngrid.management.ConnectionInfo;
import io.ngrid.management.GatewayMXBean;
import io.ngrid.management.NodeMXBean;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.tls.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import javax.management.JMX;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Three Karafs of the distribution with TLS and the AMQP server, as an operator sets them up for the clients of the example service. */
final class RelayKarafs implements AutoCloseable {
    static final String USER = "shop";

    private static final Duration BOOT = Duration.ofMinutes(5);

    /** What docs/jms/permissions.md and docs/java/client.md require for the example's queues, map, lock and outbox. */
    private static final Map<String, String> PERMISSIONS = Map.of(
            "role.sales.send", "orders, notifications",
            "role.sales.consume", "orders, notifications, reports",
            "role.sales.create", "orders, notifications, prices",
            "role.sales.write", "prices, ngrid.outbox",
            "role.sales.lock", "sales-report");

    private final KarafCluster cluster;
    private final Path certificates;
    private final int[] ports = Ports.free(3);
    private final String password = UUID.randomUUID().toString();
    private final Map<KarafInstance, JMXConnector> connectors = new ConcurrentHashMap<>();

    RelayKarafs(KarafNodes karafs) throws IOException {
        cluster = karafs.assembly("reports");
        certificates = karafs.directory().resolve("certificates");
        new CertificateAuthority()
                .generate(
                        certificates,
                        all().stream().map(node -> node.nodeId() + "@127.0.0.1").toList());
        for (int i = 0; i < ports.length; i++) {
            configure(all().get(i), ports[i]);
        }
    }

    private void configure(KarafInstance node, int port) throws IOException {
        Path files = certificates.resolve(node.nodeId());
        Map<String, String> identity =
                Map.of("tls.certificate", files + "/certificate.pem", "tls.key", files + "/key.pem");
        node.edit("io.ngrid.node.cfg", identity);
        node.edit(
                "io.ngrid.node.cfg",
                Map.of(
                        "tls.trusted",
                        files + "/trusted.pem",
                        // With these two, only a kill changes the leader.
                        "election.timeout",
                        Timeouts.ELECTION.toSeconds() + "s",
                        "handback",
                        "off"));
        Map<String, String> amqp = new HashMap<>(PERMISSIONS);
        amqp.putAll(identity);
        amqp.put("port", "" + port);
        node.edit("io.ngrid.amqp.cfg", amqp);
        node.edit(
                "io.ngrid.schedule-report.cfg",
                Map.of("name", "report", "cron", "* * * * *", "zone", "UTC", "queue", "reports"));
        node.setPassword(UUID.randomUUID().toString()); // the password karaf is a finding
        Files.writeString(
                node.base().resolve("etc/users.properties"),
                USER + " = " + password + ",sales\n",
                StandardOpenOption.APPEND);
        node.bootFeature("ngrid-amqp");
    }

    /** Copies the CA's certificate to a directory, and returns the arguments that make an instance of the example a client of these nodes. */
    List<String> clientProperties(Path directory) throws IOException {
        Path trusted = Files.copy(trusted(), directory.resolve("trusted.pem"));
        return List.of(
                "--ngrid.client.addresses=" + addresses(),
                "--ngrid.client.user=" + USER,
                "--ngrid.client.password=" + password,
                "--ngrid.client.tls.trusted=" + trusted);
    }

    /** A client in this JVM, with the login of the instances. */
    NGridClient client() {
        return NGridClients.connect(ClientConfig.builder()
                .addresses(addresses())
                .login(Login.of(USER, password))
                .tlsTrusted(trusted())
                .connectTimeout(Timeouts.HANG)
                .operationTimeout(Timeouts.HANG)
                .build());
    }

    private String addresses() {
        return IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(joining(","));
    }

    private Path trusted() {
        return certificates.resolve("node-1/trusted.pem");
    }

    List<KarafInstance> all() {
        return cluster.instances();
    }

    List<KarafInstance> running() {
        return all().stream().filter(KarafInstance::isAlive).toList();
    }

    /** Starts the nodes that do not run, and waits until all can serve clients with TLS. */
    void start() throws IOException {
        for (KarafInstance node : all()) {
            if (!node.isAlive()) {
                node.start();
            }
        }
        for (KarafInstance node : all()) {
            eventually()
                    .alias(node.nodeId() + " serves clients")
                    .atMost(BOOT)
                    .ignoreExceptions() // JMX, its login and the MBeans appear one after another
                    .until(() -> node(node).isReady()
                            && gateway(node).isTls()
                            && gateway(node).getProblem().isEmpty());
        }
    }

    void kill(KarafInstance node) throws IOException {
        disconnect(node);
        node.kill();
    }

    KarafInstance leader() {
        return eventually().alias("a leader").until(cluster::leader, Objects::nonNull);
    }

    /** The connections that the running nodes report through JMX. */
    List<ConnectionInfo> connections() {
        return running().stream()
                .flatMap(node -> gateway(node).readConnections("", 0).stream())
                .toList();
    }

    KarafInstance relayOf(ConnectionInfo connection) {
        return all().stream()
                .filter(node -> connection.id().endsWith("@" + node.nodeId()))
                .findFirst()
                .orElseThrow();
    }

    NodeMXBean node(KarafInstance node) {
        return bean(node, NodeMXBean.class, "type=Node");
    }

    GatewayMXBean gateway(KarafInstance node) {
        return bean(node, GatewayMXBean.class, "type=Gateway,name=amqp");
    }

    /** @param keys the keys of the MBean's name, except for the node */
    <T> T bean(KarafInstance node, Class<T> type, String keys) {
        try {
            return JMX.newMXBeanProxy(
                    connectors.computeIfAbsent(node, RelayKarafs::connect).getMBeanServerConnection(),
                    new ObjectName("io.ngrid:node=" + node.nodeId() + "," + keys),
                    type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (MalformedObjectNameException e) {
            throw new IllegalArgumentException(keys, e);
        }
    }

    @SuppressWarnings("BanJNDI") // the test has started this server
    private static JMXConnector connect(KarafInstance node) {
        try {
            return JMXConnectorFactory.connect(
                    new JMXServiceURL(node.jmxUrl()),
                    Map.of(JMXConnector.CREDENTIALS, new String[] {"karaf", node.password()}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void disconnect(KarafInstance node) throws IOException {
        JMXConnector connector = connectors.remove(node);
        if (connector != null) {
            connector.close();
        }
    }

    /** Closes only the JMX connections, because {@link KarafNodes} ends the processes. */
    @Override
    public void close() throws IOException {
        for (KarafInstance node : running()) {
            disconnect(node);
        }
    }
}
