package io.ngrid.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.peers.driver.Row;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs only NGrid, because this module's build does not provide the other products. */
class PeersBenchTest {
    @Test
    @Tag("proof")
    @EnabledOnOs(OS.LINUX)
    void reportsRowsAndSystemsThatAreNotWarm(@TempDir Path directory) throws Exception {
        new PeersBench(List.of("NGrid"), List.of("1 thread"), new Pace(1, 50, 0), "etcd", directory).run("smoke");
        assertThat(directory.resolve("peers.md"))
                .content()
                .contains(
                        "| lock, 16 threads",
                        "NGrid JMS |",
                        "Queue rows: medians of 1 x 50 ms",
                        "NOT WARM: NGrid JMS",
                        "All checks have passed");
        assertThat(directory.resolve("peers.svg")).content().contains("<svg");
        assertThat(directory.resolve("peers")).doesNotExist();
    }

    @Test
    void selectsOnlyRowsThatNamedSystemsSupport() {
        assertThat(Part.select(List.of("kafka"), List.of("send", "with fsync")))
                .containsExactly(new Part(List.of(Row.PIPELINE), List.of(Contender.NGRID, Contender.KAFKA)));
        assertThatThrownBy(() -> Part.select(List.of("kafka", "lock"), List.of()))
                .hasMessage("no selected system supports a selected row");
    }
}
