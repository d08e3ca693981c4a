package io.ngrid.itests.processes;

import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Ports;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A real Prometheus server that scrapes nodes on loopback. */
final class Prometheus implements AutoCloseable {
    private final int port = Ports.free(1)[0];
    private final Process process;

    Prometheus(Path directory, Path rules, List<Integer> targets) throws IOException {
        Path configuration = Files.writeString(directory.resolve("prometheus.yaml"), """
                global: {scrape_interval: 5s, evaluation_interval: 2s}
                rule_files: ["%s"]
                scrape_configs:
                  - job_name: ngrid
                    metrics_path: /ngrid-metrics/metrics
                    static_configs:
                      - targets: %s
                """.formatted(
                rules.toAbsolutePath(),
                targets.stream().map(target -> "'127.0.0.1:" + target + "'").toList()));
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + directory.resolve("prometheus"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "prometheus")));
    }

    /** Waits until a query has a result. */
    void awaitResult(String query) {
        String path = "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
        await(query)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(250))
                .failFast(() -> !process.isAlive())
                .ignoreExceptions()
                .until(() -> Loopback.get(port, path).body(), body -> body.contains("\"value\":"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
