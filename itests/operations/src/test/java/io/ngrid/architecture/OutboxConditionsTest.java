package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.jmx.NodeMBeans;
import io.ngrid.metrics.Scrape;
import io.ngrid.outbox.Outbox;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.admin.Finding;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stalls real outboxes in each way, expects the finding, and follows its advice. */
@Tag("manual")
class OutboxConditionsTest {
    private static final String STALLED = "outbox-stalled";
    private static final QueueSettings ORDERS = QueueSettings.of("orders", "string");

    @TempDir
    Path directory;

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final DataSource database = dataSource(() -> DriverManager.getConnection(url));
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @BeforeEach
    void createTables() throws IOException, SQLException {
        opened.push(database.getConnection()); // the database ends with its last connection
        try (InputStream script = requireNonNull(Outbox.class.getResourceAsStream("h2.sql"))) {
            execute(new String(script.readAllBytes(), UTF_8));
        }
    }

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    /** The cases share one test, because each needs 30 seconds. */
    @Test
    @Observes(findings = "outbox-stalled")
    void relaysThatFailOrHangAreReportedByTheirOwnNodes() throws Exception {
        int[] ports = Ports.free(3);
        WatchedNode failing = start(1, ports);
        WatchedNode hanging = start(2, ports);
        WatchedNode healthy = start(3, ports);
        WatchedNode namesake = single();
        DistributedQueue<String> orders = healthy.node.queue("orders", Codecs.string());
        eventually().until(() -> failing.node.canServe() && hanging.node.canServe() && healthy.node.canServe());

        admit(healthy);
        admit(namesake);

        // These start first, so they would be reported first.
        Outbox working = outbox(healthy.node, database);
        Outbox ofSecondCluster = outbox(namesake.node, database);
        outbox(healthy.node, dataSource(() -> DriverManager.getConnection("jdbc:none:")))
                .close();
        DistributedQueue<String> otherOrders = namesake.node.queue("orders", Codecs.string());

        AtomicBoolean repaired = new AtomicBoolean();
        CountDownLatch released = new CountDownLatch(1);
        outbox(
                ((BundleAware) failing.node).forBundle("shop"),
                dataSource(() ->
                        DriverManager.getConnection(repaired.get() ? url : "jdbc:none://db/shop?password=tiger")));
        outbox(hanging.node, dataSource(() -> {
            released.await();
            return database.getConnection();
        }));
        opened.push(released::countDown);
        eventually().until(() -> {
            offer(working, orders, "order");
            offer(ofSecondCluster, otherOrders, "order");
            return healthy.findings(STALLED).containsAll(List.of("node-1", "node-2"));
        });

        assertThat(healthy.findings(STALLED)).containsExactlyInAnyOrder("node-1", "node-2");
        assertThat(namesake.findings(STALLED)).isEmpty();
        assertThat(awaitFinding(healthy, "On node-1: An outbox has been unable to send")
                        .summary())
                .endsWith("No suitable driver found for jdbc:none://db/shop?password=***");
        assertThat(awaitFinding(healthy, "On node-2: The relay of an outbox has waited")
                        .advice())
                .contains("thread dump");

        repaired.set(true);
        eventually().untilAsserted(() -> assertThat(healthy.findings(STALLED)).containsExactly("node-2"));
        assertThat(Scrape.of(hanging.management.monitoring())).contains("\nngrid_outbox_problem 1");
        released.countDown();
        healthy.awaitEndOf(STALLED);
    }

    @Test
    void rowsOfAFullQueueAreSentOnceItHasRoom() throws Exception {
        WatchedNode node = single();
        DistributedQueue<String> orders = queue(node, ORDERS.withCapacity(1));
        orders.add("first");
        offer(outbox(node.node, database), orders, "second");
        makeRowsOld();

        assertThat(awaitFinding(node, "does not accept: queue=orders: ").advice())
                .startsWith("Make room");
        orders.remove();

        node.awaitEndOf(STALLED);
        assertThat(orders).containsExactly("second");
    }

