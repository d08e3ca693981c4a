package io.ngrid.simulation;

import io.ngrid.api.NodeState;
import io.ngrid.simulation.check.Call;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * What stays when all other faults have ended: a disk that is slow, hangs or is nearly full, a link between two nodes that is
 * broken, or both at one node. The rest of the cluster has to have a leader soon, and to take writes.
 */
final class LastingFault {
    private enum Kind {
        SLOW_DISK,
        HUNG_DISK,
        FULL_DISK,
        BROKEN_LINK
    }

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long HOUR = 3_600 * SECOND;

    /** So many writes have to be answered in a row, at every node that can reach the leader. */
    private static final int WRITES = 5;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final Kind kind;
    private final SimulatedNode one;
    private final SimulatedNode other;
    private final boolean isLinkBroken;

    /**
     * Makes the fault.
     *
     * @param sound the nodes that may be hit
     */
    LastingFault(SimulatedCluster cluster, Plan plan, List<SimulatedNode> sound) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        this.cluster = cluster;
        this.plan = plan;
        kind = Kind.values()[random.nextInt(Kind.values().length)];
        int first =
                random.nextInt(3) > 0 ? sound.size() - 1 : random.nextInt(sound.size()); // the highest ID is to lead
        one = sound.get(first);
        other = sound.get((first + 1 + random.nextInt(sound.size() - 1)) % sound.size());
        isLinkBroken = kind == Kind.BROKEN_LINK || random.nextBoolean();
        cluster.trace().note("lasting " + kind + " " + one + (isLinkBroken ? ", no link to " + other : ""));
        switch (kind) {
            case SLOW_DISK -> one.machine().forcesTake((100 + random.nextInt(2_000)) * MILLI);
            case HUNG_DISK -> one.machine().forcesTake(HOUR);
            case FULL_DISK -> one.leaveRoom(random.nextLong(2 * plan.segmentBytes()));
            case BROKEN_LINK -> {}
        }
        if (isLinkBroken) {
            cluster.network().line(one.id(), other.id()).cut();
            cluster.network().line(other.id(), one.id()).cut();
            cluster.network().sever(one.id(), other.id());
        }
    }

    /** Whether the others are led, and writes are answered. */
    void check(Caller[] callers, Runnable checks) {
        long timeout = plan.electionTimeout().toNanos();
        cluster.awaitDisks(sound());
        await("[E4]", "all sound nodes connected", 10 * SECOND, this::areConnected);
        await("[E4]", "a leader within three election time-outs", 3 * timeout + timeout / 3 + SECOND / 2, this::isLed);
        for (int i = 0; i < callers.length; i++) {
            Caller caller = callers[i];
            SimulatedNode node = cluster.nodes().get(i);
            if (!isAffected(node) && !node.isDoomed()) {
                await(
                        "[D3]",
                        "a write at " + node + " is answered in spite of " + kind + " at " + one,
                        10 * timeout + 5 * SECOND,
                        new Writes(caller, node));
            }
            checks.run();
        }
    }

    /** Offers again and again, until some in a row are answered. */
    private final class Writes implements BooleanSupplier {
        private final Caller caller;
        private final SimulatedNode node;
        private CompletableFuture<?> latest = CompletableFuture.failedFuture(new IllegalStateException());
        private int answered;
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
            answered = latest.isCompletedExceptionally() ? 0 : answered + 1;
            if (answered > WRITES || !reachesLeader(node)) {
                return true;
            }
            pausedUntil = cluster.time().now() + 10 * MILLI;
            latest = caller.call(new Call.Remove(Workload.MAP, "none", -1), 0, 2 * SECOND, () -> {});
            return false;
        }
    }

    private boolean reachesLeader(SimulatedNode node) {
        return cluster.nodes().stream()
                .filter(SimulatedNode::leads)
                .allMatch(leader -> leader == node || cluster.network().areConnected(leader.id(), node.id()));
    }

    private boolean isAffected(SimulatedNode node) {
        return node == one && kind != Kind.BROKEN_LINK;
    }

    private boolean isBroken(SimulatedNode a, SimulatedNode b) {
        return isLinkBroken && (a == one && b == other || a == other && b == one);
    }

    private List<SimulatedNode> sound() {
        return cluster.nodes().stream()
                .filter(node -> !isAffected(node) && !node.isDoomed())
                .toList();
    }

    private boolean areConnected() {
        return sound().stream()
                .allMatch(a -> sound().stream()
                        .allMatch(b ->
                                a == b || isBroken(a, b) || cluster.network().areConnected(a.id(), b.id())));
    }

    /** One leads, and those follow it that it reaches. */
    private boolean isLed() {
        List<SimulatedNode> leaders =
                cluster.nodes().stream().filter(SimulatedNode::leads).toList();
        return leaders.size() == 1
                && sound().stream()
                        .filter(node -> !isBroken(node, leaders.get(0)))
                        .allMatch(node -> node.leads() || node.is(NodeState.FOLLOWER));
    }

    private void await(String rule, String what, long limitNanos, BooleanSupplier condition) {
        boolean reached = cluster.time().runUntilOrFor(condition, limitNanos);
        cluster.watch()
                .require(
                        reached,
                        rule,
                        () -> "not within " + limitNanos / MILLI + " ms with " + kind + " at " + one + ": " + what);
        cluster.watch().check();
    }

    /** Takes it back. Whoever replaces a disk that hangs starts the node anew. */
    void end() {
        cluster.trace().note("lasting fault ends");
        one.machine().minForceNanos = new SimulatedNode.Machine().minForceNanos;
        one.machine().maxForceNanos = plan.maxForceNanos();
        one.disk().capacity(Long.MAX_VALUE);
        if (isLinkBroken) {
            cluster.network().line(one.id(), other.id()).mend();
            cluster.network().line(other.id(), one.id()).mend();
        }
        if (kind == Kind.SLOW_DISK || kind == Kind.HUNG_DISK) {
            one.crash(Loss.NONE);
            one.start();
        }
    }
}
