package io.ngrid.benchmarks.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.benchmarks.cluster.Pace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Omits Karaf, which this module's build does not provide. */
class EverydayBenchTest {
    private static final Pace SHORT = new Pace(1, 10, 0);
    private static final String NUMBER = " +[0-9][0-9.,]* \\|";

    private static final String WORK = " +[0-9.]+ / [0-9.]+ \\|";

    @TempDir
    Path directory;

    @Test
    @Tag("proof")
    void reportsEveryRowAndColumn() throws Exception {
        new EverydayBench(List.of(), SHORT, false, directory).run("smoke");

        String report = Files.readString(directory.resolve("everyday.txt"));
        for (JmsPattern pattern : JmsPattern.values()) {
            assertThat(report)
                    .as("five rates and three ratios, and the work of three columns")
                    .containsPattern(pattern + " +\\|" + NUMBER.repeat(8) + "\n")
                    .containsPattern(pattern + " +\\|" + WORK.repeat(3) + "\n");
        }
        for (Latency row : Latency.values()) {
            assertThat(report).containsPattern(row + " +\\|" + NUMBER.repeat(3) + WORK + "\n");
        }
        assertThat(report).contains("with KahaDB", "Artemis pair").doesNotContain("Karaf", "0.00 / 0.00");
        assertThat(directory.resolve("everyday.svg")).content().contains("<svg");
        assertThat(directory.resolve("everyday")).doesNotExist();
    }

    @Test
    void listsRowsIfNothingMatches() {
        assertThatThrownBy(() -> new EverydayBench(List.of("fast"), SHORT, false, directory))
                .hasMessageContainingAll("nothing matches 'fast'", "send, 16 threads", "put to map listener");
    }
}
