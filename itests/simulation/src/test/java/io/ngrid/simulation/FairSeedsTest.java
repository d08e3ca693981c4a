package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** [Q58] [Q59] [Q60] The seeds with a {@link FairWorkload} exercise every rule that the {@link FairMonitor} checks. */
class FairSeedsTest {
    static final EnumSet<MessagingCase> CASES =
            EnumSet.range(MessagingCase.TURN_BEFORE_OLDER_ELEMENT, MessagingCase.SLOTS_LOWERED_BELOW_USE);

    static final EnumSet<MessagingCase> JOB_CASES =
            EnumSet.range(MessagingCase.DELAY_OVERTAKEN, MessagingCase.KEY_CAPACITY_REACHED);

    private static final int RUNS_PER_CASE = 2;

    /** The first usual runs that have the workload. */
    static LongStream seeds() {
        return LongStream.iterate(Plan.LAST_SEED_WITHOUT_FAIR_QUEUES + 1, seed -> seed + 1)
                .filter(seed -> !LoadPlan.isLoadSeed(seed) && !DamageSimulation.isDamageSeed(seed))
                .filter(seed -> Plan.of(seed, Options.any()).hasFairQueue())
                .limit(60);
    }

    /** Runs only as many seeds as it takes. */
    @Test
    @Tag("slow")
    void seedsPassAndReachEveryCase() {
        Map<MessagingCase, Integer> missingRuns = new EnumMap<>(MessagingCase.class);
        CASES.forEach(each -> missingRuns.put(each, RUNS_PER_CASE));
        seeds().takeWhile(seed -> !missingRuns.isEmpty()).forEach(seed -> {
            Simulation.Outcome outcome = Simulation.run(seed, Options.any(), null);
            assertThat(outcome.rule())
                    .as("seed %d: %s", seed, outcome.message())
                    .isNull();
            outcome.cases()
                    .forEach(each -> missingRuns.computeIfPresent(each, (key, runs) -> runs == 1 ? null : runs - 1));
        });
        assertThat(missingRuns).isEmpty();
    }

    /** [Q61] [Q62] [Q63] */
    @Test
    @Tag("slow")
    void runsOfTheFairQueueAloneReachEveryCaseOfJobs() {
        Set<MessagingCase> missing = EnumSet.copyOf(JOB_CASES);
        for (long seed = FairRun.FIRST_SEED; seed < FairRun.FIRST_SEED + 40 && !missing.isEmpty(); seed++) {
            missing.removeAll(FairRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }
}
