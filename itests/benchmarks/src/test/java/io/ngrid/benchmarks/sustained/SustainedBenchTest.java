package io.ngrid.benchmarks.sustained;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.benchmarks.cluster.Pace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Omits RabbitMQ, Karaf and the last release, which this module's build does not provide. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class SustainedBenchTest {
    /** The backlog exceeds what a node with the small heap keeps in memory. */
    private static final Pace SHORT = new Pace(1, 150, 0, 60_000);

    @TempDir
    Path directory;

    @Test
    void measuresNodesInSeparateProcesses() throws Exception {
        List<String> only = List.of(
                "bare",
                "64 KiB",
                "latency",
                "default settings",
                "delay",
                "batches",
                "Artemis",
                "JMS",
                "auto",
                "after a start");
        new SustainedBench(only, List.of("throughput"), SHORT, 150, directory).run("smoke");
        assertThat(directory.resolve("sustained.txt"))
                .content()
                .containsPattern("offers: 64 KiB, 16 threads +\\| +NGrid \\| +bare log \\(growing\\) \\| +[0-9]")
                .containsPattern("Artemis \\| +[0-9.,]+ \\| >= 1.00")
                .containsPattern("no prefetch \\| +[0-9.,]+ \\| >= 0.95")
                .containsPattern("from disk \\| +from memory \\| +[0-9.,]+ \\| >= 0.80")
                .doesNotContain("RabbitMQ");
        assertThat(directory.resolve("sustained.svg")).content().contains("<svg");
        assertThat(Files.readAllLines(directory.resolve("sustained.csv")))
                .as("a header and one line per contender of each row")
                .hasSize(1 + 3 + 1 + 2 + 1 + 3 + 2 + 4 + 2);
        assertThat(directory.resolve("sustained")).doesNotExist();
    }

    @Test
    void listsNamesIfNothingMatches() {
        assertThatThrownBy(() -> new SustainedBench(List.of("fast"), List.of(), SHORT, 150, directory))
                .hasMessageContainingAll("nothing matches 'fast'", "RabbitMQ", "backlog: batches of 100");
    }
}
