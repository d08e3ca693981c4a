package io.ngrid.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetersTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    @Test
    void percentilesCoverTheLastMinuteAndBucketsEverything() {
        LatencyRecorder recorder = new LatencyRecorder();
        long start = -30 * SECOND;
        IntStream.rangeClosed(1, 100).forEach(i -> recorder.record(i * MILLI, start));
        Latency recent = recorder.recent(start + 44 * SECOND);
        assertThat(recent.samples()).isEqualTo(100);
        assertThat(recent.p50Micros()).isBetween(50_000L, 53_125L);
        assertThat(recent.p99Micros()).isBetween(99_000L, 105_188L);
        assertThat(recorder.recent(start + 60 * SECOND)).isEqualTo(Latency.NONE);
        recorder.record(Long.MAX_VALUE, start + 60 * SECOND);
        recorder.record(-1, start + 60 * SECOND);
        assertThat(recorder.recent(start + 60 * SECOND).samples()).isEqualTo(2);
        assertThat(recorder.histogram(LatencyHistogram.Kind.WRITE, "").counts())
                .containsExactly(1L, 0L, 1L, 1L, 3L, 5L, 15L, 25L, 50L, 0L, 0L, 0L, 0L, 0L, 0L, 1L);
    }

    @Test
    void consumerCountsWhileItWaitsOrHoldsAnElement() {
        Consumers consumers = new Consumers();
        ConsumerMeter meter = consumers.of("q", "shop", () -> 0).get();
        assertThat(consumers.report("n", 59 * SECOND)).hasSize(1);
        assertThat(consumers.report("n", 60 * SECOND)).isEmpty();
        meter.called(60 * SECOND, 100 * SECOND);
        assertThat(consumers.report("n", 159 * SECOND)).hasSize(1);
        ConsumerMeter.Handling handling =
                meter.received(160 * SECOND, 3_600 * SECOND).delivered(1);
        handling.restart(399 * SECOND);
        assertThat(consumers.report("n", 399 * SECOND)).hasSize(1);
        handling.end(400 * SECOND, true);
        handling.end(401 * SECOND, true);
        assertThat(consumers.histograms())
                .singleElement()
                .extracting(LatencyHistogram::sumMicros)
                .isEqualTo(1_000_000L);
        assertThat(consumers.report("n", 460 * SECOND)).isEmpty();
        assertThat(consumers.report("n", 1_001 * SECOND)).isEmpty();
        assertThat(consumers.histograms()).isEmpty();
    }

    @Test
    void uninstalledBundleCountsOnlyWhileItHoldsAnElement() {
        Consumers consumers = new Consumers();
        ConsumerMeter old = consumers.of("q", "shop [1]", () -> 0).get();
        consumers.of("q", "shop [2]", () -> 0).get().called(0, 0);
        old.called(0, 30 * SECOND);
        ConsumerMeter.Handling handling = old.received(0, 30 * SECOND).delivered(1);
        consumers.bundleUninstalled("shop [1]");
        assertThat(consumers.report("n", SECOND)).hasSize(2);
        handling.end(SECOND, true);
        assertThat(consumers.report("n", SECOND))
                .extracting(ConsumerReport::bundle)
                .containsExactly("shop [2]");
    }

    @Test
    void listsMoreConsumersThanANodeReports() {
        Consumers consumers = new Consumers();
        assertThat(IntStream.rangeClosed(0, NodeReport.MAX_CONSUMERS)
                        .mapToObj(i -> consumers.of("q" + i, "", () -> 0).get())
                        .toList())
                .hasSize(NodeReport.MAX_CONSUMERS + 1);
        assertThat(consumers.report("n", 0)).hasSize(NodeReport.MAX_CONSUMERS + 1);
    }

    @Test
    void timesOneEntryPerFollowerUntilItIsAcknowledged() {
        NodeMeters meters = new NodeMeters();
        NodeId follower = new NodeId("f");
        StorageId storage = new StorageId(new UUID(1, 1));
        meters.sent(follower, request(5), () -> 0);
        meters.sent(follower, request(6), () -> 9 * MILLI);
        meters.acknowledged(follower, new ReplicationAck(1, storage, true, 4, 4), 10 * MILLI);
        assertThat(meters.acks(0)).isEmpty();
        meters.acknowledged(follower, new ReplicationAck(1, storage, true, 6, 6), 20 * MILLI);
        assertThat(meters.acks(0).get("f").maxMicros()).isBetween(20_000L, 21_250L);
        meters.disconnected(follower);
        assertThat(meters.acks(0)).isEmpty();
    }

    private static ReplicationRequest request(long index) {
        return new ReplicationRequest(
                1,
                new LogPosition(1, index - 1),
                0,
                List.of(new LogEntry(index, 1, 0, EntryKind.COMMAND, new byte[0])));
    }

    @Test
    void reportsTheLongestHandlingWithoutBufferedSettledOrExpiredDeliveries() {
        Consumers consumers = new Consumers();
        ConsumerMeter meter = consumers.of("q", "shop", () -> 0).get();
        ConsumerMeter.Batch batch = meter.received(0, 30 * SECOND);
        List<ConsumerMeter.Handling> held =
                IntStream.range(0, 4).mapToObj(batch::delivered).toList();
        assertThat(held(consumers, 5)).isEqualTo("4 0 5000");
        held.get(0).end(6 * SECOND, true);
        assertThat(held(consumers, 7)).as("the batch makes progress").isEqualTo("3 1 1000");

        held.forEach(each -> each.heldBy("", false, 7 * SECOND));
        assertThat(held(consumers, 8)).isEqualTo("3 -1 0");
        held.get(2).restart(10 * SECOND);
        held.get(2).extended(20 * SECOND, 100 * SECOND);
        assertThat(held(consumers, 90)).as("the other leases have ended").isEqualTo("1 2 80000");
        assertThat(consumers.holders("q", List.of(1L, 2L), 90 * SECOND))
                .isEqualTo(Map.of(2L, new Holder("shop", 90_000)));

        held.get(3).extended(90 * SECOND, 30 * SECOND);
        held.get(2).lost();
        assertThat(held(consumers, 91)).isEqualTo("1 -1 0");
        assertThat(consumers.report("n", 120 * SECOND)).isEmpty();
    }

    private static String held(Consumers consumers, long seconds) {
        ConsumerReport report = consumers.report("n", seconds * SECOND).get(0);
        return report.held() + " " + report.longestSequence() + " " + report.longestMillis();
    }
}
