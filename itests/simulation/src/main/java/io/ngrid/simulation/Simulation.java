package io.ngrid.simulation;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeState;
import io.ngrid.api.SessionExpiredException;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.simulation.check.Call;
import io.ngrid.simulation.check.Checker;
import io.ngrid.simulation.check.History;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One simulation run. A cluster forms and serves clients while faults are injected. Then the faults heal, all pending
 * work must complete, and the clients' history is checked.
 *
 * <p>The checks after the faults begin once pending disk operations have finished, half a second has passed and all
 * nodes are connected. A leader must emerge within three election timeouts, all calls complete, and all elements can be
 * consumed. Entries with {@code HOLD_AGAIN} return with their latest values. Temporary queues, held entries and times
 * to live expire without any call. A waiting consumer drains the fair queue. The schedule continues, states converge, and suspended nodes resume.
 *
 * <p>The leader is then killed, and must be replaced within the same time if a quorum remains. Finally, {@link
 * StatusCheck} kills or degrades up to three more nodes, and compares each node's status with reality [M9].
 */
public final class Simulation {
    private static final long SECOND = SimulatedCluster.SECOND;

    /** Allowance for timeouts that fire late on a loaded machine. */
    private static final long GRACE = SECOND;

    /** Minimum number of entries that a node applies in five seconds, even with the smallest message limits. */
    private static final long CATCH_UP_ENTRIES = 500;

    private static final int MAX_BACKLOG_PERIODS = 4;
    private static final long CATCH_UP_SNAPSHOT_BYTES = 128 << 10;

    /**
     * Limit of log entries per call and per tenth of a second. About three are normal; clients that busy-wait write
     * hundreds.
     */
    private static final long MAX_ENTRIES = 20;

    /**
     * The result of a run.
     *
     * @param seed the seed
     * @param nanos virtual time elapsed
     * @param faults number of faults injected
     * @param operations number of calls made
     * @param answered number of calls with a definite result
     * @param elections election statistics
     * @param cases the cases of topics, priorities and expiry that occurred
     * @param coordinationCases the cases of counters, held entries, events and schedules that occurred
     * @param digest digest of the whole trace
     * @param rule the violated rule, or null
     * @param message description of the violation, or null
     * @param last the last lines of the trace if a rule was violated
     */
    public record Outcome(
            long seed,
            long nanos,
            int faults,
            long operations,
            long answered,
            ElectionStats.Sample elections,
            Set<MessagingCase> cases,
            Set<CoordinationCase> coordinationCases,
            long digest,
            @Nullable String rule,
            @Nullable String message,
            List<String> last) {

        /** The outcome of a run that collects no statistics on elections or cases. */
        static Outcome of(
                long seed,
                SimulatedCluster cluster,
                int faults,
                long operations,
                long answered,
                @Nullable Violation violation) {
            return new Outcome(
                    seed,
                    cluster.time().now(),
                    faults,
                    operations,
                    answered,
                    ElectionStats.Sample.NONE,
                    Set.of(),
                    Set.of(),
                    cluster.trace().digest(),
                    violation == null ? null : violation.rule(),
                    violation == null ? null : violation.getMessage(),
                    violation == null ? List.of() : cluster.trace().last());
        }
    }

    private static final Duration UPGRADE_SETTLE = Duration.ofMillis(700);
    private static final long LAG_BYTES = 64 << 10;

    private final Plan plan;
    private final boolean hasPersistentFault;
    private final SimulatedCluster cluster;
    private final Recorder recorder;
    private final Workload workload;
    private final @Nullable ConsumerWorkload consumers;
    private final @Nullable KeyWorkload keys;
    private final @Nullable GreedyWorkload greedy;
    private final @Nullable MessagingWorkload messaging;
    private final @Nullable SizeWorkload sizes;
    private final @Nullable CoordinationWorkload coordination;
    private final @Nullable DeclarationWorkload declarations;
    private final @Nullable DrainWorkload drains;
    private final @Nullable WorkerWorkload workers;
    private final @Nullable FairWorkload fair;
    private final FaultInjector faults;
    private final @Nullable UnlistedNode unlisted;
    private final @Nullable RollingUpgrade upgrades;
    private final @Nullable DiskRollbacks rollbacks;
    private ElectionStats.Sample elections = ElectionStats.Sample.NONE;

