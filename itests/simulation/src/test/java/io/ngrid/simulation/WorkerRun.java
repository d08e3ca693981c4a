package io.ngrid.simulation;

import java.util.Set;
import java.util.function.LongFunction;

/**
 * Runs only {@link WorkerWorkload}, on one node that pauses or, with every fourth seed, on three that also crash. That quickly reaches the rare
 * situations of a worker. Returns the violation of a seed, or an empty string.
 */
public final class WorkerRun implements LongFunction<String> {

    /** Each start of the workload adds a producer. Several cause a backlog, so that the buffers of the workers are often full. */
    private static final int PRODUCERS = 5;

    @Override
    public String apply(long seed) {
        return SingleWorkloadRun.violationOf(() -> run(seed));
    }

    /** Returns the cases that the seed has reached. */
    static Set<CoordinationCase> run(long seed) {
        Plan plan = Plan.of(seed, Options.any());
        SimulatedCluster cluster = SingleWorkloadRun.cluster(plan);
        cluster.startAll();
        var _ = cluster.awaitLeader();
        WorkerWorkload workload = new WorkerWorkload(cluster, plan, new Recorder(cluster, false));
        for (int i = 0; i < PRODUCERS; i++) {
            workload.start();
        }
        SingleWorkloadRun.runWithFaults(cluster);
        workload.stop();
        cluster.time().runUntil(() -> workload.pending() == 0, 30 * SimulatedCluster.SECOND);
        return cluster.monitor().coordinationCases;
    }
}
