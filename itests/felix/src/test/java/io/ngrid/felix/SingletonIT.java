package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.SingletonBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleException;

/** Singletons stop while their component is active and their lock is held, whatever stops first. */
@Tag("hosts")
class SingletonIT {
    private static final String STOP = " stop active=true held=true";

    @TempDir
    Path directory;

    private final List<Container> containers = new ArrayList<>();
    private Path journal;
    private int seen;
    private long token;

    @BeforeEach
    void createJournal() throws IOException {
        journal = Files.createFile(directory.resolve("journal"));
    }

    @AfterEach
    void stop() throws Exception {
        for (Container container : containers) {
            container.close();
        }
    }

    private Container container() throws Exception {
        Container container = new Container(directory.resolve("cache-" + containers.size()));
        containers.add(container);
        return container;
    }

    private void configureAlone(Container container, String timeout) throws Exception {
        String data = directory.resolve("data").toString();
        container.configure("io.ngrid.node", Map.of("port", "0", "data.directory", data, "operation.timeout", timeout));
    }

    private String next(String step) throws IOException {
        await(step)
                .atMost(Container.TIMEOUT)
                .until(() -> Files.readAllLines(journal).size() > seen);
        return Files.readAllLines(journal).get(seen++);
    }

    private void assertGranted(String step, String prefix) throws IOException {
        String line = next(step);
        assertThat(line).as(step).startsWith(prefix + " ");
        long granted = Long.parseLong(line.substring(prefix.length() + 1));
        assertThat(granted).as(step).isGreaterThan(token);
        token = granted;
    }

    private void assertMoves(String step, String from, String to, Executable action) throws Throwable {
        action.execute();
        assertThat(next(step)).as(step).isEqualTo(from + STOP);
        assertGranted(step, to + " start");
    }

    @Test
    void restartsAfterEveryKindOfStop() throws Throwable {
        Container container = container();
        container.install(SingletonBundle.singleton("a", journal));
        configureAlone(container, "60s");
        assertGranted("first", "a start");

        for (String name :
                List.of("a", "io.ngrid.transport", "io.ngrid.node", "io.ngrid.services", "org.apache.felix.scr")) {
            Bundle bundle = container.bundle(name);
            assertMoves("stop " + name, "a", "a", () -> {
                bundle.stop();
                bundle.start();
            });
        }
        for (String name :
                List.of("io.ngrid.api", "io.ngrid.runtime", "io.ngrid.spi", "io.ngrid.node", "io.ngrid.services")) {
            assertMoves("update " + name, "a", "a", () -> container.update(container.bundle(name)));
        }
        assertMoves("configuration", "a", "a", () -> configureAlone(container, "61s"));
        assertMoves("framework", "a", "a", () -> container.restart(container.bundle("io.ngrid.transport")));
    }

    @Test
    void movesBetweenContainers() throws Throwable {
        int[] ports = Ports.free(3);
        String peers =
                Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int i = 0; i < ports.length; i++) {
            container()
                    .configure(
                            "io.ngrid.node",
                            Map.of(
                                    "node.id",
                                    "node-" + (i + 1),
                                    "port",
                                    "" + ports[i],
                                    "peers",
                                    peers,
                                    "data.directory",
                                    directory.resolve("data-" + i).toString()));
        }
        Bundle a = containers.get(0).install(SingletonBundle.singleton("a", journal));
        assertGranted("first", "a start");
        containers.get(1).install(SingletonBundle.singleton("b", journal));

        assertMoves("bundle stops", "a", "b", a::stop);
        a.start();
        assertMoves("container stops", "b", "a", containers.get(1)::close);
    }

    @Test
    void theLocksOfAStoppedBundleAreNoLongerRenewed() throws Exception {
        Container container = container();
        configureAlone(container, "60s");
        Bundle holder = container.install(SingletonBundle.lockHolder("holder", journal));
        assertGranted("first", "holder locked");

        holder.stop();
        holder.start();

        assertGranted("second", "holder locked");
    }

    @Test
    void theLocksOfABundleThatStopsDuringTheRegistrationOfTheNodeAreNoLongerRenewed() throws Exception {
        Container container = container();
        byte[] jar = SingletonBundle.lockHolder("holder", journal);
        CompletableFuture<Bundle> stopped = new CompletableFuture<>();
        container.beforeListenersSee("io.ngrid.api.NGridNode", () -> {
            try {
                Bundle holder = container.install(jar);
                holder.stop();
                stopped.complete(holder);
            } catch (BundleException e) {
                stopped.completeExceptionally(e);
            }
        });
        configureAlone(container, "60s");
        assertGranted("first", "holder locked");

        assertTimeoutPreemptively(Container.TIMEOUT, () -> stopped.get().start());

        assertGranted("second", "holder locked");
    }
}
