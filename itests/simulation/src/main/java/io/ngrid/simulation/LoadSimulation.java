package io.ngrid.simulation;

import static io.ngrid.simulation.LoadPlan.ELECTION_TIMEOUT;
import static io.ngrid.simulation.SimulatedCluster.SECOND;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A run on slow ports or disks, which checks progress while the load continues [R8]. It measures callers that limit
 * themselves, offers a multiple of their rate, and then injects one fault.
 *
 * <p>The run has three to seven nodes, and offers, gets or polls of 4 KiB to 1 MiB. A run with polls has no fault. The
 * following checks of [E8] and [R8] apply before and after the fault.
 *
 * <p>The epoch does not change, except for a handback after the fault, and every node keeps its locks. If a disk needs
 * an election timeout for two elements, the leader may also transfer leadership once and get it back.
 *
 * <p>Every measurement completes at least half of what the leader's port or disk can carry, or half of a lower offered load. The
 * entries by which a voter catches up meanwhile count too, up to a third of the total [R7]. After a broken link, the stranded voter must
 * catch up while the load continues, and the rate is measured after that.
 *
 * <p>No call has an unknown outcome. Before the fault, a caller that can be blocked sees no error at all, unless other
 * nodes compete with it. Each of those may cost one rejected call, or 32 KiB of small calls.
 *
 * <p>A voter that restarts must catch up while the load continues [R7]. While a learner joins on a slow link, the epoch does not change, and no voter
 * may store twice the cap on the retained log [C1]. No leader may append the body of a write that an earlier epoch has
 * settled [S3].
 */
final class LoadSimulation {
    /**
     * The floor for all plans and phases. It refers to the hardware, because a slow product would slow the control too. It leaves room
     * for fsyncs and for a port that is idle between large elements, so that the check needs no model of how the product schedules them.
     */
    private static final double MIN_UTILIZATION = 0.5;

    private static final int CONTROL_BYTES = 512 << 10;

    /** The bytes of small calls that a node may have refused together. This bound must not grow with the product's batch size. */
    private static final int REFUSED_BATCH_BYTES = 32 << 10;

    private static final long PAUSE_NANOS = 3 * SECOND;

    private final LoadPlan plan;
    private final SimulatedCluster cluster;
    private final SimulatedNode leader;
    private final List<LoadCaller> callers = new ArrayList<>();
    private final List<SimulatedNode> healthy;

    private LoadSimulation(LoadPlan plan, Components components, @Nullable Consumer<String> listener) {
        this.plan = plan;
        cluster = new SimulatedCluster(
                plan.nodes(), 0, plan.seed(), Duration.ofNanos(ELECTION_TIMEOUT), 32 << 20, components, listener);
        cluster.template().operationTimeout(Duration.ofNanos(plan.operationTimeoutNanos()));
        for (int i = 0; i < plan.nodes(); i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = plan.segmentBytes();
            cluster.add(machine, plan.delayNanos() / 2, plan.delayNanos());
        }
        leader = cluster.node(plan.nodes());
        healthy = new ArrayList<>(cluster.nodes());
    }

    static Simulation.Outcome run(LoadPlan plan, Components components, @Nullable Consumer<String> listener) {
        LoadSimulation simulation = new LoadSimulation(plan, components, listener);
        try {
            simulation.run();
            return simulation.outcome(null);
        } catch (Violation e) {
            return simulation.outcome(e);
        }
    }

