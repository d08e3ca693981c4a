package io.ngrid.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertRulesTest {
    static final Path RULES = Path.of("src/main/prometheus/ngrid-alerts.yaml");
    static final Path MANUAL = Path.of("../../../docs/operate/metrics.md");
    private static final Path ALERTS_PAGE = MANUAL.resolveSibling("alerts.md");
    private static final Path CASES = Path.of("src/test/prometheus/ngrid-alerts-test.yaml");

    @Test
    @Tag("manual")
    void rulesAreValidAndFireAsSpecified() throws IOException, InterruptedException {
        assertThat(Promtool.run("", "check", "rules", "--lint-fatal", RULES.toString()))
                .contains("SUCCESS");
        assertThat(Promtool.run("", "test", "rules", CASES.toString())).contains("SUCCESS");
    }

    /** Debian builds promtool without the discovery of Kubernetes, so that block is left out. */
    @Test
    void scrapeConfigurationsAreValid(@TempDir Path directory) throws IOException, InterruptedException {
        Files.copy(RULES, directory.resolve(RULES.getFileName()));
        for (String name : List.of("prometheus.yaml", "prometheus-kubernetes.yaml")) {
            String text = Files.readString(RULES.resolveSibling(name));
            Path copy = Files.writeString(
                    directory.resolve(name), text.replaceAll("    kubernetes_sd_configs:\n(      .*\n)+", ""));
            assertThat(Promtool.run("", "check", "config", "--lint-fatal", copy.toString()))
                    .contains("SUCCESS");
        }
    }

    @Test
    void everyAlertIsTestedAndDocumented() throws IOException {
        List<String> alerts = find("alert: (\\w+)", Files.readString(RULES));
        assertThat(find("alertname: (\\w+)", Files.readString(CASES))).hasSameElementsAs(alerts);
        assertThat(find("`(NGrid[A-Z]\\w+)`", Files.readString(ALERTS_PAGE))).hasSameElementsAs(alerts);
    }

    static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
