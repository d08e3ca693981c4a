package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.refusal;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueScan;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.jmx.NodeMBeans;
import io.ngrid.management.service.FastMonitoring;
import io.ngrid.management.service.ManagementService;
import io.ngrid.metrics.Scrape;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How an operator sets up and watches a fair queue, on a real node [Q58], [Q59]. */
@Tag("manual")
@Timeout(180)
class FairOperationsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String RATE = "--setting key.rate=1/1h";
    private static final String SLOTS = "--setting key.in.flight.max=2";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private NGridNode node;
    private NodeAdmin view;
    private ManagementService management;
    private Monitoring monitoring;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build());
        opened.push(node);
        view = (NodeAdmin) node;
        management = new ManagementService(view);
        opened.push(management);
        monitoring = FastMonitoring.of(view);
        eventually().until(node::canServe);
    }

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void theShellAndJmxShowTheSettingsAndReturnToTheNormalOrder() throws Exception {
        fair("orders", RATE + " " + SLOTS, "a", "a");
        QueueMXBean bean = NodeMBeans.queue(management, "orders");
        assertThat(run("ngrid:queue-info orders"))
                .containsPattern("Order +\\| fair")
                .containsPattern("key.rate +\\| 1/1h")
                .containsPattern("key.in.flight.max +\\| 2");
        eventually().until(bean::getOrder, "fair"::equals);
        assertThat(bean.isStrictOrder()).isFalse();
        assertThat(bean.showSettings()).contains("order = fair", "key.rate = 1/1h", "key.in.flight.max = 2");

        assertThat(refusal(management, "ngrid:queue-set --order normal orders")).contains("key.rate", "fair");
        run("ngrid:queue-set --order normal --setting key.rate=none --setting key.in.flight.max=1 orders");
        eventually().until(bean::getOrder, "normal"::equals);

        bean.changeSettings("order=fair; key.rate=5/1s; key.in.flight.max=3");
        eventually().until(bean::getOrder, "fair"::equals);
        bean.changeSettings("order=normal; key.rate=none; key.in.flight.max=1");
        eventually().until(bean::getOrder, "normal"::equals);
    }

    @Test
    void theShellAndJmxListKeysAsText() throws Exception {
        String hostile = "<html>\u001b[2J\n";
        DistributedQueue<String> queue = fair("orders", RATE, "acme", "acme", "acme", hostile);
        receive(queue).ack();
        queue.add("no key");

        assertThat(run("ngrid:key-list orders"))
                .containsPattern("acme +\\| 2 +\\| 0 +\\| 2 +\\| key.rate +\\| \\d+ min")
                .containsPattern("<html>\\S+ +\\| 1 +\\| 0 +\\| 4 +\\| its turn")
                .doesNotContain("\u001b");
        assertThat(run("ngrid:key-list --json --max 1 orders"))
                .contains("{\"keys\":2,\"readyWithoutKey\":1,\"largest\":[{\"key\":\"acme\",\"elements\":2,")
                .doesNotContain("html");
        assertThat(NodeMBeans.queue(management, "orders").showKeys(0))
                .startsWith("2 ordering keys; 1 ready element without a key.\nacme: 2 elements; sequence 2;")
                .contains("key.rate", "<html>")
                .doesNotContain("\u001b");
    }

    @Test
    void everyViewShowsTheRateAndTheHoldOfKeys() throws Exception {
        receive(fair("rated", RATE, "a", "a")).ack();
        receive(fair("held", SLOTS, "a", "a")).release(HOUR);

        assertLimitedBy("rated", "key.rate");
        assertLimitedBy("held", "release");
    }

    /** The finding {@code not-selected} follows this element. */
    @Test
    void theNextElementIsNotOneWhoseKeyMustWait() throws Exception {
        DistributedQueue<String> queue = fair("orders", RATE, "a", "a");
        receive(queue).ack();
        assertThat(view.statusNow().queue("orders").orElseThrow().deliveries().next())
                .isEqualTo(-1);

        queue.offer("element", OfferOptions.NONE.withOrderingKey("b"));
        assertThat(view.statusNow().queue("orders").orElseThrow().deliveries().next())
                .isEqualTo(3);
    }

    @Test
    void waitingForKeysRaisesNoFindingButBeingStuckDoes() throws Exception {
        DistributedQueue<String> rated = fair("rated", RATE, "a", "a", "a");
        receive(rated).ack();
        DistributedQueue<String> retried = fair("retried", RATE, "a", "a");
        receive(retried).nack(Duration.ZERO);
        DistributedQueue<String> held = fair("held", "", "a", "a");
        receive(held).nack(Duration.ZERO);
        receive(held).release(HOUR);
        DistributedQueue<String> concurrent = fair("concurrent", SLOTS, "a", "a");
        receive(concurrent).release(HOUR);
        for (DistributedQueue<String> queue : List.of(rated, retried, held, concurrent)) {
            opened.push(queue.consume(ConsumerSettings.DEFAULT, element -> {}));
        }
        eventually()
                .until(() -> monitoring.queues().stream()
                                .filter(queue -> queue.consumers() > 0)
                                .count()
                        == 4);
        findings();

        // These get stuck later, so their findings show that the others have waited long enough.
        assertThat(fair("abandoned", RATE, "a", "a", "allowed").poll()).isNotNull();
        receive(fair("failed", "", "a", "a")).nack(HOUR);

        eventually()
                .untilAsserted(() -> assertThat(findings())
                        .extracting(Finding::name, Finding::code)
                        .contains(tuple("abandoned", "stalled"), tuple("failed", "key-blocked")));
        assertThat(findings()).extracting(Finding::name).containsOnly("abandoned", "failed");
    }

    private void assertLimitedBy(String queue, String limit) throws Exception {
        eventually().until(NodeMBeans.queue(management, queue)::getLimitedBy, limit::equals);
        assertThat(run("ngrid:queue-info " + queue)).containsPattern("Limited by\\W+" + limit);
        assertThat(Scrape.of(management.monitoring()))
                .contains("ngrid_queue_limited{limit=\"" + limit + "\",queue=\"" + queue + "\"} 1");
    }

    private List<Finding> findings() {
        monitoring.statusNow();
        return monitoring.allFindings().stream()
                .filter(finding -> finding.subject() == Finding.Subject.QUEUE)
                .toList();
    }

    @Test
    void aScanThatHasSkippedADueKeyDoesNotKeepReading() throws Exception {
        DistributedQueue<String> queue = fair("orders", RATE, "waits", "waits", "skipped");
        receive(queue).ack();
        QueueScan<String> scan = queue.admin().scan();
        scan.skip(scan.nextAsync(1, Duration.ZERO).get().get(0).sequence());
        long before = reads();

        assertThat(scan.nextAsync(1, Duration.ofMillis(500)).get()).isEmpty();
        assertThat(reads() - before).isBetween(1L, 5L);
    }

    private long reads() {
        view.statusNow();
        return view.histograms().stream()
                .filter(histogram -> histogram.kind() == LatencyHistogram.Kind.READ)
                .flatMap(histogram -> histogram.counts().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    private DistributedQueue<String> fair(String name, String options, String... keys) throws Exception {
        run("ngrid:queue-create --order fair " + (options + " " + name).strip());
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        for (String key : keys) {
            queue.offer("element", OfferOptions.NONE.withOrderingKey(key));
        }
        return queue;
    }

    private static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(Timeouts.HANG, HOUR).orElseThrow();
    }

    private String run(String line) throws Exception {
        return OperatorShell.run(management, line);
    }
}
