package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java example of docs/java/delivery-limits.md, and checks that the page matches it. */
class LimitExampleTest {
    private final String page = Manual.read("docs/java/delivery-limits.md");

    @Test
    void printsWhatThePageShows(@TempDir Path directory) throws InterruptedException {
        StringWriter output = new StringWriter();
        try (NGridNode node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory)
                .build())) {
            example(node, new PrintWriter(output));
        }
        assertThat(output.toString()).isEqualToNormalizingNewlines(block("text"));
    }

    @Test
    void thePageShowsTheTestedCode() {
        assertThat(Manual.read("itests/operations/src/test/java/io/ngrid/architecture/LimitExampleTest.java"))
                .containsIgnoringWhitespaces(block("java").replace("System.out", "out"));
    }

    private static void example(NGridNode node, PrintWriter out) throws InterruptedException {
        DeliverySettings limits =
                DeliverySettings.UNSET.withOption("delivery.rate", "100/1m").withOption("in.flight.max", "1");
        DistributedQueue<String> calls =
                node.queue(QueueSettings.of("calls", "string").with(limits), Codecs.string());
        calls.addAll(List.of("first", "second"));

        Delivery<String> first =
                calls.receive(Duration.ZERO, Duration.ofSeconds(30)).orElseThrow();
        out.println(calls.receive(Duration.ofSeconds(1), Duration.ofSeconds(30)).isPresent());
        first.ack();
        out.println(calls.receive(Duration.ofSeconds(5), Duration.ofSeconds(30))
                .orElseThrow()
                .element());
    }

    private String block(String language) {
        String opening = "```" + language + "\n";
        int start = page.indexOf(opening) + opening.length();
        return page.substring(start, page.indexOf("```", start));
    }
}
