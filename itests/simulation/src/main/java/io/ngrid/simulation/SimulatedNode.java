package io.ngrid.simulation;

import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.node.loop.relay.Relay;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A real node, including its storage, on virtual time, a virtual network and an in-memory disk. */
final class SimulatedNode {
    /** The timing of a node's machine. */
    static final class Machine {
        long minForceNanos = 50_000;
        long maxForceNanos = 1_000_000;
        long maxWakeNanos = 20_000;
        /** The bytes per second at which each lane can write. */
        long diskRate = Bandwidth.UNLIMITED;

        long segmentBytes = 256 << 10;
        int largeBodyBytes = StorageOptions.NEVER;

        /** Initial reading of the clock. Its rate, below, is in parts per million. */
        long clockBase;

        long clockRate = 1_000_000;

        /** Gives every fsync a fixed duration from now on. */
        void setFsyncLatency(long nanos) {
            minForceNanos = nanos;
            maxForceNanos = nanos;
        }
    }

    private static final long TIME_TO_DEGRADE_NANOS = 1_000_000_000L;
    private static final long TIME_TO_RESTART_NANOS = 100_000_000L;

    private final SimulatedCluster cluster;
    private final NGridConfig config;
    private final Machine machine;
    private final NodeClock clock;
    private MemoryDisk disk;
    private @Nullable VirtualLanes lanes;
    private @Nullable NodeEngine engine;
    private @Nullable GridClient client;

    /** A client on the same machine, which may use any node as its relay. It starts, pauses and crashes with this node. */
    private @Nullable SimulatedClient remote;

    private @Nullable GridState checkedState;
    private @Nullable NodeStatus checkedStatus;
    private @Nullable RuntimeException refusedToStart;
    private int starts;

    /** The reading of the wall clock at true time 0. */
    private Instant wallBase;

    /** The highest feature level that the node's release supports. */
    private int version = FeatureLevel.LATEST;

    private boolean failed;
    private boolean retired;
    private int operationsUntilCrash;
    private Loss lossAtCrash = Loss.RANDOM;

    /**
     * Whether errors are expected: a disk fault was injected since this start, or earlier without having been detected.
     */
    private boolean diskFault;

    /** Whether the disk was corrupted or replaced, so that the node may never become a voter again. */
    private boolean damaged;

    /** The storage ID at the time of the damage. */
    private String damagedStorage = "";

    private String storage = "";

    private ProvenLog proven = new ProvenLog();

    private Consumer<MemoryDisk> limit = any -> {};

    SimulatedNode(SimulatedCluster cluster, NGridConfig config, Machine machine) {
        this.cluster = cluster;
        this.config = config;
        this.machine = machine;
        this.wallBase = Instant.parse("2030-01-01T00:00:00Z").plusNanos(machine.clockBase);
        this.clock = new NodeClock(cluster.time().now(), machine.clockBase, machine.clockRate);
        this.disk = new MemoryDisk(cluster.time().random().nextLong());
    }

    NodeId id() {
        return config.nodeId();
    }

    Machine machine() {
        return machine;
    }

    NodeClock clock() {
        return clock;
    }

    /** The highest feature level that the node's release supports. */
    int version() {
        return version;
    }

    /** Installs another release, effective from the next start. */
    void version(int knownLevel) {
        cluster.trace().note(id() + " gets the release with feature level " + knownLevel);
        version = knownLevel;
    }

    /** Sets its wall clock forwards or backwards, whether or not the node is running. */
    void jumpWallClock(Duration by) {
        cluster.trace().note("wall clock of " + id() + " jumps by " + by);
        cluster.monitor().time.wallClockJumped(id());
        wallBase = wallBase.plus(by);
    }

    int starts() {
        return starts;
    }

    String address() {
        return config.host() + ":" + config.port();
    }

    void start() {
        start(config);
    }

