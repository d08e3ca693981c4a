package io.ngrid.node.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.ngrid.api.NodeState;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.KeptFiles;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.OverdueSingleton;
import io.ngrid.spi.view.SetupProblem;
import io.ngrid.testkit.Views;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogTest {

    @Test
    void fileKeepsEntriesAndIgnoresCorruption(@TempDir Path directory) throws IOException {
        EventFile file = new EventFile(directory);
        assertThat(file.read()).isEmpty();
        List<EventLog.Entry> entries = List.of(entry(-5, 1, Actor.Channel.JMX));
        assertThat(file.write(entries)).isTrue();
        assertThat(file.read()).isEqualTo(entries);
        byte[] intact = Files.readAllBytes(directory.resolve(EventFile.NAME));
        for (int i = 0; i < intact.length; i++) {
            byte[] flipped = intact.clone();
            flipped[i] ^= 1;
            Files.write(directory.resolve(EventFile.NAME), flipped);
            assertThat(file.read()).isEmpty();
            Files.write(directory.resolve(EventFile.NAME), Arrays.copyOf(intact, i));
            assertThat(file.read()).isEmpty();
        }
        assertThat(new EventFile(directory.resolve("missing")).write(entries)).isFalse();
    }

    @Test
    void noticesRoundTripAndRejectTruncation() {
        Latency latency = new Latency(1, 2, 3, 4, 5);
        NodeReport report = Views.report("n", NodeState.LEADER)
                .with("reason", "r")
                .with("writes", latency)
                .with("fsyncs", latency)
                .with("acks", Map.of("m", latency))
                .with("lagEntries", 6)
                .with("diskTotalBytes", 8)
                .with("certificateExpiryMillis", 9)
                .with("consumers", List.of(Views.consumer("q", "n", "b", 10, latency)))
                .build();
        for (Notice notice : List.of(
                new Notice.Report(report, -1),
                new Notice.Events(List.of(entry(1, 2, Actor.Channel.HTTP))),
                new Notice.Call(-3, Notice.Command.QUORUM, "2"),
                new Notice.Reply(4, false, "no"))) {
            byte[] body = NoticeCodec.encode(notice);
            assertThat(NoticeCodec.decode(body)).isEqualTo(notice);
            IntStream.range(0, body.length)
                    .forEach(length -> assertThatThrownBy(() -> NoticeCodec.decode(Arrays.copyOf(body, length)))
                            .isInstanceOf(IllegalArgumentException.class));
        }
    }

    /** @param released how the bytes of the last release begin */
    private static void assertCompatible(Notice notice, String released) {
        assertThat(NoticeCodec.encode(notice)).startsWith(HexFormat.of().parseHex(released));
        assertThat(NoticeCodec.decode(NoticeCodec.encode(notice))).isEqualTo(notice);
    }

    @Test
    void overdueSingletonsAreAppendedToAReport() {
        Notice with = report(List.of(new OverdueSingleton("job", 12_000)));

        assertCompatible(
                with, "010000000000000001016e064c45414445520000000000000000000000000000000000000000000001036a6f62e05d");
    }

    @Test
    void countsOfRemoteConsumersAreAppendedToAReport() {
        List<ConsumerReport> consumers = List.of(
                Views.consumer("q", "n", "shop [7]", 1, Latency.NONE),
                Views.remoteConsumers("q", "n", "clients", -1, Latency.NONE, 300));

        assertCompatible(
                report(consumers, List.of()),
                "010000000000000001016e064c45414445520000000000000000000000000000000000000000000201710873686f7020"
                        + "5b375d010000000000017107636c69656e7473ffffffffffffffffff0100000000000000ac02");
        assertCompatible(
                report(consumers, List.of(new OverdueSingleton("job", 1))),
                "010000000000000001016e064c45414445520000000000000000000000000000000000000000000201710873686f7020"
                        + "5b375d010000000000017107636c69656e7473ffffffffffffffffff01000000000001036a6f620100ac02");
    }

    @Test
    void damageAndBackupsAreAppendedToAReport() {
        Latency none = Latency.NONE;
        Integrity integrity =
                new Integrity(1, 2, 3, 4, "a", 5, 6, List.of(new Integrity.Element("q", 7)), List.of("b"), "c");
        Notice with = new Notice.Report(
                new NodeReport(
                        "n",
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
                        List.of(new KeptFiles("d", KeptFiles.Awaited.OPERATOR)),
                        new BackupStatus("/backup", "", -1, "full", true)),
                1);

        assertCompatible(
                with,
                "010000000000000001016e064c454144455200000000000000000000000000000000000000000000000000ffffffffff"
                        + "ffffffff01000000000102030401610506010171070101620163010164084f50455241544f52072f6261636b757000ff"
                        + "ffffffffffffffff010466756c6c01");
    }

    @Test
    void impairmentsAreAppendedToAReport() {
        Latency none = Latency.NONE;
        Impairments impairments = new Impairments(List.of("a", "b"), List.of("c"), List.of("d"), 5_000);
        Notice with = new Notice.Report(
                Views.report("n", NodeState.LEADER)
                        .with("diskFreeBytes", 0)
                        .with("diskTotalBytes", 0)
                        .with("impairments", impairments)
                        .build(),
                1);

        assertCompatible(
                with,
                "010000000000000001016e064c454144455200000000000000000000000000000000000000000000000000ffffffffff"
                        + "ffffffff0102016101620101630101648827");
    }

    @Test
    void conditionsFollowTheFieldsOfEarlierReleases() {
        Notice.Report plain = (Notice.Report) report(List.of());
        Notice with = new Notice.Report(
                plain.report(), List.of(new NodeCondition("later", true, "queue", "q", "A.", "B.", true)), 1);

        assertCompatible(
                with,
                "010000000000000001016e064c454144455200000000000000000000000000000000000000000000000000ffffffffff"
                        + "ffffffff010000000000000000000000000000000000ffffffffffffffffff01000001056c6174657201057175657565"
                        + "017102412e02422e01");
    }

    @Test
    void everyKindOfProblemHasACondition() {
        assertThat(Stream.of(FindingType.values())
                        .map(type -> NodeCondition.of(type, "queue", "name", "A."))
                        .flatMap(condition -> Stream.of(condition, condition.ifUnanimous()))
                        .flatMap(condition -> ReleasedProblems.toProblem(condition).stream())
                        .map(SetupProblem::kind))
                .containsExactlyInAnyOrder(SetupProblem.Kind.values());
        assertThat(ReleasedProblems.toProblem(NodeCondition.of(FindingType.FILE_REFUSED, "A.")))
                .isEmpty();
    }

    private static Notice report(List<OverdueSingleton> overdue) {
        return report(List.of(), overdue);
    }

    private static Notice report(List<ConsumerReport> consumers, List<OverdueSingleton> overdue) {
        Latency none = Latency.NONE;
        return new Notice.Report(
                Views.report("n", NodeState.LEADER)
                        .with("diskFreeBytes", 0)
                        .with("diskTotalBytes", 0)
                        .with("consumers", consumers)
                        .with("overdueSingletons", overdue)
                        .build(),
                1);
    }

    private static EventLog.Entry entry(long id, long time, Actor.Channel channel) {
        return new EventLog.Entry(id, new ClusterEvent(time, "n", "u", channel, "a", "t", true, "r"));
    }
}