    private Simulation(Plan plan, Options options, @Nullable Consumer<String> listener) {
        this.plan = plan;
        this.hasPersistentFault = options.persistentFault();
        cluster = new SimulatedCluster(
                plan.nodes(),
                plan.quorum(),
                plan.seed(),
                plan.electionTimeout(),
                Math.min(plan.maxOutboundBytes(), plan.limits().outboundBytes()),
                options.components(),
                listener);
        cluster.limits = plan.limits();
        cluster.hasClients = plan.hasClients();
        cluster.powerIsSteady = plan.isPowerSteady();
        cluster.mayLoseWrites = plan.durability() == Durability.OS && !plan.isPowerSteady();
        cluster.template()
                .handbackDelay(plan.handbackDelay())
                .sessionTimeout(plan.sessionTimeout())
                .durability(plan.durability())
                .upgradeSettle(UPGRADE_SETTLE)
                .replicationLagMax(LAG_BYTES)
                .promote(cluster.ids())
                .replaceAfter(Duration.ofMillis(cluster.time().random().nextInt(3_000)));
        greedy = plan.hasGreedyQueue() && !options.noKeysAndLocks() ? new GreedyWorkload(cluster, plan) : null;
        for (int i = 0; i < plan.nodes(); i++) {
            if (greedy != null) {
                cluster.template().option("queues.memory.max", GreedyWorkload.memoryLimit(plan, i));
            }
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.maxForceNanos = plan.maxForceNanos();
            machine.maxWakeNanos = plan.maxWakeNanos();
            machine.segmentBytes = plan.segmentBytes();
            machine.largeBodyBytes = plan.sharesBodies() ? 2 : StorageOptions.NEVER;
            machine.clockBase = cluster.time().random().nextLong(-1_000_000 * SECOND, 1_000_000 * SECOND);
            machine.clockRate = 1_000_000 + cluster.time().random().nextInt(-plan.drift(), plan.drift() + 1);
            cluster.add(machine, plan.maxDelayNanos() / 20, plan.maxDelayNanos());
        }
        if (plan.hasSlowPorts()) {
            cluster.network().segmentBytes = 1_500;
            cluster.network().limitPorts(10 * Bandwidth.MEGABIT);
        }
        recorder = new Recorder(cluster, plan.variations().contains(Variation.LARGE_VALUES));
        recorder.padValues(plan.sharesBodies() ? 700 : 0);
        workload = new Workload(cluster, plan, recorder);
        consumers =
                plan.variations().contains(Variation.CONSUMERS) ? new ConsumerWorkload(cluster, plan, recorder) : null;
        keys = plan.hasKeysAndLocks() && !options.noKeysAndLocks() ? new KeyWorkload(cluster, plan, recorder) : null;
        messaging = plan.hasMessaging() && !options.noKeysAndLocks()
                ? new MessagingWorkload(cluster, plan, recorder)
                : null;
        sizes = plan.hasScaledLimits() ? new SizeWorkload(cluster, plan) : null;
        coordination =
                plan.hasCoordination() && !options.noKeysAndLocks() ? new CoordinationWorkload(cluster, plan) : null;
        declarations =
                plan.hasDeclarations() && !options.noKeysAndLocks() ? new DeclarationWorkload(cluster, plan) : null;
        drains = declarations != null ? new DrainWorkload(cluster, plan, recorder) : null;
        workers = plan.hasWorkers() && keys != null ? new WorkerWorkload(cluster, plan, recorder) : null;
        fair = plan.hasFairQueue() && messaging != null ? new FairWorkload(cluster, plan, recorder) : null;
        faults = new FaultInjector(cluster, plan);
        unlisted = plan.variations().contains(Variation.UNLISTED_NODE) ? new UnlistedNode(cluster, plan) : null;
        if (VariedReplication.isNeeded(plan.variations())) {
            cluster.vary(plan.variations(), cluster.time().random().split());
        }
        if (plan.variations().contains(Variation.SETTLED_REQUESTS)) {
            cluster.network()
                    .repeatSettledRequests(
                            new SettledRequests(cluster.time().random().split()));
        }
        upgrades = plan.variations().contains(Variation.UPGRADE) ? new RollingUpgrade(cluster) : null;
        if (upgrades == null && cluster.time().random().nextInt(5) == 0) {
            cluster.nodes().forEach(node -> node.version(FeatureLevel.OLDEST_SERVED));
        }
        boolean withRollbacks = plan.variations().contains(Variation.ROLLBACKS)
                && plan.durability() == Durability.FSYNC
                && !options.noRollbacks();
        rollbacks = withRollbacks ? new DiskRollbacks(cluster, faults) : null;
        cluster.onCrash(faults::onCrash);
    }

