package io.ngrid.benchmarks.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxBenchTest {
    @Test
    @Tag("database")
    void reportsRatesAndDelays(@TempDir Path directory) throws Exception {
        new OutboxBench(OutboxBench.QUICK, directory).run("smoke");

        assertThat(directory.resolve("outbox.txt"))
                .content()
                .containsPattern("\\| outbox, until queued +\\| +1 \\|( +[0-9][^|]+\\|){3}( +\\|){2}\n")
                .containsPattern("\\| outbox, until handled +\\| +16 \\|( +[0-9][^|]+\\|){5}\n");
        assertThat(directory.resolve("outbox")).doesNotExist();
    }
}
