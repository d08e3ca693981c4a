package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's demo with few messages: three Karaf processes, a killed leader, and a check of the ledgers. */
@Tag("manual")
class DemoIT {
    private static final Path SCRIPT = Path.of("../../../karaf-assembly/target/assembly/bin/ngrid-demo");
    private static final Pattern PASS = Pattern.compile(
            "demo: PASS offered=(\\d+) delivered=(\\d+) lost=0 duplicated=0 reordered=0 failover_ms=\\d+");

    private static final Pattern CONSOLE = Pattern.compile("http://127\\.0\\.0\\.1:(\\d+)/ngrid/");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the nodes' logs after a failure
    Path directory;

    /** {@link #keepsTheClusterRunningUntilInterrupted} checks the same result, but not the exit status. */
    @Test
    void deliversExactlyOnceInOrderWhenLeaderIsKilled() throws IOException, InterruptedException {
        List<String> output = run(0, "--messages", "1000");
        Matcher last = PASS.matcher(output.get(output.size() - 1));
        assertThat(last.matches()).as("%s", output).isTrue();
        assertThat(last.group(1)).isEqualTo(last.group(2));
    }

    @Test
    void printsItsHelp() throws IOException, InterruptedException {
        assertThat(run(0, "--help")).first().asString().startsWith("usage: ngrid-demo");
    }

    @Test
    void detectsInjectedFaults() throws IOException, InterruptedException {
        List<String> output =
                run(1, "--messages", "200", "--plant", "lost", "--plant", "doubled", "--plant", "swapped");
        assertThat(output.get(output.size() - 1)).startsWith("demo: FAIL").contains("lost=1 duplicated=1 reordered=1");
    }

    /** Also the test of the metrics with a real Prometheus, because it needs a cluster with traffic. */
    @Test
    void keepsTheClusterRunningUntilInterrupted() throws IOException, InterruptedException {
        Process demo = start("--keep", "--messages", "1000");
        try {
            await().atMost(Duration.ofMinutes(9))
                    .until(() -> !demo.isAlive() || output().stream().anyMatch(line -> line.contains("press Ctrl-C")));
            String output = String.join("\n", output());
            assertThat(demo.isAlive())
                    .as("%s%n%s", output, Files.readString(directory.resolve("errors")))
                    .isTrue();
            assertThat(output).containsPattern(PASS);
            Matcher login = Pattern.compile("log in as karaf with the password (\\S{32,})")
                    .matcher(output);
            assertThat(login.find()).as(output).isTrue();
            List<Integer> ports = CONSOLE.matcher(output)
                    .results()
                    .map(match -> Integer.valueOf(match.group(1)))
                    .toList();
            assertThat(ports).hasSize(3);
            for (String node : List.of("node-1", "node-2", "node-3")) {
                assertThat(Files.readAllLines(directory.resolve("nodes/" + node + "/data/log/karaf.log")))
                        .as("a second start of the JMX server in one process, which can leave its ports unusable")
                        .noneMatch(line -> line.contains("java.rmi.server.hostname system property is already set"));
            }
            for (int port : ports) {
                await().atMost(PlainCluster.LONG)
                        .ignoreExceptions()
                        .until(() -> Loopback.get(port, "/ngrid/api/overview").statusCode() == 401);
            }
            ConsoleClient console =
                    new ConsoleClient("http://127.0.0.1:" + ports.get(0) + "/ngrid/", "karaf", login.group(1));
            await().atMost(PlainCluster.LONG)
                    .untilAsserted(() -> assertThat(console.get("locks").findValuesAsText("name"))
                            .contains("sales-report"));
            await().atMost(PlainCluster.LONG)
                    .untilAsserted(() -> assertThat(console.get("elements", "queue", "orders", "state", "dead")
                                    .at("/elements/0/orderingKey")
                                    .asText())
                            .startsWith("customer-"));
            await().atMost(PlainCluster.LONG)
                    .untilAsserted(() -> assertThat(console.get("elements", "queue", "orders", "state", "dead")
                                    .findValuesAsText("sequence"))
                            .map(sequence -> console.get("element/stack-trace", "queue", "orders", "sequence", sequence)
                                    .get("stackTrace")
                                    .asText())
                            .anyMatch(trace -> trace.contains("at io.ngrid.examples.shop.Shipping.")));
            if (Prometheus.isInstalled()) {
                scrape(ports);
            }
        } finally {
            demo.destroy();
            assertThat(demo.waitFor(2, TimeUnit.MINUTES)).isTrue();
        }
        assertNoProcessRemains();
        assumeTrue(Prometheus.isInstalled(), "prometheus is not installed");
    }

    private void scrape(List<Integer> ports) throws IOException {
        try (Prometheus prometheus =
                new Prometheus(directory, SCRIPT.resolveSibling("../deployment/ngrid-alerts.yaml"), ports)) {
            prometheus.awaitResult(
                    "sum(ngrid_ready) == 3 and sum(ngrid_is_leader) == 1 and sum(ngrid_peer_connected) == 6");
            prometheus.awaitResult("count(ngrid_peer_lag_entries) == 2");
            prometheus.awaitResult(
                    "count(ngrid_peer_sent_bytes_total > 0 and ngrid_peer_received_bytes_total > 0 and ngrid_peer_reconnects_total) == 6");
            prometheus.awaitResult("ngrid_queue_consumers{queue='orders'} == 3");
            prometheus.awaitResult("ngrid_queue_elements{queue='emails',state='delayed'} > 0");
            prometheus.awaitResult("ngrid_topic_published_total{topic='shipped'} > 0");
            prometheus.awaitResult("ngrid_queue_acknowledged_total{queue='shipped.tracking'} > 0");
            prometheus.awaitResult("ngrid_map_entries{map='shipments'} > 0");
            for (String histogram : List.of("call", "fsync", "peer_ack", "queue_handling")) {
                prometheus.awaitResult(
                        "histogram_quantile(0.9, rate(ngrid_" + histogram + "_duration_seconds_bucket[1m])) > 0");
            }
            prometheus.awaitResult("ALERTS{alertname='NGridDeadLetters',queue='orders'}");
            prometheus.awaitResult("ALERTS{alertname='NGridQueueWithoutConsumer',queue='invoices'}");
        }
    }

    private List<String> run(int exit, String... options) throws IOException, InterruptedException {
        Process demo = start(options);
        assertThat(demo.waitFor(9, TimeUnit.MINUTES)).isTrue();
        List<String> output = output();
        output.forEach(System.out::println);
        if (demo.exitValue() != exit) { // the demo prints the tails of the nodes' logs there
            Files.readAllLines(directory.resolve("errors")).forEach(System.out::println);
        }
        assertThat(demo.exitValue()).as("%s", output).isEqualTo(exit);
        assertNoProcessRemains();
        return output;
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), "--directory", nodes()));
        command.addAll(Arrays.asList(options));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectError(new File(directory.toFile(), "errors"))
                .redirectOutput(new File(directory.toFile(), "output"));
        return builder.start();
    }

    private String nodes() {
        return directory.resolve("nodes").toString();
    }

    private List<String> output() throws IOException {
        return Files.readAllLines(directory.resolve("output"));
    }

    private void assertNoProcessRemains() {
        assertThat(ProcessHandle.allProcesses()
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(nodes())))
                .isEmpty();
    }
}
