package io.ngrid.benchmarks.sustained;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.cluster.Peer;
import io.ngrid.benchmarks.sustained.node.Command;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** NGrid with default settings, and the application in a follower's process or in a JMS client of the leader. */
public class NGridProcesses extends Nodes {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

    private final Setup setup;
    private final Network network;
    private final int count;

    /** What the nodes report once the highest ID leads, after which leadership is not transferred. */
    private final List<String> steady;

    /** Prepares a cluster of the given size, without starting it. */
    public NGridProcesses(Path directory, int count) {
        this(directory, Setup.NGRID, count);
    }

    NGridProcesses(Path directory, Setup setup) {
        this(directory, setup, COUNT);
    }

    private NGridProcesses(Path directory, Setup setup, int count) {
        super(directory);
        this.setup = setup;
        this.count = count;
        this.steady = Collections.nCopies(count, Network.name(count - 1));
        this.network = new Network(setup.isDelayed());
    }

    /** Returns three nodes of the last release. */
    public static NGridProcesses ofLastRelease(Path directory) {
        return new NGridProcesses(directory, Setup.RELEASE);
    }

    @Override
    public final void start() throws IOException {
        int[] ports = Ports.free(count);
        network.open(ports);
        String peers = IntStream.range(0, count)
                .mapToObj(number -> host(number) + ":" + ports[number])
                .collect(Collectors.joining(","));
        for (int number = 0; number < count; number++) {
            String id = Network.name(number);
            List<String> options = options(id, setup.heapMib());
            if (network.isDelayed()) {
                Path hosts = Files.writeString(directory().resolve(id + ".hosts"), network.hosts(number));
                options.add("-Djdk.net.hosts.file=" + hosts);
            }
            startNode(id, options, host(number), ports[number], peers);
        }
        await("the nodes in " + directory() + " have started")
                .atMost(START_TIMEOUT)
                .untilAsserted(() -> jvms().forEach(ChildJvm::awaitReady));
        awaitSteady();
        if (setup.isJms()) {
            startClient("jms", serveAmqp(leader()));
        }
    }

    /** The number of the node that leads. */
    public final int leader() {
        return count - 1;
    }

    /** Starts an AMQP server on a node, and returns its port. */
    public final int serveAmqp(int number) {
        return Integer.parseInt(askNode(number, Command.SERVE_AMQP));
    }

    @Override
    final List<Path> jars() throws IOException {
        return setup.isRelease() ? Peer.NGRID_RELEASE.jars() : List.of();
    }

    final void awaitSteady() {
        await("all nodes follow the highest ID")
                .atMost(START_TIMEOUT)
                .until(() -> askAll(Command.LEADER), steady::equals);
    }

    private String host(int number) {
        return network.isDelayed() ? Network.name(number) : Network.DIRECT;
    }

    protected void startNode(String id, List<String> options, String host, int port, String peers) throws IOException {
        startJvm(id, options, "ngrid", id, directory().resolve(id).resolve("data"), host, port, peers);
    }

    @Override
    public final void checkRound() {
        List<String> leaders = askAll(Command.LEADER);
        if (!leaders.equals(steady)) {
            throw new IllegalStateException("the nodes in " + directory() + " report " + leaders + " as their leader");
        }
    }

    /** Polls, because nodes publish their status shortly after they apply the last entry. */
    @Override
    public final void verify() {
        await("NGrid's nodes have the same state")
                .atMost(CATCH_UP_TIMEOUT)
                .until(
                        () -> askAll(Command.STATE),
                        states -> states.stream().distinct().count() == 1);
        network.verify();
    }

    @Override
    final double checkpoints() {
        return Long.parseLong(askNode(leader(), Command.CHECKPOINTS));
    }

    @Override
    public final void close() throws IOException {
        super.close();
        network.close();
    }
}