    /**
     * Runs one seed.
     *
     * @param seed the seed
     * @param options overrides of what the seed would choose
     * @param listener receives every line of the trace, or null
     * @return the result
     */
    public static Outcome run(long seed, Options options, @Nullable Consumer<String> listener) {
        if (DamageSimulation.isDamageSeed(seed)) {
            return DamageSimulation.run(seed, options.components(), listener);
        }
        if (ClientSimulation.isClientSeed(seed)) {
            return ClientSimulation.run(seed, options.components(), listener);
        }
        if (LoadPlan.isLoadSeed(seed)) {
            return LoadSimulation.run(LoadPlan.of(seed), options.components(), listener);
        }
        Plan plan = Plan.of(seed, options);
        Simulation simulation = new Simulation(plan, options, listener);
        Violation violation = null;
        try {
            simulation.run();
        } catch (Violation e) {
            violation = e;
        }
        return simulation.outcome(violation);
    }

    private Outcome outcome(@Nullable Violation violation) {
        return new Outcome(
                plan.seed(),
                cluster.time().now(),
                faults.count(),
                recorder.calls(),
                recorder.answered(),
                elections,
                Set.copyOf(cluster.monitor().messaging.cases),
                Set.copyOf(cluster.monitor().coordinationCases),
                cluster.trace().digest(),
                violation == null ? null : violation.rule(),
                violation == null ? null : violation.getMessage(),
                violation == null ? List.of() : cluster.trace().last());
    }

    /** Returns a cluster of the given feature level whose workloads and faults have begun, so that its files can be recorded. */
    static SimulatedCluster begin(Plan plan, Options options, int level) {
        Simulation simulation = new Simulation(plan, options, null);
        simulation.cluster.nodes().forEach(node -> node.version(level));
        simulation.begin();
        return simulation.cluster;
    }

    private void begin() {
        cluster.trace().note(plan.toString());
        VirtualTime time = cluster.time();
        Misconfiguration misconfiguration = time.random().nextInt(8) == 0 ? new Misconfiguration(cluster, plan) : null;
        if (misconfiguration != null) {
            misconfiguration.start();
        }
        cluster.nodes()
                .forEach(node -> time.after(0, SECOND, () -> {
                    if (!node.isUp()) {
                        node.start();
                    }
                }));
        if (unlisted != null) {
            unlisted.start();
        }
        faults.shortages.start();
        workload.start();
        if (consumers != null) {
            consumers.start();
        }
        if (keys != null) {
            keys.start();
        }
        if (greedy != null) {
            greedy.start();
        }
        if (messaging != null) {
            messaging.start();
        }
        if (sizes != null) {
            sizes.start();
        }
        if (coordination != null) {
            coordination.start();
        }
        if (declarations != null) {
            declarations.start();
        }
        if (drains != null) {
            drains.start();
        }
        if (workers != null) {
            workers.start();
        }
        if (fair != null) {
            fair.start();
        }
        boolean faultsFromStart = time.random().nextInt(4) == 0;
        if (!faultsFromStart) {
            time.tryRunUntil(() -> cluster.nodes().stream().anyMatch(SimulatedNode::isLeader), 10 * SECOND);
        }
        if (upgrades != null) {
            upgrades.start();
        }
        faults.start();
        if (rollbacks != null) {
            rollbacks.start();
        }
    }