    private void run() {
        cluster.trace().note(plan.toString());
        form();
        List<LoadLock> shortLeases = lockOnEachNode(
                plan.renewalDelayNanos() + plan.transferNanos(plan.elementBytes()) + plan.idleCommitNanos());
        List<LoadLock> longLeases = lockOnEachNode(recoveryNanos());
        limitMachines();
        long epoch = epoch();

        callers.forEach(caller -> caller.limitTo(Math.max(1, CONTROL_BYTES / plan.callers() / plan.elementBytes())));
        cluster.time().runFor(plan.renewalDelayNanos());
        long control = measure("control");
        requireUtilization("in the control", control, plan.capacity());

        callers.forEach(caller -> caller.offer(plan.factor() * control * SECOND / plan.periodNanos() / callers.size()));
        cluster.time().runFor(2 * plan.operationTimeoutNanos());
        long refused = sum(caller -> caller.isPaced() ? caller.notExecuted : 0);
        checkSteadyLoad("before the fault", control, epoch, shortLeases);
        refused = sum(caller -> caller.isPaced() ? caller.notExecuted : 0) - refused;
        // Another node's growing share can shrink a window below the calls that it has already admitted. Small calls
        // then fail as a batch.
        long callsPerBatch = Math.max(1, REFUSED_BATCH_BYTES / plan.elementBytes());
        require(
                refused <= (callers.size() - 1) * callsPerBatch,
                "[R8]",
                refused + " calls fail although their callers can be blocked");

        if (plan.disturbance() != LoadPlan.Disturbance.NONE) {
            disturb();
            recover(epoch);
            // One election replaces the leader, and a second one can return leadership to the highest ID.
            boolean harmless = plan.disturbance() == LoadPlan.Disturbance.SLOW_LEARNER_JOINS;
            require(
                    epoch() <= epoch + (harmless ? 0 : 3),
                    "[E8]",
                    "one fault has caused " + (epoch() - epoch) + " epochs");
            checkSteadyLoad("after the fault", control, epoch(), longLeases);
        }
    }

    /** After an election, the resent calls take up to one timeout, and those that wait for them can still time out. */
    private void recover(long epochBefore) {
        long end = cluster.time().now() + recoveryNanos();
        long settled = end;
        for (long epoch = epochBefore; cluster.time().now() < end; epoch = epoch()) {
            cluster.time().runFor(ELECTION_TIMEOUT / 10);
            if (epoch() != epoch) {
                settled = cluster.time().now() + plan.operationTimeoutNanos() + plan.renewalDelayNanos();
            }
        }
        cluster.time().runFor(Math.max(0, settled - end));
        if (plan.disturbance() == LoadPlan.Disturbance.ONE_LINK_BREAKS) {
            awaitCatchUp(cluster.node(1), recoveryNanos());
        }
    }

    /** The buffers must drain before a fault is noticed, and the calls in flight are sent again. */
    private long recoveryNanos() {
        return 6 * ELECTION_TIMEOUT + 2 * plan.renewalDelayNanos();
    }

    private void form() {
        cluster.startAll();
        cluster.time().runUntil(leader::isLeader, 20 * SECOND);
        long capacity = plan.calls() == LoadPlan.Calls.POLLS ? Long.MAX_VALUE : 2;
        write(new CatalogAction.CreateQueue(
                new QueueSettings(LoadCaller.QUEUE, "bytes", List.of(), capacity, FullPolicy.DROP_OLDEST)));
        byte[] element = new byte[plan.elementBytes()];
        if (plan.calls() == LoadPlan.Calls.GETS) {
            write(new CatalogAction.CreateMap(MapSettings.of(LoadCaller.MAP, "bytes", "bytes")));
            write(new MapAction.Put(LoadCaller.MAP, LoadCaller.KEY, element, MapAction.Condition.ALWAYS, 0));
        } else if (plan.calls() == LoadPlan.Calls.POLLS) {
            fillQueue(element);
        }
        (plan.callingNodes() == 0 ? List.of(leader) : cluster.nodes().subList(0, plan.callingNodes()))
                .forEach(node -> callers.add(new LoadCaller(cluster, plan, node)));
    }

    /** Offers as much as the leader's port can deliver before the fault. */
    private void fillQueue(byte[] element) {
        List<byte[]> batch = Collections.nCopies(Math.max(1, CONTROL_BYTES / element.length), element);
        long nanos = 3 * plan.operationTimeoutNanos() + 2 * plan.periodNanos();
        for (; nanos > 0; nanos -= plan.transferNanos((long) batch.size() * element.length)) {
            write(new QueueAction.Offer(LoadCaller.QUEUE, batch));
        }
    }

    private void write(Action action) {
        cluster.await(leader.client().write(action, 20 * SECOND));
    }

    /** Takes the shortest leases that must survive a delay [Q29]. */
    private List<LoadLock> lockOnEachNode(long delayNanos) {
        return cluster.nodes().stream()
                .map(node -> new LoadLock(cluster, node, delayNanos * 5 / 3))
                .toList();
    }

