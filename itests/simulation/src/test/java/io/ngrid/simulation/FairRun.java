package io.ngrid.simulation;

import java.util.Set;
import java.util.function.LongFunction;

/** Runs only the {@link FairWorkload}, with job IDs. Mutants load this class, so it is public. */
public final class FairRun implements LongFunction<String> {
    public static final long FIRST_SEED = Plan.LAST_SEED_WITHOUT_JOBS + 1;

    @Override
    public String apply(long seed) {
        return SingleWorkloadRun.violationOf(() -> run(seed));
    }

    /** Returns the cases that the seed has reached. */
    static Set<MessagingCase> run(long seed) {
        Plan plan = Plan.of(seed, Options.any());
        SimulatedCluster cluster = SingleWorkloadRun.cluster(plan);
        FairWorkload workload = new FairWorkload(cluster, plan, new Recorder(cluster, false));
        cluster.startAll();
        var _ = cluster.awaitLeader();
        workload.start();
        workload.start();
        SingleWorkloadRun.runWithFaults(cluster);
        workload.stop();
        cluster.time().runUntil(() -> workload.pending() == 0, 30 * SimulatedCluster.SECOND);
        workload.checkWithoutFaults(cluster.awaitLeader());
        return cluster.monitor().messaging.cases;
    }
}
