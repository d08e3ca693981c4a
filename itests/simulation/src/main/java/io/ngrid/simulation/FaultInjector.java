package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Injects the faults of a plan at random times, and heals them again. */
final class FaultInjector {
    private static final long MILLI = 1_000_000;

    /** These faults can make a node mistake an old message for a recent one, and so lose log time [T1]. */
    private static final Set<Fault> DELAYING =
            EnumSet.of(Fault.PAUSE, Fault.LATE_LEADER, Fault.SLOW_LINK, Fault.SLOW_DISK, Fault.DISRUPTED_TRANSFER);

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final SplittableRandom random;
    final Shortages shortages;
    private final Map<Fault, Integer> injected = new EnumMap<>(Fault.class);
    private int requestedQuorum;
    private final Set<Member> removalRequested = new HashSet<>();
    private boolean disruptNextTransfer;
    private boolean suspended;
    private boolean stopped;

    FaultInjector(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.plan = plan;
        this.random = cluster.time().random().split();
        this.shortages = new Shortages(cluster, plan.seed(), () -> suspended);
        this.requestedQuorum = plan.quorum();
        cluster.monitor().onTransfer(this::onTransfer);
    }

    void start() {
        plan.meanIntervals().forEach(this::schedule);
        cluster.monitor().time.tolerate(2 * plan.faultNanos() / 1_000_000 * plan.drift());
        if (!Collections.disjoint(plan.meanIntervals().keySet(), DELAYING)) {
            cluster.monitor().time.tolerate(plan.faultNanos());
        }
        if (plan.meanIntervals().containsKey(Fault.LOSSY_LINK)) {
            cluster.monitor().time.allowPauses();
        }
        if (plan.meanIntervals().containsKey(Fault.REMOVAL)) {
            rejoinRemovedNodes();
        }
    }

    private void schedule(Fault fault, long meanNanos) {
        long wait = (long) (-Math.log(1 - random.nextDouble()) * meanNanos);
        cluster.time().at(cluster.time().now() + wait, () -> {
            if (!stopped) {
                if (!suspended) {
                    inject(fault);
                }
                schedule(fault, meanNanos);
            }
        });
    }

    /** Suspends fault injection, and cancels crashes that are already armed. */
    void suspend() {
        suspended = true;
        cluster.nodes().forEach(node -> node.crashAt(0, Loss.NONE));
    }

    void resume() {
        suspended = false;
    }

    /** Number of faults injected so far. */
    int count() {
        return injected.values().stream().mapToInt(Integer::intValue).sum() + shortages.count();
    }

    private void inject(Fault fault) {
        switch (fault) {
            case KILL -> kill(anyUp());
            case POWER_CUT -> crash(anyUp(), anyLoss());
            case POWER_CUT_OF_ALL -> cluster.nodes().forEach(node -> crash(node, anyLoss()));
            case CRASH_DURING_IO -> crashDuringIo();
            case PAUSE -> pause();
            case CUT_ONE_WAY -> cutOneWay();
            case PARTITION -> partition();
            case PARTIAL_MESH -> partialMesh();
            case ISOLATED_LEADER -> isolateLeader();
            case DEAF_LEADER -> deafenLeader();
            case LATE_LEADER -> delayLeader();
            case LATE_FETCH_RESPONSE -> cluster.network().fetchDelayer.arm();
            case DISRUPTED_TRANSFER -> disruptNextTransfer = true;
            case SEVERED -> sever();
            case SLOW_LINK -> slowLink();
            case LOSSY_LINK -> lossyLink();
            case SLOW_DISK -> slowDisk();
            case DRIFT -> drift();
            case CLOCK_JUMP -> jump();
            case WRITE_ERROR, FORCE_ERROR, READ_ERROR -> diskError(fault);
            case FULL_DISK -> fillDisk();
            case BIT_ROT -> flipBit();
            case WIPE -> wipe();
            case CHANGED_QUORUM -> changeQuorum();
            case REMOVAL -> remove();
            case DOWNTIME -> downtime();
            case WALL_CLOCK_JUMP -> jumpWallClock();
        }
        injected.merge(fault, 1, Integer::sum);
    }

