package io.ngrid.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.peers.RatioPlot.Ratio;
import io.ngrid.benchmarks.peers.driver.Row;
import java.nio.file.Files;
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
        assertThat(directory.resolve("peers.tsv")).content().hasLineCount(1);
        assertThat(directory.resolve("peers")).doesNotExist();
    }

    @Test
    void drawsTheRatiosOfAReport(@TempDir Path directory) throws Exception {
        RatioPlot.save(
                List.of(new Ratio("lock, 16 threads", Contender.ETCD, 2.84, 2.3, 13.71)), directory.resolve("a.tsv"));

        assertThat(directory.resolve("a.tsv")).content().contains("lock, 16 threads\tetcd\t2.84\t2.30\t13.7");
        assertThat(RatioPlot.draw(directory.resolve("a.tsv")))
                .hasFileName("a.svg")
                .content()
                .contains("<svg");
    }

    @Test
    void theManualPlotsTheRatiosOfItsTable() throws Exception {
        List<String> page = Files.readAllLines(Path.of("../../docs/reference/performance.md"));
        List<Contender> columns = List.of(Contender.ETCD, Contender.HAZELCAST, Contender.KAFKA_SYNCED, Contender.KAFKA);

        assertThat(Files.readAllLines(Path.of("../../docs/images/performance.tsv")).stream()
                        .skip(1)
                        .map(Ratio::parse))
                .hasSize(2 * Row.values().length)
                .allSatisfy(ratio -> {
                    String row = page.stream()
                            .filter(line -> line.startsWith("| " + ratio.row() + " |"))
                            .findAny()
                            .orElseThrow();
                    String cell = row.split("\\|", -1)[3 + columns.indexOf(ratio.system())];
                    assertThat(Double.parseDouble(cell.replace("*", "")))
                            .isCloseTo(ratio.median(), withinPercentage(5));
                });
    }

    @Test
    void selectsOnlyRowsThatNamedSystemsSupport() {
        assertThat(Part.select(List.of("kafka"), List.of("send", "with fsync")))
                .containsExactly(new Part(List.of(Row.PIPELINE), List.of(Contender.NGRID, Contender.KAFKA)));
        assertThatThrownBy(() -> Part.select(List.of("kafka", "lock"), List.of()))
                .hasMessage("no selected system supports a selected row");
    }
}
