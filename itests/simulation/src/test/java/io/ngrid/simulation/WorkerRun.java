package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * Runs only {@link WorkerWorkload}, on three nodes that crash and pause. That is much faster than a whole simulation, and so reaches the rare
 * situations of a worker. Returns the violation of a seed, or an empty string.
 */
public final class WorkerRun implements LongFunction<String> {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long DURATION_NANOS = 20 * SECOND;
    private static final boolean LINES = Boolean.getBoolean("lines");

    @Override
    public String apply(long seed) {
        try {
            run(seed);
            return "";
        } catch (Violation e) {
            return e.rule() + " " + e.getMessage();
        }
    }

    private static void run(long seed) {
        Plan plan = Plan.of(seed, Options.any());
        SimulatedCluster cluster = new SimulatedCluster(
                3, 0, seed, plan.electionTimeout(), 32 << 20, Components.real(), LINES ? System.out::println : null);
        for (int i = 0; i < 3; i++) {
            cluster.add(new SimulatedNode.Machine(), plan.maxDelayNanos() / 20, plan.maxDelayNanos());
        }
        cluster.startAll();
        var _ = cluster.awaitLeader();
        WorkerWorkload workload = new WorkerWorkload(cluster, plan, new Recorder(cluster, false));
        workload.start();
        SplittableRandom random = cluster.time().random().split();
        long end = cluster.time().now() + DURATION_NANOS;
        while (cluster.time().now() < end) {
            cluster.time().runFor(random.nextLong(4 * SECOND));
            disturb(cluster, random);
        }
        workload.stop();
        cluster.time().runUntil(() -> workload.pending() == 0, 30 * SECOND);
    }

    /** The loss of two nodes makes the calls of the third one fail. */
    private static void disturb(SimulatedCluster cluster, SplittableRandom random) {
        List<SimulatedNode> victims = new ArrayList<>(cluster.nodes());
        for (int spared = 1 + random.nextInt(2); spared > 0; spared--) {
            victims.remove(random.nextInt(victims.size()));
        }
        victims.forEach(random.nextInt(3) == 0 ? SimulatedNode::crash : SimulatedNode::pause);
        cluster.time().runFor(random.nextLong(millis(2_000)));
        victims.forEach(SimulatedNode::resume);
        cluster.startAll();
    }
}
