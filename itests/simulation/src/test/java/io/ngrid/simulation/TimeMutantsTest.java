package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenarios detect bugs in the calculation of downtime [T3] [T4] and of deadlines [Q7]. */
class TimeMutantsTest {
    private static final String DOWNTIME = "node/server/src/main/java/io/ngrid/node/loop/group/Downtime.java";

    @TempDir
    Path directory;

    @Test
    void everyMutantStillMatchesTheSources() {
        assertThat(mutants())
                .allSatisfy(mutation -> assertThat(mutation.mutant().sources()).isNotEmpty());
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("mutants")
    void detectsMutant(MutationCase mutant) throws IOException {
        assertThat(mutant.isDetected(directory)).as(mutant.toString()).isTrue();
    }

    static List<MutationCase> mutants() {
        return MutationCase.selected(List.of(
                new MutationCase(
                        Mutant.of(
                                "69",
                                "expiries deferred to the next entry keep their old deadline",
                                "node/state/src/main/java/io/ngrid/node/state/ExpiryIndex.java",
                                "return Math.max(now + 1, firstEffect);",
                                "return firstEffect;"),
                        DeferredExpiryTest.class.getName() + "#idleLeaderEndsAllDelaysOfOneDeadline"),
                new MutationCase(
                        Mutant.of(
                                "80",
                                "the largest estimate applies",
                                DOWNTIME,
                                "estimates.getMin() - measured",
                                "estimates.getMax() - measured"),
                        test("voterThatMissedBridgedGapDoesNotRepeatIt")),
                new MutationCase(
                        Mutant.of(
                                "81",
                                "an estimate of an earlier timeline counts",
                                DOWNTIME,
                                "report.syncedEpoch() >= timeline",
                                "report.syncedEpoch() > 0"),
                        test("voterThatMissedRejectedGapDoesNotReviveIt")),
                new MutationCase(
                        Mutant.of(
                                "88",
                                "an epoch's first entry is compacted before its timeline is saved",
                                "node/server/src/main/java/io/ngrid/node/loop/group/ReplicatedGroup.java",
                                "time.needsEpochStart() &&",
                                "false &&"),
                        test("votersThatNeverSynchronizedInAnEpochCountTheDowntime"))));
    }

    private static String test(String method) {
        return TimeTest.class.getName() + "#" + method;
    }
}
