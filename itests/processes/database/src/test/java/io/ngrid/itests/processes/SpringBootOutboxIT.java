package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OrderInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.itests.processes.OrderLoad.Fault;
import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The outbox of three instances of the example in bundles/examples/orders, on PostgreSQL, while processes are killed. */
@Tag("database")
class SpringBootOutboxIT {
    private static final int REQUESTS = 10_000;
    private static final int REQUESTS_PER_FAULT = 2_000;
    private static final int PREFERRED_LEADER = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private DatabaseServer database;

    @AutoClose
    private OrderInstances instances;

    @AutoClose
    private OrderLoad load;

    @BeforeEach
    void start() throws Exception {
        database = DatabaseServer.postgresql();
        String url = database.createDatabase();
        instances = new OrderInstances(
                directory,
                "--spring.datasource.url=" + url,
                "--spring.sql.init.platform=postgresql",
                // The worker outlasts each outage of the database.
                "--ngrid.queue.orders.max.deliveries=100",
                "--ngrid.worker.orderWorker.retry.delay.max=2s");
        load = new OrderLoad(instances, url, () -> List.of(0, 1, 2));
        restart(0, 1, 2);
        await().until(() -> instances.put(0, "/prices/tea?cents=300") == 200);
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

        assertThat(load.size()).isEqualTo(REQUESTS);
        int committed = load.awaitPrices();
        assertThat(currentMetrics()).contains("ngrid_queue_offered_total{queue=\"orders\"} " + committed + ".0");
        // A crash of the database can move the sequence by a few dozen.
        assertThat(load.query("SELECT nextval('ngrid_outbox_id_seq')").get(0))
                .as("the refused orders have also called the outbox")
                .isGreaterThan(REQUESTS - 100);
    }

    private void orderDuring(Fault fault) throws Exception {
        assertThat(load.during(REQUESTS_PER_FAULT, fault))
                .as("the attempts that the fault has hit")
                .isPositive();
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
}
