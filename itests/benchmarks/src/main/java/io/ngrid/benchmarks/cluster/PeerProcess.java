package io.ngrid.benchmarks.cluster;

import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One product's cluster in a separate JVM. */
public final class PeerProcess implements AutoCloseable {
    private static final String NONE = "none";
    private static final String VERIFY = "verify";
    private static final String TIME = "time";
    private static final String COMPILED = "compiled";
    private static final int NODES = 3;

    private static final long SLICE_MILLIS = 2_000;

    /** A JVM counts as warm once it spends less than this fraction of its time compiling. */
    private static final double WARM_THRESHOLD = 0.05;

    private final ChildJvm child;

    /** Starts the process. Call {@link #awaitReady} before using it. */
    PeerProcess(Peer peer, Path directory) throws IOException {
        ProcessBuilder command = ChildJvm.java(
                PeerProcess.class,
                List.of("-Xms2g", "-Xmx2g"),
                peer.jars(),
                peer.name(),
                directory.toAbsolutePath().toString());
        this.child = new ChildJvm(peer.name(), command, directory);
    }

    void awaitReady() {
        child.awaitReady();
    }

    /** Runs a workload. Returns empty if the product does not support it. */
    Optional<Measurement> run(Workload work, long millis) {
        String reply = child.ask(work.name() + " " + millis);
        return reply.equals(NONE) ? Optional.empty() : Optional.of(Measurement.parse(reply));
    }

    /** Runs the workloads in turn until the JIT compiler is mostly idle or the time limit is reached. */
    void warmUp(List<Workload> works, long maxMillis) {
        boolean warm = false;
        for (long remaining = maxMillis; remaining > 0 && !warm; ) {
            long before = compiledMillis();
            long spent = 0;
            for (Workload work : works) {
                long slice = Math.min(remaining - spent, SLICE_MILLIS);
                if (slice > 0 && run(work, slice).isPresent()) {
                    spent += slice;
                }
            }
            warm = compiledMillis() - before < spent * WARM_THRESHOLD || spent == 0;
            remaining -= spent;
        }
    }

    /** Total JIT compilation time so far. */
    private long compiledMillis() {
        return Long.parseLong(child.ask(COMPILED));
    }

    /** CPU time used so far. */
    CpuTime time() {
        return CpuTime.parse(child.ask(TIME));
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
     * @param arguments product, data directory
     * @throws Exception if the cluster fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop commands = new CommandLoop();
        try (Cluster cluster = Peer.valueOf(arguments[0]).start(Path.of(arguments[1]), Ports.free(NODES))) {
            commands.run(command -> {
                if (command[0].equals(VERIFY)) {
                    cluster.verify();
                    return VERIFY;
                }
                if (command[0].equals(TIME)) {
                    return CpuTime.now().toString();
                }
                if (command[0].equals(COMPILED)) {
                    return String.valueOf(
                            ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
                }
                return measure(cluster, Workload.valueOf(command[0]), Long.parseLong(command[1]));
            });
        }
        System.exit(0); // some competitors leave non-daemon threads running
    }

    private static String measure(Cluster cluster, Workload work, long millis) throws Exception {
        try {
            Measurement measurement = work.run(cluster, millis);
            String problem = cluster.healthProblem();
            if (!problem.isEmpty()) {
                throw new IllegalStateException("after " + work + ": " + problem);
            }
            return measurement.toString();
        } catch (UnsupportedOperationException e) {
            return NONE;
        }
    }
}
