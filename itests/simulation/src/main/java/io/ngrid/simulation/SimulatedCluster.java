package io.ngrid.simulation;

import io.ngrid.api.NGridConfig;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real nodes on a single thread. One seed determines the whole run, and invariants are checked after every
 * event.
 */
final class SimulatedCluster {
    static final long SECOND = 1_000_000_000L;

    private static final long MIN_DELAY = 50_000;
    private static final long MAX_DELAY = 1_000_000;

    private final VirtualTime time;
    private final Trace trace;
    private Components components;
    private final InvariantMonitor monitor = new InvariantMonitor();
    private final VirtualNetwork network;
    private final NGridConfig.Builder template;
    private final int size;
    private final int replicationQuorum;
    private final String[] peers;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private @Nullable SimulatedNode unlisted;
    private final List<Consumer<SimulatedNode>> crashListeners = new ArrayList<>();
    /** Whether power cuts are replaced by kills. */
    boolean powerIsSteady;

    /** Whether power cuts may lose acknowledged writes. */
    boolean mayLoseWrites;

    /** Whether a client runs beside each node. */
    boolean hasClients;

    /** Whether the files of queues are damaged on purpose. */
    boolean hasDamagedElements;

    /** The size limits of the nodes that start from now on. */
    SizeLimits limits = SizeLimits.DEFAULT;

    private long caller;
    private long skippedNanos;
    private final StringBuilder notes = new StringBuilder();

    /** Creates a cluster with default machines and the production components. */
    SimulatedCluster(int size, int replicationQuorum, long seed) {
        this(size, replicationQuorum, seed, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
        for (int i = 0; i < size; i++) {
            add(new SimulatedNode.Machine(), MIN_DELAY, MAX_DELAY);
        }
    }

    /** Creates an empty cluster. Call {@link #add} for each node. */
    SimulatedCluster(
            int size,
            int replicationQuorum,
            long seed,
            Duration electionTimeout,
            long maxOutboundBytes,
            Components components,
            @Nullable Consumer<String> listener) {
        this.size = size;
        this.components = components;
        time = new VirtualTime(seed);
        trace = new Trace(time, listener);
        network = new VirtualNetwork(time, trace, monitor::sent, electionTimeout.toNanos(), maxOutboundBytes);
        this.replicationQuorum = replicationQuorum;
        peers = new String[size];
        for (int i = 0; i < size; i++) {
            peers[i] = "127.0.0.1:" + (7401 + i);
        }
        template = NGridConfig.builder().electionTimeout(electionTimeout).heartbeat(electionTimeout.dividedBy(10));
        time.afterEach(this::checkNodes);
        monitor.time.measureBy(() -> time.now() + skippedNanos);
    }

    /** Advances true time in one step, which only wall clocks notice. Every node must be down. */
    void skip(Duration downtime) {
        if (nodes.stream().anyMatch(SimulatedNode::isUp)) {
            throw new IllegalStateException("a node is running: " + states());
        }
        trace.note("downtime of " + downtime);
        skippedNanos += downtime.toNanos();
    }

    /** True time minus virtual time. */
    long skippedNanos() {
        return skippedNanos;
    }

    /** The configuration shared by nodes that are added later. */
    NGridConfig.Builder template() {
        return template;
    }

    SimulatedNode add(SimulatedNode.Machine machine, long minDelayNanos, long maxDelayNanos) {
        int number = nodes.size() + 1;
        if (number > size) {
            throw new IllegalStateException("all " + size + " nodes have been added");
        }
        NGridConfig config = template(number).build();
        SimulatedNode node = new SimulatedNode(this, config, machine);
        nodes.add(node);
        network.add(node.id(), minDelayNanos, maxDelayNanos);
        return node;
    }

    /**
     * Adds a new node that lists all others as peers but is not listed by any of them. It is monitored, but is not part of
     * {@link #nodes()}.
     */
    SimulatedNode addUnlisted(String id, long minDelayNanos, long maxDelayNanos) {
        NGridConfig config = template(size + 1).nodeId(id).build();
        SimulatedNode node = new SimulatedNode(this, config, new SimulatedNode.Machine());
        network.add(node.id(), minDelayNanos, maxDelayNanos);
        unlisted = node;
        return node;
    }

    /** The correct configuration of a node. */
    NGridConfig.Builder template(SimulatedNode node) {
        return template(nodes.indexOf(node) + 1);
    }

    String[] ids() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(number -> "node-" + number)
                .toArray(String[]::new);
    }

