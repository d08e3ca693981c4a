package io.ngrid.simulation;

import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.LoopClient;
import io.ngrid.node.client.MapWatch;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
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

/** A real node, storage included, on virtual time, network and disk. */
final class SimulatedNode {
    /** How long things take on a node's machine. */
    static final class Machine {
        long minForceNanos = 50_000;
        long maxForceNanos = 1_000_000;
        long maxWakeNanos = 20_000;
        long segmentBytes = 256 << 10;

        /** What its clock shows at the beginning, and how much it advances in a million. */
        long clockBase;

        long clockRate = 1_000_000;

        /** From now on each fsync takes as long as that. */
        void forcesTake(long nanos) {
            minForceNanos = nanos;
            maxForceNanos = nanos;
        }
    }

    private static final long TIME_TO_DEGRADE_NANOS = 1_000_000_000L;
    private static final long TIME_TO_RESTART_NANOS = 100_000_000L;

    private final SimulatedCluster cluster;
    private final NGridConfig config;
    private final Machine machine;
    private final Clock clock;
    private MemoryDisk disk;
    private @Nullable VirtualLanes lanes;
    private @Nullable NodeEngine engine;
    private @Nullable GridClient client;
    private @Nullable GridState seen;
    private @Nullable NodeStatus seenStatus;
    private @Nullable RuntimeException refusedToStart;
    private int starts;

    /** What its wall clock shows at true time 0. */
    private Instant wallBase;

    /** The feature level that its version knows. */
    private int version = FeatureLevel.LATEST;

    private boolean failed;
    private boolean retired;
    private int operationsToDeath;
    private Loss lossAtDeath = Loss.RANDOM;

    /** A fault of the disk was injected since this start, or before it and not noticed yet: errors are to be expected. */
    private boolean diskFault;

    /** Its disk has rotted or was replaced: it may never be a voter again. */
    private boolean doomed;

    /** The storage that it had then. */
    private String lostStorage = "";

    private String storage = "";

    private ProvenLog proven = new ProvenLog();

    private Consumer<MemoryDisk> limit = any -> {};

    SimulatedNode(SimulatedCluster cluster, NGridConfig config, Machine machine) {
        this.cluster = cluster;
        this.config = config;
        this.machine = machine;
        this.wallBase = Instant.parse("2030-01-01T00:00:00Z").plusNanos(machine.clockBase);
        this.clock = new Clock(cluster.time().now(), machine.clockBase, machine.clockRate);
        this.disk = new MemoryDisk(cluster.time().random().nextLong());
    }

    NodeId id() {
        return config.nodeId();
    }

    Machine machine() {
        return machine;
    }

    Clock clock() {
        return clock;
    }

    /** The feature level that its version knows. */
    int version() {
        return version;
    }

    /** Another version of the software, from its next start on. */
    void version(int knownLevel) {
        cluster.trace().note(id() + " gets the version of feature level " + knownLevel);
        version = knownLevel;
        if (knownLevel < FeatureLevel.DOWNTIME) {
            cluster.watch().time.allowPauses();
        }
    }

    /** Sets its wall clock forwards or backwards, whether or not the node is running. */
    void jumpWallClock(Duration by) {
        cluster.trace().note("wall clock of " + id() + " jumps by " + by);
        cluster.watch().time.wallClockJumped(id());
        wallBase = wallBase.plus(by);
    }

    /** How often it was started. */
    int starts() {
        return starts;
    }

    /** Host and port. */
    String address() {
        return config.host() + ":" + config.port();
    }

    void start() {
        start(config);
    }

    void start(NGridConfig with) {
        VirtualTime time = cluster.time();
        VirtualLanes own = new VirtualLanes(time, clock, machine.maxWakeNanos, this::failed);
        limit.accept(disk);
        SimulatedDisk mounted = new SimulatedDisk(disk, new Operations(own), proven);
        Parts parts = cluster.parts();
        Watch watch = cluster.watch();
        NodeDependencies seams = new NodeDependencies(
                cluster.network().factory(own),
                WatchedElection.factory(parts.election(), watch, cluster.trace()),
                WatchedReplication.factory(parts.replication(), watch),
                WatchedStorage.factory(parts.storage(), watch, machine.segmentBytes, () -> !own.hasCrashed()),
                () -> mounted,
                own,
                new Random(time.random().nextLong()),
                version,
                () -> wallBase.plusNanos(own.present() + cluster.skippedNanos()));
        watch.levels.started(id(), version);
        starts++;
        failed = false;
        retired = false;
        refusedToStart = null;
        seen = null;
        cluster.trace().note("start " + id());
        NodeEngine started = new NodeEngine(with, seams, () -> {});
        lanes = own;
        engine = started;
        LoopClient calls = new LoopClient(started, own::nanoTime, cluster::caller);
        calls.enterCallbackThread(); // the one thread there is must not wait for room
        client = calls;
        started.start(failure -> {
            if (failure != null) {
                refusedToStart(failure);
            }
        });
    }

