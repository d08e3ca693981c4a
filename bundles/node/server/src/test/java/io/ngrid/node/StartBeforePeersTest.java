package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Schedule;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.Schedules;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application starts while its node is alone, and its peers follow. */
@Tag("slow")
class StartBeforePeersTest {
    record Order(String id) {}

    record Invoice(String id) {}

    /** Appends the feature level for which it encodes. */
    private static final Codec<String> LEVELS = new Codec<>() {
        @Override
        public String name() {
            return "levels";
        }

        @Override
        public byte[] encode(String text) {
            return encode(text, FeatureLevel.LATEST);
        }

        @Override
        public byte[] encode(String text, int level) {
            return (text + level).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    };

    private static final Schedule YEARLY = Schedule.of("report", "0 0 1 1 *", ZoneOffset.UTC);

    private TestCluster cluster;

    @BeforeEach
    void create(@TempDir Path directory) {
        cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.durability(Durability.OS).operationTimeout(Duration.ofHours(1)));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Codec<Object> kryo(Class<?>... classes) {
        return Codecs.kryo(Order.class.getClassLoader(), classes);
    }

    private void startPeers() {
        cluster.start(2);
        cluster.start(3);
    }

    /** Leaves a stopped cluster whose queue has another order of classes. */
    private DistributedQueue<Object> reopenWithOtherClasses() {
        cluster.start()
                .awaitReady()
                .node(1)
                .queue("orders", kryo(Order.class, Invoice.class))
                .clear();
        IntStream.rangeClosed(1, 3).forEach(cluster::stop);
        return cluster.start(1).queue("orders", kryo(Invoice.class, Order.class));
    }

    @ParameterizedTest(name = "asynchronous: {0}")
    @ValueSource(booleans = {true, false})
    void aStepCreatesTheTargetsOfItsPartsAndUsesTheirFormats(boolean asynchronous) {
        NGridNode node = cluster.start(1);
        DistributedMap<String, String> totals = node.map("totals", LEVELS, LEVELS);
        List<AtomicPart> parts = List.of(
                totals.expecting("key", 0),
                totals.putting("key", "value"),
                node.queue("orders", kryo(Order.class)).offering(new Order("1")),
                node.topic("events", LEVELS).publishing("event", OfferOptions.NONE));
        CompletableFuture<AtomicResult> step = asynchronous ? node.atomicallyAsync(parts) : null;

        startPeers();

        assertThat(step == null ? cluster.node(2).atomically(parts) : step.join())
                .isEqualTo(AtomicResult.DONE);
        assertThat(totals.get("key")).isEqualTo("value" + FeatureLevel.OLDEST_SERVED);
        assertThat(node.queue("orders", kryo(Order.class)).poll()).isEqualTo(new Order("1"));
        assertThat(node.atomically(parts).status()).isEqualTo(AtomicResult.Status.CHANGED);
    }

    @Test
    void aStepChecksTheClassListFirst() {
        List<AtomicPart> parts = List.of(reopenWithOtherClasses().offering(new Order("1")));
        NGridNode node = cluster.node(1);
        CompletableFuture<AtomicResult> step = node.atomicallyAsync(parts);

        startPeers();

        assertThatThrownBy(step::join).hasCauseInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> node.atomically(parts)).isInstanceOf(ConfigurationException.class);
        assertThat(node.queue("orders", kryo(Order.class, Invoice.class))).isEmpty();
    }

    @Test
    void aScheduleCreatesItsQueueAndRuns() throws InterruptedException {
        NGridNode node = cluster.start(1);
        var _ = node.schedule(YEARLY, node.queue("reports", LEVELS).offering("sales"));

        startPeers();

        Schedules schedules = ((Scheduler.Host) node).scheduler().admin();
        await().until(() -> !schedules.list().isEmpty());
        var _ = schedules.runNow("report");
        assertThat(node.queue("reports", LEVELS).poll(Timeouts.HANG)).isEqualTo("sales" + FeatureLevel.OLDEST_SERVED);
    }

    @Test
    void aScheduleReportsAnotherClassListAndOffersNothing() {
        AtomicPart offer = reopenWithOtherClasses().offering(new Order("1"));
        NGridNode node = cluster.node(1);
        var _ = node.schedule(YEARLY, offer);

        startPeers();

        await("the schedule is blocked")
                .until(() -> ((Scheduler.Host) node)
                        .scheduler()
                        .conditions()
                        .anyMatch(problem -> problem.is(FindingType.SCHEDULE_BLOCKED)
                                && problem.summary().contains("position")));
        assertThat(node.queue("orders", kryo(Order.class, Invoice.class))).isEmpty();
    }

    @Test
    void writesKeepTheirOrderAcrossHandlesAndSteps() {
        NGridNode node = cluster.start(1);
        List<DistributedQueue<String>> handles =
                List.of(node.queue("q", Codecs.string()), node.queue("q", Codecs.string()));
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            if (i == 1_000) {
                startPeers();
            }
            String element = Integer.toString(i);
            writes.add(
                    switch (i % 4) {
                        case 0, 1 -> handles.get(i % 2).offerAsync(element);
                        case 2 -> node.queue("q", Codecs.string()).offerAsync(element);
                        default -> node.atomicallyAsync(List.of(handles.get(0).offering(element)));
                    });
        }

        writes.forEach(CompletableFuture::join);
        assertThat(handles.get(0).pollBatch(10_000))
                .isEqualTo(IntStream.range(0, 3_000).mapToObj(Integer::toString).toList());
    }

    /** The loop is that of the manual. */
    @Test
    void aSubscriptionIsRetriedUntilThePeersStart() {
        NGridNode node = cluster.start(1, config -> config.operationTimeout(Duration.ofSeconds(2)));
        DistributedTopic<String> orders = node.topic("orders", Codecs.string());
        DistributedQueue<String> billing = null;
        boolean alone = true;
        while (billing == null) {
            try {
                billing = orders.subscribe("billing", HeaderFilter.ALL);
            } catch (NotExecutedException | OutcomeUnknownException e) {
                if (alone) {
                    startPeers();
                }
                alone = false;
            }
        }

        assertThat(alone).isFalse();
        cluster.node(3).topic("orders", Codecs.string()).publish("1");
        assertThat(cluster.node(3).queue(billing.name(), Codecs.string())).containsExactly("1");
    }
}
