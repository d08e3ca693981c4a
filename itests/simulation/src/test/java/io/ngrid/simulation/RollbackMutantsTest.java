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

/** The scenarios detect bugs in the handling of rolled-back data directories [M8]. */
class RollbackMutantsTest {
    private static final String DETECTOR = "node/server/src/main/java/io/ngrid/node/loop/group/RollbackDetector.java";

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
                                        "46",
                                        "an older copy is accepted",
                                        DETECTOR,
                                        "if (rolledBack || currentHistory().includes(reported)) {",
                                        "if (rolledBack || !reported.votes().isEmpty()) {")
                                .and(DETECTOR, "rejected.add(from);", "remember(from, reported);"),
                        test("detectsRollbackAndRebuildsNode")),
                new MutationCase(
                        Mutant.of(
                                "47",
                                "the last good log is truncated for an older copy",
                                DETECTOR,
                                "if (lost.acknowledged() >= fromIndex && hasEntryOf(lost.epoch(), fromIndex)) {",
                                "if (lost.acknowledged() < 0) {"),
                        test("doesNotTruncateLastLogWithAcknowledgedEntries")),
                new MutationCase(
                        Mutant.of(
                                "48",
                                "a refilled node keeps its old identity, and so its vote",
                                "nqueue-storage/src/main/java/io/ngrid/storage/node/NodeStorage.java",
                                "replace(new Identity(options.node(), newStorageId(random), null, identity.start()));",
                                "replace(new Identity(options.node(), identity.storage(), null, identity.start()));"),
                        test("detectsRollbackAndRebuildsNode")),
                new MutationCase(
                        Mutant.of(
                                "215",
                                "a vote forgets the acknowledged entries",
                                DETECTOR,
                                "Math.min(acknowledged, commitIndex)",
                                "0"),
                        test("lostEndOfTheLogIsDetectedAfterALaterVoteAndARestart"))));
    }

    private static String test(String method) {
        return RollbackTest.class.getName() + "#" + method;
    }
}
