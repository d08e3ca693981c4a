package io.ngrid.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdStartBenchTest {
    @Test
    @Tag("proof")
    void reportsOneNodeAndThree(@TempDir Path directory) throws Exception {
        new ColdStartBench(Duration.ofMillis(200), directory).run("smoke");

        assertThat(directory.resolve("cold-start.txt"))
                .content()
                .containsPattern("\\| 1 +\\|( +[0-9.,]+ \\|){3}\n\\| 3 +\\|( +[0-9.,]+ \\|){3}\n");
        assertThat(directory.resolve("cold-start")).doesNotExist();
    }
}
