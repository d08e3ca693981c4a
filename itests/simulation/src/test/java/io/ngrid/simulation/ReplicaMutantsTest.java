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

/** A test fails without each rule of [R9], and if consumers do not take turns [S5]. */
class ReplicaMutantsTest {
    private static final String BODIES = "node/client/src/main/java/io/ngrid/node/client/session/ReplicaBodies.java";
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String OMISSION = LOOP + "leader/BodyOmission.java";
    private static final String ORDER = ReplicaBodiesTest.class.getName() + "#";
    private static final String READ = ReplicaReadTest.class.getName() + "#";
    private static final String EVENTS =
            READ + "pollCompletesAlthoughItsReplicaFails(" + ReplicaReadTest.Event.class.getName() + ")";
    private static final String TURNS = OrderedBacklogTest.class.getName() + "#nodesTakeTurns(long)";

    private static final List<MutationCase> CASES = List.of(
            new MutationCase(
                    Mutant.of(
                            "230",
                            "a body that differs from the leader's is delivered",
                            BODIES,
                            "Response.Abridged.checksumOf(found) == abridged.checksum()",
                            "true"),
                    ORDER + "differentBodyIsNeverDelivered"),
            new MutationCase(
                    Mutant.of(
                            "231a",
                            "a result with bodies overtakes a local read",
                            BODIES,
                            "!executed.result().elements().isEmpty()",
                            "false"),
                    ORDER + "onlyResultsWithoutElementsOvertakeARead"),
            new MutationCase(
                    Mutant.of("231b", "a result overtakes a resent call", BODIES, "!followsResent(result)", "true"),
                    ORDER + "laterResultOfTheSameQueueWaitsForAResentOne"),
            new MutationCase(
                    Mutant.of(
                            "232a",
                            "a result is delivered without one of its parts",
                            BODIES,
                            "incomplete.add(Call.of(abridged.response()));",
                            ""),
                    ORDER + "lostPartDiscardsTheRestOfItsResult"),
            new MutationCase(
                    Mutant.of(
                            "232b",
                            "a held result gets the parts of another attempt",
                            BODIES,
                            "host.deliver(held.remove(i));",
                            ""),
                    ORDER + "heldResultPrecedesThePartsOfAnotherAttempt"),
            new MutationCase(
                    Mutant.of(
                            "233",
                            "a response waits for the replica without a limit",
                            BODIES,
                            "finished || host.now() - deadline >= 0",
                            "finished"),
                    ORDER + "laggingReplicaFallsBack"),
            new MutationCase(
                    Mutant.of(
                            "234a",
                            "a distrusted replica is read",
                            LOOP + "group/ReplicatedGroup.java",
                            "? null : reader;",
                            "? reader : reader;"),
                    READ + "degradedReplicaIsNotRead"),
            new MutationCase(
                    Mutant.of(
                            "234b",
                            "the bodies of a poll are omitted",
                            LOOP + "leader/ResponseSender.java",
                            "result instanceof Result.Received",
                            "true"),
                    EVENTS),
            new MutationCase(
                    Mutant.of(
                            "236a",
                            "the answer to a resend is abridged again",
                            OMISSION,
                            "response.sequence() <= receiver.resentUpTo",
                            "false"),
                    READ + "callFallsBackOnlyOnce"),
            new MutationCase(
                    Mutant.of(
                            "236b",
                            "a failing replica is tried for every call",
                            OMISSION,
                            "receiver.paused = true;",
                            ""),
                    READ + "replicaThatKeepsFailingIsTriedRarelyAndThenAgain"),
            new MutationCase(
                    Mutant.of(
                            "237a",
                            "bodies are omitted before their entries are sent",
                            OMISSION,
                            "index > available",
                            "false"),
                    READ + "replicaThatIsBehindCausesNoFallback"),
            new MutationCase(
                    Mutant.of(
                            "237b",
                            "the commit of omitted bodies is announced late",
                            OMISSION,
                            "awaited.merge(to, index, Math::max);",
                            ""),
                    READ + "localReadDoesNotWaitForTheNextEntry"),
            new MutationCase(
                    Mutant.of(
                            "240",
                            "every receive of an ordered backlog follows its acknowledgement",
                            "node/state/src/main/java/io/ngrid/node/state/ExpectedElements.java",
                            "id.receipt() % RECEIPTS_PER_TURN == 0",
                            "false"),
                    TURNS),
            new MutationCase(
                    Mutant.of(
                            "241",
                            "a strict queue wakes several nodes at once",
                            LOOP + "leader/WakeScheduler.java",
                            "isExclusive(state) ?",
                            "false ?"),
                    TURNS),
            new MutationCase(
                    Mutant.of(
                            "245",
                            "a new call overtakes the rotation",
                            "node/state/src/main/java/io/ngrid/node/state/ExpectedElements.java",
                            "latest % RECEIPTS_PER_TURN == 0",
                            "false"),
                    OrderedBacklogTest.class.getName()
                            + "#nodeThatAsksAfterItsAcknowledgementLeavesTheTurnToAWaitingOne"));

    static List<MutationCase> selected() {
        return MutationCase.selected(CASES);
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(CASES).allSatisfy(each -> assertThat(each.mutant().sources()).isNotEmpty());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("selected")
    @Tag("proof")
    void detects(MutationCase mutation, @TempDir Path directory) throws IOException {
        assertThat(mutation.isDetected(directory)).as(mutation.mutant().name()).isTrue();
    }
}
