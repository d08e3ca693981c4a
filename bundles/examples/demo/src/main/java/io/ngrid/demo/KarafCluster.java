package io.ngrid.demo;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A set of Karaf processes from an NGrid distribution whose nodes form one cluster on loopback. */
public final class KarafCluster {
    private static final long STARTUP_TIMEOUT_SECONDS = 180;
    private static final int MAX_PORT_ATTEMPTS = 1_000;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Path home;
    private final Path directory;
    private final List<KarafInstance> instances = new ArrayList<>();
    private final List<NodeProbe> probes = new ArrayList<>();

    /**
     * Creates an empty cluster; {@link #layOut} adds the nodes.
     *
     * @param home the distribution
     * @param directory the directory in which each node gets a base directory {@code node-<n>}
     */
    public KarafCluster(Path home, Path directory) {
        this.home = home;
        this.directory = directory;
    }

    /**
     * Creates the base directories and assigns free ports, without starting anything. HTTP is off.
     *
     * @param count the number of nodes
     * @param queue the name of a string queue to declare on every node
     * @throws IOException if the files cannot be written
     */
    public void layOut(int count, String queue) throws IOException {
        layOut(count, queue, false);
    }

    /** As {@link #layOut(int, String)}, optionally with an HTTP port for each node. */
    void layOut(int count, String queue, boolean http) throws IOException {
        int[] ports = freePorts(count * 5);
        String password = UUID.randomUUID().toString(); // one for all consoles
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            peers.add("127.0.0.1:" + ports[4 * i]);
        }
        for (int i = 0; i < count; i++) {
            String id = "node-" + (i + 1);
            KarafInstance instance = new KarafInstance(
                    home, directory.resolve(id), id, ports[4 * i + 1], ports[4 * i + 2], ports[4 * i + 3]);
            instance.edit(
                    "io.ngrid.node.cfg",
                    Map.of(
                            "cluster",
                            "demo",
                            "node.id",
                            id,
                            "port",
                            "" + ports[4 * i],
                            "peers",
                            String.join(", ", peers)));
            instance.edit("io.ngrid.queue-" + queue + ".cfg", Map.of("name", queue, "codec", "string"));
            instance.setPassword(password);
            instance.bootFeature("ngrid-examples");
            if (http) {
                instance.enableHttp(ports[4 * count + i]);
            }
            instances.add(instance);
            probes.add(new NodeProbe(instance));
        }
    }

    /**
     * Picks ports below the ephemeral range, where an outgoing connection could take a port before its container starts
     * or while it is down.
     */
    private static int[] freePorts(int count) throws IOException {
        Set<Integer> ports = new LinkedHashSet<>();
        for (int i = 0; i < MAX_PORT_ATTEMPTS && ports.size() < count; i++) {
            int port = ThreadLocalRandom.current().nextInt(12_000, 31_000);
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            } catch (BindException e) {
                // in use; try another
            }
        }
        if (ports.size() < count) {
            throw new IOException("found only " + ports.size() + " free ports of " + count + " from 12000 to 31000");
        }
        return ports.stream().mapToInt(Integer::intValue).toArray();
    }

    /**
     * Returns the containers.
     *
     * @return the containers in node ID order
     */
    public List<KarafInstance> instances() {
        return List.copyOf(instances);
    }

    /**
     * Returns the probe that reads a container's MBeans.
     *
     * @param instance one of the containers
     * @return its probe
     */
    public NodeProbe probe(KarafInstance instance) {
        return probes.get(instances.indexOf(instance));
    }

    /**
     * Starts all containers without waiting for them to come up.
     *
     * @throws IOException if a container cannot be started
     */
    public void start() throws IOException {
        for (KarafInstance instance : instances) {
            instance.start();
        }
    }

    /**
     * Waits until every node knows a leader.
     *
     * @param progress receives the number of such nodes whenever it changes
     * @throws IllegalStateException if a process exits or the wait exceeds three minutes
     */
    public void awaitLeader(LongConsumer progress) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(STARTUP_TIMEOUT_SECONDS);
        long lastReady = -1;
        while (true) {
            long ready = probes.stream().filter(KarafCluster::hasLeader).count();
            if (ready != lastReady) {
                lastReady = ready;
                progress.accept(ready);
            }
            if (ready == instances.size()) {
                return;
            }
            for (KarafInstance instance : instances) {
                if (!instance.isAlive()) {
                    throw new IllegalStateException(instance.nodeId() + " exited unexpectedly");
                }
            }
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the cluster did not form within " + STARTUP_TIMEOUT_SECONDS + " s");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean hasLeader(NodeProbe probe) {
        Map<String, Object> node = probe.node("Leader");
        return node != null && !String.valueOf(node.get("Leader")).isEmpty();
    }

    /**
     * Finds the node that reports itself as the leader.
     *
     * @return its container, or null if there is none
     */
    public @Nullable KarafInstance leader() {
        for (KarafInstance instance : instances) {
            Map<String, Object> node = probe(instance).node("State");
            if (node != null && "LEADER".equals(String.valueOf(node.get("State")))) {
                return instance;
            }
        }
        return null;
    }

    /** Stops all processes. Idempotent. */
    public synchronized void stop() {
        probes.forEach(NodeProbe::close);
        instances.forEach(KarafInstance::askToStop);
        instances.forEach(KarafInstance::stop);
    }

    /** Prints the end of each container's log to standard error. */
    public void showLogs() {
        for (KarafInstance instance : instances) {
            System.err.println("---- last lines of " + instance.nodeId());
            instance.lastLogLines(60).forEach(System.err::println);
        }
    }
}