    private void limitMachines() {
        cluster.network().limitPorts(plan.portRate());
        // A clock report waits behind the entries in flight, which leaves the follower late by that time [T1].
        cluster.monitor().time.tolerateLoss(plan.renewalDelayNanos());
        for (SimulatedNode node : cluster.nodes()) {
            node.machine().setFsyncLatency(plan.fsyncNanos());
            node.machine().diskRate = plan.diskRate();
        }
    }

    private void requireUtilization(String phase, long completed, double possible) {
        require(
                completed >= MIN_UTILIZATION * possible,
                "[R8]",
                completed + " calls complete " + phase + ", and the load and the port or disk allow "
                        + Math.round(possible));
    }

    private void checkSteadyLoad(String phase, long control, long epoch, List<LoadLock> locks) {
        long unknown = sum(caller -> caller.unknown);
        SimulatedNode highest = healthy.get(healthy.size() - 1);
        boolean led = highest.isLeader();
        long committedBefore = commitIndex();
        long lagBefore = largestLag();
        long completed = measure(phase);
        double share = shareOfWrites(commitIndex() - committedBefore, lagBefore - largestLag());
        unknown = sum(caller -> caller.unknown) - unknown;
        // On a saturated port or disk, the highest healthy ID can take long to catch up for its handback after the
        // fault [E6].
        long handbacks = !led && highest.isLeader() ? 1 : 0;
        // A leader whose write takes an election timeout has a hung disk [D3]. It transfers leadership, and gets it
        // back.
        boolean transferred = plan.canHangDisk() && epoch() == epoch + handbacks + 2;
        require(
                epoch() == epoch + handbacks || transferred,
                "[E8]",
                "the load has caused " + (epoch() - epoch) + " epochs " + phase);
        requireUtilization(phase, completed, Math.min(plan.capacity(), plan.factor() * control) * share);
        require(unknown == 0, "[R8]", unknown + " calls have an unknown outcome " + phase);
        for (LoadLock lock : locks) {
            require(lock.isHeld() || !healthy.contains(lock.node), "[R8]", lock.node + " has lost its lock " + phase);
        }
    }

    /** The saturation itself can leave a voter behind. Its catch-up then takes a part of the capacity, and a full one takes a third [R7]. */
    private static double shareOfWrites(long committed, long caughtUp) {
        return caughtUp <= 0 ? 1 : Math.max(2.0 / 3, (double) committed / (committed + caughtUp));
    }

    private long commitIndex() {
        return healthy.stream()
                .mapToLong(node -> status(node).log().commitIndex())
                .max()
                .orElseThrow();
    }

    /** In entries. A restarted voter counts again, although it has lost its locks. */
    private long largestLag() {
        boolean allRun = plan.disturbance() == LoadPlan.Disturbance.VOTER_RESTARTS;
        return commitIndex()
                - (allRun ? cluster.nodes() : healthy)
                        .stream()
                                .mapToLong(node -> status(node).log().flushedIndex())
                                .min()
                                .orElseThrow();
    }

    private long measure(String phase) {
        long before = sum(caller -> caller.completed);
        cluster.time().runFor(plan.periodNanos());
        long completed = sum(caller -> caller.completed) - before;
        cluster.trace()
                .note("load " + phase + ": completed=" + completed + " unknown=" + sum(caller -> caller.unknown)
                        + " notExecuted=" + sum(caller -> caller.notExecuted));
        return completed;
    }

    private void disturb() {
        cluster.trace().note(plan.disturbance().toString());
        VirtualNetwork network = cluster.network();
        List<SimulatedNode> followers = cluster.nodes().subList(0, plan.nodes() - 1);
        switch (plan.disturbance()) {
            case NONE -> {}
            case FOLLOWERS_PAUSE -> {
                followers.forEach(SimulatedNode::pause);
                cluster.time().runFor(PAUSE_NANOS);
                followers.forEach(SimulatedNode::resume);
            }
            case CONNECTIONS_BREAK -> followers.forEach(node -> network.sever(leader.id(), node.id()));
            case LEADER_IS_KILLED -> loseLeader(() -> leader.crash(Loss.NONE));
            case LEADER_HANGS -> loseLeader(leader::pause);
            case LEADER_CANNOT_SEND ->
                loseLeader(() -> followers.forEach(
                        node -> network.link(leader.id(), node.id()).cut()));
            case LEADER_CANNOT_RECEIVE ->
                loseLeader(() -> followers.forEach(
                        node -> network.link(node.id(), leader.id()).cut()));
            case ONE_LINK_BREAKS -> {
                network.link(leader.id(), cluster.node(1).id()).cut();
                network.link(cluster.node(1).id(), leader.id()).cut();
            }
            case VOTER_RESTARTS -> restartVoter(cluster.node(1));
            case SLOW_LEARNER_JOINS -> joinSlowLearner();
        }
    }

