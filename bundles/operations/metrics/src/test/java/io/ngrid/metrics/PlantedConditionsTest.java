package io.ngrid.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueListener;
import io.ngrid.management.service.FastMonitoring;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants conditions on real nodes, and expects their findings, the alerts that Prometheus derives from a scrape, and their end. */
@Tag("manual")
class PlantedConditionsTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path directory;

    private NGridNode node;
    private Monitoring monitoring;
    private Process peer;

    @AfterEach
    void stop() throws InterruptedException {
        if (peer != null) {
            peer.destroyForcibly().waitFor();
        }
        node.close();
    }

    @Test
    @Observes(findings = {"no-consumer", "handler-hung", "key-blocked", "retrying", "stalled"})
    void stuckQueues() throws Exception {
        watch(start("node-1", directory, "" + Ports.free(1)[0]));
        eventually().until(() -> node.canServe() && monitoring.status().featureLevel() >= 10);
        queue("reminders").offerDelayed("tomorrow", Duration.ofDays(1));

        DistributedQueue<String> payments = queue("payments");
        for (int i = 0; i < 4; i++) {
            payments.offer("p" + i, OfferOptions.NONE.withOrderingKey("customer"));
        }
        failEightTimes(payments);
        DistributedQueue<String> mails = queue("mails");
        mails.put("m");
        failEightTimes(mails);
        CountDownLatch finish = new CountDownLatch(1);
        DistributedQueue<String> reports = queue("reports");
        reports.put("r");
        var worker = reports.consume(ConsumerSettings.DEFAULT, (QueueListener<String>) element -> finish.await());
        DistributedQueue<String> exports = queue("exports");
        assertThat(exports.receive(Duration.ofMillis(1), HOUR)).isEmpty(); // its consumer then makes no further call
        exports.put("e");
        DistributedQueue<String> forgotten = queue("forgotten");
        forgotten.put("f");
        DistributedQueue<String> left =
                node.topic("news", Codecs.string()).subscribe("shovel.link-0123456789abcdef", HeaderFilter.ALL);
        left.put("l");

        Predicate<Finding> aboutQueues = finding -> finding.subject() == Finding.Subject.QUEUE;
        eventually()
                .untilAsserted(() -> assertThat(monitoring.findings())
                        .filteredOn(aboutQueues)
                        .extracting(Finding::name, Finding::code, Finding::sequence)
                        .containsExactlyInAnyOrder(
                                tuple("payments", "key-blocked", 1L),
                                tuple("mails", "retrying", 1L),
                                tuple("reports", "handler-hung", 1L),
                                tuple("exports", "stalled", -1L),
                                tuple("forgotten", "no-consumer", -1L),
                                tuple(left.name(), "no-consumer", -1L)));
        assertThat(monitoring.findings())
                .filteredOn(finding -> finding.advice().contains("shovel, leaves such a subscription behind"))
                .extracting(Finding::name)
                .containsExactly(left.name());
        Map<String, String> during = scrape();
        assertThat(during)
                .containsEntry("ngrid_queue_blocked_elements{queue=\"payments\"}", "3.0")
                .containsEntry("ngrid_queue_elements{queue=\"payments\",state=\"delayed\"}", "4.0")
                .containsEntry("ngrid_queue_oldest_age_seconds{queue=\"reminders\"}", "0.0");

        finish.countDown();
        Stream.of(payments, mails, exports, forgotten, left).forEach(DistributedQueue::clear);
        eventually().until(() -> monitoring.findings().stream().noneMatch(aboutQueues));
        worker.close();
        assertAlerts(during, scrape(), "alertname=\"NGridQueueStuck\"", 4);
    }

    @Test
    @Observes(findings = {"node-slow", "elections"})
    void pausingPeerAndRepeatedElections() throws Exception {
        int[] ports = Ports.free(2);
        startPeer(ports);
        watch(start("node-1", directory, "" + ports[0], "" + ports[1]));
        eventually().until(node::canServe);

        // Each pause ends when this node has measured it, which is well within the election timeout.
        Map<String, String> slow = eventually()
                .until(
                        () -> {
                            long before = stalledMillis();
                            pauseUntil(() -> stalledMillis() > before
                                    || !monitoring.status().peers().get(0).connected());
                            return scrape();
                        },
                        series -> series.containsKey(finding("node-slow", "node-2", "node")));
        Map<String, String> during = eventually()
                .until(
                        () -> {
                            peer.destroyForcibly().waitFor();
                            eventually().until(() -> monitoring.statusNow().leader() == null);
                            startPeer(ports);
                            eventually().until(() -> monitoring.statusNow().leader() != null);
                            return scrape();
                        },
                        series -> series.containsKey(finding("elections", "", "cluster")));
        assertThat(Double.valueOf(during.get("ngrid_leader_changes_total"))).isGreaterThan(2);
        slow.forEach(during::putIfAbsent);

        Map<String, String> after = eventually()
                .until(
                        this::scrape,
                        series -> !series.containsKey(finding("elections", "", "cluster"))
                                && !series.containsKey(finding("node-slow", "node-2", "node")));
        assertAlerts(during, after, "alertname=\"NGridFinding\",code=\"elections\"", 1);
        assertAlerts(during, after, "alertname=\"NGridFinding\",code=\"node-slow\",name=\"node-2\"", 1);
    }

    private void startPeer(int[] ports) throws IOException {
        peer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Peer.class.getName(),
                        directory.toString(),
                        "" + ports[1],
                        "" + ports[0])
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("peer.log").toFile())
                .start();
    }

    /** A node in a process that can be stopped. It ends with the test's process. */
    static final class Peer {
        private Peer() {}

        public static void main(String[] arguments) throws IOException {
            try (NGridNode unused = start("node-2", Path.of(arguments[0]), arguments[1], arguments[2])) {
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static NGridNode start(String id, Path directory, String... ports) {
        return NGridNodes.start(NGridConfig.builder()
                .nodeId(id)
                .port(Integer.parseInt(ports[0]))
                .peers(Stream.of(ports).map(port -> "127.0.0.1:" + port).toArray(String[]::new))
                .dataDirectory(directory.resolve(id))
                .durability(Durability.OS)
                .heartbeat(Duration.ofMillis(50))
                .electionTimeout(Duration.ofMillis(500))
                .build());
    }

    private void watch(NGridNode started) {
        node = started;
        monitoring = FastMonitoring.of((NodeAdmin) started);
    }

    private DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    private static void failEightTimes(DistributedQueue<String> queue) throws InterruptedException {
        for (int attempt = 1; attempt <= 8; attempt++) {
            Delivery<String> delivery = queue.receive(LONG, HOUR).orElseThrow();
            delivery.nack(attempt < 8 ? Duration.ZERO : HOUR);
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(LONG).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(30));
    }

    private static String finding(String code, String name, String subject) {
        return "ngrid_findings{code=\"%s\",name=\"%s\",severity=\"warning\",subject=\"%s\"}"
                .formatted(code, name, subject);
    }

    private long stalledMillis() {
        return monitoring.statusNow().activity().stability().stalledMillis().getOrDefault("node-2", 0L);
    }

    private void pauseUntil(Callable<Boolean> condition) throws IOException, InterruptedException {
        signal("STOP");
        eventually().until(condition);
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + peer.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private Map<String, String> scrape() throws IOException {
        monitoring.statusNow();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Exposition.write(monitoring, out);
        Map<String, String> series = new HashMap<>();
        out.toString(UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> series.put(
                        line.substring(0, line.lastIndexOf(' ')), line.substring(line.lastIndexOf(' ') + 1)));
        return series;
    }

    /** The short notation of promtool does not accept infinity. */
    private static String repeated(String value) {
        return (value + " ").repeat(11).strip();
    }

    /** Prometheus sees each scrape for ten minutes. */
    private void assertAlerts(Map<String, String> during, Map<String, String> after, String selector, int count)
            throws IOException, InterruptedException {
        String series = Stream.concat(during.keySet().stream(), after.keySet().stream())
                .distinct()
                .map(name -> "      - {series: '%s', values: '%s %s'}\n"
                        .formatted(
                                name,
                                during.containsKey(name) ? repeated(during.get(name)) : "_x11",
                                after.containsKey(name) ? repeated(after.get(name)) : "stale"))
                .collect(Collectors.joining());
        String firing = "'count(ALERTS{alertstate=\"firing\"," + selector + "})'";
        Path test = Files.write(
                directory.resolve("test.yaml"),
                List.of(
                        "rule_files: ['" + AlertRulesTest.RULES.toAbsolutePath() + "']",
                        "tests:",
                        "  - interval: 1m",
                        "    input_series:",
                        series,
                        "    promql_expr_test:",
                        "      - {expr: " + firing + ", eval_time: 4m, exp_samples: [{labels: '{}', value: " + count
                                + "}]}",
                        "      - {expr: " + firing + ", eval_time: 15m, exp_samples: []}"));
        assertThat(Promtool.run("", "test", "rules", test.toString())).contains("SUCCESS");
    }
}