    void start(NGridConfig startConfig) {
        VirtualTime time = cluster.time();
        VirtualLanes nodeLanes = new VirtualLanes(time, clock, machine.maxWakeNanos, this::failed);
        limit.accept(disk);
        SimulatedDisk mounted = new SimulatedDisk(disk, new Operations(nodeLanes), proven);
        Components components = cluster.components();
        InvariantMonitor monitor = cluster.monitor();
        NodeDependencies dependencies = new NodeDependencies(
                cluster.network().factory(nodeLanes),
                MonitoredElection.factory(components.election(), monitor, cluster.trace()),
                MonitoredReplication.factory(components.replication(), monitor),
                MonitoredStorage.factory(
                        components.storage(),
                        monitor,
                        machine.segmentBytes,
                        machine.largeBodyBytes,
                        () -> !nodeLanes.hasCrashed()),
                () -> mounted,
                nodeLanes,
                new Random(time.random().nextLong()),
                version,
                () -> wallBase.plusNanos(nodeLanes.now() + cluster.skippedNanos()),
                cluster.limits);
        monitor.levels.started(id(), version);
        starts++;
        failed = false;
        retired = false;
        refusedToStart = null;
        checkedState = null;
        cluster.trace().note("start " + id());
        NodeEngine started = new NodeEngine(startConfig, dependencies, () -> {});
        lanes = nodeLanes;
        engine = started;
        EventLoopClient calls = new EventLoopClient(started, nodeLanes::nanoTime, cluster::caller);
        calls.enterCallbackThread(); // the only thread must never block on backpressure
        client = calls;
        remote = cluster.hasClients ? new SimulatedClient(cluster, "app-" + id(), clock, cluster.nodes()) : null;
        started.start(failure -> {
            if (failure != null) {
                refusedToStart(failure);
            }
        });
    }

    private void refusedToStart(RuntimeException failure) {
        if (failure.getCause() instanceof SimulatedDisk.PowerCut) {
            return; // the node has crashed and reports nothing
        }
        refusedToStart = failure;
        cluster.trace().note(id() + " does not start: " + failure);
        if (!cluster.monitor().shortages.explains(this, failure)) {
            reportError("start", failure);
        }
        VirtualLanes nodeLanes = lanes;
        if (nodeLanes != null) { // shut down, as an application would after the exception
            nodeLanes.crash();
            killRemote(true);
            lanes = null;
            engine = null;
            client = null;
            disk.close();
            cluster.crashed(this);
        }
    }

    private void failed(String role, Throwable e) {
        if (e instanceof SimulatedDisk.PowerCut) {
            return;
        }
        cluster.trace().note(id() + " lane " + role + " throws " + e);
        if (!cluster.monitor().shortages.explains(this, e)) {
            failed = true;
            reportError(role, e);
        }
    }

    /** No error may occur in a node unless a disk fault was injected. */
    private void reportError(String where, Throwable e) {
        if (!isStranded() && !diskFault) { // check stranded first: it schedules a restart, whatever else has failed
            StackTraceElement[] stack = e.getStackTrace();
            cluster.monitor()
                    .fail(
                            "[D1]",
                            id() + " fails without a disk fault, in " + where + ": " + e
                                    + (stack.length > 0 ? " at " + stack[0] : ""));
        }
    }

    /**
     * Whether the node has applied entries that the others lost to power cuts [R1]. Such a node cannot continue, so
     * this schedules a restart. If its checkpoint contains those entries too, it is marked as damaged instead.
     */
    private boolean isStranded() {
        if (!cluster.monitor().logs.isStranded(id())) {
            return false;
        }
        cluster.trace().note(id() + " has applied lost entries");
        diskFault = true;
        if (cluster.monitor().logs.isPermanentlyStranded(id())) {
            markDamaged();
            return true;
        }
        int start = starts;
        cluster.time().at(cluster.time().now() + TIME_TO_RESTART_NANOS, () -> {
            if (starts == start && isUp()) {
                crash(Loss.NONE);
                start();
            }
        });
        return true;
    }

