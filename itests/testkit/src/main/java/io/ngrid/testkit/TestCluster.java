package io.ngrid.testkit;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.FeatureLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Nodes in this JVM, with real sockets, threads and disks. They are numbered from 1, and named {@code node-1} and so on. Each has the
 * settings of {@link Timeouts#config()}, a fixed loopback port, and a directory that is named like it.
 */
public final class TestCluster implements AutoCloseable {
    private final Path directory;
    private final int[] ports;
    private final Function<NGridConfig, NGridNode> starter;
    private final Map<Integer, NGridNode> nodes = new ConcurrentSkipListMap<>();
    private Consumer<NGridConfig.Builder> settings = config -> {};

    /**
     * Reserves the ports, and starts no node.
     *
     * @param directory the parent of the data directories
     * @param size the number of nodes
     * @param starter usually {@code NGridNodes::start}, which this module cannot call because the node's tests depend on it
     */
    public TestCluster(Path directory, int size, Function<NGridConfig, NGridNode> starter) {
        this.directory = directory;
        this.ports = Ports.free(size);
        this.starter = starter;
    }

    /** Adds settings for all nodes that are started from now on. */
    public TestCluster with(Consumer<NGridConfig.Builder> more) {
        settings = settings.andThen(more);
        return this;
    }

    /** Starts all nodes, without waiting for a leader. If one fails to start, the others are closed. */
    public TestCluster start() {
        return closingOnFailure(() -> IntStream.rangeClosed(1, ports.length).forEach(this::start));
    }

    /** Starts or restarts a node. */
    public NGridNode start(int number) {
        return start(number, config -> {});
    }

    /** Starts or restarts a node, with changed settings for this start only. */
    public NGridNode start(int number, Consumer<NGridConfig.Builder> changes) {
        NGridConfig.Builder config = builder(number);
        changes.accept(config);
        stop(number);
        NGridNode node = starter.apply(config.build());
        nodes.put(number, node);
        return node;
    }

    /** Waits until all started nodes can serve at the latest feature level. If they do not, they are closed. */
    public TestCluster awaitReady() {
        return closingOnFailure(() -> await().atMost(Timeouts.HANG)
                .until(() -> all().stream()
                        .allMatch(node -> node.canServe() && node.featureLevel() == FeatureLevel.LATEST)));
    }

    /** A caller that chains these calls has no reference to close yet. */
    private TestCluster closingOnFailure(Runnable step) {
        try {
            step.run();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Closes a node, if it was started. */
    public void stop(int number) {
        NGridNode node = nodes.get(number);
        if (node != null) {
            node.close();
        }
    }

    /** Returns the node that was last started with this number, even if it is closed. */
    public NGridNode node(int number) {
        return Objects.requireNonNull(nodes.get(number), () -> "node-" + number + " was never started");
    }

    /** Returns the {@link #node} of each number that was started, in order. */
    public List<NGridNode> all() {
        return List.copyOf(nodes.values());
    }

    /** Returns a node's settings, for a test that starts and closes the node itself. */
    public NGridConfig config(int number) {
        return builder(number).build();
    }

    /** Like {@link #config}, for further changes. The only node of a cluster has no peers. */
    public NGridConfig.Builder builder(int number) {
        NGridConfig.Builder config = Timeouts.config()
                .nodeId("node-" + number)
                .port(ports[number - 1])
                .dataDirectory(directory.resolve("node-" + number));
        if (ports.length > 1) {
            config.peers(addresses(IntStream.rangeClosed(1, ports.length).toArray()));
        }
        settings.accept(config);
        return config;
    }

    /** Returns the addresses of these nodes, in the format of the setting {@code peers}. */
    public String[] addresses(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> "127.0.0.1:" + ports[number - 1])
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        nodes.values().forEach(NGridNode::close);
    }
}
