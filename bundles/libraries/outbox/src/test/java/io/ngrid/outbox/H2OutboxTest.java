package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedTopic;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.Outboxes;
import io.ngrid.runtime.TraceHook;
import io.ngrid.runtime.Tracing;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testlog.LogCapture;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract on H2, and the behaviour that does not depend on the database. */
class H2OutboxTest extends OutboxContract {
    @Override
    Database createDatabase() {
        return new Database("jdbc:h2:mem:" + UUID.randomUUID(), "h2.sql");
    }

    @Test
    void anIdleOutboxWritesNothingToTheLog() throws Exception {
        AtomicInteger queries = new AtomicInteger();
        Outbox outbox = start(node, Interception.of(database.pool, (method, call) -> {
            queries.incrementAndGet();
            return call.call();
        }));
        offerAll(outbox, jobs, List.of("a"));
        awaitRows(0);
        var probe = grid.map("probe", Codecs.string(), Codecs.string());
        probe.put("a", "");
        probe.put("b", "");

        int before = queries.get();
        await().until(() -> {
            outbox.wakeUp();
            return queries.get() > before + 20;
        });
        probe.put("c", "");
        long b = probe.getVersioned("b").version();
        assertThat(probe.getVersioned("c").version() - b)
                .isEqualTo(b - probe.getVersioned("a").version());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "MSSQLServer", "PostgreSQL", "MySQL", "STRICT"})
    void aCompatibilityModeWorks(String mode) throws Exception {
        try (Database other = new Database("jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=" + mode, "h2.sql")) {
            other.createTables();
            Outbox outbox = start(node, other.pool);
            other.commit(connection -> outbox.offer(connection, jobs, "a", key("k")));

            await().until(() -> jobs.contains("a") && other.rows() == 0);
            outbox.close();
        }
    }

    @Test
    void anUnsupportedDatabaseFailsTheStart() {
        assertThatThrownBy(() -> Outbox.start(node, Interception.ofProduct(database.pool, "Oracle")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("Oracle", "MySQL");
        assertThat(Outboxes.statuses()).isEmpty();
    }

    @Test
    void theQueryOfABatchReadsOneIndexEntryForEachRow() throws Exception {
        Outbox inserts = withoutRelay();
        database.commit(connection -> {
            for (String number : numbers(2_000)) {
                inserts.offer(connection, jobs, number, key("same"));
            }
        });
        String clauses = Selection.readyExcept(List.of()).clauses(Dialect.H2);

        String plan = database.column("EXPLAIN ANALYZE SELECT o.id " + clauses).getFirst();
        assertThat(Pattern.compile("scanCount: (\\d+)")
                        .matcher(plan)
                        .results()
                        .map(each -> Integer.valueOf(each.group(1))))
                .as(plan)
                .containsExactly(Selection.MAX_ROWS, 1);
    }

    @Test
    void waitingRowsFollowTheClusterThroughARestore(@TempDir Path directory) throws Exception {
        Path backup = directory.resolve("backup");
        UUID formerId;
        try (TestCluster cluster = new TestCluster(directory.resolve("lost"), 1, NGridNodes::start)) {
            NGridNode lost = cluster.start(1);
            DistributedQueue<String> orders = lost.queue("orders", Codecs.string());
            orders.put("direct");
            Outbox outbox = start(lost, database.pool);
            offerAll(outbox, orders, List.of("sent"));
            awaitRows(0);
            outbox.close();
            var _ = ((NodeView) lost).backup(backup, progress -> {});
            offerAll(outbox, orders, List.of("waiting"));
            formerId = lost.clusterId().orElseThrow();
        }
        assertThat(database.column("SELECT cluster_id FROM ngrid_outbox")).containsExactly(formerId.toString());
        NGridBackups.restore(backup, new NodeId("node-1"), directory.resolve("new/node-1"), progress -> {});

        try (TestCluster cluster = new TestCluster(directory.resolve("new"), 1, NGridNodes::start)) {
            NGridNode restored = cluster.start(1);
            Outbox outbox = start(restored, database.pool);

            awaitRows(0);
            assertThat(restored.clusterId().orElseThrow()).isNotEqualTo(formerId);
            assertThat(content(restored.queue("orders", Codecs.string()))).containsExactly("direct", "sent", "waiting");
            outbox.close();
        }
    }

    @Test
    void missingTablesAreReportedOnceAndCanBeCreatedLater() throws Exception {
        try (Database empty = createDatabase();
                LogCapture log = LogCapture.start()) {
            Outbox outbox = start(node, empty.pool);
            await().until(() -> status().failing());
            empty.createTables();
            empty.commit(connection -> outbox.offer(connection, jobs, "a"));

            await().until(() -> jobs.size() == 1 && !status().failing());
            assertThat(log.linesWith("cannot use its tables"))
                    .singleElement()
                    .asString()
                    .contains("io/ngrid/outbox");
            outbox.close();
        }
    }

    @Test
    void aConnectionReturnsToThePoolAsItWas() throws Exception {
        database.pool.getHikariConfigMXBean().setMaximumPoolSize(1);
        Outbox outbox = start();
        offerAll(outbox, jobs, List.of("a"));
        awaitRows(0);
        outbox.close();

        assertThat(database.column(
                        "SELECT setting_value FROM information_schema.settings WHERE setting_name = 'QUERY_TIMEOUT'"))
                .containsExactly("0");
    }

    @Test
    void aDestinationThatIsNoNameNeverReachesAQuery() throws Exception {
        offerAll(withoutRelay(), jobs, List.of("a", "b"));
        database.execute("UPDATE ngrid_outbox SET destination = 'o''clock' WHERE id = 2");
        var _ = start();

        awaitRows(1);
        assertThat(content(jobs)).containsExactly("b");
    }

    @Test
    void twoDatabasesShareACluster() throws Exception {
        try (Database second = createDatabase()) {
            second.createTables();
            Outbox one = start();
            Outbox two = start(node, second.pool);
            for (String number : numbers(20)) {
                database.commit(connection -> one.offer(connection, jobs, number));
                second.commit(connection -> two.offer(connection, jobs, number));
            }

            await().until(() -> database.rows() + second.rows() == 0);
            assertThat(jobs).hasSize(40);
            var _ = start();
            await().until(() -> Outboxes.statuses().size() == 2);
            two.close();
        }
    }

    @Test
    void theRelaySurvivesTheLossOfItsOwnRecords() throws Exception {
        Outbox outbox = start();
        offerAll(outbox, jobs, List.of("a"));
        awaitRows(0);
        node.deleteMap(Outboxes.MAP, true);
        offerAll(outbox, jobs, List.of("b"));
        awaitRows(0);
        database.execute("DELETE FROM ngrid_outbox_id");
        offerAll(outbox, jobs, List.of("c"));
        awaitRows(0);

        assertThat(content(jobs)).containsExactly("a", "b", "c");
    }

    @Test
    void relaysThroughAGridThatIsNoNode() throws Exception {
        Grid shared = Interception.asGrid(node);
        SharedTopic<String> topic = shared.topic("news", Codecs.string());
        DistributedQueue<String> mail = topic.subscribe("mail", HeaderFilter.ALL);
        Outbox outbox = start(shared, database.pool);

        offerAll(outbox, jobs, List.of("a", "b"));
        database.commit(connection -> outbox.publish(connection, topic, "c"));

        awaitRows(0);
        assertThat(content(jobs)).containsExactly("a", "b");
        assertThat(content(mail)).containsExactly("c");
    }

    @Test
    void aPublicationThatFitsNoSubscriptionDelaysOnlyItsKey() throws Exception {
        Outbox outbox = start();
        DistributedTopic<String> topic = grid.topic("news", Codecs.string());
        DistributedQueue<String> small = topic.subscribe("small", HeaderFilter.ALL);
        QueueSettings settings = node.queueSettings(small.name()).orElseThrow();
        DeliverySettings limited = settings.deliveries().withCapacityBytes(10_000L);
        node.changeQueue(settings.with(limited));
        database.commit(connection -> {
            outbox.publish(connection, topic, "x".repeat(20_000));
            outbox.publish(connection, topic, "small");
        });

        awaitRows(1);
        assertThat(content(small)).containsExactly("small");
    }

    @Test
    void closingSendsTheLastRowsAndEndsTheThread() throws Exception {
        Outbox outbox = start();
        offerAll(outbox, jobs, List.of("a"));
        outbox.close();

        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("ngrid-outbox")));
        assertThat(content(jobs)).containsExactly("a");
        assertThat(database.rows()).isZero();
        assertThat(Outboxes.statuses()).isEmpty();
    }

    @Test
    void anElementContinuesTheTraceOfItsCall() throws Exception {
        TraceHook hook = stub(TraceHook.class, "send", () -> {
            Map<String, String> headers =
                    Map.of("traceparent", Thread.currentThread().getName());
            return stub(TraceHook.Span.class, "headers", () -> headers);
        });
        Runnable uninstall = Tracing.install(hook);
        try {
            Outbox outbox = start();
            database.commit(connection -> {
                outbox.offer(connection, jobs, "a");
                outbox.offer(connection, jobs, "b", OfferOptions.NONE.withHeader("traceparent", "own"));
            });
            awaitRows(0);
        } finally {
            uninstall.run();
        }

        for (String expected : List.of(Thread.currentThread().getName(), "own")) {
            assertThat(jobs.receive(Duration.ZERO, Duration.ofMinutes(1))
                            .orElseThrow()
                            .headers())
                    .isEqualTo(Map.of("traceparent", expected));
        }
    }

    private static <T> T stub(Class<T> type, String name, Supplier<Object> result) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals(name) ? result.get() : null));
    }
}
