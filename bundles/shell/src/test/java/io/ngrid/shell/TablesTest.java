package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.support.table.ShellTable;
import org.junit.jupiter.api.Test;

class TablesTest {
    private static final NodeId ONE = new NodeId("node-1");
    private static final NodeId TWO = new NodeId("node-2");
    private static final NodeStatus STATUS = new NodeStatus(
            ONE,
            "127.0.0.1:7401",
            "ngrid",
            "c",
            "s",
            NodeState.FOLLOWER,
            "because",
            TWO,
            4,
            List.of(ONE, TWO),
            MemberRole.VOTER,
            new NodeStatus.QuorumView(2, 2, 1, 2, true),
            new NodeStatus.LogView(1, 10, 10, 9, 10, 3),
            new NodeStatus.AppliedView(8, 0, 8, "00000000000000af", 70, 1000),
            new NodeStatus.DiskView(4096, DiskHealth.SLOW, "", 5, 120, 300),
            new NodeStatus.ActivityView(1, 1, 0, 0, 60_000, 0),
            1,
            List.of(new NodeStatus.PeerView(
                    TWO,
                    "127.0.0.1:7402",
                    true,
                    true,
                    MemberRole.LEARNER,
                    "0a1b2c3d-0000-0000-0000-000000000000",
                    DiskHealth.UNKNOWN,
                    -1,
                    -1,
                    -1,
                    0,
                    5,
                    6,
                    1,
                    42,
                    true,
                    "1.1.0")),
            List.of(
                    new NodeStatus.QueueView(
                            "orders",
                            "string",
                            List.of(),
                            3,
                            Long.MAX_VALUE,
                            FullPolicy.REJECT,
                            7,
                            4,
                            1,
                            DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)),
                            new NodeStatus.DeliveryView("orders.dlq", 11, 12, 2, 14, 15, 16, 17, 18_500, "node-2"),
                            1_234.4,
                            1.25),
                    new NodeStatus.QueueView(
                            "orders.dlq",
                            "bytes",
                            List.of(),
                            2,
                            Long.MAX_VALUE,
                            FullPolicy.REJECT,
                            2,
                            0,
                            0,
                            DeliverySettings.UNSET,
                            NodeStatus.DeliveryView.NONE,
                            0,
                            0)),
            List.of(new NodeStatus.MapView("prices", "string", List.of(), "bytes", List.of(), 3, 40, 5, 2)),
            Duration.ZERO,
            "1.0.0");

    /** The same node with other queues. */
    static NodeStatus status(List<NodeStatus.QueueView> queues) {
        return status(STATUS.peers(), queues);
    }

    private static NodeStatus status(List<NodeStatus.PeerView> peers, List<NodeStatus.QueueView> queues) {
        return new NodeStatus(
                STATUS.node(),
                STATUS.address(),
                STATUS.cluster(),
                STATUS.clusterId(),
                STATUS.storageId(),
                STATUS.state(),
                STATUS.reason(),
                STATUS.leader(),
                STATUS.epoch(),
                STATUS.voters(),
                STATUS.role(),
                STATUS.quorums(),
                STATUS.log(),
                STATUS.applied(),
                STATUS.disk(),
                STATUS.activity(),
                STATUS.featureLevel(),
                peers,
                queues,
                STATUS.maps(),
                STATUS.downtimeMax(),
                STATUS.version());
    }

    private static NodeStatus.PeerView peer(String id, boolean connected, String version) {
        return new NodeStatus.PeerView(
                new NodeId(id),
                "h:1",
                connected,
                true,
                MemberRole.VOTER,
                "",
                DiskHealth.FINE,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                false,
                version);
    }

    private static Stream<String> rows(ShellTable table) {
        return print(table, false).lines().map(line -> line.strip().replaceAll(" *\t *", "|"));
    }

    private static String print(ShellTable table, boolean format) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        table.print(new PrintStream(bytes, true, StandardCharsets.UTF_8), format);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** A color escape, a line break and a right-to-left override. */
    private static final String UNSAFE = "a\u001b[31m\nb\u202ec";

    private static final String ESCAPED = "a\\u001b[31m\\nb\\u202ec";

    @Test
    void escapesUserDataInCells() {
        assertThat(print(Tables.elements(7, List.of(UNSAFE, "next"), false), false)
                        .lines())
                .hasSize(2)
                .first()
                .asString()
                .contains(ESCAPED)
                .startsWith("7");
        DeadLetter letter = new DeadLetter(1, 2, UNSAFE, "node-1", Duration.ZERO);
        assertThat(print(Tables.deadLetterTable(List.of(letter)), false))
                .contains(ESCAPED)
                .hasLineCount(1);
        FileCheck file = new FileCheck(UNSAFE, "left", 0, 0, FileCheck.Verdict.LEFT_OVER, UNSAFE);
        assertThat(print(Tables.files(new StorageReport(List.of(file))), false))
                .containsSubsequence(ESCAPED, ESCAPED)
                .hasLineCount(1);
    }

    @Test
    void truncatesLongElementsInBorderedTable() {
        List<String> elements = List.of("x".repeat(100_000), "y");
        assertThat(print(Tables.elements(0, elements, true), true)).hasSizeLessThan(50_000);
        assertThat(print(Tables.elements(0, elements, false), false)).contains(elements);
    }

    @Test
    void escapesPrintedAnswers() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        NodeCommand.printAnswer(UNSAFE, "absent", out);
        NodeCommand.printAnswer(null, "absent", out);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsExactly(ESCAPED, "absent");
    }

    @Test
    void formatsStatus() {
        assertThat(print(Tables.status(STATUS, List.of()), true))
                .contains("node-1 at 127.0.0.1:7401")
                .contains("because")
                .contains("replication=2 election=2 commit=1")
                .contains("2 of 2 voters, 0 more may fail")
                .contains("commit=9 applied=8")
                .contains("state=00000000000000af agreed=8")
                .containsPattern("Level +\\| 1")
                .containsPattern("Downtime +\\| not counted")
                .containsPattern("Dead letters +\\| 2 in orders.dlq");
    }

    @Test
    void versionsComeAfterAllOlderRowsAndColumns() {
        NodeStatus mixed = status(
                List.of(peer("node-2", true, "1.1.0"), peer("node-3", true, "unknown"), peer("node-4", false, "")),
                List.of());
        assertThat(rows(Tables.status(mixed, List.of("a.cfg"))))
                .endsWith(
                        "Uptime|60 s", "Refused|a.cfg", "Version|1.0.0", "Peers|node-2=1.1.0 node-3=unknown node-4=-");
        assertThat(rows(Tables.nodes(mixed)))
                .map(row -> row.substring(row.lastIndexOf('|') + 1))
                .containsExactly("1.0.0", "1.1.0", "unknown", "-");
        assertThat(rows(Tables.status(status(List.of(), List.of()), List.of()))).endsWith("Version|1.0.0");
    }

    @Test
    void statusRowNamesAreUnique() {
        assertThat(print(Tables.status(STATUS, List.of()), false).lines())
                .extracting(line -> line.split("\t")[0].strip())
                .doesNotHaveDuplicates();
    }

    @Test
    void formatsNodes() {
        String text = print(Tables.nodes(STATUS), false);
        assertThat(text.lines()).hasSize(2);
        assertThat(text.lines().toList().get(0)).contains("node-1 (here)").contains("FOLLOWER");
        assertThat(text.lines().toList().get(1))
                .contains("node-2")
                .contains("LEADER")
                .contains("42");
    }

    /** Scripts depend on the column positions of --no-format. */
    @Test
    void newNodeColumnsComeLast() {
        assertThat(print(Tables.nodes(STATUS), false).lines())
                .extracting(
                        line -> Stream.of(line.split("\t")).map(String::strip).toList())
                .containsExactly(
                        List.of(
                                "node-1 (here)",
                                "127.0.0.1:7401",
                                "FOLLOWER",
                                "true",
                                "true",
                                "10",
                                "3",
                                "0",
                                "voter",
                                "-",
                                "s",
                                "slow",
                                "-",
                                "1.0.0"),
                        List.of(
                                "node-2",
                                "127.0.0.1:7402",
                                "LEADER",
                                "true",
                                "true",
                                "-",
                                "-",
                                "42",
                                "learner",
                                "-",
                                "0a1b2c3d",
                                "-",
                                "true",
                                "1.1.0"));
    }

    @Test
    void formatsQueues() {
        assertThat(print(Tables.queues(STATUS), false))
                .contains("orders")
                .contains("7")
                .doesNotContain("Queue");
    }

    private static List<List<String>> cells(ShellTable table) {
        return print(table, false)
                .lines()
                .map(line -> Stream.of(line.split("\t")).map(String::strip).toList())
                .toList();
    }

    /** Scripts depend on the column positions of --no-format. */
    @Test
    void newQueueColumnsComeLast() {
        assertThat(cells(Tables.queues(STATUS)).get(0))
                .containsExactly(
                        "orders", "string", "3", "-", "REJECT", "7", "4", "1", "11", "12", "2", "14", "17", "15",
                        "18.5 s", "node-2", "1234", "1.3");
    }

    @Test
    void newMapColumnsComeLast() {
        MapSettings prices = MapSettings.of("prices", "string", "bytes");
        assertThat(cells(Tables.maps(STATUS, List.of(prices.withTtl(Duration.ofHours(1)))))
                        .get(0))
                .containsExactly("prices", "string", "bytes", "3", "40", "5", "2", "PT1H");
        assertThat(cells(Tables.maps(STATUS, List.of(prices))).get(0)).endsWith("-");
    }

    @Test
    void formatsQueueDetails() {
        assertThat(cells(Tables.queue(STATUS.queues().get(0))))
                .contains(
                        List.of("Time to live", "PT1H"),
                        List.of("Most deliveries", "20"),
                        List.of("Order", "normal"),
                        List.of("Dead letters in", "orders.dlq"),
                        List.of("Ready", "3"),
                        List.of("In flight", "11"),
                        List.of("Dropped", "16"),
                        List.of("Oldest at", "node-2"),
                        List.of("In", "1234 elements/s"));
        assertThat(cells(Tables.held(List.of(new HeldElement(5, "node-2", 2, 61_000)))))
                .containsExactly(List.of("5", "node-2", "2", "1 min"));
        assertThat(cells(Tables.deadLetterTable(List.of(new DeadLetter(6, 20, "no stock", "", Duration.ofDays(3))))))
                .containsExactly(List.of("6", "20", "-", "3 d", "no stock"));
    }

    @Test
    void formatsElements() {
        assertThat(print(Tables.elements(5, List.of("a", "b"), false), false)
                        .lines()
                        .toList()
                        .get(1))
                .contains("6")
                .contains("b");
    }

    @Test
    void formatsFiles() {
        StorageReport report = new StorageReport(
                List.of(new FileCheck("group-0/vote", "epoch and vote", 2, 8192, FileCheck.Verdict.TORN, "why")));
        assertThat(print(Tables.files(report), true)).startsWith("File").contains("Verdict", "Note");
        assertThat(print(Tables.files(report), false)).contains("group-0/vote", "2", "8192", "TORN", "why");
    }

    @Test
    void completesOtherVoters() {
        assertThat(new VoterCompleter().names(STATUS)).containsExactly("node-2");
    }

    @Test
    void formatsChecksAsLines() {
        String refused = "/etc/io.ngrid.node.cfg: port = 74o1 is not allowed";
        assertThat(CheckCommand.checks(STATUS, List.of(refused)))
                .extracting(HealthCheck::toString)
                .containsExactly(
                        "OK   state FOLLOWER: because",
                        "OK   leader node-2",
                        "OK   quorum 2 of 2 voters heard, 0 more may fail",
                        "OK   writes accepted",
                        "OK   disk 4096 bytes",
                        "FAIL deadletters 2",
                        "FAIL files " + refused);
        assertThat(CheckCommand.checks(STATUS, List.of())).last().hasToString("OK   files accepted");
    }
}
