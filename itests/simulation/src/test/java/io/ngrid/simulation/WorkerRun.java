package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * Runs only {@link WorkerWorkload}, on one node that pauses or, with every fourth seed, on three that also crash. That quickly reaches the rare
 * situations of a worker. Returns the violation of a seed, or an empty string.
 */
public final class WorkerRun implements LongFunction<String> {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long DURATION_NANOS = 12 * SECOND;

    /** Each start of the workload adds a producer. Several cause a backlog, so that the buffers of the workers are often full. */
    private static final int PRODUCERS = 5;

    private static final boolean LINES = Boolean.getBoolean("lines");

    @Override
    public String apply(long seed) {
        try {
            var _ = run(seed);
            return "";
        } catch (Violation e) {
            return e.rule() + " " + e.getMessage();
        }
    }

    /** Returns the cases that the seed has reached. */
    static Set<CoordinationCase> run(long seed) {
        Plan plan = Plan.of(seed, Options.any());
        int nodes = seed % 4 == 0 ? 3 : 1;
        SimulatedCluster cluster = new SimulatedCluster(
                nodes,
                0,
                seed,
                plan.electionTimeout(),
                32 << 20,
                Components.real(),
                LINES ? System.out::println : null);
        cluster.hasClients = plan.hasClients();
        for (int i = 0; i < nodes; i++) {
            cluster.add(new SimulatedNode.Machine(), plan.maxDelayNanos() / 20, plan.maxDelayNanos());
        }
        cluster.startAll();
        var _ = cluster.awaitLeader();
        WorkerWorkload workload = new WorkerWorkload(cluster, plan, new Recorder(cluster, false));
        for (int i = 0; i < PRODUCERS; i++) {
            workload.start();
        }
        SplittableRandom random = cluster.time().random().split();
        long end = cluster.time().now() + DURATION_NANOS;
        while (cluster.time().now() < end) {
            cluster.time().runFor(random.nextLong(3 * SECOND));
            disturb(cluster, random);
        }
        workload.stop();
        cluster.time().runUntil(() -> workload.pending() == 0, 30 * SECOND);
        return cluster.monitor().coordinationCases;
    }

    /** The loss of two nodes makes the calls of the third one fail. */
    private static void disturb(SimulatedCluster cluster, SplittableRandom random) {
        List<SimulatedNode> victims = new ArrayList<>(cluster.nodes());
        boolean isReplicated = victims.size() > 1;
        for (int spared = isReplicated ? 1 + random.nextInt(2) : 0; spared > 0; spared--) {
            victims.remove(random.nextInt(victims.size()));
        }
        victims.forEach(isReplicated && random.nextInt(3) == 0 ? SimulatedNode::crash : SimulatedNode::pause);
        cluster.time().runFor(random.nextLong(millis(2_000)));
        victims.forEach(SimulatedNode::resume);
        cluster.startAll();
    }
}
