package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OrderInstances.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three instances of the example in bundles/examples/orders, which share a database server. */
@Tag("hosts")
class SpringBootClusterIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final int database = Ports.free(1)[0];
    private final AtomicLong accepted = new AtomicLong();
    private volatile boolean ordering = true;
    private OrderInstances instances;

    @BeforeEach
    void prepare() {
        instances = new OrderInstances(
                directory,
                "--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + database + "/mem:shop;DB_CLOSE_DELAY=-1");
    }

    @AfterEach
    void killAll() {
        ordering = false;
        instances.close();
    }

    @Test
    void noOrderIsLostInALateStartAKillAndARollingRestart() throws Exception {
        startDatabase();
        instances.start(0);
        instances.awaitProbe(0, "liveness");
        // This call fails after operation.timeout, so the others start later than that.
        assertThat(instances.put(0, "/prices/tea?cents=300")).isEqualTo(500);
        assertThat(instances.get(0, "/actuator/health/liveness").statusCode()).isEqualTo(200);
        assertThat(instances.get(0, "/actuator/health/readiness").statusCode()).isEqualTo(503);
        instances.start(1);
        instances.awaitProbe(1, "liveness");
        instances.start(2);
        IntStream.range(0, 3).forEach(instances::awaitReady);
        await().until(() -> instances.put(0, "/prices/tea?cents=300") == 200);
        await().until(() -> isAccepted(0, "/orders/0?item=coffee"));
        await().until(() -> deadLetters() == 1);

        CompletableFuture<Void> customer = CompletableFuture.runAsync(this::placeOrders);
        awaitMoreOrders();
        instances.kill(2); // the preferred leader
        awaitMoreOrders();
        instances.start(2);
        instances.awaitReady(2);
        for (int i = 0; i < 3; i++) {
            instances.process(i).destroy();
            assertThat(instances.process(i).waitFor(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            awaitMoreOrders();
            instances.start(i);
            instances.awaitReady(i);
        }
        ordering = false;
        customer.get();
        awaitSales(1);
        assertThat(deadLetters()).isOne();

        await().until(() -> instances.put(1, "/prices/coffee?cents=500") == 200);
        try (JMXConnector connector = instances.connect(0)) {
            assertThat(connector
                            .getMBeanServerConnection()
                            .invoke(orders(), "redrive", new Object[] {10L}, new String[] {"long"}))
                    .isEqualTo(1L);
        }
        awaitSales(0);
        String report = (accepted.get() + 1) + " orders for " + (300 * accepted.get() + 500) + " cents\n";
        await().untilAsserted(
                        () -> assertThat(instances.get(2, "/report").body()).isEqualTo(report));
        assertThat(instances.get(1, "/actuator/prometheus").body())
                .contains("ngrid_node_running 1.0", "queue=\"orders\"", "ngrid_fsync_duration_seconds_bucket{");
        for (int i = 0; i < 3; i++) {
            assertThat(directory.resolve(i + ".log")).content().doesNotContain("has been closed");
        }
    }

    /** Repeats each order on the next instance until one accepts it. */
    private void placeOrders() {
        boolean hasOpenOrder = false;
        for (int attempt = 0; ordering || (hasOpenOrder && instances.process(0).isAlive()); attempt++) {
            hasOpenOrder = !isAccepted(attempt % 3, "/orders/" + (accepted.get() + 1) + "?item=tea");
            if (!hasOpenOrder) {
                accepted.incrementAndGet();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50)); // leaves the processors to the instances
        }
    }

    /** The status 409 shows that an earlier attempt has committed. */
    private boolean isAccepted(int instance, String order) {
        int status = instances.put(instance, order);
        return status == 200 || status == 409;
    }

    private void awaitMoreOrders() {
        long wanted = accepted.get() + 20;
        await().until(() -> accepted.get() >= wanted);
    }

    private void awaitSales(long first) {
        String all = LongStream.rangeClosed(first, accepted.get())
                .mapToObj(Long::toString)
                .collect(joining(",", "[", "]"));
        await().untilAsserted(
                        () -> assertThat(instances.get(0, "/sales").body()).isEqualTo(all));
    }

    private static ObjectName orders() throws Exception {
        return new ObjectName("io.ngrid:type=Queue,node=node-0,name=orders");
    }

    private long deadLetters() throws Exception {
        try (JMXConnector connector = instances.connect(0)) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            return server.isRegistered(orders()) ? (Long) server.getAttribute(orders(), "DeadLetters") : 0;
        }
    }

    private void startDatabase() throws IOException {
        instances.java(
                "database",
                List.of(
                        "-Dh2.bindAddress=127.0.0.1",
                        "-cp",
                        OrderInstances.JAR.toString(),
                        "org.h2.tools.Server",
                        "-tcp",
                        "-tcpPort",
                        "" + database,
                        "-ifNotExists"));
        await().until(() -> Files.readString(directory.resolve("database.log")).contains("TCP server running"));
    }
}