    private void run() {
        begin();
        VirtualTime time = cluster.time();
        time.runFor(plan.faultNanos());
        if (rollbacks != null) {
            rollbacks.stop();
        }
        if (upgrades != null) {
            upgrades.finish();
        }
        faults.stop();
        faults.shortages.awaitResumed();
        if (hasPersistentFault && canLoseOneNode()) {
            PersistentFault fault = new PersistentFault(cluster, plan, voters().toList());
            fault.check(
                    cluster.nodes().stream().map(workload::caller).toArray(Caller[]::new), cluster.monitor()::check);
            fault.heal();
        }
        if (!hasLeader()) {
            timeElection(time.now(), new HashSet<>(cluster.nodes()));
        }
        cluster.awaitDisks(cluster.nodes());
        cluster.time().runFor(SECOND / 2); // give damaged nodes time to detect their damage
        if (!cluster.mayLoseWrites || hasEnoughVoters()) {
            checkRecovery();
        }
        checkLogGrowth();
        Checker.check(recorder.survivingHistory())
                .forEach(finding -> cluster.monitor().fail(finding.kind().name(), finding.toString()));
        cluster.monitor().check();
        new StatusCheck(cluster, plan.electionTimeout().toNanos())
                .checkWhileNodesFail(time.random().split());
    }

    private void checkLogGrowth() {
        long entries = cluster.monitor().logs.committedIndex();
        long calls =
                recorder.calls() + (consumers == null ? 0 : consumers.calls()) + (sizes == null ? 0 : sizes.calls());
        long tenths = cluster.time().now() / (SECOND / 10);
        cluster.monitor()
                .require(
                        entries <= MAX_ENTRIES * (calls + tenths),
                        "[S5]",
                        () -> "the log has " + entries + " entries after " + calls + " calls");
    }

    /**
     * Whether enough voters remain. Power cuts may have stranded too many nodes, or undone the removal of a node that
     * has since been wiped.
     */
    private boolean hasEnoughVoters() {
        return voters().count() >= cluster.quorums().voters() - cluster.tolerableLosses()
                && cluster.monitor().logs.canElect(member -> voters().anyMatch(node -> node.is(member)));
    }

    private void checkRecovery() {
        recover();
        if (upgrades != null && voters().count() == plan.nodes()) {
            await("[U1]", "the highest feature level that all nodes support", 15 * SECOND, upgrades::isComplete);
            awaitLeader(this::hasLeader); // the upgrade disconnects older nodes, so all nodes reconnect
        }
        if (!cluster.mayLoseWrites) {
            restartDegraded();
            await("[M4]", "every node is a voter again", 20 * SECOND, this::isComplete);
            awaitLeader(this::hasLeader);
        }
        if (fair != null) {
            fair.checkWithoutFaults(drainer());
        }
        checkClients();
        drain();
        converge();
        faults.shortages.awaitNoneReported();
        if (coordination != null) {
            coordination.checkWithoutFaults();
        }
        if (greedy != null) {
            greedy.checkAtTheLimit(drainer());
        }
        if (sizes != null) {
            sizes.checkWithoutFaults(drainer());
        }
        cluster.awaitDisks(live()); // a node that has just caught up may have seconds of writes ahead of its vote
        failOver();
    }

    /** Each client must find a relay again, if the cluster has their level. */
    private void checkClients() {
        for (SimulatedNode node : live()) {
            SimulatedClient client = node.remote();
            if (client != null && cluster.monitor().levels.committed() >= FeatureLevel.CLIENTS) {
                CompletableFuture<?> write = client.calls.write(Request.Write.PROBE, 30 * SECOND);
                await("[K3]", "a call of " + client, 31 * SECOND, write::isDone);
                // A session that has expired during the faults fails its next write.
                cluster.monitor()
                        .require(
                                !write.isCompletedExceptionally()
                                        || write.exceptionNow() instanceof SessionExpiredException,
                                "[K3]",
                                () -> client + " cannot write after all faults: " + write.exceptionNow());
            }
        }
    }

