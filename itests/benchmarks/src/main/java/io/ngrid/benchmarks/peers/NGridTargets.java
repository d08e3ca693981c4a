package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.peers.driver.ClientMain;
import io.ngrid.benchmarks.peers.driver.IdleMain;
import io.ngrid.benchmarks.peers.driver.JmsMain;
import io.ngrid.benchmarks.peers.driver.NGridJob;
import io.ngrid.benchmarks.peers.driver.NGridMain;
import io.ngrid.benchmarks.peers.driver.Row;
import io.ngrid.benchmarks.peers.driver.Step;
import io.ngrid.benchmarks.processes.NGridProcesses;
import io.ngrid.benchmarks.processes.node.Command;
import io.ngrid.benchmarks.processes.node.NodeMain;
import io.ngrid.transport.tls.CertificateAuthority;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Three NGrid nodes, which the embedded application and the clients share. */
final class NGridTargets extends NGridProcesses {
    /** The number of a node that does not lead. */
    static final int FOLLOWER = 0;

    /** Each start reaches a given node with a probability of a third. */
    private static final int MAX_STARTS = 40;

    /** The directory of the certificate, or null if the AMQP servers use plain text. */
    private final @Nullable Path tls;

    private final List<String> nodeOptions;
    private final Map<Integer, Integer> amqpPorts = new HashMap<>();

    private NGridTargets(Path directory, @Nullable Path tls, List<String> nodeOptions) {
        super(directory, COUNT);
        this.tls = tls;
        this.nodeOptions = nodeOptions;
    }

    static NGridTargets plain(Path directory) {
        return new NGridTargets(directory, null, List.of());
    }

    /** Nodes whose AMQP servers use TLS, with a certificate like those that NGrid generates for operators. */
    static NGridTargets withTls(Path directory, String... nodeOptions) throws IOException {
        Path authority = Files.createDirectories(directory).toAbsolutePath().resolve("tls");
        new CertificateAuthority().generate(authority, List.of("grid@127.0.0.1"));
        return new NGridTargets(directory, authority.resolve("grid"), List.of(nodeOptions));
    }

    @Override
    protected void startNode(String id, List<String> options, String host, int port, String peers) throws IOException {
        Path home = directory().resolve(id);
        List<String> all = new ArrayList<>(options);
        all.addAll(nodeOptions);
        if (tls != null) {
            all.add("-D" + NodeMain.TLS + "=" + tls);
        }
        String[] arguments = {"ngrid", id, home.resolve("data").toString(), host, String.valueOf(port), peers};
        startProcess(id, ChildJvm.java(NGridMain.class, all, List.of(), arguments), home);
    }

    /** The address of a node's AMQP server, which the first call starts. */
    String address(int node) {
        return (tls == null ? "amqp://" : "")
                + PeerProcesses.LOOPBACK
                + amqpPorts.computeIfAbsent(node, this::serveAmqp);
    }

    /** The addresses of all nodes, beginning with the given one. */
    String allFrom(int first) {
        return PeerProcesses.join(offset -> address((first + offset) % COUNT));
    }

    int connections(int node) {
        return Integer.parseInt(askNode(node, Command.CONNECTIONS));
    }

    /** The application inside a follower. */
    Target embedded() {
        return target(jvms().get(FOLLOWER));
    }

    /** Starts a JMS client, which connects to the first address. */
    Target startJms(String addresses) throws IOException {
        return target(startApplication("jms", JmsMain.class, addresses));
    }

    /** Starts a client with all addresses. It selects one at random, so it is restarted until it uses the given node, which must have no other. */
    Target startClientAt(int node) throws IOException {
        for (int start = 0; start < MAX_STARTS; start++) {
            ChildJvm client = startApplication("client", ClientMain.class, allFrom(0));
            if (connections(node) == 1) {
                return target(client);
            }
            client.close();
        }
        throw new IllegalStateException("none of " + MAX_STARTS + " clients has connected to " + address(node));
    }

    private Target target(ChildJvm application) {
        return new Target(this, jvms(), application, jvms().get(FOLLOWER));
    }

    private ChildJvm startApplication(String name, Class<?> main, String... arguments) throws IOException {
        return startClient(name, ChildJvm.java(main, options(name, HEAP_MIB), List.of(), arguments));
    }

    /** Starts a process for many clients of one node. */
    ChildJvm startIdle(int node) throws IOException {
        return startApplication("idle", IdleMain.class, address(node), trusted());
    }

    /** Starts a one-off job, and returns when it has its first result. */
    ChildJvm startJob(String addresses) throws IOException {
        String jars =
                Files.readString(classes().resolveSibling("client-classpath")).strip();
        String classPath = classes() + File.pathSeparator + jars;
        return startClient(
                "job", ChildJvm.java(NGridJob.class, options("job", JOB_HEAP_MIB), classPath, addresses, trusted()));
    }

    private String trusted() {
        if (tls == null) {
            throw new IllegalStateException("the nodes do not use TLS");
        }
        return tls.resolve("trusted.pem").toString();
    }

    /** Fills a queue, and returns its size once all nodes have it. */
    long fill(int elements) {
        String size = jvms().get(leader()).ask(Step.FILL + " " + Row.FIRST_RESULT.name() + " backlog " + elements);
        verify();
        return Long.parseLong(size);
    }
}