    private void refusedToStart(RuntimeException failure) {
        if (failure.getCause() instanceof SimulatedDisk.PowerCut) {
            return; // it has died, and tells nobody
        }
        refusedToStart = failure;
        cluster.trace().note(id() + " does not start: " + failure);
        if (!cluster.watch().shortages.explains(this, failure)) {
            watchError("start", failure);
        }
        VirtualLanes own = lanes;
        if (own != null) { // as its user does who gets the exception
            own.crash();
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
        if (!cluster.watch().shortages.explains(this, e)) {
            failed = true;
            watchError(role, e);
        }
    }

    /** Without a fault of its disk, nothing may fail in a node. */
    private void watchError(String where, Throwable e) {
        if (!isStranded()
                && !diskFault) { // stranded comes first: somebody has to start it anew, whatever else has failed
            StackTraceElement[] stack = e.getStackTrace();
            cluster.watch()
                    .fail(
                            "[D1]",
                            id() + " fails without a fault of its disk, in " + where + ": " + e
                                    + (stack.length > 0 ? " at " + stack[0] : ""));
        }
    }

    /**
     * Whether it has applied what power cuts have taken from the others [R1]. It cannot go on: somebody starts it anew, and
     * if its checkpoint has that too, it is out of the cluster.
     */
    private boolean isStranded() {
        if (!cluster.watch().logs.isStranded(id())) {
            return false;
        }
        cluster.trace().note(id() + " has applied what is lost");
        diskFault = true;
        if (cluster.watch().logs.isStrandedForGood(id())) {
            doom();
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

    /** Soon after a failure the node says that it is degraded, or has ended [D1]. */
    private void mustDegrade(String failed, int start) {
        cluster.time().at(cluster.time().now() + TIME_TO_DEGRADE_NANOS, () -> {
            if (starts != start || !isUp()) {
                return;
            }
            if (isPaused() || isBusy()) {
                mustDegrade(failed, start);
            } else if (!is(NodeState.DEGRADED)) {
                cluster.watch().fail("[D1]", id() + " goes on after a failed " + failed);
            }
        });
    }

    /** The present state, after every event: must be what follows from the log. */
    void watchState() {
        if (doomed) {
            heal();
        }
        NodeEngine running = engine;
        NodeStatus status = running == null ? null : running.status();
        if (status != null && status != seenStatus) {
            seenStatus = status;
            storage = status.storageId();
            cluster.watch().shortages.published(this, status);
            if (status.state() == NodeState.DEGRADED
                    && !diskFault
                    && !isStranded()
                    && !cluster.watch()
                            .logs
                            .isAnyStranded()) { // with one of them states may differ, and no majority has one [R6]
                cluster.watch().fail("[D2]", id() + " is degraded without a fault of its disk: " + status.reason());
            }
        }
        GridState state = running == null ? null : running.state();
        if (state != null && state != seen) {
            boolean thoroughly = seen == null || state.appliedIndex() / 64 != seen.appliedIndex() / 64;
            seen = state;
            Configuration configuration = state.configuration();
            if (configuration != null) {
                cluster.watch().levels.has(id(), configuration);
            }
            cluster.watch().states.applied(id().value(), state, thoroughly);
        }
    }

    // ---- the end of a start

    /** Kill -9 and power cut in one: lanes stop between two turns, the disk loses what had no fsync. */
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
        lanes = null;
        engine = null;
        client = null;
        operationsToDeath = 0;
        cluster.network().crash(id(), loss == Loss.NONE);
        disk = disk.crash(loss);
        if (loss != Loss.NONE && config.durability() == Durability.OS) {
            cluster.watch().logs.losses.powerCut(id());
        }
        diskFault = doomed;
        cluster.crashed(this);
    }

    /** It dies in the middle of a disk operation to come. */
    void crashAt(int operation, Loss loss) {
        operationsToDeath = operation;
        lossAtDeath = loss;
    }

    /** It begins to close. */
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
        }
    }

    void resume() {
        VirtualLanes stopped = lanes;
        if (stopped != null && stopped.isPaused()) {
            cluster.trace().note("resume " + id());
            stopped.resume();
            Endpoint endpoint = cluster.network().endpoint(id());
            if (endpoint != null) {
                endpoint.resumed();
            }
        }
    }

    boolean isPaused() {
        return lanes != null && lanes.isPaused();
    }

    /** Whether it waits for its disk. */
    boolean isBusy() {
        return lanes != null && lanes.isBusy();
    }

    /** Whether a lane has failed since this start: the node hears of it when that turn ends, and is degraded then [D1]. */
    boolean hasFailed() {
        return failed;
    }

