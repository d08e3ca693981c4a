package io.ngrid.election.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * [E4] Checks that a test detects a stale fetch response being accepted. Only one in thousands of random runs would.
 */
class FetchMutantsTest {
    private static final String TEST = LogFetcherTest.class.getName() + "#dropsResponseWhenLeaderIsKnown";

    @TempDir
    Path directory;

    @Test
    void detectsAcceptanceOfStaleResponse() throws IOException {
        Mutant late = Mutant.of(
                "10",
                "stale fetch response accepted",
                "election/src/main/java/io/ngrid/election/core/LogFetcher.java",
                """
                        boolean expected = sender.node().equals(from) && response.number() == number && !appending && isStillValid();
                        if (!expected || response.last().compareTo(state.last()) <= 0) {
                """,
                """
                        if (state.role() == Role.LEADER) {
                """);
        assertThat(new MutationCase(late, TEST).isDetected(directory)).isTrue();
    }
}
