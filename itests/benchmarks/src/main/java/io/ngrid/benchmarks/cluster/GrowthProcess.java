package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.LoadGenerator.Call;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An NGrid cluster of a given size in one {@link Growth} dimension, in a separate JVM. */
public final class GrowthProcess implements AutoCloseable {
    private static final String VERIFY = "verify";
    private static final int NODES = 3;

    private final ChildJvm child;

    /** Starts the process. {@link #awaitReady} returns once the cluster is populated. */
    GrowthProcess(Growth growth, int size, Path directory) throws IOException {
        this.child = new ChildJvm(
                GrowthProcess.class,
                List.of("-Xmx4g"),
                directory,
                growth.name(),
                String.valueOf(size),
                directory.toAbsolutePath().toString());
    }

    void awaitReady() {
        child.awaitReady();
    }

    Measurement run(long millis) {
        return Measurement.parse(child.ask(String.valueOf(millis)));
    }

    /** Fails unless all nodes are healthy and have the same state. */
    void verify() {
        child.ask(VERIFY);
    }

    @Override
    public void close() {
        child.close();
    }

    /**
     * Runs the cluster.
     *
     * @param arguments dimension, size, data directory
     * @throws Exception if the cluster fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop commands = new CommandLoop();
        Growth growth = Growth.valueOf(arguments[0]);
        int size = Integer.parseInt(arguments[1]);
        int[] ports = Ports.free(growth == Growth.NODES ? size : NODES);
        try (NGridCluster cluster = new NGridCluster(Path.of(arguments[2]), ports)) {
            Call call = growth.prepare(cluster, size);
            commands.run(command -> {
                if (command[0].equals(VERIFY)) {
                    cluster.verify();
                    return VERIFY;
                }
                LoadGenerator callers =
                        new LoadGenerator(Growth.THREADS, Duration.ofMillis(Long.parseLong(command[0])));
                return Measurement.of(callers.run(call)).toString();
            });
        }
    }
}