    /** A fault of the disk is to come: until the node is started anew, it may fail. */
    void diskFault(boolean expected) {
        diskFault = expected;
    }

    /** The disk has room for so many more bytes than its files take now. */
    void leaveRoom(long bytes) {
        disk.capacity(disk.usedBytes() + bytes);
    }

    /** Applies a shortage to its disk, now and at each start. */
    void limit(Consumer<MemoryDisk> shortage) {
        limit = shortage;
        shortage.accept(disk);
    }

    /** The disk has rotted: whenever that is noticed, the node is no voter any more. */
    void doom() {
        doomed = true;
        diskFault = true;
        lostStorage = storage;
    }

    /** It has got everything from the others, and is a voter again [M4]. */
    private void heal() {
        Configuration configuration = cluster.watch().members.latest();
        Member voter = configuration == null || configuration.isJoint() ? null : configuration.voter(id());
        if (voter != null && is(voter) && !storage.equals(lostStorage)) {
            cluster.trace().note(id() + " is a voter again");
            doomed = false;
        }
    }

    boolean isDoomed() {
        return doomed;
    }

    /** Another, empty disk; only while the node is down. */
    void wipe() {
        empty();
        doom();
    }

    /** What its disk holds now, as a backup or a copy of its machine has it. */
    MemoryDisk backup() {
        return disk.copy();
    }

    /** Its disk is set back to an older copy; only while the node is down. */
    void restore(MemoryDisk copy) {
        cluster.trace().note("restore " + id());
        disk = copy.copy();
        proven = new ProvenLog();
        doom();
        cluster.watch().setBack(id());
    }

    /** The same for a node that is none of the cluster's any more. */
    void empty() {
        if (isUp()) {
            throw new IllegalStateException(this + " is running");
        }
        cluster.trace().note("wipe " + id());
        disk = new MemoryDisk(cluster.time().random().nextLong());
        proven = new ProvenLog();
    }

    /** Whether an operator has removed it, and it says so, or its disk has failed since. */
    boolean isRemoved() {
        NodeStatus status = status();
        Configuration configuration = cluster.configuration();
        return status != null
                && (status.state() == NodeState.REFUSED && status.reason().contains("was removed")
                        || status.state() == NodeState.DEGRADED
                                && configuration != null
                                && configuration.removed().stream().anyMatch(this::is));
    }

    /** Whether it is that member: the same node with the same disk. */
    boolean is(Member member) {
        return member.node().equals(id()) && member.storage().toString().equals(storage);
    }

    /** What an operator has it do as the leader. */
    CompletableFuture<String> change(Function<NodeOperations, CompletableFuture<String>> change) {
        return change.apply(Objects.requireNonNull(engine).operations());
    }

    /** Whether it is out of the cluster for good. */
    boolean isLost() {
        return doomed && !isMember();
    }

    ProvenLog proven() {
        return proven;
    }

    // ---- what others see

    boolean isUp() {
        return engine != null;
    }

    GridClient client() {
        return Objects.requireNonNull(client);
    }

    /** Tells listeners of maps. */
    MapWatch maps() {
        return Objects.requireNonNull(engine).watch();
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

    /** Whether it has closed its files until a shortage ends [D3]. */
    boolean isSuspended() {
        NodeStatus status = status();
        return status != null && status.reason().startsWith("waiting for resources");
    }

    boolean leads() {
        return is(NodeState.LEADER);
    }

    /** Whether it belongs to a cluster, and is of use there. */
    boolean isMember() {
        return leads() || is(NodeState.FOLLOWER) || is(NodeState.ELECTING);
    }

    @Override
    public String toString() {
        return id().value();
    }

    private final class Operations implements SimulatedDisk.Machine {
        private final VirtualLanes own;

        Operations(VirtualLanes own) {
            this.own = own;
        }

        @Override
        public void busy(long nanos) {
            own.busy(nanos);
        }

        @Override
        public void beforeOperation() {
            if (own.hasCrashed()) {
                throw new SimulatedDisk.PowerCut();
            }
            if (operationsToDeath > 0 && --operationsToDeath == 0) {
                crash(lossAtDeath);
                throw new SimulatedDisk.PowerCut();
            }
        }

        @Override
        public void failed(String operation, String path) {
            if (!own.hasCrashed()) {
                cluster.trace().note(id() + " cannot " + operation + " " + path);
                mustDegrade(operation + " of " + path, starts);
            }
        }

        @Override
        public void usedAgain(String path) {
            cluster.watch().fail("[D1]", id() + " uses " + path + " again, which has failed");
        }

        @Override
        public long forceNanos() {
            return cluster.time().random().nextLong(machine.minForceNanos, machine.maxForceNanos + 1);
        }
    }
}
