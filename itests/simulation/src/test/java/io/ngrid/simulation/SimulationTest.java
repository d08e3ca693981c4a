package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The seeds of the build. Use itests/bin/simulate for more. */
class SimulationTest {
    @Test
    void firstSeedsPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "1-10")).isTrue();
    }

    @Test
    @Tag("slow")
    void furtherSeedsPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "11-57")).isTrue();
    }

    @Test
    @Tag("proof")
    void remainingSeedsPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "58-160")).isTrue();
        assertThat(Simulate.run("--seeds", "181-200", "--lasting")).isTrue();
    }

    /** One disk stays slow, hung or full, or one link stays broken, and the other nodes must continue. */
    @Test
    @Tag("slow")
    void seedsWithPersistentFaultPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "161-180", "--lasting")).isTrue();
    }

    @Test
    @Tag("slow")
    void seedsWithScaledSizeLimitsPass() {
        LongStream.iterate(Plan.LAST_SEED_WITHOUT_SIZES, seed -> seed + 1)
                .filter(seed -> Plan.of(seed, Options.any()).hasScaledLimits())
                .limit(6)
                .forEach(seed -> assertThat(
                                Simulation.run(seed, Options.any(), null).message())
                        .as("seed %d", seed)
                        .isNull());
    }

    /** Runs only as many seeds as it takes, beginning with one that reaches the rarest case. */
    @Test
    @Tag("slow")
    void seedsWithTopicsPassAndReachEveryCase() {
        Set<MessagingCase> missing = EnumSet.complementOf(DeliveryLimitsTest.CASES);
        missing.removeAll(FairSeedsTest.CASES);
        missing.removeAll(FairSeedsTest.JOB_CASES);
        LongStream seeds = LongStream.concat(LongStream.of(26_233), LongStream.rangeClosed(26_001, 26_200));
        for (long seed : seeds.toArray()) {
            if (!missing.isEmpty() && Plan.of(seed, Options.any()).hasMessaging()) {
                Simulation.Outcome outcome = Simulation.run(seed, Options.any(), null);
                assertThat(outcome.rule())
                        .as("seed %d: %s", seed, outcome.message())
                        .isNull();
                missing.removeAll(outcome.cases());
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Runs only as many seeds as it takes, beginning with one that reaches many cases. */
    @Test
    @Tag("slow")
    void seedsWithCoordinationPassAndReachEveryCase() {
        assertReached(
                EnumSet.complementOf(
                        EnumSet.range(CoordinationCase.HANDLE_GAVE_UP, CoordinationCase.ACKS_SEPARATED_AFTER_ERROR)),
                Plan.LAST_SEED_WITHOUT_COORDINATION + 13,
                Plan.LAST_SEED_WITHOUT_COORDINATION + 40);
    }

    /** Begins with a seed that reaches the rarest case. */
    @Test
    @Tag("slow")
    void seedsWithHandlesPassAndReachEveryCase() {
        assertReached(handleCases(), Plan.LAST_SEED_WITHOUT_HANDLES + 114, Plan.LAST_SEED_WITHOUT_HANDLES + 140);
    }

    @Test
    @Tag("slow")
    void seedsWithDeclarationsAndDrainsPassAndReachEveryCase() {
        assertReached(
                EnumSet.range(CoordinationCase.DECLARATION_ROLLED_BACK, CoordinationCase.DRAINED_AFTER_RETURN),
                Plan.LAST_SEED_WITHOUT_DECLARATIONS + 1,
                Plan.LAST_SEED_WITHOUT_DECLARATIONS + 40);
    }

    @Test
    @Tag("slow")
    void seedsWithWorkersPassAndReachTheirCommonCases() {
        Set<CoordinationCase> cases =
                EnumSet.range(CoordinationCase.JOINED_STEP_DONE, CoordinationCase.ACKS_SEPARATED_AFTER_ERROR);
        cases.removeAll(rareWorkerCases());
        assertReached(cases, Plan.LAST_SEED_WITHOUT_WORKERS + 2, Plan.LAST_SEED_WITHOUT_WORKERS + 60);
    }

    @Test
    @Tag("slow")
    void runsOfWorkersAloneReachTheirRareCases() {
        Set<CoordinationCase> missing = rareWorkerCases();
        for (long seed = 4; seed <= 400 && !missing.isEmpty(); seed += 4) { // these have three nodes
            missing.removeAll(WorkerRun.run(seed));
        }
        assertThat(missing).isEmpty();
    }

    /** A run with all workloads reaches each of these in fewer than one of ten seeds. */
    private static Set<CoordinationCase> rareWorkerCases() {
        return EnumSet.of(
                CoordinationCase.STEPS_PIPELINED_ACROSS_FAILOVER,
                CoordinationCase.STEP_UNANSWERED_BUT_APPLIED,
                CoordinationCase.ACKS_SEPARATED_AFTER_STALE);
    }

    private static EnumSet<CoordinationCase> handleCases() {
        return EnumSet.range(CoordinationCase.HANDLE_GAVE_UP, CoordinationCase.HANDLE_CLOSED_DURING_PUT);
    }

    private static void assertReached(Set<CoordinationCase> missing, long firstSeed, long lastSeed) {
        for (long seed = firstSeed; seed <= lastSeed && !missing.isEmpty(); seed++) {
            if (!LoadPlan.isLoadSeed(seed) && Plan.of(seed, Options.any()).hasCoordination()) {
                Simulation.Outcome outcome = Simulation.run(seed, Options.any(), null);
                assertThat(outcome.rule())
                        .as("seed %d: %s", seed, outcome.message())
                        .isNull();
                missing.removeAll(outcome.coordinationCases());
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    @Tag("slow")
    void seedsWithSlowPortsPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "900009-900012")).isTrue();
    }

    @Test
    @Tag("slow")
    void seedsWithDamagedElementsPass() throws InterruptedException {
        assertThat(Simulate.run("--seeds", "1000001-1000006")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seeds 5-4", "--seeds 1-0", "--seed 1 --minutes 0"})
    void rejectsEmptySeedRange(String arguments) {
        assertThatThrownBy(() -> Simulate.run(arguments.split(" ", -1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no seed");
    }

    @Test
    @Tag("slow")
    void sameSeedGivesIdenticalTrace() {
        for (long seed : new long[] {3, 15, 18, 31}) { // the last seed includes snapshots
            List<String> first = new ArrayList<>();
            List<String> second = new ArrayList<>();
            Simulation.run(seed, Options.any(), first::add);
            Simulation.run(seed, Options.any(), second::add);
            assertThat(second).as("seed " + seed).isEqualTo(first).hasSizeGreaterThan(1_000);
        }
    }
}
