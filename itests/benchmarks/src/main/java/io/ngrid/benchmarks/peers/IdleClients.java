package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Progress;
import io.ngrid.benchmarks.processes.node.Command;
import io.ngrid.benchmarks.processes.node.LogCounts;
import io.ngrid.benchmarks.processes.node.Memory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The cost of clients that have written once, and are then idle. All use TLS and the leader, which then has their sockets, routes and sessions.
 *
 * @param sizes their number, and how long they were idle
 * @param leader the growth of the leader's memory
 * @param follower the growth of a follower's memory
 * @param sessionEntries the log entries until all had written, without one for each write
 * @param idleEntries the log entries after that
 */
record IdleClients(Sizes sizes, Memory leader, Memory follower, long sessionEntries, long idleEntries) {
    /** The planned time to connect a client. */
    private static final Duration CONNECT = Duration.ofMillis(200);

    /** The planned time to start the AMQP server, the clients' process, and JMX on the nodes. */
    private static final Duration SET_UP = Duration.ofMinutes(3);

    /** Starts a cluster, and measures it. Fails unless all clients are connected at the end. */
    static IdleClients measure(Path directory, Sizes sizes, Progress progress) throws Exception {
        progress.report("starting NGrid for idle clients");
        try (NGridTargets nodes = NGridTargets.withTls(directory.resolve("ngrid"), Memory.TRACKING);
                Watchdog watchdog = new Watchdog(directory)) {
            nodes.start();
            Duration planned = SET_UP.plus(CONNECT.multipliedBy(sizes.idleClients()));
            long millis = planned.plus(sizes.idleTime()).toMillis();
            return watchdog.call("'idle'", millis, () -> measure(nodes, sizes, progress));
        }
    }

    private static IdleClients measure(NGridTargets nodes, Sizes sizes, Progress progress)
            throws IOException, InterruptedException {
        int count = sizes.idleClients();
        ChildJvm clients = nodes.startIdle(nodes.leader());
        clients.ask("1"); // not counted, because it creates the map and makes the nodes load classes
        Memory leader = memory(nodes, nodes.leader());
        Memory follower = memory(nodes, NGridTargets.FOLLOWER);
        long before = entries(nodes);

        progress.report("connecting " + count + " clients");
        clients.ask(String.valueOf(count));
        long connected = entries(nodes);
        progress.report("observing them for " + sizes.idleTime().toSeconds() + " s");
        Thread.sleep(sizes.idleTime());
        long idle = entries(nodes) - connected;

        int served = Math.min(Integer.parseInt(clients.ask("0")), nodes.connections(nodes.leader()));
        if (served != count + 1) {
            throw new IllegalStateException("only " + served + " of " + (count + 1) + " clients are connected");
        }
        nodes.checkRound();
        return new IdleClients(
                sizes,
                memory(nodes, nodes.leader()).since(leader),
                memory(nodes, NGridTargets.FOLLOWER).since(follower),
                connected - before - count,
                idle);
    }

    private static Memory memory(NGridTargets nodes, int node) {
        return Memory.parse(nodes.askNode(node, Command.MEMORY));
    }

    private static long entries(NGridTargets nodes) {
        return LogCounts.parse(nodes.askNode(nodes.leader(), Command.LOG_COUNTS))
                .entries();
    }
}
