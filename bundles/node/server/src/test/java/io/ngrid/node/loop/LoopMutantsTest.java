package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the tests catch mutants that accept a stale snapshot, send an oversized response, or overfill the maps. */
class LoopMutantsTest {
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String STALE =
            "io.ngrid.node.loop.group.SnapshotInstallTest#ignoresSnapshotAtOrBelowCommitIndex";
    private static final String SPLIT = "io.ngrid.node.loop.leader.LargeResultsTest#splitsTheResultsOfABatch";
    private static final String EXCHANGE =
            "io.ngrid.node.loop.leader.LeaderRequestsTest#sharedWritesDoNotExchangeTheSameEntryOfFullMaps";

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("mutants")
    void detectsMutant(MutationCase mutant) throws IOException {
        assertThat(mutant.isDetected(directory)).as(mutant.toString()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {STALE, SPLIT, EXCHANGE})
    void passesWithoutMutant(String test) {
        assertThat(MutationCase.failure(test, directory)).isEmpty();
    }

    static List<MutationCase> mutants() {
        Mutant installed = Mutant.of(
                "27a",
                "stale snapshot installed",
                LOOP + "group/ReplicatedGroup.java",
                " && snapshot.index() > commitIndex;",
                ";");
        Mutant accepted = Mutant.of(
                "27b",
                "chunks of a stale snapshot accepted",
                LOOP + "snapshot/SnapshotReceiver.java",
                "if (chunk.snapshot().index() <= host.commitIndex()) {",
                "if (chunk.snapshot().index() < 0) {");
        Mutant oversized = Mutant.of(
                "160",
                "the results of a batch share one response of any size",
                LOOP + "leader/ResponseSender.java",
                "ResponseSender::sizeOf",
                "part -> 0");
        Mutant exchanged = Mutant.of(
                "239",
                "shared writes spend the memory of one map entry twice",
                LOOP + "leader/LeaderRequests.java",
                "admission.tracksExchanges(state)",
                "false");
        return MutationCase.selected(List.of(
                new MutationCase(exchanged, EXCHANGE),
                new MutationCase(installed, STALE),
                new MutationCase(accepted, STALE),
                new MutationCase(oversized, SPLIT)));
    }
}
