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

/** A test fails without each rule of [Q56]. */
class LimitMutantsTest {
    private static final String STATE = "node/state/src/main/java/io/ngrid/node/state/";
    private static final String LIMITS = STATE + "queue/DeliveryLimits.java";
    private static final String LEADER = "node/server/src/main/java/io/ngrid/node/loop/leader/";
    private static final String TEST = DeliveryLimitsTest.class.getName() + "#";
    private static final String SEEDS = TEST + "seedsPassAndReachBothLimits";
    private static final String WAITING =
            TEST + "waitingWritesNothingAndDelaysNoOtherQueue(java.lang.String, java.lang.String)";

    private static final List<MutationCase> CASES = List.of(
            new MutationCase(
                    Mutant.of(
                            "260",
                            "one element more than the limit is in flight",
                            LIMITS,
                            "max - queue.held().inFlight()",
                            "max + 1 - queue.held().inFlight()"),
                    SEEDS),
            new MutationCase(
                    Mutant.of(
                            "261",
                            "a receive uses no grant",
                            STATE + "Receives.java",
                            "DeliveryLimits.granted(after, sequences.size(), now, execution.level())",
                            "after"),
                    SEEDS),
            new MutationCase(
                    Mutant.of(
                            "262",
                            "idle time saves allowance",
                            STATE + "queue/Grants.java",
                            "Math.max(due, demand - rate.toleranceNanos())",
                            "due"),
                    TEST + "idleTimeAndPausesSaveNoAllowance"),
            new MutationCase(
                    Mutant.of(
                            "263",
                            "a checkpoint omits the last grant",
                            STATE + "queue/QueueCodec.java",
                            "block.varint(deliveries.grants().place())",
                            "block.varint(0)"),
                    TEST + "restartOfAllNodesKeepsTheSchedule"),
            new MutationCase(
                    Mutant.of(
                            "264",
                            "a receive that a limit holds back is proposed",
                            LEADER + "WriteSequencer.java",
                            "DeliveryLimits.applyTo(queue)",
                            "false"),
                    WAITING));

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
