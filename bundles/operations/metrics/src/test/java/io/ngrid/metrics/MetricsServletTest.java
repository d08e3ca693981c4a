package io.ngrid.metrics;

import static io.ngrid.metrics.AlertRulesTest.find;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.FakeGateway;
import io.ngrid.testkit.FakeTlsGateway;
import io.ngrid.testkit.OpensslFiles;
import io.ngrid.testkit.RecordBuilder;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MetricsServletTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final MetricsServlet servlet = new MetricsServlet();
    private TestCluster nodes;
    private ManagementService management;

    @AfterEach
    void stop() {
        if (management != null) {
            management.close();
        }
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void containerWithoutNodeIsLiveButNotReady() throws IOException {
        assertThat(get("/live").status).isEqualTo(200);
        assertThat(get("/ready").status).isEqualTo(503);
        assertThat(get("/ready").text()).startsWith("FAIL state no node is running");
        assertThat(series()).containsExactly("ngrid_node_running 0.0");
    }

    @Test
    void eachScheduleHasTheTimeOfItsLastRun() throws IOException {
        cluster(1);
        NGridNode node = watch(nodes.start(1));
        await().atMost(LONG).until(() -> node.featureLevel() == FeatureLevel.LATEST);
        node.schedule(
                Schedule.of("leap", "0 0 29 2 *", ZoneOffset.UTC),
                node.queue("jobs", Codecs.string()).offering("e"));
        String series = "ngrid_schedule_last_run_timestamp_seconds{schedule=\"leap\"} ";
        awaitSeries(series + "0.0");

        Instant run = ((NodeAdmin) node).schedules().runNow("leap");

        awaitSeries(series + (run.toEpochMilli() / 1e3));
    }

    @Test
    void readinessFollowsTheQuorumAndLivenessDoesNot() throws IOException {
        cluster(2);
        NGridNode node = watch(nodes.start(1));
        await().atMost(LONG).until(() -> get("/ready").text().startsWith("FAIL state FORMING\n"));
        assertThat(get("/ready").status).isEqualTo(503);
        assertThat(get("/live").status).isEqualTo(200);
        assertThat(series())
                .contains("ngrid_ready 0.0", "ngrid_has_leader 0.0", "ngrid_node_state{state=\"forming\"} 1.0");

        NGridNode other = nodes.start(2);
        await().atMost(LONG).until(() -> get("/ready").status == 200);
        awaitSeries("ngrid_ready 1.0", "ngrid_voters 2.0", "ngrid_peer_connected{peer=\"node-2\"} 1.0");

        other.close();
        await().atMost(LONG).until(() -> get("/ready").status == 503);
        assertThat(get("/live").status).isEqualTo(200);

        node.close();
        assertThat(get("/live").status).isEqualTo(503);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEGRADED", "REFUSED"})
    void nodeThatARestartDoesNotRepairIsLiveAndHidesTheReason(NodeState state) {
        NodeAdmin node = (NodeAdmin) cluster(1).start(1);
        NodeStatus real = node.status();
        NodeStatus failed = RecordBuilder.from(real)
                .with("state", state)
                .with("reason", "cannot read /secret")
                .with("leader", null)
                .build();
        management = new ManagementService(Exchange.proxy(
                NodeAdmin.class,
                (self, call, arguments) -> call.getName().equals("status") ? failed : call.invoke(node, arguments)));
        servlet.management = management;
        assertThat(get("/live").status).isEqualTo(200);
        assertThat(get("/ready").status).isEqualTo(503);
        assertThat(get("/ready").text() + get("/live").text() + get("/metrics").text())
                .startsWith("FAIL state " + state + "\n")
                .doesNotContain("secret");
    }

    @Test
    void figuresAreExportedWithoutContentAndDeadLettersLeaveTheNodeReady() throws Exception {
        workload();
        assertThat(get("/ready").status).isEqualTo(200);
        assertThat(get("/metrics").text() + get("/ready").text() + get("/live").text())
                .doesNotContain("secret", ".dlq");
        assertThat(series())
                .anyMatch(line -> line.matches("ngrid_fsync_duration_seconds_count [1-9].*"))
                .anyMatch(line ->
                        line.matches("ngrid_call_duration_seconds_bucket\\{kind=\"write\",le=\"\\+Inf\"} [1-9].*"))
                .noneMatch(line -> line.startsWith("ngrid_certificate"));
        assertThat(Promtool.run(get("/metrics").text(), "check", "metrics")).isEmpty();
    }

    @Test
    void manualAndRulesNameTheExportedMetrics() throws Exception {
        workload();
        DeliverySettings limited = DeliverySettings.UNSET.withOption("dead.letters.max", "1");
        nodes.node(1).createQueue(QueueSettings.of("limited", "string").with(limited));
        QueueSettings slow =
                QueueSettings.of("slow", "string").with(DeliverySettings.UNSET.withOption("delivery.rate", "1/1d"));
        nodes.node(1).queue(slow, Codecs.string()).addAll(List.of("first", "second"));
        assertThat(nodes.node(1).queue(slow, Codecs.string()).poll()).isNotNull();
        nodes.node(1).topic("news", Codecs.string()).subscribe("mail", HeaderFilter.ALL);
        nodes.node(1)
                .schedule(
                        Schedule.of("leap", "0 0 29 2 *", ZoneOffset.UTC),
                        nodes.node(1).queue("limited", Codecs.string()).offering("e"));
        awaitSeries("ngrid_schedule_last_run_timestamp_seconds{schedule=\"leap\"} 0.0");
        management.addGateway(new FakeGateway(), "");
        management.monitoring().statusNow();
        Outboxes.Source outbox = () -> new Outboxes.Status(1L, 7, 1_500, 2, List.of("queue=full"), null, 0, null);
        Outboxes.add(nodes.node(1), outbox);
        String scraped = get("/metrics").text();
        Outboxes.remove(outbox);
        assertThat(scraped).contains("ngrid_outbox_rows 7.0", "ngrid_outbox_oldest_age_seconds 1.5");
        List<String> exported = new ArrayList<>(find("# TYPE (\\w+)", scraped));
        // These need a finding, peers, TLS or a large queue.
        exported.addAll(List.of(
                "ngrid_findings",
                "ngrid_queue_usage_bytes",
                "ngrid_queue_pressure",
                "ngrid_peer_connected",
                "ngrid_peer_sent_bytes_total",
                "ngrid_peer_received_bytes_total",
                "ngrid_peer_reconnects_total",
                "ngrid_peer_lag_entries",
                "ngrid_peer_ack_duration_seconds",
                "ngrid_certificate_expiry_timestamp_seconds"));
        String figures = Files.readString(AlertRulesTest.MANUAL.resolveSibling("status.md"));
        assertThat(find("`(ngrid_\\w+)[`{]", Files.readString(AlertRulesTest.MANUAL) + figures))
                .hasSameElementsAs(exported);
        assertThat(find("\\b(ngrid_\\w+?)(?:_bucket)?\\b", Files.readString(AlertRulesTest.RULES)))
                .isSubsetOf(exported);
    }

    @Test
    void clientsOfAGatewayAddNoSeries() throws Exception {
        watch(cluster(1).start(1));
        assertThat(series()).noneMatch(line -> line.startsWith("ngrid_gateway"));
        FakeGateway gateway = new FakeGateway();
        for (int i = 0; i < 10_000; i++) {
            gateway.connect("secret-" + i, FakeGateway.consumer("secret-" + i), FakeGateway.blockedProducer("q"));
        }
        gateway.problem("secret");
        management.addGateway(new FakeGateway(), ""); // stands for a gateway that is being replaced
        management.addGateway(gateway, "");

        assertThat(series())
                .filteredOn(line -> line.startsWith("ngrid_gateway_"))
                .map(line -> line.replace("ngrid_gateway_", "").replace("{protocol=\"fake\"}", ""))
                .containsExactlyInAnyOrder(
                        "problem 1.0",
                        "connections 10000.0",
                        "producers 10000.0",
                        "blocked_producers 10000.0",
                        "consumers 10000.0",
                        "browsers 0.0",
                        "unsettled_messages 80000.0",
                        "open_transactions 10000.0",
                        "accepted_connections_total 101.0",
                        "refused_connections_total 102.0",
                        "failed_logins_total 103.0",
                        "received_messages_total 104.0",
                        "delivered_messages_total 105.0",
                        "rejected_messages_total 106.0",
                        "missed_messages_total 0.0",
                        "commits_total 107.0",
                        "rollbacks_total 108.0");
        assertThat(get("/metrics").text()).doesNotContain("secret");
        assertThat(Promtool.run(get("/metrics").text(), "check", "metrics")).isEmpty();
    }

    @Test
    void certificatesOfNodeAndGatewayShareOneMetric() throws Exception {
        Path own = Files.write(directory.resolve("own.pem"), OpensslFiles.read("ec.crt ec.key"));
        Path trusted = Files.write(directory.resolve("trusted.pem"), OpensslFiles.read("ca.crt"));
        watch(cluster(1).start(1, config -> config.tlsCertificate(own).tlsTrusted(trusted)));
        FakeTlsGateway gateway = new FakeTlsGateway();
        management.addGateway(gateway, "");
        String name = "ngrid_certificate_expiry_timestamp_seconds";
        awaitSeries(name + " 4.4179776E9");
        assertThat(series()).filteredOn(line -> line.startsWith(name)).hasSize(1);

        gateway.certificateExpires(Instant.ofEpochSecond(1000));

        assertThat(series()).contains(name + " 4.4179776E9", name + "{protocol=\"fake\"} 1000.0");
        assertThat(Promtool.run(get("/metrics").text(), "check", "metrics")).isEmpty();
    }

    @Test
    void topicsHaveSeriesAndTemporaryQueuesAreOnlyCounted() throws Exception {
        NGridNode node = watch(cluster(1).start(1));
        await().atMost(LONG).until(node::canServe);
        DistributedTopic<String> news = node.topic("news", Codecs.string());
        node.createQueue(
                QueueSettings.of("mail", "string").withCapacity(1).with(DeliverySettings.UNSET.withTopic("news")));
        try (TemporaryQueue<String> temporary = news.subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            news.publish("a");
            temporary.queue().receive(LONG, LONG).orElseThrow().ack();
            management.monitoring().statusNow();

            assertThat(series())
                    .contains(
                            "ngrid_topic_published_total{topic=\"news\"} 1.0",
                            "ngrid_topic_temporary_subscriptions{topic=\"news\"} 1.0",
                            "ngrid_subscription_full{queue=\"mail\",topic=\"news\"} 1.0",
                            "ngrid_temporary_queues 1.0")
                    .noneMatch(line -> line.contains("topic:") || line.contains("temporary:"));
        }
    }

    @Test
    @Tag("manual")
    void queueThatUsesMostOfTheMemoryIsNamed() throws Exception {
        NGridNode node = watch(
                cluster(1).start(1, config -> config.durability(Durability.OS).option("queues.memory.max", "64K")));
        await().atMost(LONG).until(node::canServe);
        DistributedQueue<String> orders = node.queue("orders", Codecs.string());
        assertThatThrownBy(() -> IntStream.range(0, 10_000)
                        .forEach(i -> orders.offer("x", OfferOptions.NONE.withDeduplicationKey("key-" + i))))
                .isInstanceOf(StorageFullException.class);
        management.monitoring().statusNow();
        assertThat(series())
                .contains("ngrid_queues_memory_limit_bytes 65536.0", "ngrid_node_memory_too_small 0.0")
                .anyMatch(line ->
                        line.matches("ngrid_queue_pressure\\{queue=\"orders\",resource=\"memory\"} 0\\.(89|90).*"))
                .anyMatch(line -> line.startsWith("ngrid_queue_usage_bytes{queue=\"orders\",resource=\"memory\"} 5"));
        assertThat(Promtool.run(get("/metrics").text(), "check", "metrics")).isEmpty();
    }

    @Test
    void eachQueueAddsFourteenSeries() throws IOException {
        NGridNode node = watch(cluster(1).start(1));
        await().atMost(LONG).until(node::canServe);
        IntStream.range(0, 1_000).parallel().forEach(i -> node.createQueue(QueueSettings.of("queue-" + i, "string")));
        management.monitoring().statusNow();
        assertThat(series().stream().filter(line -> line.contains("queue=\"")).count())
                .isEqualTo(14_000);
    }

    @Test
    void aQueueThatLimitsItsDeadLettersCountsTheDrops() throws InterruptedException {
        NGridNode node = watch(cluster(1).start(1));
        await().atMost(LONG).until(node::canServe);
        DistributedQueue<String> queue = node.queue(
                QueueSettings.of("q", "string").with(DeliverySettings.UNSET.withOption("dead.letters.max", "1")),
                Codecs.string());
        queue.addAll(List.of("a", "b", "c"));

        queue.receive(3, LONG, LONG).forEach(delivery -> delivery.reject("bad"));

        awaitSeries("ngrid_queue_dead_letters_dropped_total{queue=\"q\"} 2.0");
    }

    @Test
    void countersAreOmittedUntilARestartedNodeHasReplayedTheLog() throws Exception {
        cluster(2);
        NGridNode first = nodes.start(1);
        NGridNode second = nodes.start(2);
        await().atMost(LONG).until(first::canServe);
        first.queue("orders", Codecs.string()).put("a");
        first.map("prices", Codecs.string(), Codecs.string()).put("a", "1");
        ((NodeAdmin) first).backup(directory.resolve("backup"), progress -> {}); // writes a checkpoint
        first.close();
        second.close();

        watch(nodes.start(1));
        awaitSeries("ngrid_map_entries{map=\"prices\"} 1.0");
        assertThat(series()).noneMatch(line -> line.matches("ngrid_(queue|map|topic)_\\w+_total.*"));
        nodes.start(2);
        awaitSeries("ngrid_queue_offered_total{queue=\"orders\"} 1.0", "ngrid_map_puts_total{map=\"prices\"} 1.0");
    }

    @Test
    void transfersAreLeaderChangesButNotUnplannedElections() {
        cluster(2);
        List<NodeAdmin> views = List.of((NodeAdmin) nodes.start(1), (NodeAdmin) nodes.start(2));
        await().atMost(LONG).until(() -> nodes.all().stream().allMatch(NGridNode::canServe));
        List<NodeStatus> before = views.stream().map(NodeAdmin::statusNow).toList();
        int leader = before.get(0).state() == NodeState.LEADER ? 0 : 1;
        views.get(leader).transferLeadership(null);
        for (int i = 0; i < 2; i++) {
            NodeStatus.ActivityView earlier = before.get(i).activity();
            NodeStatus later = await().atMost(LONG)
                    .until(
                            views.get(i)::statusNow,
                            status -> status.activity().leaderChanges() > earlier.leaderChanges());
            assertThat(later.activity().stability().unplannedElections())
                    .isEqualTo(earlier.stability().unplannedElections());
        }
    }

    @Test
    void scrapeIsCompressedOnRequest() throws IOException {
        Exchange exchange = new Exchange();
        exchange.acceptEncoding = "gzip, deflate";
        exchange.send(servlet, "/metrics");
        assertThat(exchange.headers).containsEntry("Content-Encoding", "gzip");
        byte[] text = new GZIPInputStream(new ByteArrayInputStream(exchange.body.toByteArray())).readAllBytes();
        assertThat(new String(text, UTF_8)).isEqualTo(get("/metrics").text());
    }

    @Test
    void concurrentScrapesAreLimitedButProbesAreNot() {
        List<Integer> statuses = new ArrayList<>();
        scrapeWithin(MetricsServlet.MAX_SCRAPES, () -> {
            statuses.add(get("/metrics").status);
            statuses.add(get("/live").status);
        });
        assertThat(statuses).containsExactly(503, 200);
        assertThat(get("/metrics").status).isEqualTo(200);
    }

    @Test
    void otherPathsAndMethodsAreRejected() throws IOException {
        assertThat(get(null).status).isEqualTo(404);
        assertThat(get("/health").text()).contains("/ngrid-metrics/live");
        Exchange post = new Exchange();
        post.method = "POST";
        assertThat(post.send(servlet, "/live").status).isEqualTo(405);
    }

    /** Runs an action while several scrapes are in progress. */
    private void scrapeWithin(int scrapes, Runnable action) {
        Exchange exchange = new Exchange();
        exchange.beforeBody = scrapes == 1 ? action : () -> scrapeWithin(scrapes - 1, action);
        assertThat(send(exchange, "/metrics").status).isEqualTo(200);
    }

    private void workload() throws InterruptedException {
        NGridNode node = watch(cluster(1).start(1));
        await().atMost(LONG)
                .until(() -> node.state() == NodeState.LEADER
                        && management.monitoring().status().featureLevel() >= 7);
        DistributedQueue<String> orders =
                node.queue(new QueueSettings("orders", "string", List.of(), 100, FullPolicy.REJECT), Codecs.string());
        orders.offerAll(Stream.generate(() -> "secret element").limit(8).toList());
        orders.offerDelayed("secret element", Duration.ofDays(1));
        orders.poll();
        Duration lease = Duration.ofHours(1);
        orders.receive(LONG, lease).orElseThrow().reject("secret reason");
        orders.receive(LONG, lease).orElseThrow().ack();
        assertThat(orders.receive(2, LONG, lease)).hasSize(2);
        node.map("prices", Codecs.string(), Codecs.string()).put("secret key", "secret value");
        awaitSeries(
                "ngrid_queue_elements{queue=\"orders\",state=\"ready\"} 3.0",
                "ngrid_queue_elements{queue=\"orders\",state=\"in_flight\"} 2.0",
                "ngrid_queue_elements{queue=\"orders\",state=\"delayed\"} 1.0",
                "ngrid_queue_elements{queue=\"orders\",state=\"dead\"} 1.0",
                "ngrid_queue_capacity_elements{queue=\"orders\"} 100.0",
                "ngrid_queue_offered_total{queue=\"orders\"} 9.0",
                "ngrid_queue_polled_total{queue=\"orders\"} 1.0",
                "ngrid_queue_acknowledged_total{queue=\"orders\"} 1.0",
                "ngrid_queue_consumers{queue=\"orders\"} 1.0",
                "ngrid_map_entries{map=\"prices\"} 1.0",
                "ngrid_disk_state{state=\"shortage\"} 0.0",
                "ngrid_is_leader 1.0");
        await().atMost(LONG).until(() -> get("/metrics").text().contains("ngrid_disk_free_bytes"));
    }

    /** A restarted node, and a leader that has lost its quorum, each wait for an election timeout. */
    private TestCluster cluster(int size) {
        nodes = new TestCluster(directory, size, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION));
        return nodes;
    }

    private NGridNode watch(NGridNode node) {
        management = new ManagementService((NodeAdmin) node);
        servlet.management = management;
        return node;
    }

    private void awaitSeries(String... expected) {
        await().atMost(LONG).untilAsserted(() -> assertThat(series()).contains(expected));
    }

    private List<String> series() {
        return get("/metrics")
                .text()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    private Exchange get(String path) {
        return send(new Exchange(), path);
    }

    private Exchange send(Exchange exchange, String path) {
        try {
            return exchange.send(servlet, path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