    /** A node may detect corruption only now, and then needs a restart. */
    private void restartDegraded() {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.is(NodeState.DEGRADED)) {
                node.crash(Loss.NONE);
                node.start();
            }
        }
    }

    // ---- after the faults

    /** Whether all nodes have joined, and the cluster can elect a leader and write without one of them. */
    private boolean canLoseOneNode() {
        return cluster.isFormed()
                && cluster.quorums().voters() == plan.nodes()
                && plan.nodes() > 2
                && voters().count() > plan.nodes() - faults.tolerableLosses()
                && !cluster.mayLoseWrites;
    }

    /**
     * Measures the time until there is a leader followed by every node that is not still blocked in an earlier disk
     * operation. A slow operation outlasts the fault, so the time counts from when an election quorum has finished
     * them.
     */
    private void timeElection(long start, Set<SimulatedNode> busy) {
        busy.removeIf(node -> !node.isBusy());
        boolean electable = voters().filter(node -> !busy.contains(node)).count()
                >= cluster.quorums().election();
        long counted = electable ? start : cluster.time().now();
        double timeout = plan.electionTimeout().toNanos();
        cluster.time().at(cluster.time().now() + plan.electionTimeout().toNanos() / 50, () -> {
            if (hasLeader(busy)) {
                double took = (cluster.time().now() - counted) / timeout;
                elections = new ElectionStats.Sample(took, false, Double.NaN, 0, 0);
            } else {
                timeElection(counted, busy);
            }
        });
    }

    private void recover() {
        await("[E4]", "all nodes connected", 10 * SECOND, this::isFullyConnected);
        awaitLeader(this::hasLeader);
        if (unlisted != null) {
            unlisted.settle();
            await("[M2]", "the unlisted node is a learner", 10 * SECOND, unlisted::hasExpectedState);
        }
        workload.stop();
        if (consumers != null) {
            consumers.stop();
        }
        if (keys != null) {
            keys.stop();
        }
        if (greedy != null) {
            greedy.stop();
        }
        if (messaging != null) {
            messaging.stop();
        }
        if (sizes != null) {
            sizes.stop();
        }
        if (coordination != null) {
            coordination.stop();
        }
        if (declarations != null) {
            declarations.stop();
        }
        if (drains != null) {
            drains.stop();
        }
        if (workers != null) {
            workers.stop();
        }
        if (fair != null) {
            fair.stop();
        }
        // A wait for a turn has no timeout. Behind a backlog, the wakes expire one by one, each after an election
        // timeout [S5].
        long turns = consumers == null
                ? 0
                : consumers.waitingTurns() * plan.electionTimeout().toNanos();
        await(
                "[S4]",
                "the pending calls of all workloads complete",
                Math.max(plan.operationTimeoutNanos(), 5 * SECOND) + plan.operationTimeoutNanos() + turns + GRACE,
                () -> workload.pending() == 0
                        && (consumers == null || consumers.pending() == 0)
                        && (keys == null || keys.pending() == 0)
                        && (sizes == null || sizes.pending() == 0)
                        && (coordination == null || coordination.pending() == 0)
                        && (declarations == null || declarations.pending() == 0)
                        && (drains == null || drains.pending() == 0)
                        && (workers == null || workers.pending() == 0)
                        && (fair == null || fair.pending() == 0)
                        && (greedy == null || greedy.pending() == 0)
                        && (messaging == null || messaging.pending() == 0));
        if (messaging != null) {
            await(
                    "[Q39]",
                    "all temporary queues and times to live expire without any call",
                    20 * SECOND,
                    cluster.monitor().messaging::hasAllExpired);
        }
        if (consumers != null) {
            await("[Q7]", "every lease and delay expires", 20 * SECOND, consumers::isIdle);
        }
        BooleanSupplier idle = () -> live().stream().allMatch(Simulation::isIdle);
        cluster.monitor().snapshotPositions.clear();
        long appliedAtStart = lowestApplied();
        BooleanSupplier hasInstalled = () -> snapshotBytes() > 0 && lowestApplied() > appliedAtStart;
        int periods = 0;
        do { // proposals wait while a voter that the quorum needs receives and installs a snapshot
            long nextBytes = snapshotBytes() + CATCH_UP_SNAPSHOT_BYTES;
            boolean hadInstalled = hasInstalled.getAsBoolean();
            // On slow links, a backlog of proposals takes seconds to commit. Timers alone write far fewer entries.
            long nextApplied = ++periods <= MAX_BACKLOG_PERIODS ? lowestApplied() + CATCH_UP_ENTRIES : Long.MAX_VALUE;
            await(
                    "[R7]",
                    "no node reports a completed call as pending",
                    plan.operationTimeoutNanos() + 3 * SECOND, // the leader is not notified of a withdrawn read
                    () -> idle.getAsBoolean()
                            || lowestApplied() >= nextApplied
                            || snapshotBytes() >= nextBytes
                            || (!hadInstalled && hasInstalled.getAsBoolean()));
        } while (!idle.getAsBoolean());
    }

    private static boolean isIdle(SimulatedNode node) {
        NodeStatus status = node.status();
        return status != null
                && status.activity().pendingOperations() == 0
                && status.activity().pendingProposals() == 0;
    }

    /** Returns the elapsed time in election timeouts. */
    private double awaitLeader(BooleanSupplier hasLeader) {
        long start = cluster.time().now();
        long timeout = plan.electionTimeout().toNanos();
        long limit = 3 * timeout;
        await("[E4]", "a leader within three election timeouts", limit + limit / 10 + GRACE / 2, hasLeader);
        return (cluster.time().now() - start) / (double) timeout;
    }

    /** Crashes the leader of the healthy cluster, and checks that another is elected if a quorum remains. */
    private void failOver() {
        // Without fsync, a power cut can undo the promotion of a rebuilt node, whose former storage is then the voter
        // again.
        Configuration latest = cluster.monitor().members.latest();
        long voters = voters().filter(
                        node -> latest != null && latest.voters().stream().anyMatch(node::is))
                .count();
        SimulatedNode leader =
                live().stream().filter(SimulatedNode::isLeader).findFirst().orElse(null);
        if (leader == null || voters - 1 < cluster.quorums().election()) {
            return;
        }
        long messages = cluster.monitor().electionMessages();
        long epoch = epochOf(leader);
        boolean silent = cluster.time().random().nextBoolean();
        leader.crash(silent ? Loss.RANDOM : Loss.NONE);
        double took = awaitLeader(() -> live().stream().anyMatch(SimulatedNode::isLeader));
        elections = new ElectionStats.Sample(
                elections.afterFaults(),
                silent,
                took,
                cluster.monitor().electionMessages() - messages,
                live().stream()
                        .filter(SimulatedNode::isLeader)
                        .mapToLong(node -> epochOf(node) - epoch)
                        .findFirst()
                        .orElse(0));
    }

    private static long epochOf(SimulatedNode node) {
        NodeStatus status = node.status();
        return status == null ? 0 : status.epoch();
    }

    /** Drains all queues, and reads every key on every node. */
    private void drain() {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        SimulatedNode drainer = drainer();
        for (History.Queue queue : recorder.history().queues()) {
            boolean[] empty = {false};
            while (!empty[0]) {
                Caller caller = workload.caller(drainer);
                long before = recorder.answered();
                CompletableFuture<?> poll =
                        caller.call(new Call.Poll(queue.name(), 50, false), 0, 5 * SECOND, () -> {});
                await("[S4]", "a poll of " + queue.name() + " after all faults", 5 * SECOND + GRACE, poll::isDone);
                cluster.monitor()
                        .require(
                                recorder.answered() > before || !isCreated(queue),
                                "[S4]",
                                () -> "a poll of " + queue.name() + " after all faults is not answered");
                cluster.monitor().check();
                empty[0] =
                        // with durability os, the queue's creation may have been lost
                        recorder.lastTaken() == 0 || !isCreated(queue);
            }
        }
        for (SimulatedNode node : live()) {
            Caller caller = workload.caller(node);
            for (int i = 0; i < plan.keys(); i++) {
                calls.add(caller.call(new Call.Get(Workload.MAP, workload.key(i)), 0, 5 * SECOND, () -> {}));
            }
        }
        await(
                "[S4]",
                "reads of all keys after all faults",
                5 * SECOND + GRACE,
                () -> calls.stream().allMatch(CompletableFuture::isDone));
    }

    /** Prefers a node with an undamaged disk, because a node that detects corruption fails its calls [D2]. */
    private SimulatedNode drainer() {
        List<SimulatedNode> healthy = voters().toList();
        List<SimulatedNode> candidates = healthy.isEmpty() ? live() : healthy;
        return candidates.get((int) (plan.seed() & 0xff) % candidates.size());
    }

    private boolean isCreated(History.Queue queue) {
        return cluster.monitor().states.latest().queues().containsKey(queue.name());
    }

    /** Waits until all nodes have reached the same state. */
    private void converge() {
        long index = cluster.monitor().logs.committedIndex();
        cluster.monitor().snapshotPositions.clear();
        for (long lowest = lowestApplied(); lowest < index; lowest = lowestApplied()) {
            long next = Math.min(index, lowest + CATCH_UP_ENTRIES); // a node may have started from an empty disk
            long nextBytes = snapshotBytes() + CATCH_UP_SNAPSHOT_BYTES;
            await(
                    "[R6]",
                    "every node has applied entry " + next,
                    5 * SECOND,
                    () -> lowestApplied() >= next || snapshotBytes() >= nextBytes);
        }
        for (SimulatedNode node : live()) {
            GridState state = node.state();
            if (state != null) {
                cluster.monitor().states.applied(node.toString(), state, true);
            }
        }
        cluster.monitor().check();
    }

    /** A transfer that starts again does not add to this, so one that never completes is detected. */
    private long snapshotBytes() {
        return cluster.monitor().snapshotPositions.values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private long lowestApplied() {
        return live().stream()
                .map(SimulatedNode::state)
                .mapToLong(state -> state == null ? -1 : state.appliedIndex())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private List<SimulatedNode> live() {
        return cluster.nodes().stream()
                .filter(node -> !node.isLost() && !node.isRemoved())
                .toList();
    }

    /** The live nodes whose storage is undamaged. */
    private Stream<SimulatedNode> voters() {
        return live().stream().filter(node -> !node.isDamaged());
    }

    private boolean isFullyConnected() {
        for (SimulatedNode node : live()) {
            for (SimulatedNode other : live()) {
                if (node != other && !cluster.network().areConnected(node.id(), other.id())) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Whether every node is a voter with its current storage and no change is in progress. A node with a corrupt
     * identity file refuses to start and is exempt [D2].
     */
    private boolean isComplete() {
        Configuration configuration = cluster.monitor().members.latest();
        return configuration != null
                && !configuration.isJoint()
                && cluster.nodes().stream()
                        .allMatch(node -> configuration.voter(node.id()) != null || node.refusedToStart() != null)
                && cluster.nodes().stream()
                        .noneMatch(node -> node.isDamaged() && node.isLost() && node.refusedToStart() == null);
    }

    private boolean hasLeader() {
        return hasLeader(Set.of());
    }

    /** Whether there is exactly one leader, followed by all live nodes except the given ones. */
    private boolean hasLeader(Set<SimulatedNode> exempt) {
        List<SimulatedNode> live = live();
        long leaders = live.stream().filter(SimulatedNode::isLeader).count();
        return leaders == 1
                && live.stream()
                        .allMatch(node -> node.isLeader() || node.is(NodeState.FOLLOWER) || exempt.contains(node));
    }

    private void await(String rule, String what, long limitNanos, BooleanSupplier condition) {
        boolean reached = cluster.time().tryRunUntil(condition, limitNanos);
        cluster.monitor()
                .require(
                        reached,
                        rule,
                        () -> "timed out " + limitNanos / 1_000_000 + " ms after the faults: " + what + "; "
                                + cluster.states());
        cluster.monitor().check();
    }
}
