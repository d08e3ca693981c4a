package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.WorkerBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.FrameworkWiring;

/** Busy workers finish and are acknowledged before their node closes, whatever stops first. */
@Tag("hosts")
class DrainIT {
    private static final int CAPACITY = 10;

    @TempDir
    Path directory;

    private Container container;
    private Path journal;

    @BeforeEach
    void start() throws Exception {
        journal = directory.resolve("journal");
        container = new Container(directory.resolve("cache"));
        configureNode("60s");
        for (String queue : WorkerBundle.QUEUES) {
            container.configure(
                    "io.ngrid.queue~" + queue, Map.of("name", queue, "codec", "string", "capacity", "" + CAPACITY));
        }
        container.install(WorkerBundle.jar(journal));
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    private void configureNode(String timeout) throws Exception {
        String data = directory.resolve("data").toString();
        container.configure("io.ngrid.node", Map.of("port", "0", "data.directory", data, "operation.timeout", timeout));
    }

    @SuppressWarnings("unchecked")
    private BlockingQueue<String> queue(String name) {
        return (BlockingQueue<String>)
                container.service("(&(objectClass=io.ngrid.api.DistributedQueue)(ngrid.queue=" + name + "))");
    }

    private void assertDrains(String step, Executable stopAndStart) throws Throwable {
        Files.writeString(journal, "");
        WorkerBundle.QUEUES.forEach(name -> queue(name).add("slow"));
        awaitJournal(step, WorkerBundle.BUSY);

        stopAndStart.execute();

        awaitJournal(step, WorkerBundle.DRAINED);
        for (String name : WorkerBundle.QUEUES) {
            await(step + ": nothing is in flight")
                    .atMost(Container.TIMEOUT)
                    .until(() -> queue(name).remainingCapacity() == CAPACITY);
        }
        awaitJournal(step, WorkerBundle.DRAINED);
    }

    private void awaitJournal(String step, List<String> lines) {
        await(step)
                .atMost(Container.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(Files.readAllLines(journal)).containsExactlyInAnyOrderElementsOf(lines));
    }

    @Test
    void whenABundleStops() throws Throwable {
        for (String name : List.of(
                "io.ngrid.transport",
                "io.ngrid.election",
                "io.ngrid.replication",
                "io.ngrid.nqueue-storage",
                "io.ngrid.node",
                "io.ngrid.services",
                "org.apache.felix.scr",
                WorkerBundle.NAME)) {
            Bundle bundle = container.bundle(name);
            assertDrains(name, () -> {
                bundle.stop();
                bundle.start();
            });
        }
    }

    @Test
    void whenABundleIsUpdatedAndRefreshed() throws Throwable {
        for (String name :
                List.of("io.ngrid.api", "io.ngrid.runtime", "io.ngrid.spi", "io.ngrid.node", "io.ngrid.services")) {
            assertDrains(name, () -> container.update(container.bundle(name)));
        }
    }

    @Test
    void anUpdateOfTheRuntimeRefreshesNeitherTheApiNorTheApplication() {
        Bundle runtime = container.bundle("io.ngrid.runtime");
        FrameworkWiring wiring = runtime.getBundleContext().getBundle(0).adapt(FrameworkWiring.class);

        assertThat(wiring.getDependencyClosure(List.of(runtime)))
                .map(Bundle::getSymbolicName)
                .contains("io.ngrid.node", "io.ngrid.services")
                .doesNotContain("io.ngrid.api", "io.ngrid.json", WorkerBundle.NAME);
    }

    @Test
    void whenTheFrameworkStops() throws Throwable {
        for (String first : List.of("io.ngrid.transport", "io.ngrid.services", WorkerBundle.NAME)) {
            assertDrains(first, () -> container.restart(container.bundle(first)));
        }
    }

    @Test
    void whenTheConfigurationOfTheNodeChanges() throws Throwable {
        assertDrains("changed", () -> configureNode("61s"));
        assertDrains("deleted", () -> {
            container.unconfigure("io.ngrid.node");
            await().atMost(Container.TIMEOUT).until(() -> !container.has("(objectClass=io.ngrid.api.NGridNode)"));
            configureNode("60s");
        });
    }
}
