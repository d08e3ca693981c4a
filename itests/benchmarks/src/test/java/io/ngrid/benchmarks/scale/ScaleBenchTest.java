package io.ngrid.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class ScaleBenchTest {
    @Test
    void measuresEveryGoal(@TempDir Path directory) throws IOException {
        new ScaleBench(List.of(Goal.values()), List.of(100), Duration.ofMillis(400), directory).run("smoke");

        for (Goal goal : Goal.values()) {
            assertThat(directory.resolve("scale.txt")).content().contains("| " + goal + " ");
        }
        assertThat(directory.resolve("scale")).doesNotExist();
    }
}