    /** Soon after a disk failure, the node must report itself degraded or be down [D1]. */
    private void expectDegraded(String failed, int start) {
        cluster.time().at(cluster.time().now() + TIME_TO_DEGRADE_NANOS, () -> {
            if (starts != start || !isUp()) {
                return;
            }
            if (isPaused() || isBusy()) {
                expectDegraded(failed, start);
            } else if (!is(NodeState.DEGRADED)) {
                cluster.monitor().fail("[D1]", id() + " keeps running after a failed " + failed);
            }
        });
    }

    /** Checks after every event that the node's state matches the committed log. */
    void checkState() {
        if (damaged) {
            clearDamage();
        }
        NodeEngine running = engine;
        // A repair would otherwise hide a missing fsync.
        if (!diskFault
                && !cluster.hasDamagedElements
                && (integrity().repairedFiles() > 0 || !integrity().isIntact())) {
            cluster.monitor().fail("[D2]", id() + " finds damage without a disk fault: " + integrity());
        }
        NodeStatus status = running == null ? null : running.status();
        if (status != null && status != checkedStatus) {
            checkedStatus = status;
            storage = status.storageId();
            cluster.monitor().shortages.published(this, status);
            if (status.state() == NodeState.DEGRADED
                    && !diskFault
                    && !isStranded()
                    && !cluster.monitor()
                            .logs
                            // with a stranded node, states may diverge without a majority for any of them [R6]
                            .isAnyStranded()) {
                cluster.monitor().fail("[D2]", id() + " is degraded without a disk fault: " + status.reason());
            }
        }
        GridState state = running == null ? null : running.state();
        if (state != null && state != checkedState) {
            boolean deep = checkedState == null || state.appliedIndex() / 64 != checkedState.appliedIndex() / 64;
            checkedState = state;
            Configuration configuration = state.configuration();
            if (configuration != null) {
                cluster.monitor().levels.checkSupported(id(), configuration);
            }
            cluster.monitor().states.applied(id().value(), state, deep);
        }
    }

    // ---- crashes and faults

    /**
     * Cuts the power: lanes stop between two turns, and the disk loses a random part of the data that was not fsynced.
     */
    void crash() {
        crash(Loss.RANDOM);
    }

    /** Kill -9 ({@link Loss#NONE}) or a power cut. */
    void crash(Loss planned) {
        Loss loss = cluster.powerIsSteady ? Loss.NONE : planned;
        VirtualLanes dying = lanes;
        if (dying == null) {
            return;
        }
        cluster.trace().note((loss == Loss.NONE ? "kill " : "power cut ") + loss + " " + id());
        dying.crash();
        killRemote(loss == Loss.NONE);
        lanes = null;
        engine = null;
        client = null;
        operationsUntilCrash = 0;
        cluster.network().crash(id(), loss == Loss.NONE);
        disk = disk.crash(loss);
        if (loss != Loss.NONE && config.durability() == Durability.OS) {
            cluster.monitor().logs.losses.powerCut(id());
        }
        diskFault = damaged;
        cluster.crashed(this);
    }

    private void killRemote(boolean closesSocket) {
        if (remote != null) {
            remote.kill(closesSocket);
            remote = null;
        }
    }

    /** Arms a crash in the middle of the n-th disk operation from now. */
    void crashAt(int operation, Loss loss) {
        operationsUntilCrash = operation;
        lossAtCrash = loss;
    }

    /** Begins a graceful shutdown. */
    void retire() {
        NodeEngine running = engine;
        if (running != null) {
            cluster.trace().note("retire " + id());
            retired = true;
            running.retire();
        }
    }

    boolean isRetired() {
        return retired;
    }

    void pause() {
        if (lanes != null && !lanes.isPaused()) {
            cluster.trace().note("pause " + id());
            lanes.pause();
            if (remote != null) {
                remote.pause();
            }
        }
    }

