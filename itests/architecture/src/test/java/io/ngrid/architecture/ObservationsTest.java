package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Every event and finding in the manual has a test that sees it on a running node. A test with a made-up status passes even if the
 * product never reaches the code. {@code LiveConditionsTest} checks the metrics directly.
 */
class ObservationsTest {
    /** The annotations are read from the sources, because some observing tests are in modules that are built later. */
    private static final String ANNOTATIONS = Manual.files(".*/src/test/java/.*\\.java").stream()
            .flatMap(file -> names("\\n +@Observes\\(([^)]*)", Manual.read(file)).stream())
            .collect(Collectors.joining("\n"));

    @Test
    void everyEventOfTheManualIsObserved() {
        Set<String> events = names("`([a-z]+(?:-[a-z]+)+)`", Manual.read("docs/operate/audit.md"));
        events.addAll(names("\\bevents? `([a-z]+(?:-[a-z]+)+)`", manual()));

        assertThat(observed("event")).as("the events in @Observes").isEqualTo(events);
    }

    @Test
    void everyFindingOfTheManualIsObserved() {
        String page = Manual.read("docs/operate/findings.md");
        Set<String> findings = names("`([a-z-]+)`", String.join("", names("(?m)^\\| ([^|]+)\\|", page)));
        findings.addAll(names("\\bfindings?\\s`([a-z-]+)`", manual()));

        assertThat(observed("finding")).as("the findings in @Observes").isEqualTo(findings);
    }

    /** Histograms appear under the name of their family. */
    static Set<String> documentedMetrics() {
        String withoutTables = manual().replaceAll("\\bngrid_outbox(_id)?\\b", "");
        Set<String> metrics = names("\\b(ngrid_\\w+?)(?:_bucket)?\\b", withoutTables);
        assertThat(metrics).contains("ngrid_node_running");
        return metrics;
    }

    private static Set<String> observed(String kind) {
        return names("\"([a-z-]+)\"", String.join(" ", names(kind + "s =\\s+(\\{[^}]*|\\S+)", ANNOTATIONS)));
    }

    private static String manual() {
        return Manual.files("README\\.md|docs/.*\\.md").stream()
                .map(Manual::read)
                .collect(Collectors.joining("\n"));
    }

    private static Set<String> names(String regex, String text) {
        return Manual.matches(Pattern.compile(regex), text).stream()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
