package io.ngrid.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.LocalLogin;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.remote.RemoteGrid;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.tls.CertificateAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients against a node with its AMQP server. Each user has the role that is named like it. */
class NGridClientsTest {
    private static final String PASSWORD = "hunter2";

    @TempDir
    static Path directory;

    private static TestCluster cluster;

    private final Set<String> removedUsers = ConcurrentHashMap.newKeySet();

    @BeforeAll
    static void startNode() {
        new CertificateAuthority().generate(directory.resolve("tls"), List.of("grid@127.0.0.1"));
        cluster = new TestCluster(directory.resolve("data"), 1, NGridNodes::start)
                .start()
                .awaitReady();
    }

    @AfterAll
    static void stopNode() {
        cluster.close();
    }

    private static NGridNode node() {
        return cluster.node(1);
    }

    private static Path file(String name) {
        return directory.resolve("tls/grid/" + name + ".pem");
    }

    private AmqpConfig.Builder plainServer() {
        return AmqpConfig.builder()
                .port(0)
                .settings(Map.of("login.check.interval", "50ms", "handshake.timeout", Timeouts.HANG.toMillis() + "ms"))
                .authenticator((user, password) ->
                        password.equals(PASSWORD) && !removedUsers.contains(user) ? Set.of(user) : Set.of());
    }

    private AmqpServer serve(Map<String, String> settings) {
        return AmqpServers.start(
                node(),
                plainServer()
                        .settings(Map.of("tls.certificate", file("certificate").toString()))
                        .settings(Map.of("tls.key", file("key").toString()))
                        .settings(settings)
                        .build());
    }

    private static ClientConfig.Builder at(String host, AmqpServer server) {
        return ClientConfig.builder()
                .addresses(host + ":" + server.port())
                .login(Login.of("admin", PASSWORD))
                .operationTimeout(Timeouts.HANG)
                .connectTimeout(Timeouts.HANG);
    }

    private static ClientConfig.Builder trusting(AmqpServer server) {
        return at("127.0.0.1", server).tlsTrusted(file("trusted"));
    }

