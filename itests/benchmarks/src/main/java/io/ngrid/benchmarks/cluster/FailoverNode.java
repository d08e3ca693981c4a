package io.ngrid.benchmarks.cluster;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus.AppliedView;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A process with one NGrid node, on default settings, and a client that writes continuously. */
public final class FailoverNode {
    /** Offers an element, and replies when the offer has completed. */
    static final String WRITE = "write";

    /** Replies with the leader, or with {@link #NONE} if the node knows none or is unhealthy. */
    static final String LEADER = "leader";

    /** Replies with the applied index and the state hash. */
    static final String STATE = "state";

    /** Stops the client, and replies when its last call has completed. */
    static final String STOP = "stop";

    static final String NONE = "-";

    private static final long PAUSE_MILLIS = 10;
    private static final long TIMEOUT_SECONDS = 60;

    private FailoverNode() {}

    /**
     * Runs the node.
     *
     * @param arguments node number from 0, data directory, ports of all nodes
     * @throws Exception if the node fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop commands = new CommandLoop();
        int[] ports =
                Arrays.stream(arguments).skip(2).mapToInt(Integer::parseInt).toArray();
        ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
        try (NGridNode node = NGridNodes.start(config(Path.of(arguments[1]), ports, Integer.parseInt(arguments[0])))) {
            DistributedQueue<byte[]> queue = node.queue("bench", Codecs.bytes());
            // Otherwise the wait for the other processes would count against the timeout of the first call.
            Awaitility.await("the cluster")
                    .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .until(node::canServe);
            Future<?> writing =
                    client.scheduleWithFixedDelay(() -> write(queue), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            commands.run(command -> switch (command[0]) {
                case WRITE -> {
                    queue.offer(new byte[100]);
                    yield WRITE;
                }
                case STOP -> {
                    stop(client, writing);
                    yield STOP;
                }
                case LEADER ->
                    node.reason().isEmpty()
                            ? node.leader().map(Object::toString).orElse(NONE)
                            : NONE;
                default -> {
                    AppliedView applied = ((NodeAdmin) node).status().applied();
                    yield applied.index() + " " + applied.hash();
                }
            });
        }
        System.exit(0);
    }

    private static NGridConfig config(Path directory, int[] ports, int number) {
        String id = "node-" + (number + 1);
        return NGridConfig.builder()
                .nodeId(id)
                .port(ports[number])
                .peers(Arrays.stream(ports)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toArray(String[]::new))
                .dataDirectory(directory.resolve(id))
                .build();
    }

    /** Throws if one of the client's calls has failed, which would have ended its periodic task. */
    private static void stop(ExecutorService client, Future<?> writing) throws Exception {
        boolean wasWriting = writing.cancel(false);
        client.shutdown();
        if (!client.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the last call takes longer than " + TIMEOUT_SECONDS + " s");
        }
        if (!wasWriting) {
            writing.get();
        }
    }

    private static void write(DistributedQueue<byte[]> queue) {
        queue.offer(new byte[100]);
        queue.poll();
    }
}