    /** Whether a node is a voter in the committed configuration. */
    boolean isVoter(SimulatedNode node) {
        Configuration configuration = monitor.members.latest();
        return configuration != null && configuration.voter(node.id()) != null;
    }

    /** The status of each node, for failure messages. */
    String states() {
        return nodes.stream()
                .map(node -> {
                    NodeStatus status = node.status();
                    return node + " "
                            + (status == null
                                    ? "down"
                                    : status.state() + " " + status.reason() + " pending operations="
                                            + status.activity().pendingOperations() + " proposals="
                                            + status.activity().pendingProposals());
                })
                .collect(Collectors.joining(", "));
    }

    /** Whether every node has joined the cluster at some point. */
    boolean isFormed() {
        return nodes.stream()
                .allMatch(node -> monitor.logs.copies().stream()
                        .anyMatch(copy -> copy.member.node().equals(node.id())));
    }

    /** The latest committed configuration, or null if there is none yet. */
    @Nullable
    Configuration configuration() {
        return monitor.members.latest();
    }

    /** The current quorums, or the initial ones if the cluster has not formed yet. */
    Quorums quorums() {
        Configuration configuration = monitor.members.latest();
        return configuration == null ? Quorums.of(size, replicationQuorum) : configuration.quorums();
    }

    /** Number of nodes that can be lost permanently while the rest can still elect a leader and write. */
    int tolerableLosses() {
        Quorums quorums = quorums();
        return quorums.voters() - Math.max(quorums.election(), quorums.replication());
    }

    private NGridConfig.Builder template(int number) {
        return template.peers(peers)
                .replicationQuorum(replicationQuorum)
                .nodeId("node-" + number)
                .port(7400 + number);
    }

    private void checkNodes() {
        for (SimulatedNode node : nodes) {
            node.checkState();
        }
        SimulatedNode other = unlisted;
        if (other != null) {
            Configuration configuration = monitor.members.latest();
            boolean isVoting = other.isLeader() || configuration != null && configuration.voter(other.id()) != null;
            monitor.require(!isVoting, "[M2]", () -> other + " is in no peer list, but is a voter: " + configuration);
        }
        monitor.check();
    }

    void startAll() {
        nodes.stream().filter(node -> !node.isUp()).forEach(SimulatedNode::start);
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    /** All nodes, including the unlisted one. */
    List<SimulatedNode> allNodes() {
        return Stream.concat(nodes.stream(), Stream.ofNullable(unlisted)).toList();
    }

    SimulatedNode node(int number) {
        return nodes.get(number - 1);
    }

    VirtualTime time() {
        return time;
    }

    VirtualNetwork network() {
        return network;
    }

    InvariantMonitor monitor() {
        return monitor;
    }

    Components components() {
        return components;
    }

    /** Applies variations to the replication cores of nodes that start from now on. */
    void vary(Set<Variation> variations, SplittableRandom random) {
        components = new Components(
                components.election(),
                VariedReplication.factory(components.replication(), variations, random, monitor),
                components.storage());
    }

    Trace trace() {
        return trace;
    }

    /**
     * Sets the client identity for the following calls. It stands in for the thread ID, since there is only one thread.
     */
    void caller(long number) {
        caller = number;
    }

    long caller() {
        return caller;
    }

    void onCrash(Consumer<SimulatedNode> listener) {
        crashListeners.add(listener);
    }

    void crashed(SimulatedNode node) {
        crashListeners.forEach(listener -> listener.accept(node));
    }

    /**
     * Runs until each of the given nodes has finished its current disk operation, however slow. Under load they are
     * rarely all idle at the same time.
     */
    void awaitDisks(Collection<SimulatedNode> selected) {
        Set<SimulatedNode> busy = new HashSet<>(selected);
        time.tryRunUntil(
                () -> {
                    busy.removeIf(node -> !node.isBusy());
                    return busy.isEmpty();
                },
                100 * SECOND);
    }

    SimulatedNode awaitLeader() {
        time.runUntil(() -> nodes.stream().anyMatch(SimulatedNode::isLeader), 20 * SECOND);
        return nodes.stream().filter(SimulatedNode::isLeader).findFirst().orElseThrow();
    }

    /** Runs until a call completes, and returns its result. */
    <T> T await(CompletableFuture<T> call) {
        time.runUntil(call::isDone, 60 * SECOND);
        return call.join();
    }

    /** Adds a line with the virtual time to the notes. */
    void note(String line) {
        notes.append(time.now()).append(' ').append(line).append('\n');
    }

    /** The notes, followed by a digest of the trace. The same seed gives the same text. */
    String notes() {
        return notes + "events=" + time.events() + " digest=" + trace.digest() + '\n';
    }
}
