package io.ngrid.fuzz;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A two-node cluster on loopback. The second node is the leader and receives the invalid input. A client on the first
 * node depends on it for every call, and must not be affected.
 */
final class NodePair implements AutoCloseable {
    static final String CLUSTER = "fuzz";

    private final NGridNode clientNode;
    private final NGridNode fuzzed;
    private final int port;
    private final @Nullable Certificates certificates;
    private final Thread caller;
    private volatile boolean stopping;
    private volatile long calls;
    private volatile long slowestNanos;
    private volatile @Nullable Exception failure;

    /**
     * Starts both nodes.
     *
     * @param certificates their TLS credentials, or null for plain connections
     */
    NodePair(Path directory, @Nullable Certificates certificates) {
        int[] ports = Ports.free(2);
        this.certificates = certificates;
        clientNode = start(directory, 1, ports);
        fuzzed = start(directory, 2, ports);
        port = ports[1];
        caller = new Thread(this::call, "honest-caller");
        caller.start();
    }

    private NGridNode start(Path directory, int number, int[] ports) {
        NGridConfig.Builder config = NGridConfig.builder()
                .cluster(CLUSTER)
                .nodeId("node-" + number)
                .port(ports[number - 1])
                .peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])
                .durability(Durability.OS)
                .operationTimeout(Timeouts.HANG)
                .dataDirectory(directory.resolve("node-" + number));
        if (certificates != null) {
            config.tlsCertificate(certificates.certificate())
                    .tlsKey(certificates.key())
                    .tlsTrusted(certificates.trusted());
        }
        return NGridNodes.start(config.build());
    }

    private void call() {
        try {
            DistributedQueue<String> queue = clientNode.queue("honest", Codecs.string());
            DistributedMap<String, String> map = clientNode.map("honest", Codecs.string(), Codecs.string());
            while (!stopping) {
                String value = "value " + calls;
                long before = System.nanoTime();
                map.put("key", value);
                if (!queue.offer(value) || !value.equals(queue.poll()) || !value.equals(map.get("key"))) {
                    throw new IllegalStateException(value + " was not read back");
                }
                if (calls > 0) { // the first call waits for the cluster to form
                    slowestNanos = Math.max(slowestNanos, System.nanoTime() - before);
                }
                calls++;
                Thread.sleep(1); // leave CPU time for the fuzzer
            }
        } catch (Exception e) {
            failure = e;
        }
    }

    /** Throws if a call of the client has failed. */
    void check() throws Exception {
        Exception error = failure;
        if (error != null) {
            throw new IllegalStateException("a call of the well-behaved client failed", error);
        }
    }

    /** Waits until the cluster has formed and serves calls. */
    void awaitCalls() throws Exception {
        long end = System.nanoTime() + Timeouts.HANG.toNanos();
        while (calls < 10) {
            check();
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("the nodes have not formed a cluster: " + fuzzed.reason());
            }
            Thread.sleep(10);
        }
    }

    NGridNode clientNode() {
        return clientNode;
    }

    long calls() {
        return calls;
    }

    long slowestMillis() {
        return slowestNanos / 1_000_000;
    }

    /** The port of the fuzzed node. */
    int port() {
        return port;
    }

    @Nullable
    Certificates certificates() {
        return certificates;
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        caller.join();
        clientNode.close();
        fuzzed.close();
    }
}
