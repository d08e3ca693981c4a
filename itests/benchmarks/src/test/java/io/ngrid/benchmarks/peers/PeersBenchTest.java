package io.ngrid.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ngrid.benchmarks.cluster.Pace;
import io.ngrid.benchmarks.peers.RatioPlot.Ratio;
import io.ngrid.benchmarks.peers.driver.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs only NGrid, because this module's build does not provide the other products. */
class PeersBenchTest {
    /** The text that identifies each system's column in the manual. */
    private static final Map<Contender, String> HEADINGS = Map.of(
            Contender.ETCD, "etcd",
            Contender.HAZELCAST, "Hazelcast",
            Contender.KAFKA_SYNCED, "with fsync",
            Contender.KAFKA, "without fsync",
            Contender.KAFKA_SHARED, "share group");

    /** The headings, their rule and the durability precede the figures. */
    private static final int FIRST_ROW = 3;

    @Test
    @Tag("proof")
    @EnabledOnOs(OS.LINUX)
    void reportsRowsAndSystemsThatAreNotWarm(@TempDir Path directory) throws Exception {
        new PeersBench(
                        Lineup.EMBEDDED,
                        List.of("NGrid"),
                        List.of("1 thread"),
                        new Pace(1, 50, 0),
                        Sizes.QUICK,
                        "etcd",
                        directory)
                .run("smoke");
        assertThat(directory.resolve("peers.md"))
                .content()
                .contains(
                        "| lock, 16 threads",
                        "| pipeline, batches",
                        "NGrid JMS |",
                        "Queue rows: medians of 1 x 50 ms",
                        "NOT WARM: NGrid JMS",
                        "All checks have passed");
        assertThat(directory.resolve("peers.tsv")).content().hasLineCount(1);
        assertThat(directory.resolve("peers")).doesNotExist();
    }

    @Test
    @Tag("proof")
    @EnabledOnOs(OS.LINUX)
    void comparesTheClientWithItsGoals(@TempDir Path directory) throws Exception {
        Sizes sizes = new Sizes(700, 3, Duration.ZERO);
        new PeersBench(
                        Lineup.CLIENTS,
                        List.of("NGrid"),
                        List.of("1 thread"),
                        new Pace(1, 50, 0),
                        sizes,
                        "etcd",
                        directory)
                .run("smoke");
        assertThat(directory.resolve("clients.md"))
                .content()
                .contains(
                        "| put, 16 threads",
                        "| first result, empty cluster",
                        "| first result, backlog of 700",
                        "| send, 16 threads: per second, against NGrid JMS",
                        "| 3 idle: KiB of direct memory",
                        "connected to a follower",
                        "All checks have passed");
        assertThat(directory.resolve("clients")).doesNotExist();
    }

    @Test
    void selectsOneRowOfTheClient() {
        assertThat(Part.select(Lineup.CLIENTS, List.of("put, 16", "NGrid client"), List.of()))
                .containsExactly(new Part(List.of(Row.PUT_16), List.of(Contender.CLIENT)));
        assertThat(Part.select(Lineup.CLIENTS, List.of("hazelcast"), List.of()))
                .containsExactly(
                        new Part(List.of(Row.FIRST_RESULT), List.of(Contender.CLIENT, Contender.HAZELCAST_CLIENT)));
        assertThatThrownBy(() -> Part.select(Lineup.EMBEDDED, List.of("idle"), List.of()))
                .hasMessageStartingWith("nothing matches 'idle'");
    }

    @Test
    void drawsTheRatiosOfAReport(@TempDir Path directory) throws Exception {
        RatioPlot.save(
                List.of(
                        new Ratio("lock, 16 threads", Contender.ETCD, 2.84, 2.3, 13.71),
                        new Ratio("pipeline, batches", Contender.KAFKA_SHARED, 1.1, 0.9, 1.2)),
                directory.resolve("a.tsv"));

        assertThat(directory.resolve("a.tsv")).content().contains("lock, 16 threads\tetcd\t2.84\t2.30\t13.7");
        assertThat(RatioPlot.draw(directory.resolve("a.tsv")))
                .hasFileName("a.svg")
                .content()
                .contains("<svg");
    }

    @Test
    void theManualPlotsTheRatiosOfItsTable() throws Exception {
        List<List<String>> table = Files.readAllLines(Path.of("../../docs/reference/performance.md")).stream()
                .dropWhile(line -> !line.startsWith("| workload |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
                .toList();
        Map<String, Double> published = new HashMap<>();
        HEADINGS.forEach((system, heading) -> {
            for (int column = 0; column < table.get(0).size(); column++) {
                for (List<String> row : table.subList(FIRST_ROW, table.size())) {
                    String cell = row.get(column).replace("*", "");
                    if (table.get(0).get(column).contains(heading) && !cell.isEmpty()) {
                        published.put(row.get(1) + " on " + system, Double.parseDouble(cell));
                    }
                }
            }
        });

        assertThat(Files.readAllLines(Path.of("../../docs/images/performance.tsv")).stream()
                        .skip(1)
                        .map(Ratio::parse))
                .isNotEmpty()
                .hasSize(published.size())
                .allSatisfy(ratio -> assertThat(published.get(ratio.row() + " on " + ratio.system()))
                        .as(ratio.line())
                        .isCloseTo(ratio.median(), withinPercentage(5)));
    }

    @Test
    void selectsOnlyRowsThatNamedSystemsSupport() {
        assertThat(Part.select(Lineup.EMBEDDED, List.of("kafka"), List.of("send", "batches", "with fsync", "share")))
                .containsExactly(new Part(List.of(Row.PIPELINE), List.of(Contender.NGRID, Contender.KAFKA)));
        Part queues =
                Part.select(Lineup.EMBEDDED, List.of("jms", "share"), List.of()).get(0);
        assertThat(queues.rowsOf(Contender.JMS)).containsExactly(Row.SEND, Row.SEND_16, Row.PIPELINE);
        assertThat(queues.rowsOf(Contender.KAFKA_SHARED)).containsExactly(Row.PIPELINE, Row.BATCH_PIPELINE);
        assertThatThrownBy(() -> Part.select(Lineup.EMBEDDED, List.of("kafka", "lock"), List.of()))
                .hasMessage("no selected system supports a selected row");
    }
}
