package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.simulation.check.Call;
import io.ngrid.spi.Configuration;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A fault that persists after all others have healed: a slow, hung or nearly full disk, a broken link between two
 * nodes, or both on one node. The rest of the cluster must elect a leader promptly and accept writes. If a third
 * voter can lead, that includes both ends of the link [E6].
 */
final class PersistentFault {
    private enum Kind {
        SLOW_DISK,
        HUNG_DISK,
        FULL_DISK,
        BROKEN_LINK
    }

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long HOUR = 3_600 * SECOND;

    /** Number of consecutive writes that must succeed on every node that must be served or can reach the leader. */
    private static final int WRITES = 5;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final Kind kind;
    private final SimulatedNode victim;
    private final SimulatedNode peer;
    private final boolean isLinkBroken;

    /**
     * Injects the fault.
     *
     * @param healthy the nodes to choose from
     */
    PersistentFault(SimulatedCluster cluster, Plan plan, List<SimulatedNode> healthy) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        this.cluster = cluster;
        this.plan = plan;
        kind = Kind.values()[random.nextInt(Kind.values().length)];
        int first =
                // the highest ID is the preferred leader
                random.nextInt(3) > 0 ? healthy.size() - 1 : random.nextInt(healthy.size());
        victim = healthy.get(first);
        peer = healthy.get((first + 1 + random.nextInt(healthy.size() - 1)) % healthy.size());
        isLinkBroken = kind == Kind.BROKEN_LINK || random.nextBoolean();
        cluster.trace().note("lasting " + kind + " " + victim + (isLinkBroken ? ", no link to " + peer : ""));
        switch (kind) {
            case SLOW_DISK -> victim.machine().setFsyncLatency((100 + random.nextInt(2_000)) * MILLI);
            case HUNG_DISK -> victim.machine().setFsyncLatency(HOUR);
            case FULL_DISK -> victim.limitFreeSpace(random.nextLong(2 * plan.segmentBytes()));
            case BROKEN_LINK -> {}
        }
        if (isLinkBroken) {
            cluster.network().link(victim.id(), peer.id()).cut();
            cluster.network().link(peer.id(), victim.id()).cut();
            cluster.network().sever(victim.id(), peer.id());
        }
    }

    /** Checks that the remaining nodes have a leader and complete writes. */
    void check(Caller[] callers, Runnable checks) {
        long timeout = plan.electionTimeout().toNanos();
        cluster.awaitDisks(healthy());
        await("[E4]", "all healthy nodes connected", 10 * SECOND, this::areConnected);
        await(
                "[E4]",
                "a leader within three election timeouts",
                3 * timeout + timeout / 3 + SECOND / 2,
                this::hasLeader);
        if (isLinkBroken && hasThirdVoter()) {
            // Transfers during the earlier faults may have raised the delay from 2 to 16 election timeouts.
            await("[E6]", "a leader that reaches both ends of the broken link", 20 * timeout + SECOND, this::servesAll);
        }
        for (int i = 0; i < callers.length; i++) {
            Caller caller = callers[i];
            SimulatedNode node = cluster.nodes().get(i);
            if (!isAffected(node) && !node.isDamaged()) {
                await(
                        "[D3]",
                        "a write at " + node + " completes despite " + kind + " at " + victim,
                        10 * timeout + 5 * SECOND,
                        new Writes(caller, node));
            }
            checks.run();
        }
    }

    /** Repeats a write until enough consecutive attempts have succeeded. */
    private final class Writes implements BooleanSupplier {
        private final Caller caller;
        private final SimulatedNode node;
        private CompletableFuture<?> latest = CompletableFuture.failedFuture(new IllegalStateException());
        private int successes;
        private long pausedUntil;

        Writes(Caller caller, SimulatedNode node) {
            this.caller = caller;
            this.node = node;
        }

        @Override
        public boolean getAsBoolean() {
            if (!latest.isDone() || cluster.time().now() < pausedUntil) {
                return false;
            }
            successes = latest.isCompletedExceptionally() ? 0 : successes + 1;
            if (successes > WRITES || !(mustBeServed(node) || reachesLeader(node))) {
                return true;
            }
            pausedUntil = cluster.time().now() + 10 * MILLI;
            latest = caller.call(new Call.Remove(Workload.MAP, "none", -1), 0, 2 * SECOND, () -> {});
            return false;
        }
    }

    private boolean hasThirdVoter() {
        return healthy().stream().anyMatch(node -> node != victim && node != peer && isWorkingVoter(node));
    }

    private boolean isWorkingVoter(SimulatedNode node) {
        Configuration configuration = cluster.configuration();
        return node.isMember()
                && configuration != null
                && configuration.voters().stream().anyMatch(node::is);
    }

    private boolean mustBeServed(SimulatedNode node) {
        return hasThirdVoter() && isWorkingVoter(node);
    }

    private boolean servesAll() {
        return hasLeader() && healthy().stream().filter(this::mustBeServed).allMatch(this::reachesLeader);
    }

    private boolean reachesLeader(SimulatedNode node) {
        return cluster.nodes().stream()
                .filter(SimulatedNode::isLeader)
                .allMatch(leader -> leader == node || cluster.network().areConnected(leader.id(), node.id()));
    }

    private boolean isAffected(SimulatedNode node) {
        return node == victim && kind != Kind.BROKEN_LINK;
    }

    private boolean isBroken(SimulatedNode a, SimulatedNode b) {
        return isLinkBroken && (a == victim && b == peer || a == peer && b == victim);
    }

    private List<SimulatedNode> healthy() {
        return cluster.nodes().stream()
                .filter(node -> !isAffected(node) && !node.isDamaged())
                .toList();
    }

    private boolean areConnected() {
        return healthy().stream()
                .allMatch(a -> healthy().stream()
                        .allMatch(b ->
                                a == b || isBroken(a, b) || cluster.network().areConnected(a.id(), b.id())));
    }

    /** Whether there is exactly one leader, followed by every healthy node that it can reach. */
    private boolean hasLeader() {
        List<SimulatedNode> leaders =
                cluster.nodes().stream().filter(SimulatedNode::isLeader).toList();
        return leaders.size() == 1
                && healthy().stream()
                        .filter(node -> !isBroken(node, leaders.get(0)))
                        .allMatch(node -> node.isLeader() || node.is(NodeState.FOLLOWER));
    }

    private void await(String rule, String what, long limitNanos, BooleanSupplier condition) {
        boolean reached = cluster.time().tryRunUntil(condition, limitNanos);
        cluster.monitor()
                .require(
                        reached,
                        rule,
                        () -> "timed out after " + limitNanos / MILLI + " ms with " + kind + " at " + victim + ": "
                                + what);
        cluster.monitor().check();
    }

    /** Heals the fault. Replacing a slow or hung disk involves a restart of the node. */
    void heal() {
        cluster.trace().note("lasting fault ends");
        victim.machine().minForceNanos = new SimulatedNode.Machine().minForceNanos;
        victim.machine().maxForceNanos = plan.maxForceNanos();
        victim.disk().capacity(Long.MAX_VALUE);
        if (isLinkBroken) {
            cluster.network().link(victim.id(), peer.id()).heal();
            cluster.network().link(peer.id(), victim.id()).heal();
        }
        if (kind == Kind.SLOW_DISK || kind == Kind.HUNG_DISK) {
            victim.crash(Loss.NONE);
            victim.start();
        }
    }
}
