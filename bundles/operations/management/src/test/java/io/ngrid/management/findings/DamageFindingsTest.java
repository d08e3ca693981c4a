package io.ngrid.management.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DamageFindingsTest {
    private static final NodeId LEADER = new NodeId("node-3");

    private static NodeReport report(String node, Integrity integrity, KeptFiles... kept) {
        Latency none = Latency.NONE;
        return new NodeReport(
                node,
                0,
                NodeState.LEADER,
                "",
                none,
                none,
                none,
                Map.of(),
                0,
                0,
                0,
                0,
                List.of(),
                List.of(),
                List.of(),
                "",
                NodeReport.NO_UPGRADE,
                Impairments.NONE,
                integrity,
                List.of(kept),
                BackupStatus.OFF);
    }

    private static Integrity lost(long count) {
        List<Integrity.Element> listed = LongStream.rangeClosed(1, Math.min(count, Integrity.MAX_LISTED))
                .mapToObj(sequence -> new Integrity.Element("orders", sequence))
                .toList();
        return new Integrity(0, 0, 0, 0, "", count, count, listed, List.of("node-1"), "");
    }

    private static Finding only(NodeReport... reports) {
        List<Finding> found = DamageFindings.of(LEADER, List.of(reports), List.of());
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    @Test
    void lostElementHasOneFindingWithItsCommand() {
        Finding finding = only(report("node-2", lost(1)), report("node-3", lost(1)));
        assertThat(finding.severity()).isEqualTo(Finding.Severity.CRITICAL);
        assertThat(finding.summary()).contains("Queue orders", "(sequence 1)", "node-1 could not be asked");
        assertThat(finding.advice())
                .startsWith("Start or reconnect node-1")
                .contains("backup", "damage.md")
                .endsWith("ngrid:element-delete orders 1");
    }

    @Test
    void manyLostElementsAreDeletedTogether() {
        NodeReport leader = report("node-3", lost(5_000));
        assertThat(only(leader).summary()).contains("at least 100", "5000 in all queues", "9, 10, ...");
        assertThat(only(leader).advice()).endsWith("ngrid:element-delete-damaged orders");
    }

    @Test
    void formerLeaderReportsOnlyItsOwnDamage() {
        assertThat(only(report("node-2", lost(1)), report("node-3", Integrity.NONE))
                        .code())
                .isEqualTo("storage-damaged");
    }

    @Test
    void lostElementPointsToKeptFiles() {
        NodeReport leader = report("node-3", lost(1), new KeptFiles("kept-1", KeptFiles.Awaited.VERIFICATION));
        List<Finding> found = DamageFindings.of(LEADER, List.of(leader), List.of());
        assertThat(found).map(Finding::code).containsExactly("element-damaged", "files-kept");
        assertThat(found.get(0).advice()).contains("kept files of node-3");
    }

    @Test
    void unrepairableDamageAsksForABackup() {
        Finding finding = only(report("node-2", new Integrity(0, 0, 0, 0, "", 0, 0, List.of(), List.of(), "bad log")));
        assertThat(finding.severity()).isEqualTo(Finding.Severity.CRITICAL);
        assertThat(finding.summary()).contains("node-2", "bad log");
        assertThat(finding.advice()).startsWith("Take a backup now");
    }
}