    void resume() {
        VirtualLanes stopped = lanes;
        if (stopped != null && stopped.isPaused()) {
            cluster.trace().note("resume " + id());
            stopped.resume();
            if (remote != null) {
                remote.resume();
            }
            Endpoint endpoint = cluster.network().endpoint(id());
            if (endpoint != null) {
                endpoint.resumed();
            }
        }
    }

    boolean isPaused() {
        return lanes != null && lanes.isPaused();
    }

    /** Whether the node is waiting for its disk. */
    boolean isBusy() {
        return lanes != null && lanes.isBusy();
    }

    /**
     * Whether a lane has failed since this start. The node is notified at the end of that turn and then degrades [D1].
     */
    boolean hasFailed() {
        return failed;
    }

    /** Announces a disk fault. The node may fail until its next restart. */
    void diskFault(boolean expected) {
        diskFault = expected;
    }

    /** Limits the free space on the disk. */
    void limitFreeSpace(long bytes) {
        disk.capacity(disk.usedBytes() + bytes);
    }

    /** Applies a shortage to the disk, now and at every start. */
    void limit(Consumer<MemoryDisk> shortage) {
        limit = shortage;
        shortage.accept(disk);
    }

    /** Marks the storage as damaged. Once the damage is detected, the node is no longer a voter. */
    void markDamaged() {
        damaged = true;
        diskFault = true;
        damagedStorage = storage;
    }

    /** Clears the damage once the node has been rebuilt from its peers and is a voter again [M4]. */
    private void clearDamage() {
        Configuration configuration = cluster.monitor().members.latest();
        Member voter = configuration == null || configuration.isJoint() ? null : configuration.voter(id());
        if (voter != null && is(voter) && !storage.equals(damagedStorage)) {
            cluster.trace().note(id() + " is a voter again");
            damaged = false;
        }
    }

    boolean isDamaged() {
        return damaged;
    }

    /** Replaces the disk with an empty one. The node must be down. */
    void wipe() {
        replaceDisk();
        markDamaged();
    }

    /** A copy of the disk's current contents, like a backup or a machine snapshot. */
    MemoryDisk backup() {
        return disk.copy();
    }

    /** Rolls the disk back to an older copy. The node must be down. */
    void restore(MemoryDisk copy) {
        cluster.trace().note("restore " + id());
        disk = copy.copy();
        proven = new ProvenLog();
        markDamaged();
        cluster.monitor().rolledBack(id());
    }

    /** Gives a node that has never started the disk of a recorded one. */
    void mount(MemoryDisk recorded) {
        disk = recorded.copy();
    }

    /** Replaces the disk without marking the node as damaged, for a node that was removed from the cluster. */
    void replaceDisk() {
        if (isUp()) {
            throw new IllegalStateException(this + " is running");
        }
        cluster.trace().note("wipe " + id());
        disk = new MemoryDisk(cluster.time().random().nextLong());
        proven = new ProvenLog();
    }

    /** Whether an operator has removed the node, and it either reports that or has degraded since. */
    boolean isRemoved() {
        NodeStatus status = status();
        Configuration configuration = cluster.configuration();
        return status != null
                && (status.state() == NodeState.REFUSED && status.reason().contains("was removed")
                        || status.state() == NodeState.DEGRADED
                                && configuration != null
                                && configuration.removed().stream().anyMatch(this::is));
    }

    /** Whether both the node ID and the storage ID match a member. */
    boolean is(Member member) {
        return member.node().equals(id()) && member.storage().toString().equals(storage);
    }

    /** Runs an operator command on this node, which should be the leader. */
    CompletableFuture<String> change(Function<NodeOperations, CompletableFuture<String>> change) {
        return change.apply(Objects.requireNonNull(engine).operations());
    }

