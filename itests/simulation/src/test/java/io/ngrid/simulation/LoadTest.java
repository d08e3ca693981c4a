package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.LoadPlan.Calls;
import io.ngrid.simulation.LoadPlan.Disturbance;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of the {@link LoadSimulation} at ten times the capacity, each for one rule of [E8] or [R8]. */
class LoadTest {
    private static final long MILLI = 1_000_000;
    private static final long PORT = 10 * Bandwidth.MEGABIT;

    private static void run(LoadPlan plan) {
        assertThat(LoadSimulation.run(plan, Components.real(), null).message()).isNull();
    }

    private static void onSlowPorts(int callingNodes, Calls calls, int bytes, boolean blocks, Disturbance disturbance) {
        run(new LoadPlan(
                1, 3, callingNodes, calls, bytes, PORT, Bandwidth.UNLIMITED, MILLI, MILLI, 10, blocks, disturbance));
    }

    @Test
    void blockedCallersRecoverFromAPause() {
        onSlowPorts(0, Calls.OFFERS, 64 << 10, true, Disturbance.FOLLOWERS_PAUSE);
    }

    @Test
    @Tag("slow")
    void callersThatCannotBlockGetDefiniteResults() {
        onSlowPorts(1, Calls.OFFERS, 64 << 10, false, Disturbance.LEADER_HANGS);
    }

    @Test
    @Tag("slow")
    void restartedVoterCatchesUpOnASaturatedPort() {
        onSlowPorts(0, Calls.OFFERS, 20_000, true, Disturbance.VOTER_RESTARTS);
    }

    @Test
    @Tag("slow")
    void slowLearnerDoesNotFillTheVoters() {
        onSlowPorts(0, Calls.OFFERS, 64 << 10, true, Disturbance.SLOW_LEARNER_JOINS);
    }

    @Test
    @Tag("slow")
    void elementsThatOutlastTheElectionTimeoutCauseNoElection() {
        onSlowPorts(1, Calls.OFFERS, 1 << 20, true, Disturbance.NONE);
    }

    @Test
    @Tag("slow")
    void largeAnswersEndNoLease() {
        onSlowPorts(1, Calls.GETS, 1 << 20, false, Disturbance.NONE);
    }

    @Test
    @Tag("slow")
    void blockedReadersOfLargeValuesSeeNoError() {
        onSlowPorts(1, Calls.GETS, 64 << 10, true, Disturbance.NONE);
    }

    @Test
    @Tag("slow")
    void strandedVoterIsServedAlthoughEveryNodeHasABacklog() {
        onSlowPorts(3, Calls.OFFERS, 300_000, false, Disturbance.ONE_LINK_BREAKS);
    }

    @Test
    @Tag("slow")
    void aFollowerKeepsADistantLeadersPortBusyWithSmallElements() {
        run(new LoadPlan(
                2100192,
                3,
                1,
                Calls.OFFERS,
                4 << 10,
                PORT,
                Bandwidth.UNLIMITED,
                10 * MILLI,
                30 * MILLI,
                10,
                false,
                Disturbance.NONE));
    }

    @Test
    @Tag("proof")
    void strandedVoterIsServedAlthoughTheWritesInFlightTakeHalfAMinute() {
        run(new LoadPlan(
                1,
                7,
                7,
                Calls.OFFERS,
                1 << 20,
                PORT,
                Bandwidth.UNLIMITED,
                MILLI,
                5 * MILLI,
                10,
                false,
                Disturbance.ONE_LINK_BREAKS));
    }

    @Test
    @Tag("slow")
    void equallySlowDisksCauseNoTransfer() {
        run(new LoadPlan(
                1,
                3,
                1,
                Calls.OFFERS,
                1 << 20,
                Bandwidth.UNLIMITED,
                2 << 20,
                40 * MILLI,
                MILLI,
                10,
                true,
                Disturbance.NONE));
    }

    @Test
    @Tag("proof")
    void strandedVoterIsServedAlthoughAllDisksAreSaturated() {
        run(new LoadPlan(
                910_236,
                3,
                3,
                Calls.OFFERS,
                1 << 20,
                Bandwidth.UNLIMITED,
                2 << 20,
                MILLI,
                MILLI,
                10,
                false,
                Disturbance.ONE_LINK_BREAKS));
    }

    /** With fsyncs of 40 ms, a voter whose window is small falls behind the quorum, and its catch-up then slows the writes again and again. */
    @Test
    @Tag("proof")
    void voterWithAnEquallyFastDiskKeepsUp() {
        LongStream.of(12_100_368, 12_200_040, 13_000_288, 13_000_772, 13_002_096, 13_002_512)
                .forEach(seed -> run(LoadPlan.of(seed)));
    }

    /** A node whose share collapses refuses calls that it has admitted. With windows that double, that happens in half of these runs. */
    @Test
    @Tag("proof")
    void competingNodesChangeTheirSharesGradually() {
        assertThat(LongStream.rangeClosed(1, 30)
                        .mapToObj(seed -> new LoadPlan(
                                seed,
                                3,
                                3,
                                Calls.OFFERS,
                                4 << 10,
                                Bandwidth.UNLIMITED,
                                2 << 20,
                                MILLI,
                                30 * MILLI,
                                10,
                                true,
                                Disturbance.NONE))
                        .map(plan -> LoadSimulation.run(plan, Components.real(), null)
                                .message())
                        .filter(Objects::nonNull))
                .isEmpty();
    }

    /** Slow links with a long delay, windows of one element, and saturated disks that overtake each other. */
    @ParameterizedTest
    @ValueSource(
            longs = {
                920_040, 920_140, 920_336, 920_476, 920_532, 921_012, 921_128, 921_204, 2_300_028, 2_300_376, 3_000_012,
                4_000_044, 4_000_668, 4_001_532, 5_000_596, 5_001_140, 6_000_292, 6_000_408, 7_100_024, 7_100_344,
                7_200_452, 7_200_484, 7_500_004, 7_500_044, 7_500_104, 7_500_804, 7_600_748, 7_700_104, 9_100_092,
                9_100_240, 9_100_584, 9_101_264, 9_101_612
            })
    @Tag("proof")
    void progressesInRareCombinations(long seed) {
        run(LoadPlan.of(seed));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("proof")
    void sevenNodesRecover(Disturbance disturbance) {
        run(new LoadPlan(
                1, 7, 7, Calls.OFFERS, 64 << 10, PORT, Bandwidth.UNLIMITED, MILLI, MILLI, 10, false, disturbance));
    }
}
