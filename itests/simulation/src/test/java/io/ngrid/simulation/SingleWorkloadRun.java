package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The cluster and the faults of a run with only one workload, which is many times faster than one with all. */
final class SingleWorkloadRun {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final long DURATION_NANOS = 12 * SECOND;
    private static final boolean LINES = Boolean.getBoolean("lines");

    private SingleWorkloadRun() {}

    /** Returns the violation of a run, or an empty string. */
    static String violationOf(Runnable run) {
        try {
            run.run();
            return "";
        } catch (Violation e) {
            return e.rule() + " " + e.getMessage();
        }
    }

    /** Every fourth seed has three nodes. They are not started yet. */
    static SimulatedCluster cluster(Plan plan) {
        int nodes = plan.seed() % 4 == 0 ? 3 : 1;
        SimulatedCluster cluster = new SimulatedCluster(
                nodes,
                0,
                plan.seed(),
                plan.electionTimeout(),
                32 << 20,
                Components.real(),
                LINES ? System.out::println : null);
        cluster.hasClients = plan.hasClients();
        for (int i = 0; i < nodes; i++) {
            cluster.add(new SimulatedNode.Machine(), plan.maxDelayNanos() / 20, plan.maxDelayNanos());
        }
        return cluster;
    }

    static void runWithFaults(SimulatedCluster cluster) {
        SplittableRandom random = cluster.time().random().split();
        long end = cluster.time().now() + DURATION_NANOS;
        while (cluster.time().now() < end) {
            cluster.time().runFor(random.nextLong(3 * SECOND));
            disturb(cluster, random);
        }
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