    @Test
    void theAdvisedQueryFindsARefusedRow() throws Exception {
        WatchedNode node = single();
        DistributedQueue<String> orders = queue(node, ORDERS.with(DeliverySettings.UNSET.withCapacityBytes(1_024L)));
        offer(outbox(node.node, database), orders, "x".repeat(2_000));
        makeRowsOld();

        String query = statement(awaitFinding(node, "has refused 1 row of"));
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString("destination")).isEqualTo("orders");
            assertThat(row.getString("last_error")).contains("capacity.bytes");
            execute("DELETE FROM ngrid_outbox WHERE id = " + row.getLong("id"));
        }

        node.awaitEndOf(STALLED);
    }

    @Test
    void theAdvisedUpdateTakesOverTheRowsOfAnotherCluster() throws Exception {
        WatchedNode node = single();
        DistributedQueue<String> orders = queue(node, ORDERS);
        Outbox outbox = outbox(node.node, database);
        offer(outbox, orders, "own");
        eventually().until(() -> orders.size() == 1);
        UUID other = UUID.randomUUID();
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            outbox.offer(connection, orders, "left");
            statement.execute("UPDATE ngrid_outbox SET cluster_id = '" + other + "'"
                    + " WHERE id = (SELECT MAX(id) FROM ngrid_outbox WHERE destination = 'orders')");
            connection.commit();
        }
        makeRowsOld();

        execute(statement(awaitFinding(node, "the cluster " + other + " has not sent")));

        node.awaitEndOf(STALLED);
        eventually().untilAsserted(() -> assertThat(orders).containsExactly("own", "left"));
    }

    @Test
    void everyInterfaceShowsALongProblemAndNoProbeFails() throws Exception {
        WatchedNode node = single();
        report(node, new Outboxes.Status(1L, 9, 29_000, 1, List.of("queue=full"), null, 29_000, "an election"));
        report(node, new Outboxes.Status(2L, 0, 0, 0, List.of(), null, 30_000, "denied\n\u001b[2J{name}"));
        String summary = "On node-1: An outbox has been unable to send for 30 seconds: denied\\n\\u001b[2J{name}";

        assertThat(awaitFinding(node, "denied"))
                .returns(summary, Finding::summary)
                .returns(Finding.Severity.WARNING, Finding::severity);
        assertThat(node.findings(STALLED)).containsExactly("node-1");
        assertThat(OperatorShell.run(node.management, "ngrid:findings --json")).contains(STALLED, "denied");
        assertThat(OperatorShell.run(node.management, "ngrid:check"))
                .contains("WARN outbox-stalled node-1; see ngrid:findings")
                .doesNotContain("FAIL");
        assertThat(OperatorShell.run(node.management, "ngrid:check --ready")).doesNotContain("WARN", "FAIL");
        assertThat(NodeMBeans.cluster(node.management).getFindings()).anyMatch(line -> line.contains(summary));
        assertThat(Scrape.of(node.management.monitoring()))
                .containsPattern("\nngrid_findings\\{.*code=\"outbox-stalled\"");
    }

    private void report(WatchedNode node, Outboxes.Status status) {
        Outboxes.Source outbox = () -> status;
        Outboxes.add(node.node, outbox);
        opened.push(() -> Outboxes.remove(outbox));
    }

    private static Finding awaitFinding(WatchedNode node, String text) {
        return eventually()
                .until(
                        () -> node.management.monitoring().allFindings().stream()
                                .filter(finding -> finding.code().equals(STALLED)
                                        && finding.summary().contains(text))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String statement(Finding finding) {
        return finding.advice().replaceFirst(".*database: ", "");
    }

    private void admit(WatchedNode node) throws SQLException {
        execute("INSERT INTO ngrid_outbox (cluster_id, token, destination, content, created_at) VALUES ('"
                + node.node.clusterId().orElseThrow() + "', 0, 'no destination', '0', 0)");
    }

    private void makeRowsOld() throws SQLException {
        execute("UPDATE ngrid_outbox SET created_at = created_at - 60000");
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void offer(Outbox outbox, DistributedQueue<String> queue, String element) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            outbox.offer(connection, queue, element);
            connection.commit();
        }
    }

    private static DistributedQueue<String> queue(WatchedNode node, QueueSettings settings) {
        node.node.createQueue(settings);
        return node.node.queue("orders", Codecs.string());
    }

    private Outbox outbox(NGridNode node, DataSource dataSource) {
        Outbox outbox = Outbox.start(node, dataSource);
        opened.push(outbox);
        return outbox;
    }

    private static DataSource dataSource(Callable<Connection> connections) {
        return (DataSource) Proxy.newProxyInstance(
                OutboxConditionsTest.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getConnection" -> connections.call();
                    default -> throw new UnsupportedOperationException(method.toString());
                });
    }

    private WatchedNode single() throws IOException {
        WatchedNode node = start(1, Ports.free(1));
        eventually().until(node.node::canServe);
        return node;
    }

    private WatchedNode start(int number, int[] ports) throws IOException {
        WatchedNode node = new WatchedNode(
                Timeouts.config()
                        .nodeId("node-" + number)
                        .port(ports[number - 1])
                        .peers(IntStream.of(ports)
                                .mapToObj(port -> "127.0.0.1:" + port)
                                .toArray(String[]::new))
                        .dataDirectory(directory.resolve("port-" + ports[number - 1]))
                        .build(),
                new MemoryDisk(number));
        opened.push(node);
        return node;
    }
}