    /** Stops injecting faults and heals all of them. */
    void stop() {
        stopped = true;
        cluster.trace().note("faults end");
        shortages.stop();
        cluster.network().fetchDelayer.reset();
        for (Link link : cluster.network().links()) {
            link.healAll();
            link.dropsPerMillion = 0;
            link.duplicatesPerMillion = 0;
            link.maxDelayNanos = plan.maxDelayNanos();
        }
        cluster.network().restoreLatency();
        for (SimulatedNode node : cluster.nodes()) {
            node.machine().maxForceNanos = plan.maxForceNanos();
            node.disk().clearFaults();
            node.crashAt(0, Loss.NONE);
            node.resume();
            boolean needsRestart = node.is(NodeState.DEGRADED) || node.hasFailed();
            if (node.isRetired() || needsRestart) {
                node.crash(Loss.NONE);
            }
            if (!node.isUp()) {
                node.start();
            }
            for (SimulatedNode other : cluster.nodes()) {
                if (node != other) {
                    cluster.network().healed(node.id(), other.id());
                }
            }
        }
    }

    // ---- nodes

    private @Nullable SimulatedNode anyUp() {
        List<SimulatedNode> up =
                cluster.nodes().stream().filter(SimulatedNode::isUp).toList();
        if (up.isEmpty()) {
            return null;
        }
        if (random.nextInt(3) == 0) { // bias towards the leader
            for (SimulatedNode node : up) {
                if (node.isLeader()) {
                    return node;
                }
            }
        }
        return up.get(random.nextInt(up.size()));
    }

    private SimulatedNode anyNode() {
        return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    }

    private Loss anyLoss() {
        return random.nextInt(3) == 0 ? Loss.ALL : Loss.RANDOM;
    }

    private void kill(@Nullable SimulatedNode node) {
        if (node == null || !plan.variations().contains(Variation.CLOSED_FIRST)) {
            crash(node, Loss.NONE);
            return;
        }
        node.retire();
        int start = node.starts();
        later(0, 2_000, () -> {
            if (node.starts() == start) {
                crash(node, Loss.NONE);
            }
        });
    }

    private void crash(@Nullable SimulatedNode node, Loss loss) {
        if (node != null && node.isUp()) {
            node.crash(loss);
            restartLater(node);
        }
    }