    /** The voter must catch up while the load continues [R7]. */
    private void restartVoter(SimulatedNode voter) {
        voter.crash(Loss.NONE);
        healthy.remove(voter);
        List<LoadCaller> moved =
                callers.stream().filter(caller -> caller.node == voter).toList();
        moved.forEach(caller -> caller.moveTo(cluster.node(2)));
        long downtime = Math.max(10 * SECOND, 12 * plan.transferNanos(plan.elementBytes()));
        cluster.time().runFor(downtime);
        voter.start();
        awaitCatchUp(voter, downtime);
        moved.forEach(caller -> caller.moveTo(voter));
        cluster.time().runFor(2 * plan.operationTimeoutNanos());
    }

    /** Then waits for the end of the last period in which writes are slowed, and for the calls that it may have delayed too long [R7]. */
    private void awaitCatchUp(SimulatedNode voter, long absenceNanos) {
        long end = cluster.time().now() + 15 * absenceNanos + recoveryNanos();
        long committed;
        do {
            require(cluster.time().now() < end, "[R7]", voter + " stays behind");
            committed = status(cluster.node(2)).log().commitIndex();
            cluster.time().runFor(SECOND + 3 * plan.transferNanos(plan.elementBytes()));
            cluster.trace().note("catch-up: voter=" + status(voter).log().lastIndex() + " committed=" + committed);
        } while (status(voter).log().lastIndex() < committed);
        cluster.time().runFor(10 * ELECTION_TIMEOUT + plan.operationTimeoutNanos());
    }

    /** The learner gets a tenth of the writes' speed. The voters must not keep the log for it [C1]. */
    private void joinSlowLearner() {
        SimulatedNode learner = cluster.addUnlisted("branch", plan.delayNanos() / 2, plan.delayNanos());
        long rate = plan.elementBytes() * SECOND / plan.transferNanos(plan.elementBytes());
        for (SimulatedNode node : cluster.nodes()) {
            cluster.network().link(node.id(), learner.id()).bandwidth.bytesPerSecond = rate / 10;
        }
        learner.start();
        long cap = 16 * plan.segmentBytes();
        long end = sum(caller -> caller.completed) + 3 * cap / plan.elementBytes();
        long deadline = cluster.time().now() + 10 * plan.transferNanos(3 * cap);
        while (sum(caller -> caller.completed) < end) {
            require(cluster.time().now() < deadline, "[R7]", "a learner slows the writes");
            cluster.time().runFor(SECOND);
            for (SimulatedNode node : cluster.nodes()) {
                long bytes = status(node).disk().bytes();
                require(bytes < 2 * cap, "[C1]", node + " stores " + bytes + " bytes");
            }
        }
        require(status(learner).applied().index() > 0, "[C1]", "the learner has received nothing");
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    /** The leader's load moves to another node, as it would behind a load balancer. */
    private void loseLeader(Runnable fault) {
        fault.run();
        healthy.remove(leader);
        callers.stream()
                .filter(caller -> caller.node == leader)
                .forEach(caller -> caller.moveTo(cluster.node(plan.nodes() - 1)));
    }

    private long epoch() {
        return healthy.stream().mapToLong(node -> status(node).epoch()).max().orElseThrow();
    }

    private long sum(ToLongFunction<LoadCaller> count) {
        return callers.stream().mapToLong(count).sum();
    }

    private void require(boolean condition, String rule, String message) {
        cluster.monitor().require(condition, rule, () -> message + "; " + plan);
        cluster.monitor().check();
    }

    private Simulation.Outcome outcome(@Nullable Violation violation) {
        long answered = sum(caller -> caller.completed + caller.notExecuted);
        return Simulation.Outcome.of(
                plan.seed(), cluster, 1, answered + sum(caller -> caller.unknown), answered, violation);
    }
}
