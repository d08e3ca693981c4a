package io.ngrid.power.node;

import io.ngrid.api.Durability;
import io.ngrid.api.Handback;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.NodeStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A node process. It reads commands from its standard input, and answers each with a line that begins with the same word.
 *
 * <pre>
 * arm PHASE SKIP    arms the Tripwire, which reports "held STEP"
 * start             starts the node
 * steps PHASE       answers the number of steps of that phase so far
 * produce NAME MAX  starts a caller that offers elements of up to about MAX characters
 * consume NAME      starts the caller that puts and polls
 * elements, entries answer the content of the queue and of the map
 * applied INDEX     waits until that index is applied; answers "INDEX HASH STORAGE_ID"
 * compacted INDEX   waits until that index has left the log
 * verify            verifies the checksums of the node's files
 * </pre>
 *
 * Any failure is reported as {@code failed RULE DETAIL}.
 */
public final class NodeMain {
    private static final long STATUS_INTERVAL_NANOS = 10_000_000;

    private final NGridConfig config;
    private final Tripwire tripwire = new Tripwire();
    private @Nullable NGridNode node;

    private NodeMain(NGridConfig config) {
        this.config = config;
    }

    /**
     * Runs until the standard input ends.
     *
     * @param arguments node ID, port, peers, data directory, durability
     */
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> fail("ERROR", e));
        NodeMain main = new NodeMain(config(arguments));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] command = line.split(" ", -1);
            try {
                Output.send(command[0] + " " + main.execute(command));
            } catch (RuntimeException e) {
                fail(command[0].equals("start") ? "NO_START" : "ERROR", e);
            }
        }
        System.exit(0);
    }

    private static NGridConfig config(String[] arguments) {
        return NGridConfig.builder()
                .cluster("power-cut")
                .nodeId(arguments[0])
                .host("127.0.0.1")
                .port(Integer.parseInt(arguments[1]))
                .peers(arguments[2].split(",", -1))
                .dataDirectory(Path.of(arguments[3]))
                .durability(Durability.valueOf(arguments[4]))
                .heartbeat(Duration.ofMillis(50))
                .electionTimeout(Duration.ofMillis(500))
                .handback(Handback.OFF)
                .operationTimeout(Duration.ofMinutes(1))
                .replicationLagMax(2 << 20) // the log must fit on the image
                .build();
    }

    private String execute(String[] command) {
        switch (command[0]) {
            case "arm" -> tripwire.arm(Phase.valueOf(command[1]), Integer.parseInt(command[2]));
            case "start" -> start();
            case "produce" ->
                new Thread(() -> new Callers(node()).produce(command[1], Integer.parseInt(command[2])), command[1])
                        .start();
            case "consume" -> new Thread(() -> new Callers(node()).consume(command[1]), command[1]).start();
            case "compacted" -> await(status -> status.log().firstIndex() > Long.parseLong(command[1]));
            case "verify" -> verify();
            default -> {
                return query(command);
            }
        }
        return "";
    }

    private String query(String[] command) {
        return switch (command[0]) {
            case "steps" -> String.valueOf(tripwire.steps(Phase.valueOf(command[1])));
            case "elements" -> new Callers(node()).elements();
            case "entries" -> new Callers(node()).entries();
            case "applied" -> applied(Long.parseLong(command[1]));
            default -> throw new IllegalArgumentException("unknown command " + command[0]);
        };
    }

    private void start() {
        NGridNode started = NGridNodes.start(
                config,
                load(TransportFactory.class),
                load(ElectionFactory.class),
                load(ReplicationFactory.class),
                new SmallStorage(load(StorageFactory.class), tripwire));
        tripwire.started();
        node = started;
        started.addListener(NodeMain::checkState);
        checkState(started);
    }

    private static void checkState(NGridNode node) {
        NodeState state = node.state();
        if (state == NodeState.DEGRADED || state == NodeState.REFUSED) {
            Output.send("failed " + state + " " + node.reason());
        }
    }

    private String applied(long index) {
        var _ = ((NodeAdmin) node()).statusNow(); // publishes a status that includes the caller's reads
        NodeStatus status = await(now -> now.leader() != null && now.applied().index() >= index);
        return status.applied().index() + " " + status.applied().hash() + " " + status.storageId();
    }

    private void verify() {
        for (FileCheck file : ((NodeAdmin) node()).verify().files()) {
            if (file.verdict() == FileCheck.Verdict.CORRUPT) {
                Output.send("failed CORRUPT " + file);
            }
        }
    }

    /** Polls, because no listener reports indexes. The controlling process enforces the timeout. */
    private NodeStatus await(Predicate<NodeStatus> condition) {
        while (true) {
            NodeStatus status = ((NodeAdmin) node()).status();
            if (condition.test(status)) {
                return status;
            }
            LockSupport.parkNanos(STATUS_INTERVAL_NANOS);
        }
    }

    private NGridNode node() {
        return Objects.requireNonNull(node, "the node is not started");
    }

    private static void fail(String rule, Throwable cause) {
        cause.printStackTrace(System.err);
        Output.send("failed " + rule + " " + cause);
    }

    private static <T> T load(Class<T> type) {
        return ServiceLoader.load(type).findFirst().orElseThrow();
    }
}
