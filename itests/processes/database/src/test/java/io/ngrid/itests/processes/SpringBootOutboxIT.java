package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OrderInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.DatabaseServer;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The outbox of three instances of the example in bundles/examples/orders, on PostgreSQL, while processes are killed.
 *
 * <p>A row gets its price only from an element that is delivered after the commit. If all rows have one, and the queue has counted as many
 * offers as there are rows, each row has had exactly one element, and there was no other element.
 */
@Tag("database")
class SpringBootOutboxIT {
    private static final int REQUESTS = 10_000;
    private static final int REQUESTS_PER_FAULT = 2_000;
    private static final int REQUESTS_BEFORE_FAULT = 500;
    private static final int PREFERRED_LEADER = 2;

    private interface Fault {
        void cause() throws Exception;
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private DatabaseServer database;

    @AutoClose
    private OrderInstances instances;

    private final ExecutorService clients = Executors.newFixedThreadPool(12);
    private final List<Future<?>> requests = new ArrayList<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private String url;

    @BeforeEach
    void start() throws Exception {
        database = DatabaseServer.postgresql();
        url = database.createDatabase();
        instances = new OrderInstances(
                directory,
                "--spring.datasource.url=" + url,
                "--spring.sql.init.platform=postgresql",
                // The worker outlasts each outage of the database.
                "--ngrid.queue.orders.max.deliveries=100",
                "--ngrid.worker.orderWorker.retry.delay.max=2s");
        restart(0, 1, 2);
        await().until(() -> instances.put(0, "/prices/tea?cents=300") == 200);
    }

    @AfterEach
    void stopClients() {
        clients.shutdownNow();
    }

    @Test
    void eachCommittedRowGetsOneElementAndNoOtherDoes() throws Exception {
        awaitPreferredLeader();
        orderDuring(killOf(0));
        awaitPreferredLeader();
        orderDuring(killOf(PREFERRED_LEADER));
        orderDuring(() -> {
            database.kill();
            database.start();
        });
        orderDuring(killOf(1, 2)); // the remaining instance commits without a quorum
        orderDuring(() -> {
            IntStream.range(0, 3).forEach(instances::kill);
            database.kill();
            database.start();
            restart(0, 1, 2);
        });

        assertThat(requests).hasSize(REQUESTS);
        List<Long> committed = LongStream.range(0, REQUESTS)
                .filter(id -> !isRefused(id))
                .boxed()
                .toList();
        assertThat(query("SELECT id FROM orders ORDER BY id")).isEqualTo(committed);
        await().untilAsserted(
                        () -> assertThat(query("SELECT id FROM ngrid_outbox")).isEmpty());
        await().untilAsserted(() ->
                assertThat(query("SELECT id FROM orders WHERE price IS NULL")).isEmpty());
        assertThat(currentMetrics()).contains("ngrid_queue_offered_total{queue=\"orders\"} " + committed.size() + ".0");
        // A crash of the database can move the sequence by a few dozen.
        assertThat(query("SELECT nextval('ngrid_outbox_id_seq')").get(0))
                .as("the refused orders have also called the outbox")
                .isGreaterThan(REQUESTS - 100);
    }

    private static boolean isRefused(long id) {
        return id % 10 == 9;
    }

    /** Causes a fault and its repair while requests are in progress, and then waits for their answers. */
    private void orderDuring(Fault fault) throws Exception {
        int first = requests.size();
        IntStream.range(first, first + REQUESTS_PER_FAULT).forEach(id -> requests.add(clients.submit(() -> order(id))));
        awaitAnswers(first + REQUESTS_BEFORE_FAULT);
        int before = unanswered.get();
        fault.cause();
        awaitAnswers(requests.size());
        assertThat(unanswered).as("the fault has hit requests").hasValueGreaterThan(before);
    }

    private void awaitAnswers(int count) throws Exception {
        for (Future<?> request : requests.subList(0, count)) {
            request.get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Repeats an order on the next instance until its outcome is known. The database refuses an item that is too long. */
    private int order(int id) throws InterruptedException {
        String path = "/orders/" + id + "?item=" + (isRefused(id) ? "x".repeat(101) : "tea");
        for (int attempt = 0; ; attempt++) {
            int status = instances.put((id + attempt) % 3, path);
            if (status != 0 && status != 500) {
                // An earlier attempt may have committed.
                assertThat(status).as(path).isIn(isRefused(id) ? List.of(400) : List.of(200, attempt == 0 ? 200 : 409));
                return status;
            }
            unanswered.incrementAndGet();
            if (attempt % 3 == 2) {
                Thread.sleep(200); // leaves the processors to the processes that are starting
            }
        }
    }

    private Fault killOf(int... victims) {
        return () -> {
            IntStream.of(victims).forEach(instances::kill);
            restart(victims);
        };
    }

    /** Starts one instance at a time, because PostgreSQL cannot create a table concurrently, and so that no start delays another. */
    private void restart(int... stopped) throws IOException {
        for (int instance : stopped) {
            instances.start(instance);
            instances.awaitProbe(instance, "liveness");
        }
        IntStream.range(0, 3).forEach(instances::awaitReady);
    }

    private void awaitPreferredLeader() {
        await().until(() -> metrics(PREFERRED_LEADER).contains("ngrid_is_leader 1.0"));
    }

    /** Metrics lag, so this method waits until they show a write that follows all earlier ones. */
    private List<String> currentMetrics() {
        await().until(() -> instances.put(0, "/prices/coffee?cents=500") == 200);
        return await().until(() -> metrics(0), lines -> lines.contains("ngrid_map_entries{map=\"prices\"} 2.0"));
    }

    private List<String> metrics(int instance) throws IOException, InterruptedException {
        return instances
                .get(instance, "/actuator/prometheus")
                .body()
                .lines()
                .filter(line -> line.matches("ngrid_(is_leader|map_entries|queue_offered_total)\\b.*"))
                .toList();
    }

    private List<Long> query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<Long> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getLong(1));
            }
            return values;
        }
    }
}
