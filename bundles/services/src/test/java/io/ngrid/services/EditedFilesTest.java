package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** Queue files that are edited, half-written, erased and deleted, against a real node [Q57]. */
class EditedFilesTest {
    private static final QueueSettings ORDERS = QueueSettings.of("orders", "string");

    @TempDir
    Path directory;

    private NGridNode node;
    private GridServices grid;
    private ObjectFiles<QueueSettings> files;

    private static <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, args) ->
                        method.getName().equals("registerService") ? fake(ServiceRegistration.class) : null));
    }

    @BeforeEach
    void start() {
        BundleContext context = fake(BundleContext.class);
        grid = new GridServices(context);
        files = GridFiles.queues(context, grid);
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(directory.resolve("data"))
                .durability(Durability.OS)
                .build());
        node.catchUp();
        grid.bindNode(node, Map.of(GridServices.OPERATION_TIMEOUT, Timeouts.HANG.toMillis()));
    }

    @AfterEach
    void stop() throws InterruptedException {
        files.close();
        files.retractAll();
        grid.deactivate();
        node.close();
    }

    private Path path(String label) {
        return directory.resolve("io.ngrid.queue-" + label + ".cfg");
    }

    private void write(String label, String... lines) throws IOException {
        Files.write(path(label), List.of(lines));
        deliver(label);
    }

    private void writeEarlier(String label, String... lines) throws IOException {
        Files.write(path(label), List.of(lines));
        Files.setLastModifiedTime(path(label), FileTime.fromMillis(0));
        deliver(label);
    }

    private void deliver(String label) throws IOException {
        Properties lines = new Properties();
        lines.load(new StringReader(Files.readString(path(label))));
        Map<String, Object> properties = new HashMap<>();
        lines.stringPropertyNames().forEach(key -> properties.put(key, lines.getProperty(key)));
        properties.put("felix.fileinstall.filename", path(label).toUri().toString());
        files.update(Map.of(label, properties));
    }

    private static QueueSettings expiring(String name, int hours) {
        return QueueSettings.of(name, "string").with(DeliverySettings.UNSET.withElementTtl(Duration.ofHours(hours)));
    }

    private void awaitStored(QueueSettings settings) {
        await().untilAsserted(
                        () -> assertThat(node.queueSettings(settings.name())).contains(settings));
    }

    private List<String> changes() {
        return ((NodeAdmin) node)
                .events().stream()
                        .filter(event -> event.action().equals("queue-set")
                                && !event.user().isEmpty())
                        .map((ClusterEvent event) -> event.target() + " " + event.result())
                        .toList();
    }

    @Test
    void onlyTheLastValidVersionOfAFileCounts() throws IOException {
        List<String> names = List.of("erased", "invalid", "deleted", "rewritten", "orders");
        for (String name : names) {
            writeEarlier(name, "name = " + name, "capacity = 1000", "element.ttl = 1h");
            awaitStored(expiring(name, 1).withCapacity(1000));
        }

        for (String name : names) {
            write(name, "name = " + name, "capacity = 10");
        }
        write("erased");
        write("invalid", "name = invalid", "capacity = 10x");
        files.update(Map.of("deleted", Map.of()));
        files.update(Map.of("rewritten", Map.of()));
        write("rewritten", "name = rewritten", "capacity = 1");
        write("rewritten", "name = rewritten", "capacity = 1000", "element.ttl = 1h");
        write("orders", "name = orders", "capacity = 2000");

        // The versions of the other files would have settled earlier.
        await().untilAsserted(() -> assertThat(changes())
                .containsExactly("orders changed capacity from '1000' to '2000', element.ttl from '1h' to 'none'"));
        for (String name : names.subList(0, 4)) {
            assertThat(node.queueSettings(name)).contains(expiring(name, 1).withCapacity(1000));
        }
    }

    @Test
    void halfWrittenNewFileGetsItsFinalSettings() throws IOException {
        write("orders", "name = orders", "capacity = 10");
        awaitStored(ORDERS.withCapacity(10));

        write("orders", "name = orders", "element.ttl = 1h");

        awaitStored(expiring("orders", 1));
    }

    @Test
    void neitherTheFileNorItsServiceUndoesACommand() throws Exception {
        writeEarlier("orders", "name = orders", "element.ttl = 1h");
        DistributedQueue<String> orders =
                grid.queue("orders", new ClientBundle("shop", getClass().getClassLoader()));
        orders.add("1");

        node.changeQueue(ORDERS);
        orders.add("2");
        stop();
        start();
        writeEarlier("orders", "name = orders", "element.ttl = 1h", "capacity = 9");

        awaitStored(ORDERS.withCapacity(9));
        assertThat(node.queue("orders", Codecs.string()).size()).isEqualTo(2);
    }
}