    /** Whether the node is damaged and no longer takes part in the cluster. */
    boolean isLost() {
        return damaged && !isMember();
    }

    ProvenLog proven() {
        return proven;
    }

    // ---- accessors

    boolean isUp() {
        return engine != null;
    }

    /** Whether it has applied a feature level at which it serves. */
    boolean hasServedLevel() {
        return Objects.requireNonNull(engine).level() >= FeatureLevel.OLDEST_SERVED;
    }

    GridClient client() {
        return Objects.requireNonNull(client);
    }

    /** The client on this machine if the run has one, and otherwise {@link #client}. */
    GridClient application() {
        return remote == null ? client() : remote.calls;
    }

    @Nullable
    SimulatedClient remote() {
        return remote;
    }

    NodeEngine engine() {
        return Objects.requireNonNull(engine);
    }

    Relay relay() {
        return engine().relay();
    }

    /** See {@link EventLoopClient.Inbox#backlogLimit}. */
    long backlogLimit() {
        return Objects.requireNonNull(engine).backlogLimit().bytes();
    }

    /** The source of map change notifications. */
    MapWatch maps() {
        return Objects.requireNonNull(engine).watch();
    }

    Integrity integrity() {
        return engine == null ? Integrity.NONE : engine.integrity();
    }

    MemoryDisk disk() {
        return disk;
    }

    @Nullable
    NodeStatus status() {
        return engine == null ? null : engine.status();
    }

    @Nullable
    GridState state() {
        return engine == null ? null : engine.state();
    }

    @Nullable
    RuntimeException refusedToStart() {
        return refusedToStart;
    }

    boolean is(NodeState state) {
        NodeStatus status = status();
        return status != null && status.state() == state;
    }

    /** Whether the node has closed its files until a shortage ends [D3]. */
    /** See {@link VirtualLanes#planOutOfMemory}. The plan ends with the process. */
    void planOutOfMemory(int nth, int count) {
        if (lanes != null) {
            lanes.planOutOfMemory(nth, count);
        }
    }

    /** How often the current process has run out of memory. */
    int failedAllocations() {
        return lanes == null ? 0 : lanes.failedAllocations();
    }

    boolean isSuspended() {
        NodeStatus status = status();
        return status != null && status.reason().startsWith("waiting for resources");
    }

    boolean isLeader() {
        return is(NodeState.LEADER);
    }

    /** Whether the node is a working member of a cluster. */
    boolean isMember() {
        return isLeader() || is(NodeState.FOLLOWER) || is(NodeState.ELECTING);
    }

    @Override
    public String toString() {
        return id().value();
    }

    private final class Operations implements SimulatedDisk.Machine {
        private final VirtualLanes nodeLanes;

        Operations(VirtualLanes nodeLanes) {
            this.nodeLanes = nodeLanes;
        }

        @Override
        public void busy(long nanos) {
            nodeLanes.busy(nanos);
        }

        @Override
        public void beforeOperation() {
            if (nodeLanes.hasCrashed()) {
                throw new SimulatedDisk.PowerCut();
            }
            if (operationsUntilCrash > 0 && --operationsUntilCrash == 0) {
                crash(lossAtCrash);
                throw new SimulatedDisk.PowerCut();
            }
            nodeLanes.allocate();
        }

        @Override
        public void failed(String operation, String path) {
            if (!nodeLanes.hasCrashed()) {
                cluster.trace().note(id() + " cannot " + operation + " " + path);
                expectDegraded(operation + " of " + path, starts);
            }
        }

        @Override
        public void usedAgain(String path) {
            cluster.monitor().fail("[D1]", id() + " uses " + path + " again after it failed");
        }

        @Override
        public long forceNanos() {
            return cluster.time().random().nextLong(machine.minForceNanos, machine.maxForceNanos + 1);
        }

        @Override
        public long transferNanos(long bytes) {
            return bytes * SimulatedCluster.SECOND / machine.diskRate;
        }
    }
}
