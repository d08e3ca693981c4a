package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.DisplayNames;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Stability;
import io.ngrid.testkit.RecordBuilder;
import io.ngrid.testkit.Views;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TablesTest {
    private static final NodeId ONE = new NodeId("node-1");
    private static final NodeId TWO = new NodeId("node-2");
    static final NodeStatus STATUS = new NodeStatus(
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
            Views.quorums(2, 2, 1, 2, true),
            new NodeStatus.LogView(1, 10, 10, 9, 10, 3),
            new NodeStatus.AppliedView(
                    8,
                    0,
                    8,
                    "00000000000000af",
                    70,
                    1000,
                    new QueueResources(5, 65_536, "node-2", "its heap is small", List.of())),
            new NodeStatus.DiskView(4096, DiskHealth.SLOW, "", 5, 120, 300, 0),
            new NodeStatus.ActivityView(1, 1, 0, 0, 60_000, 0, Stability.UNDISTURBED),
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
                            Views.deliveries("orders.dlq")
                                    .with("inFlight", 11)
                                    .with("delayed", 12)
                                    .with("dead", 2)
                                    .with("acked", 14)
                                    .with("expired", 15)
                                    .with("dropped", 16)
                                    .with("redelivered", 17)
                                    .with("oldestMillis", 18_500)
                                    .with("oldestHolder", "node-2")
                                    .build(),
                            1_234.4,
                            1.25,
                            false,
                            "orders"),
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
                            0,
                            false,
                            "orders.dlq")),
            List.of(new NodeStatus.MapView("prices", "string", List.of(), "bytes", List.of(), 3, 40, 5, 2, 424)),
            Duration.ZERO,
            "1.0.0",
            List.of(),
            List.of());

    /** The same node with other queues. */
    static NodeStatus status(List<NodeStatus.QueueView> queues) {
        return status(STATUS.peers(), queues);
    }

    private static NodeStatus status(List<NodeStatus.PeerView> peers, List<NodeStatus.QueueView> queues) {
        return status(peers, queues, STATUS.featureLevel());
    }

    static NodeStatus status(List<NodeStatus.PeerView> peers, List<NodeStatus.QueueView> queues, int level) {
        return status(peers, queues, level, STATUS.applied());
    }

    private static NodeStatus status(
            List<NodeStatus.PeerView> peers,
            List<NodeStatus.QueueView> queues,
            int level,
            NodeStatus.AppliedView applied) {
        return status(peers, queues, level, applied, STATUS.maps());
    }

    static NodeStatus statusWithMaps(String... names) {
        List<NodeStatus.MapView> maps = Stream.of(names)
                .map(name -> new NodeStatus.MapView(name, "string", List.of(), "bytes", List.of(), 3, 40, 5, 2, 424))
                .toList();
        return status(STATUS.peers(), List.of(), STATUS.featureLevel(), STATUS.applied(), maps);
    }

    private static NodeStatus status(
            List<NodeStatus.PeerView> peers,
            List<NodeStatus.QueueView> queues,
            int level,
            NodeStatus.AppliedView applied,
            List<NodeStatus.MapView> maps) {
        return RecordBuilder.from(STATUS)
                .with("applied", applied)
                .with("featureLevel", level)
                .with("peers", peers)
                .with("queues", queues)
                .with("maps", maps)
                .build();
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

    private static Stream<String> rows(Table table) {
        return print(table, false).lines().map(line -> line.strip().replaceAll(" *\t *", "|"));
    }

    private static String print(Table table, boolean format) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        table.printForScripts(new PrintStream(bytes, true, StandardCharsets.UTF_8), format, false);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** A color escape, a line break and a right-to-left override. */
    private static final String UNSAFE = "a\u001b[31m\nb\u202ec";

    private static final String ESCAPED = "a\\u001b[31m\\nb\\u202ec";

    @Test
    void escapesUserDataInCells() {
        assertThat(print(ElementTables.byPosition(7, List.of(UNSAFE, "next"), false), false)
                        .lines())
                .hasSize(2)
                .first()
                .asString()
                .contains(ESCAPED)
                .startsWith("7");
        DeadLetter letter = new DeadLetter(1, 2, UNSAFE, "node-1", Duration.ZERO);
        assertThat(print(ElementTables.deadLetters(List.of(letter)), false))
                .contains(ESCAPED)
                .hasLineCount(1);
        FileCheck file = new FileCheck(UNSAFE, "left", 0, 0, FileCheck.Verdict.LEFT_OVER, UNSAFE);
        assertThat(print(NodeTables.files(new StorageReport(List.of(file))), false))
                .containsSubsequence(ESCAPED, ESCAPED)
                .hasLineCount(1);
    }

    @Test
    void truncatesLongElementsInBorderedTable() {
        List<String> elements = List.of("x".repeat(100_000), "y");
        assertThat(print(ElementTables.byPosition(0, elements, true), true)).hasSizeLessThan(50_000);
        assertThat(print(ElementTables.byPosition(0, elements, false), false)).contains(elements);
    }

    @Test
    void escapesPrintedAnswers() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Output out = new Output(new PrintStream(bytes, true, StandardCharsets.UTF_8), System.err, 0);
        out.printOr(UNSAFE, "absent");
        out.printOr(null, "absent");
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsExactly(ESCAPED, "absent");
    }

    @Test
    void formatsStatus() {
        assertThat(print(StatusTable.of(STATUS, List.of()), true))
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
    void newerRowsAndColumnsComeLast() {
        NodeStatus mixed = status(
                List.of(peer("node-2", true, "1.1.0"), peer("node-3", true, "unknown"), peer("node-4", false, "")),
                List.of());
        assertThat(rows(StatusTable.of(mixed, List.of("a.cfg"))))
                .endsWith(
                        "Uptime|60 s",
                        "Refused|a.cfg",
                        "Version|1.0.0",
                        "Peers|node-2=1.1.0 node-3=unknown node-4=-",
                        "Queue memory|5 of 65536 bytes, the limit of node-2",
                        "Map memory|70 of 1000 bytes",
                        "Low memory|its heap is small");
        assertThat(rows(NodeTables.members(mixed, List.of())))
                .map(row -> row.substring(row.lastIndexOf('|') + 1))
                .containsExactly("1.0.0", "1.1.0", "unknown", "-");
        assertThat(rows(StatusTable.of(status(List.of(), List.of()), List.of())))
                .containsSequence("Version|1.0.0", "Queue memory|5 of 65536 bytes, the limit of node-2");
    }

    @Test
    void verdictSortsVersionsByTheirNumbers() {
        NodeStatus mixed = status(
                List.of(
                        peer("a", true, "unknown"),
                        peer("b", true, "1.10.0"),
                        peer("c", true, "1.9.0"),
                        peer("d", true, "1.9.1-SNAPSHOT")),
                List.of());
        assertThat(StatusVerdict.lines(mixed, List.of(), null))
                .contains("The versions are mixed: 1.0.0 on node-1; 1.9.0 on c; 1.9.1-SNAPSHOT on d; 1.10.0 on b;"
                        + " unknown on a.");
    }

    @Test
    void terminalShowsNoDowntimeLimitBeforeTheClusterHasFormed() {
        NodeStatus.AppliedView nothing = new NodeStatus.AppliedView(0, 0, 0, "", 0, 1000, QueueResources.NONE);
        Table forming = StatusTable.of(status(List.of(), List.of(), 0, nothing), List.of());
        assertThat(onTerminal(forming)).containsPattern("Downtime\\W+not known yet");
        assertThat(rows(forming)).contains("Downtime|not counted (downtime.max = 0)");
        assertThat(onTerminal(StatusTable.of(STATUS, List.of()))).contains("not counted (downtime.max = 0)");
    }

    @Test
    void statusRowNamesAreUnique() {
        assertThat(print(StatusTable.of(STATUS, List.of()), false).lines())
                .extracting(line -> line.split("\t")[0].strip())
                .doesNotHaveDuplicates();
    }

    @Test
    void formatsNodes() {
        String text = print(NodeTables.members(STATUS, List.of()), false);
        assertThat(text.lines()).hasSize(2);
        assertThat(text.lines().toList().get(0)).contains("node-1 (here)").contains("FOLLOWER");
        assertThat(text.lines().toList().get(1))
                .contains("node-2")
                .contains("LEADER")
                .contains("42");
    }

    @Test
    void showsTheStateOfOtherNodesAndSinceWhenTheyAreUnreachable() {
        NodeStatus.PeerView lost = new NodeStatus.PeerView(
                new NodeId("node-3"),
                "",
                false,
                true,
                MemberRole.VOTER,
                "",
                DiskHealth.UNKNOWN,
                -1,
                -1,
                -1,
                0,
                0,
                0,
                0,
                -1,
                false,
                "");
        Latency none = Latency.NONE;
        NodeSummary summary = new NodeSummary(
                "node-3",
                false,
                "",
                "UNREACHABLE",
                "",
                false,
                MemberRole.VOTER,
                "",
                -1,
                DiskHealth.UNKNOWN,
                -1,
                none,
                none,
                none,
                none,
                -1,
                -1,
                0,
                0,
                180_000,
                Integrity.NONE,
                BackupStatus.OFF);
        assertThat(onTerminal(NodeTables.members(status(List.of(lost), List.of()), List.of(summary))))
                .containsPattern("node-3 +UNREACHABLE +false \\(3 min\\)");
    }

    @Test
    void showsWhatConsumersHoldButLeavesPipedColumnsUnchanged() {
        Table table = QueueTables.consumers(
                List.of(new ConsumerReport("reports", "node-1", "shop [7]", 1, Latency.NONE, 0, 4, 61, 360_000)),
                List.of());
        assertThat(onTerminal(table)).containsPattern("4 +6 min +61");
        assertThat(print(table, false).split("\t")).hasSize(8);
    }

    /** Scripts depend on the column positions of --no-format. */
    @Test
    void newNodeColumnsComeLast() {
        assertThat(print(NodeTables.members(STATUS, List.of()), false).lines())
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
        assertThat(print(QueueTables.list(STATUS, List.of()), false))
                .contains("orders")
                .contains("7")
                .doesNotContain("Queue");
    }

    private static List<List<String>> cells(Table table) {
        return print(table, false)
                .lines()
                .map(line -> Stream.of(line.split("\t")).map(String::strip).toList())
                .toList();
    }

    /** Scripts depend on the column positions of --no-format. */
    @Test
    void newQueueColumnsComeLast() {
        assertThat(cells(QueueTables.list(STATUS, List.of())).get(0))
                .containsExactly(
                        "orders", "string", "3", "-", "REJECT", "7", "4", "1", "11", "12", "2", "14", "17", "15",
                        "18.5 s", "node-2", "1234", "1.3");
    }

    @Test
    void newMapColumnsComeLast() {
        assertThat(cells(maps(3_600_000)).get(0))
                .containsExactly("prices", "string", "bytes", "3", "40", "5", "2", "PT1H", "424");
        assertThat(cells(maps(0)).get(0)).endsWith("-", "424");
    }

    @Test
    void formatsQueueDetails() {
        assertThat(cells(QueueTables.details(STATUS.queues().get(0))))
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
        assertThat(cells(ElementTables.held(List.of(new HeldElement(5, "node-2", 2, 61_000)))))
                .containsExactly(List.of("5", "node-2", "2", "1 min"));
        assertThat(cells(ElementTables.deadLetters(List.of(new DeadLetter(6, 20, "no stock", "", Duration.ofDays(3))))))
                .containsExactly(List.of("6", "20", "-", "3 d", "no stock"));
    }

    @Test
    void formatsElements() {
        assertThat(print(ElementTables.byPosition(5, List.of("a", "b"), false), false)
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
        assertThat(print(NodeTables.files(report), true)).startsWith("File").contains("Verdict", "Note");
        assertThat(print(NodeTables.files(report), false)).contains("group-0/vote", "2", "8192", "TORN", "why");
    }

    @Test
    void completesNodesOnAFollower() {
        assertThat(new VoterCompleter().names(STATUS)).containsExactly("node-1");
        assertThat(new PeerCompleter().names(STATUS)).containsExactly("node-1", "node-2");
        assertThat(new ConnectedPeerCompleter().names(status(List.of(peer("node-3", false, "")), List.of())))
                .containsExactly("node-1");
    }

    private static Table maps(long ttlMillis) {
        return MapTable.of(
                STATUS, List.of(new MapSummary("prices", "string", "bytes", 3, 40, ttlMillis, 424)), map -> true);
    }

    private static String onTerminal(Table table) {
        return String.join("\n", new TerminalLayout(table, 80).lines());
    }

    @Test
    void terminalShowsReadableValues() {
        assertThat(onTerminal(maps(200))).contains("40 B", "200ms");
        assertThat(cells(maps(200)).get(0)).contains("40", "PT0.2S");
        assertThat(onTerminal(QueueTables.details(STATUS.queues().get(0))))
                .containsPattern("Time to live +1h")
                .containsPattern("Capacity +-");
        assertThat(onTerminal(StatusTable.of(STATUS, List.of()))).contains("4.0 KiB", "1 min");
    }

    @Test
    void formatsNodeStatistics() {
        NodeSummary slow = new NodeSummary(
                "node-1",
                true,
                "h:1",
                "LEADER",
                "",
                true,
                MemberRole.VOTER,
                "1.2.0",
                0,
                DiskHealth.SLOW,
                0,
                new Latency(9, 1_000, 2_000, 2_500, 3_000),
                Latency.NONE,
                new Latency(9, 1, 1, 1_500_000, 2_000_000),
                new Latency(1, 1, 1, 250_000, 250_000),
                3L << 29,
                1L << 32,
                Instant.parse("2030-01-31T12:00:00Z").toEpochMilli(),
                0,
                -1,
                Integrity.NONE,
                BackupStatus.OFF);
        assertThat(onTerminal(NodeTables.statistics(List.of(slow))))
                .containsPattern("node-1 +LEADER +2.5 ms +- +1.5 s +250 ms +1.5 GiB +2030-01-31");
    }

    @Test
    void everyTableFitsEightyColumns() {
        String name = "eu.orders.".repeat(10);
        String text = "a long sentence ".repeat(30);
        Content content = new Content(Content.Format.TEXT, text, 9_000, true, text);
        ElementView element = new ElementBuilder(Long.MAX_VALUE, ElementState.IN_FLIGHT, content)
                .attempts(20)
                .ageMillis(1_000)
                .remainingMillis(1_000)
                .node(name)
                .reason(text)
                .build();
        List<Table> tables = List.of(
                StatusTable.of(STATUS, List.of(text)),
                NodeTables.members(STATUS, List.of()),
                NodeTables.files(
                        new StorageReport(List.of(new FileCheck(name, text, 1, 2, FileCheck.Verdict.TORN, text)))),
                QueueTables.list(STATUS, List.of()),
                QueueTables.consumers(List.of(Views.consumer(name, name, name, 1, Latency.NONE)), List.of()),
                ElementTables.list(List.of(element)),
                ElementTables.details(element),
                ElementTables.deadLetters(List.of(new DeadLetter(1, 2, text, name, Duration.ofDays(3)))),
                ClusterTables.findings(List.of(
                        new Finding(Finding.Severity.CRITICAL, "code", Finding.Subject.QUEUE, name, text, text))),
                ClusterTables.events(
                        List.of(new ClusterEvent(0, name, name, Actor.Channel.JMX, "queue-purge", name, false, text)),
                        Map.of()),
                maps(1));
        assertThat(tables)
                .allSatisfy(table -> assertThat(onTerminal(table).lines())
                        .hasSizeGreaterThan(2)
                        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80)));
    }

    @Test
    void eventsHaveTheNamesOfApplicationsOnlyOnATerminal() {
        List<ClusterEvent> events = List.of(
                new ClusterEvent(0, "n", "u", Actor.Channel.JMX, "queue-purge", "a_x2F_b", true, "purged"),
                new ClusterEvent(0, "n", "u", Actor.Channel.JMX, "map-clear", "c_x2F_d", true, "cleared"));

        Table table = ClusterTables.events(events, DisplayNames.in(events, STATUS));

        assertThat(onTerminal(table)).contains("a/b", "c_x2F_d");
        assertThat(table.rows().get(0)).map(Cell::script).contains("a_x2F_b");
    }

    @Test
    void manySimilarFindingsShareARow() {
        List<Finding> findings = IntStream.range(0, 19)
                .mapToObj(i -> new Finding(
                        Finding.Severity.WARNING,
                        i < 4 ? "disk-low" : i < 7 ? "paused" : "dead-letters",
                        i < 4 ? Finding.Subject.NODE : Finding.Subject.QUEUE,
                        "n" + i,
                        "About n" + i + ".",
                        ""))
                .toList();

        List<Finding> rows = ClusterTables.grouped(findings);

        assertThat(rows).hasSize(8).startsWith(findings.subList(0, 7).toArray(Finding[]::new));
        assertThat(rows.get(7).summary())
                .isEqualTo(
                        "About n7. 11 similar findings concern n8, n9, n10, n11, n12, n13, n14, n15, n16, n17 and others.");
    }
}
