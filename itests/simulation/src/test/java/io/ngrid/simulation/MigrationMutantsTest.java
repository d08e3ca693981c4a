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

/** A test fails without each rule of [U2]. */
class MigrationMutantsTest {
    private static final String LOOP = "node/server/src/main/java/io/ngrid/node/loop/";
    private static final String TEST = MigrationTest.class.getName() + "#";

    private static final List<MutationCase> CASES = List.of(
            new MutationCase(
                    Mutant.of(
                            "270",
                            "calls are sent below the oldest served level",
                            LOOP + "GroupSupervisor.java",
                            "|| migration.isClosed()",
                            ""),
                    TEST + "noCallIsSentBeforeTheLevelHasRisen"),
            new MutationCase(
                    Mutant.of(
                            "271",
                            "a migration waits for absent voters",
                            LOOP + "membership/UpgradeCoordinator.java",
                            "if (mayPropose(group) && installer(group).isEmpty()) {",
                            "if (mayPropose(group) && blockers(configuration).isEmpty()) {"),
                    TEST + "levelRisesWithoutAnAbsentVoter"),
            new MutationCase(
                    Mutant.of(
                            "272",
                            "a peer of an earlier release is admitted below the oldest served level",
                            "spi/src/main/contracts/io/ngrid/spi/transport/LocalIdentity.java",
                            "peer.knownLevel < knownLevel",
                            "false"),
                    TEST + "nodeIsRefusedUntilAQuorumHasThisRelease"));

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
