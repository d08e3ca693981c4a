package io.ngrid.election.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** [E4] An answer to a fetch that is accepted late is found; random runs meet it once in thousands. */
class FetchMutantsTest {
    private static final String TEST = FetchingTest.class.getName() + "#anAnswerIsDroppedIfALeaderIsKnown";

    @TempDir
    Path directory;

    @Test
    void itIsFound() throws IOException {
        Mutant late = Mutant.of(
                "10",
                "an answer to a fetch accepted late",
                "election/src/main/java/io/ngrid/election/core/Fetching.java",
                """
                        boolean expected = sender.node().equals(from) && answer.number() == number && !taking && isUndisturbed();
                        if (!expected || answer.last().compareTo(state.last()) <= 0) {
                """,
                """
                        if (state.role() == Role.LEADER) {
                """);
        assertThat(new MutationCase(late, TEST).isDetected(directory)).isTrue();
    }
}