    private void restartLater(SimulatedNode node) {
        long max = random.nextInt(4) == 0 ? 8_000 : 800;
        later(1, max, () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }

    private void crashDuringIo() {
        SimulatedNode node = anyUp();
        if (node != null) {
            node.crashAt(
                    1 + random.nextInt(random.nextBoolean() ? 8 : 60), random.nextInt(4) == 0 ? Loss.NONE : anyLoss());
        }
    }

    /** Schedules the restart of a node that has crashed, for example in the middle of a write. */
    void onCrash(SimulatedNode node) {
        restartLater(node);
    }

    private void pause() {
        SimulatedNode node = anyUp();
        if (node != null) {
            node.pause();
            long timeout = plan.electionTimeout().toMillis();
            later(timeout / 20, 5 * timeout, node::resume);
        }
    }

    // ---- disks

    private void diskError(Fault fault) {
        SimulatedNode node = anyUp();
        if (node == null) {
            return;
        }
        String where = List.of("", "/log/", "vote", "gen-1", "CURRENT").get(random.nextInt(5));
        int nth = 1 + random.nextInt(4);
        cluster.trace().note(fault + " planned at " + node + " in *" + where + "* number " + nth);
        node.diskFault(true);
        switch (fault) {
            case WRITE_ERROR -> node.disk().failWrite(path -> path.contains(where), nth);
            case FORCE_ERROR -> node.disk().failForce(path -> path.contains(where), nth);
            default -> node.disk().failRead(path -> path.contains(where), nth);
        }
        repairLater(node);
    }

    /** Restarts the node later if it is degraded by then, as an operator would. */
    private void repairLater(SimulatedNode node) {
        later(500, 6_000, () -> {
            if (node.is(NodeState.DEGRADED) && !node.isDamaged()) {
                crash(node, random.nextInt(3) == 0 ? anyLoss() : Loss.NONE);
            }
        });
    }

    private void fillDisk() {
        SimulatedNode node = anyUp();
        if (node != null) {
            long freeBytes = random.nextInt(random.nextBoolean() ? 1_000 : 40_000);
            cluster.trace().note("disk of " + node + " has " + freeBytes + " bytes free");
            node.limitFreeSpace(freeBytes);
            later(500, 15_000, () -> node.disk().capacity(Long.MAX_VALUE));
        }
    }

    /** Number of nodes that are, or may be, permanently lost. */
    private long damagedCount() {
        return cluster.nodes().stream().filter(SimulatedNode::isDamaged).count();
    }

    /**
     * Number of voters that may be lost permanently. Allows for requested quorum changes and removals, which may take
     * effect at any later time.
     */
    int tolerableLosses() {
        Configuration latest = cluster.configuration();
        long leaving = latest == null
                ? 0
                : removalRequested.stream().filter(latest::isVoter).count();
        int voters = Math.max(1, cluster.quorums().voters() - (int) leaving);
        Quorums requested = Quorums.of(voters, Math.min(requestedQuorum, voters));
        return Math.min(cluster.tolerableLosses(), voters - Math.max(requested.election(), requested.replication()));
    }

    /**
     * Whether a node's storage may be damaged. Not before all nodes have joined, because formation needs every one of
     * them [M1].
     */
    boolean mayDamage(SimulatedNode node) {
        return cluster.isFormed() && (damagedCount() < tolerableLosses() || node.isDamaged());
    }

    private void flipBit() {
        SimulatedNode node = anyNode();
        if (!mayDamage(node)) {
            return;
        }
        List<ProvenLog.Range> ranges = new ArrayList<>(node.proven().ranges());
        for (String path : node.disk().files()) {
            if (!path.startsWith("kept-")
                    && !path.contains("/log/")
                    && !path.endsWith("lock")
                    && !path.endsWith(".tmp")) {
                ranges.add(new ProvenLog.Range(path, node.disk().content(path).length));
            }
        }
        if (!ranges.isEmpty()) {
            ProvenLog.Range range = ranges.get(random.nextInt(ranges.size()));
            if (range.length() > 0 && node.disk().files().contains(range.path())) {
                long offset = random.nextLong(range.length());
                cluster.trace().note("bit flip at " + node + " in " + range.path() + " at " + offset);
                node.markDamaged();
                node.disk().flipBit(range.path(), offset, random.nextInt(8));
            }
        }
    }

    private void wipe() {
        SimulatedNode node = anyNode();
        if (mayDamage(node)) {
            crash(node, Loss.ALL);
            if (!node.isUp()) {
                node.wipe();
            }
        }
    }

    private void changeQuorum() {
        if (damagedCount() > 0) {
            return; // an election might then need every node
        }
        int voters = cluster.quorums().voters();
        int value = random.nextInt(voters + 1);
        requestedQuorum = value;
        change("W = " + value, leader -> leader.replicationQuorum(value));
    }

    /**
     * Removes a node as an operator would. {@link #rejoinRemovedNodes} later wipes its directory so that it can rejoin.
     */
    private void remove() {
        SimulatedNode node = anyNode();
        if (!node.isUp() || damagedCount() > 0) {
            return;
        }
        Configuration latest = cluster.configuration();
        Member voter = latest == null ? null : latest.voter(node.id());
        if (voter != null) {
            removalRequested.add(voter);
        }
        change("removal of " + node, leader -> leader.remove(node.id()));
    }

    /** Keeps running after the faults end, because a removal may complete late. */
    private void rejoinRemovedNodes() {
        long wait = stopped ? 300 : random.nextInt(4_000);
        cluster.time().at(cluster.time().now() + wait * MILLI, () -> {
            for (SimulatedNode node : cluster.nodes()) {
                if (node.isRemoved()) {
                    node.crash(Loss.NONE);
                    node.replaceDisk();
                    node.start();
                }
            }
            rejoinRemovedNodes();
        });
    }

    private void change(String description, Function<NodeOperations, CompletableFuture<String>> change) {
        cluster.nodes().stream().filter(SimulatedNode::isLeader).findFirst().ifPresent(leader -> {
            cluster.trace().note("requested: " + description);
            leader.change(change)
                    .whenComplete((done, failure) ->
                            cluster.trace().note(description + ": " + (failure == null ? done : failure.getMessage())));
        });
    }

    private void drift() {
        anyNode().clock().drift(cluster.time().now(), 1_000_000 + random.nextInt(-plan.drift(), plan.drift() + 1));
    }

    private void jump() {
        SimulatedNode node = anyNode();
        long by = random.nextLong(5 * plan.electionTimeout().toNanos());
        cluster.trace().note("clock of " + node + " jumps by " + by / MILLI + " ms");
        node.clock().jump(by);
        cluster.monitor().time.tolerate(by);
    }

    private void downtime() {
        cluster.nodes().forEach(node -> crash(node, random.nextBoolean() ? Loss.NONE : anyLoss()));
        cluster.skip(Duration.ofSeconds(random.nextLong(1L << random.nextInt(6, 19))));
        if (plan.meanIntervals().containsKey(Fault.WALL_CLOCK_JUMP)) {
            jumpWallClock(); // a running node would detect the jump
        }
    }

    private void jumpWallClock() {
        long max = Duration.ofDays(60).toSeconds() >> random.nextInt(20);
        anyNode().jumpWallClock(Duration.ofSeconds(random.nextLong(-max, max)));
    }

    private void slowDisk() {
        SimulatedNode node = anyNode();
        node.machine().maxForceNanos = (20 + random.nextInt(400)) * MILLI;
        cluster.trace().note("slow disk at " + node);
        later(200, 4_000, () -> node.machine().maxForceNanos = plan.maxForceNanos());
    }

    // ---- network

    private void cutOneWay() {
        SimulatedNode from = anyNode();
        SimulatedNode to = anyNode();
        if (from != to) {
            cut(List.of(List.of(from, to)));
        }
    }

    private void partition() {
        List<SimulatedNode> left = new ArrayList<>();
        List<SimulatedNode> right = new ArrayList<>();
        cluster.nodes().forEach(node -> (random.nextBoolean() ? left : right).add(node));
        List<List<SimulatedNode>> pairs = new ArrayList<>();
        for (SimulatedNode a : left) {
            for (SimulatedNode b : right) {
                pairs.add(List.of(a, b));
                pairs.add(List.of(b, a));
            }
        }
        cut(pairs);
    }

    private void partialMesh() {
        List<List<SimulatedNode>> pairs = new ArrayList<>();
        for (SimulatedNode a : cluster.nodes()) {
            for (SimulatedNode b : cluster.nodes()) {
                if (a.id().compareTo(b.id()) < 0 && random.nextInt(3) == 0) {
                    pairs.add(List.of(a, b));
                    pairs.add(List.of(b, a));
                }
            }
        }
        cut(pairs);
    }

    private void isolateLeader() {
        boolean in = random.nextInt(3) > 0;
        boolean out = !in || random.nextInt(3) > 0;
        cut(leaderLinks(in, out));
    }

    private void deafenLeader() {
        List<List<SimulatedNode>> links = leaderLinks(true, false);
        cut(links);
        links.forEach(
                pair -> cluster.network().sever(pair.get(0).id(), pair.get(1).id()));
    }

    private void onTransfer(NodeId leader, NodeId successor) {
        if (disruptNextTransfer && !stopped) {
            disruptNextTransfer = false;
            SimulatedNode from = node(leader);
            SimulatedNode to = node(successor);
            later(0, random.nextInt(3) == 0 ? plan.electionTimeout().toMillis() / 2 : 2, () -> disrupt(from, to));
        }
    }

    private void disrupt(SimulatedNode leader, SimulatedNode successor) {
        switch (random.nextInt(5)) {
            case 0 -> crash(successor, random.nextBoolean() ? Loss.NONE : anyLoss());
            case 1 -> cluster.network().sever(leader.id(), successor.id());
            case 2 -> cut(List.of(List.of(leader, successor)));
            case 3 -> cut(List.of(List.of(successor, leader)));
            default -> { // only the leader receives the successor's messages
                List<List<SimulatedNode>> pairs = new ArrayList<>();
                for (SimulatedNode other : cluster.nodes()) {
                    if (other != leader && other != successor) {
                        pairs.add(List.of(successor, other));
                    }
                }
                cut(pairs);
            }
        }
    }

    private SimulatedNode node(NodeId id) {
        return cluster.nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Either delays the leader's outgoing messages, or cuts them off and delays its incoming messages, which are then
     * stale.
     */
    private void delayLeader() {
        boolean in = random.nextBoolean();
        List<List<SimulatedNode>> links = leaderLinks(in, !in);
        if (in) {
            cut(leaderLinks(false, true));
        }
        cluster.trace().note("late " + links);
        long maxExtraNanos = 3 * plan.electionTimeout().toNanos();
        links.forEach(pair -> link(pair).maxDelayNanos = plan.maxDelayNanos() + random.nextLong(maxExtraNanos));
        later(200, 5_000, () -> links.forEach(pair -> link(pair).maxDelayNanos = plan.maxDelayNanos()));
    }

    /** The links to the leader, from the leader, or both. */
    private List<List<SimulatedNode>> leaderLinks(boolean in, boolean out) {
        List<List<SimulatedNode>> pairs = new ArrayList<>();
        SimulatedNode leader = cluster.nodes().stream()
                .filter(SimulatedNode::isLeader)
                .findFirst()
                .orElse(null);
        for (SimulatedNode other : cluster.nodes()) {
            if (leader != null && other != leader && in) {
                pairs.add(List.of(other, leader));
            }
            if (leader != null && other != leader && out) {
                pairs.add(List.of(leader, other));
            }
        }
        return pairs;
    }

    private void cut(List<List<SimulatedNode>> pairs) {
        if (pairs.isEmpty()) {
            return;
        }
        cluster.trace().note("cut " + pairs);
        pairs.forEach(pair -> link(pair).cut());
        later(100, random.nextInt(3) == 0 ? 10_000 : 3_000, () -> {
            cluster.trace().note("heal " + pairs);
            pairs.forEach(pair -> {
                link(pair).heal();
                cluster.network().healed(pair.get(0).id(), pair.get(1).id());
            });
        });
    }

    private Link link(List<SimulatedNode> pair) {
        return cluster.network().link(pair.get(0).id(), pair.get(1).id());
    }

    private void sever() {
        SimulatedNode one = anyNode();
        SimulatedNode other = anyNode();
        if (one != other) {
            cluster.network().sever(one.id(), other.id());
        }
    }

    private @Nullable Link anyLink() {
        List<Link> all = cluster.network().links();
        return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
    }

    private void slowLink() {
        Link link = anyLink();
        if (link != null) {
            link.maxDelayNanos = plan.maxDelayNanos() + random.nextInt(1_000) * MILLI;
            later(200, 5_000, () -> link.maxDelayNanos = plan.maxDelayNanos());
        }
    }

    private void lossyLink() {
        Link link = anyLink();
        if (link != null) {
            link.dropsPerMillion = random.nextInt(200_000);
            link.duplicatesPerMillion = random.nextInt(200_000);
            later(200, 8_000, () -> {
                link.dropsPerMillion = 0;
                link.duplicatesPerMillion = 0;
            });
        }
    }

    /**
     * Schedules an action unless the faults have ended by then. Ending heals everything, and a persistent fault may be
     * active afterwards.
     */
    private void later(long minMillis, long maxMillis, Runnable action) {
        long wait = random.nextLong(minMillis * MILLI, maxMillis * MILLI + 1);
        cluster.time().at(cluster.time().now() + wait, () -> {
            if (!stopped) {
                action.run();
            }
        });
    }
}
