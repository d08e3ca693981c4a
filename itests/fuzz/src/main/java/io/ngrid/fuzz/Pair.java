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
 * Two nodes on loopback. The second one leads, and gets the bad input. A caller on the first one needs it for every call, and must
 * notice nothing.
 */
final class Pair implements AutoCloseable {
    static final String CLUSTER = "fuzz";

    private final NGridNode honest;
    private final NGridNode attacked;
    private final int port;
    private final @Nullable Certificates certificates;
    private final Thread caller;
    private volatile boolean ends;
    private volatile long calls;
    private volatile long slowestNanos;
    private volatile @Nullable Exception failure;

    /**
     * Starts them.
     *
     * @param certificates what they prove themselves with, or null to do without TLS
     */
    Pair(Path directory, @Nullable Certificates certificates) {
        int[] ports = Ports.free(2);
        this.certificates = certificates;
        honest = start(directory, 1, ports);
        attacked = start(directory, 2, ports);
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
            DistributedQueue<String> queue = honest.queue("honest", Codecs.string());
            DistributedMap<String, String> map = honest.map("honest", Codecs.string(), Codecs.string());
            while (!ends) {
                String value = "value " + calls;
                long before = System.nanoTime();
                map.put("key", value);
                if (!queue.offer(value) || !value.equals(queue.poll()) || !value.equals(map.get("key"))) {
                    throw new IllegalStateException(value + " did not come back");
                }
                if (calls > 0) { // the first one waits until there is a cluster
                    slowestNanos = Math.max(slowestNanos, System.nanoTime() - before);
                }
                calls++;
                Thread.sleep(1); // leaves the processor to others
            }
        } catch (Exception e) {
            failure = e;
        }
    }

    /** Fails if a call of the honest node has failed. */
    void check() throws Exception {
        Exception seen = failure;
        if (seen != null) {
            throw new IllegalStateException("a call on an honest node failed", seen);
        }
    }

    /** Waits until there is a cluster. */
    void awaitCalls() throws Exception {
        long end = System.nanoTime() + Timeouts.HANG.toNanos();
        while (calls < 10) {
            check();
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("the nodes have not formed a cluster: " + attacked.reason());
            }
            Thread.sleep(10);
        }
    }

    NGridNode honest() {
        return honest;
    }

    long calls() {
        return calls;
    }

    long slowestMillis() {
        return slowestNanos / 1_000_000;
    }

    /** Where the attacked node listens. */
    int port() {
        return port;
    }

    @Nullable
    Certificates certificates() {
        return certificates;
    }

    @Override
    public void close() throws InterruptedException {
        ends = true;
        caller.join();
        honest.close();
        attacked.close();
    }
}
