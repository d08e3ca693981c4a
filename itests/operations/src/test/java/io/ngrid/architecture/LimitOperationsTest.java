package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.refusal;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueElement;
import io.ngrid.management.jmx.NodeMBeans;
import io.ngrid.management.service.FastMonitoring;
import io.ngrid.management.service.ManagementService;
import io.ngrid.metrics.Scrape;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How an operator sets, watches and restores the limits of docs/java/delivery-limits.md, on a real node [Q56]. */
@Tag("manual")
@Timeout(180)
class LimitOperationsTest {
    private static final String RATE = "delivery.rate";
    private static final String IN_FLIGHT = "in.flight.max";
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private NGridNode node;
    private NodeAdmin view;
    private ManagementService management;
    private Monitoring monitoring;

    @BeforeEach
    void start() {
        start("data");
    }

    private void start(String data) {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory.resolve(data))
                .build());
        opened.push(node);
        view = (NodeAdmin) node;
        management = new ManagementService(view);
        opened.push(management);
        monitoring = FastMonitoring.of(view);
    }

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void theManualsCommandSetsBothLimitsAndNoneRemovesThem() throws Exception {
        DistributedQueue<String> queue = filled("orders", 10);
        run(Manual.read("docs/java/delivery-limits.md")
                .lines()
                .filter(line -> line.startsWith("ngrid:queue-set"))
                .findFirst()
                .orElseThrow());
        assertThat(options("orders")).isEqualTo(Map.of(RATE, "100/1m", IN_FLIGHT, "5"));
        assertThat(run("ngrid:queue-info orders")).contains("100/1m");

        set("orders", RATE, "none");
        assertThat(queue.receive(10, Duration.ZERO, HOUR)).hasSize(5);
        set("orders", IN_FLIGHT, "none");
        assertThat(queue.receive(10, Duration.ZERO, HOUR)).hasSize(5);
        assertThat(options("orders")).isEmpty();
    }

    @Test
    void invalidValuesAreRefusedWithTheirRange() {
        filled("orders", 1);
        assertThat(refusal(management, "ngrid:queue-set --setting 'delivery.rate=100' orders"))
                .contains(RATE, "100/1m");
        assertThat(refusal(management, "ngrid:queue-set --setting 'in.flight.max=0' orders"))
                .contains(IN_FLIGHT, "from 1");
    }

    @Test
    void everyViewShowsTheInFlightLimitWhileItHoldsElementsBack() throws Exception {
        DistributedQueue<String> queue = filled("orders", 2);
        set("orders", IN_FLIGHT, "1");
        assertLimitedBy("orders", "");

        Delivery<String> first = queue.receive(Duration.ZERO, HOUR).orElseThrow();
        assertLimitedBy("orders", IN_FLIGHT);

        first.ack();
        assertThat(queue.receive(Duration.ZERO, HOUR)).isPresent();
        assertLimitedBy("orders", "");
    }

    @Test
    void everyViewShowsTheRateOfASubscription() throws Exception {
        DistributedQueue<String> queue = node.topic("news", Codecs.string()).subscribe("slow", HeaderFilter.ALL);
        queue.addAll(List.of("first", "second"));
        set("news.slow", RATE, "10/1h");
        assertLimitedBy("news.slow", "");

        assertThat(queue.poll()).isNotNull();
        assertLimitedBy("news.slow", RATE);

        queue.admin().pause();
        assertLimitedBy("news.slow", "");
    }

    @Test
    void aRateWhoseGrantsAreUnusedHoldsNothingBack() throws Exception {
        DistributedQueue<String> queue = filled("orders", 2);
        set("orders", RATE, "10/1s");
        assertThat(queue.poll()).isNotNull();

        assertLimitedBy("orders", "");
    }

    @Test
    void aScanWaitsForTheGrantWithoutWriting() throws Exception {
        DistributedQueue<String> queue = filled("orders", 2);
        set("orders", RATE, "1/2s");
        assertThat(queue.poll()).isNotNull();
        long written = view.statusNow().log().lastIndex();

        CompletableFuture<List<QueueElement<String>>> found =
                queue.admin().scan().nextAsync(1, HOUR);

        long sequence = found.get().get(0).sequence();
        assertThat(view.statusNow().log().lastIndex()).isEqualTo(written);
        assertThat(queue.receiveChosenAsync(List.of(sequence), HOUR).get()).hasSize(1);
    }

    @Test
    void onlyTheInFlightLimitRaisesAFindingWhichNamesTheHolders() throws Exception {
        for (String rate : List.of("10/1h", "1/1d")) {
            String name = "slow-" + rate.replace('/', '-');
            DistributedQueue<String> slow = filled(name, 5);
            set(name, RATE, rate);
            set(name, IN_FLIGHT, "1");
            opened.push(slow.consume(ConsumerSettings.DEFAULT, element -> {}));
            eventually().until(() -> slow.size() == 4);
        }
        DistributedQueue<String> retried = filled("retried", 5);
        set("retried", RATE, "10/1h");
        retried.receive(Duration.ZERO, HOUR).orElseThrow().nack(Duration.ZERO);
        opened.push(retried.consume(ConsumerSettings.DEFAULT, element -> {}));
        findings();

        filled("orders", 5);
        set("orders", IN_FLIGHT, "2");
        CountDownLatch end = new CountDownLatch(1);
        for (String bundle : List.of("shop.billing [71]", "shop.shipping [72]")) {
            opened.push(((BundleAware) node)
                    .forBundle(bundle)
                    .queue("orders", Codecs.string())
                    .consume(ConsumerSettings.DEFAULT, element -> end.await()));
        }
        opened.push(end::countDown);

        eventually()
                .untilAsserted(() -> assertThat(findings()).anySatisfy(finding -> {
                    assertThat(finding.code()).isEqualTo("stalled");
                    assertThat(finding.toString()).contains(IN_FLIGHT, "shop.billing", "shop.shipping", "node-1");
                }));
        assertThat(findings()).extracting(Finding::name).containsOnly("orders");
    }

    @Test
    void restoresAndImportsKeepTheLimitsAndLoadTheWholeBacklog() throws Exception {
        DistributedQueue<String> queue = filled("orders", 500);
        queue.receive(5, Duration.ZERO, HOUR).forEach(delivery -> delivery.reject("invalid"));
        set("orders", RATE, "1/1d");
        set("orders", IN_FLIGHT, "1");
        run("ngrid:queue-set --order fair --setting 'key.rate=2/1h' --setting 'key.in.flight.max=3' orders");
        Path backup = directory.resolve("backup");
        Path export = directory.resolve("export.jsonl");
        run("ngrid:backup '" + backup + "'");
        try (OutputStream out = Files.newOutputStream(export)) {
            assertThat(NGridBackups.export(backup, Selection.ALL, null, out, note -> {}))
                    .isTrue();
        }

        run("ngrid:restore --queue orders --as restored '" + backup + "'");
        assertRestored("restored");
        node.deleteQueue("orders", true);
        run("ngrid:import '" + export + "'");
        assertRestored("orders");

        stop();
        NGridBackups.restore(backup, new NodeId("node-1"), directory.resolve("offline"), line -> {});
        start("offline");
        assertRestored("orders");
    }

    @Test
    void aPurgeAndAMoveNeedNoGrants() throws Exception {
        DistributedQueue<String> queue = filled("orders", 50);
        DistributedQueue<String> other = filled("other", 0);
        set("orders", RATE, "1/1d");
        assertThat(queue.poll()).isNotNull();

        queue.admin().move(10, "other");
        run("ngrid:queue-purge orders");

        assertThat(other).hasSize(1);
        assertThat(queue.size()).isZero();
    }

    private void assertRestored(String name) {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        assertThat(queue.size()).isEqualTo(495);
        assertThat(queue.deadLetters(0, 10)).hasSize(5);
        assertThat(options(name))
                .isEqualTo(Map.of(
                        RATE, "1/1d", IN_FLIGHT, "1", "order", "fair", "key.rate", "2/1h", "key.in.flight.max", "3"));
        assertThat(queue.pollBatch(10)).containsExactly("5");
    }

    /** @param key empty if no limit holds elements back */
    private void assertLimitedBy(String queue, String key) throws Exception {
        eventually().untilAsserted(() -> {
            view.statusNow();
            assertThat(view.reachedLimits()).isEqualTo(key.isEmpty() ? Map.of() : Map.of(queue, key));
            assertThat(NodeMBeans.queue(management, queue).getLimitedBy()).isEqualTo(key);
        });
        String info = run("ngrid:queue-info " + queue);
        String metrics = Scrape.of(management.monitoring());
        if (key.isEmpty()) {
            assertThat(info).doesNotContain("Limited by");
            assertThat(metrics).doesNotContain("ngrid_queue_limited{");
        } else {
            assertThat(info).containsPattern("Limited by\\W+" + key);
            assertThat(metrics).contains("ngrid_queue_limited{limit=\"" + key + "\",queue=\"" + queue + "\"} 1");
        }
    }

    private List<Finding> findings() {
        monitoring.statusNow();
        return monitoring.allFindings().stream()
                .filter(finding -> finding.subject() == Finding.Subject.QUEUE)
                .toList();
    }

    private Map<String, String> options(String queue) {
        return node.queueSettings(queue).orElseThrow().deliveries().options();
    }

    private DistributedQueue<String> filled(String name, int size) {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        queue.addAll(IntStream.range(0, size).mapToObj(Integer::toString).toList());
        assertThat(queue.size()).isEqualTo(size);
        return queue;
    }

    private void set(String queue, String key, String value) throws Exception {
        run("ngrid:queue-set --setting '" + key + "=" + value + "' " + queue);
    }

    private String run(String line) throws Exception {
        return OperatorShell.run(management, line);
    }
}
