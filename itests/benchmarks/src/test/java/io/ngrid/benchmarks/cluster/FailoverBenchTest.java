package io.ngrid.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailoverBenchTest {
    @Test
    @Tag("proof")
    void callsResumeAfterLeaderIsKilled(@TempDir Path directory) throws Exception {
        new FailoverBench(2, directory).run("smoke");
        assertThat(directory.resolve("failover.txt")).content().contains("2 times: p50 ");
        assertThat(directory.resolve("failover.csv")).content().startsWith("kill,ms\n1,");
    }
}
