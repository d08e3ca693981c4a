package io.ngrid.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ClusterBenchTest {
    private static final Pace SHORT = new Pace(2, 50, 50, 3);

    @TempDir
    Path directory;

    @Test
    void measuresProductsSideBySide() throws Exception {
        Selection selection = new Selection(
                List.of(Peer.NGRID, Peer.ARTEMIS),
                List.of(Workload.OFFER_16, Workload.GET_16, Workload.PACED),
                List.of());
        new ClusterBench(selection, SHORT, directory).run("smoke");
        assertThat(directory.resolve("cluster.txt"))
                .content()
                .contains(
                        "| Artemis, replicated pair |",
                        "| offer, 16 threads, 100 B ",
                        "| processors busy |",
                        "| fsync of 4 KiB ");
        assertThat(directory.resolve("cluster.svg")).content().contains("<svg");
        assertThat(directory.resolve("cluster-p99.svg")).content().contains("<svg");
        assertThat(Files.readAllLines(directory.resolve("cluster.csv")))
                .as(
                        "a header and one line per round; only one product supports reads, and two rows are the machine baseline")
                .hasSize(1 + 2 * (2 + 1 + 2) + 3 * 2 * 2);
        assertThat(directory.resolve("clusters")).doesNotExist();
    }

    @Test
    void comparesCostWithSmallestSize() throws Exception {
        new GrowthBench(List.of(Growth.NODES, Growth.QUEUES), SHORT, directory).run("smoke");
        assertThat(directory.resolve("growth.txt")).content().contains("growth: nodes", "growth: queues", "| 3 ");
        assertThat(Files.readAllLines(directory.resolve("growth.csv")))
                .as("a header and one line per round for one node, three nodes and one queue")
                .hasSize(1 + 2 * 2 + 2);
    }

    @Test
    void callsResumeAfterLeaderIsKilled() throws Exception {
        new FailoverBench(2, directory).run("smoke");
        assertThat(directory.resolve("failover.txt")).content().contains("2 times: p50 ");
        assertThat(directory.resolve("failover.csv")).content().startsWith("kill,ms\n1,");
    }

    @Test
    void selectsByName() {
        assertThat(Selection.of(List.of("ngrid", "batches")))
                .isEqualTo(new Selection(
                        List.of(Peer.NGRID, Peer.NGRID_TLS, Peer.NGRID_ALL, Peer.NGRID_OS),
                        List.of(Workload.BATCHES),
                        List.of()));
        assertThat(Selection.of(List.of("growth")))
                .isEqualTo(new Selection(
                        List.of(Peer.NGRID, Peer.ARTEMIS, Peer.BARE), List.of(), List.of(Growth.values())));
        Selection one = Selection.of(List.of("bare"));
        assertThat(one.works()).containsExactly(Workload.values());
        assertThat(one.peers()).containsExactly(Peer.NGRID, Peer.BARE);
        assertThatThrownBy(() -> Selection.of(List.of("fast")))
                .hasMessageContaining("nothing matches 'fast'; available: [NGrid, ");
    }
}