    private static NGridClient connect(AmqpServer server, String user) {
        return NGridClients.connect(
                trusting(server).login(Login.of(user, PASSWORD)).build());
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Timeouts.HANG).until(condition);
    }

    private static void assertRefused(ClientConfig.Builder config, String... reason) {
        assertThatThrownBy(() -> NGridClients.connect(config.build()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(reason)
                .hasMessageNotContaining(PASSWORD);
    }

    private static void assertDenied(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(PermissionDeniedException.class).hasMessageContaining(reason);
    }

    @Test
    void aClientUsesQueuesMapsAndLocksUntilItsUserIsRemoved() throws Exception {
        Map<String, String> role = Map.of(
                "role.billing.send", "orders",
                "role.billing.consume", "orders",
                "role.billing.create", "orders, done",
                "role.billing.write", "done",
                "role.billing.lock", "import");
        try (AmqpServer server = serve(role);
                NGridClient grid = connect(server, "billing")) {
            DistributedQueue<String> orders = grid.queue("orders", Codecs.string());
            SharedMap<String, String> done = grid.map("done", Codecs.string(), Codecs.string());
            try (var _ = orders.consume(
                            ConsumerSettings.DEFAULT,
                            order -> Delivery.current().orElseThrow().addToAck(done.putting(order, "billed")));
                    HeldLock lock = grid.lock("import").acquire()) {
                grid.atomically(lock.holding(), orders.offering("4711"));
                eventually(() -> "billed".equals(done.get("4711")));

                ClientConnection listed = server.connections().getFirst();
                assertThat(listed.clientId()).isEqualTo(grid.name());
                assertThat(listed.product()).matches("ngrid-client \\d+\\.\\d+");
                eventually(() -> listed.links().stream()
                        .map(link -> link.role() + " " + link.queue())
                        .toList()
                        .equals(List.of("PRODUCER orders", "CONSUMER orders")));
                listed.close("An operator has closed it");
                eventually(() -> server.connections().stream().anyMatch(next -> next.id() != listed.id()));
                grid.atomically(lock.holding(), orders.offering("4712"));
                eventually(() -> "billed".equals(done.get("4712")));
            }

            assertDenied(orders::clear, "role.ROLE.manage");
            assertDenied(() -> grid.lock("export").acquire(), "role.ROLE.lock");
            assertDenied(
                    () -> grid.map("salaries", Codecs.string(), Codecs.string()).get("ann"), "role.ROLE.read");

            removedUsers.add("billing");
            eventually(() -> grid.reason().contains("refused the login"));
            assertThat(server.connections()).isEmpty();
        }
    }

    @Test
    void aClientOfAReplacedClusterAsksForARestartUntilItsOwnReturns() {
        try (TestCluster other = new TestCluster(directory.resolve("other"), 1, NGridNodes::start)
                .start()
                .awaitReady()) {
            AmqpServer first = AmqpServers.start(node(), plainServer().build());
            AmqpConfig samePort = plainServer().port(first.port()).build();
            try (RemoteGrid grid = (RemoteGrid)
                    NGridClients.connect(at("amqp://127.0.0.1", first).build())) {
                first.close();
                assertThat(grid.needsRestart()).isFalse();

                try (AmqpServer _ = AmqpServers.start(other.node(1), samePort)) {
                    eventually(grid::needsRestart);
                    assertThat(grid.reason()).contains("restart the client");
                }
                try (AmqpServer _ = AmqpServers.start(node(), samePort)) {
                    eventually(() -> grid.canServe() && !grid.needsRestart());
                }
            }
        }
    }

    @Test
    @Tag("hosts")
    void onlyTheWaitBeyondTheLimitFails() {
        try (AmqpServer server = serve(Map.of());
                NGridClient grid = connect(server, "admin")) {
            long connection = server.connections().getFirst().id();
            List<CompletableFuture<List<Delivery<String>>>> waits = IntStream.rangeClosed(
                            0, ClientLimits.MAX_WAIT_LISTS)
                    .mapToObj(queue -> grid.queue("idle-" + queue, Codecs.string())
                            .receiveAsync(1, Duration.ofHours(1), Duration.ofHours(1)))
                    .toList();

            eventually(() -> waits.stream().anyMatch(CompletableFuture::isDone));

            assertThat(waits)
                    .filteredOn(CompletableFuture::isDone)
                    .singleElement()
                    .satisfies(wait -> assertThat(wait.exceptionNow())
                            .isInstanceOf(OverloadedException.class)
                            .hasMessageContaining("wait on 1000 queues"));
            assertThat(server.connections()).map(ClientConnection::id).containsExactly(connection);
        }
    }

    @Test
    @Tag("hosts")
    void aSmallHeapLimitsReceivesAndCallsButKeepsTheConnection() throws Exception {
        DistributedQueue<byte[]> large = node().queue("large", Codecs.bytes());
        IntStream.range(0, 40).forEach(_ -> large.add(new byte[1_000_000]));
        try (AmqpServer server = AmqpServers.start(node(), plainServer().build())) {
            Process client = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx32m",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SmallClient.class.getName(),
                            "amqp://127.0.0.1:" + server.port())
                    .redirectErrorStream(true)
                    .start();
            try {
                assertThat(client.inputReader().readAllAsString()).contains("received 40", "raise -Xmx");
            } finally {
                client.destroyForcibly();
            }
        }
    }

    static final class SmallClient {
        static void main(String[] address) throws InterruptedException {
            try (NGridClient grid = NGridClients.connect(address[0], Login.of("admin", PASSWORD))) {
                DistributedQueue<byte[]> large = grid.queue("large", Codecs.bytes());
                int count = 0;
                while (!large.isEmpty()) {
                    List<Delivery<byte[]>> batch = large.receive(40, Duration.ZERO, Duration.ofHours(1));
                    batch.forEach(Delivery::ack);
                    count += batch.size();
                }
                IO.println("received " + count);
                try {
                    large.add(new byte[5_000_000]);
                } catch (IllegalArgumentException e) {
                    IO.println(e.getMessage());
                }
            }
        }

        private SmallClient() {}
    }

    @Test
    void largeValuesPassThroughTls() {
        byte[] value = new byte[700_000];
        new Random(1).nextBytes(value);
        try (AmqpServer server = serve(Map.of());
                NGridClient grid = connect(server, "admin")) {
            SharedMap<String, byte[]> files = grid.map("files", Codecs.string(), Codecs.bytes());

            files.put("large", value);

            assertThat(files.get("large")).isEqualTo(value);
        }
    }

    @Test
    void aSubscriptionAndADeadLetterQueueAlsoNeedThePermissionForTheirSource() {
        node().queue(
                        QueueSettings.of("pay", "string").with(DeliverySettings.UNSET.withDeadLetters("news.failed")),
                        Codecs.string())
                .offer("secret");
        try (AmqpServer server = serve(Map.of("role.audit.consume", "news.*"));
                NGridClient grid = connect(server, "audit")) {
            // The relay has granted this name before it became a subscription.
            assertThat(grid.queueSettings("news.audit")).isEmpty();
            node().topic("news", Codecs.string()).subscribe("audit", HeaderFilter.ALL);

            assertDenied(() -> grid.queue("news.audit", Codecs.string()).poll(), "consume for news:");
            assertDenied(() -> grid.queue("news.failed", Codecs.string()).poll(), "consume for pay:");
        }
    }

    @Test
    void auditTrailNamesTheUserWhoCreatesAnObjectButNotThoseWhoOpenIt() {
        try (AmqpServer server = serve(Map.of())) {
            for (int client = 0; client < 2; client++) {
                try (NGridClient grid = connect(server, "admin")) {
                    grid.queue("audited-queue", Codecs.string()).offer("a");
                    grid.topic("audited-topic", Codecs.string()).publish("a");
                    grid.map("audited-map", Codecs.string(), Codecs.string()).put("a", "b");
                }
            }
        }

        assertThat(((NodeAdmin) node()).events())
                .filteredOn(event -> event.target().startsWith("audited-"))
                .extracting(event -> event.user() + " " + event.action() + " " + event.target())
                .containsExactlyInAnyOrder(
                        "admin queue-create audited-queue",
                        "admin topic-create audited-topic",
                        "admin map-create audited-map");
    }

    @Test
    void withoutAutoCreateAClientUsesOnlyExistingQueues() {
        node().queue("known", Codecs.string()).offer("a");
        try (AmqpServer server = serve(Map.of("auto.create", "false"));
                NGridClient grid = connect(server, "admin")) {
            assertThat(grid.queue("known", Codecs.string()).poll()).isEqualTo("a");
            assertDenied(() -> grid.queue("unknown", Codecs.string()).offer("a"), "auto.create is off");
        }
    }

    @Test
    void aClientConnectsAgainWhenTheNodeIsReplaced() {
        try (AmqpServer server = serve(Map.of());
                NGridClient grid = connect(server, "admin")) {
            DistributedQueue<String> kept = grid.queue("kept", Codecs.string());
            kept.offer("a");

            server.unbind(node());
            node().close();
            server.bind(cluster.start(1));

            assertThat(kept.poll()).isEqualTo("a");
        }
    }

    @Test
    void aLocalLoginWorksInPlainText() {
        try (AmqpServer server = serve(Map.of());
                LocalLogin local = server.issueLogin("job", Set.of("admin"));
                NGridClient grid = NGridClients.connect(local.uri(), Login.of(local.user(), local.password()))) {
            assertThat(grid.canServe()).isTrue();
        }
    }

    @Test
    void explainsAWrongPasswordAndCertificatesThatDoNotFit() {
        try (AmqpServer server = serve(Map.of());
                Attempt otherName = new Attempt(at("other.test", server).tlsTrusted(file("trusted")))) {
            otherName.assertRefused("other.test", "use a host that the certificate contains");
            assertRefused(trusting(server).login(Login.of("admin", PASSWORD + "x")), "password");
            assertRefused(at("127.0.0.1", server), "not trusted", "tls.trusted");
            assertRefused(trusting(server).tlsTrusted(file("missing")), "tls.trusted", "no such file");
        }
    }

    @Test
    void explainsTlsAgainstAPlainPortAndTheReverse() {
        try (AmqpServer encrypted = serve(Map.of());
                AmqpServer plain = AmqpServers.start(node(), plainServer().build())) {
            assertRefused(trusting(plain), "does not use TLS", "amqp://127.0.0.1:" + plain.port());
            assertRefused(at("amqp://127.0.0.1", encrypted), "it requires TLS");
        }
    }

    @Test
    void presentsACertificateToAServerThatDemandsOne() {
        try (AmqpServer server = serve(Map.of("tls.trusted", file("trusted").toString()))) {
            assertRefused(trusting(server), "tls.certificate");

            try (NGridClient grid = NGridClients.connect(trusting(server)
                    .tlsCertificate(file("certificate"))
                    .tlsKey(file("key"))
                    .build())) {
                assertThat(grid.canServe()).isTrue();
            }
        }
    }
}
