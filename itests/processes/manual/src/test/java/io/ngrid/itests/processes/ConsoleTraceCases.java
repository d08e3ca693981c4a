package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ConsolePage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.failing.FailingWork;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Dead letters and their stack traces in the console. */
abstract class ConsoleTraceCases extends ConsoleCases {
    private static final String DEAD_LETTERS = "/queues/" + FailingWork.QUEUE + "?state=DEAD";
    private static final String TRACE = "pre[aria-label='Stack trace']";

    ConsoleTraceCases(ConsoleCluster cluster, ConsolePage page) {
        super(cluster, page);
    }

    @BeforeEach
    void plantDeadLetters(@TempDir Path directory) throws IOException {
        api().post("queue/create", "queue", FailingWork.QUEUE, "max.deliveries", "1");
        Path bundle = new TestBundle("failing").packageOf(FailingWork.class).writeTo(directory);
        KarafNodes.shell(cluster.follower(), "bundle:install -s " + bundle.toUri());
        eventually("three dead letters")
                .until(() ->
                        api().tryGet("queue", "queue", FailingWork.QUEUE).body().contains("\"dead\":3"));
        KarafNodes.shell(cluster.follower(), "bundle:uninstall failing");
    }

    @AfterEach
    void deleteDeadLetters() {
        api().post("queue/delete", "queue", FailingWork.QUEUE, "force", "true");
    }

    @Test
    void eachFrameStaysOnOneLine() {
        open("viewer", DEAD_LETTERS);
        page.click("thrown");
        page.shows(TRACE, "IllegalStateException: <b class=injected>", "at " + FailingWork.class.getName());
        assertThat(page.texts(".injected")).isEmpty();
        page.saveScreenshot("stack-trace");

        assertThat(page.script("""
                        const [trace, drawer] = [arguments[0], "dialog"].map((each) => document.querySelector(each));
                        return trace.scrollWidth > trace.clientWidth && drawer.scrollWidth === drawer.clientWidth;
                        """, TRACE))
                .as("only the trace scrolls horizontally")
                .isEqualTo(true);
    }

    /** Browsers have no {@code navigator.clipboard} for plain HTTP, unless they recognize the host as local. */
    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", Chromium.OTHER_HOST + ", false"})
    void aTraceAndTheContentCanBeCopied(String host, boolean hasClipboard) {
        KarafInstance node = cluster.follower();
        KarafNodes.shell(node, "system:property ngrid.console.hosts " + Chromium.OTHER_HOST);
        page.openAs("manager", cluster.url(node).replace("127.0.0.1", host) + "#" + DEAD_LETTERS);
        assertThat(page.script("return 'clipboard' in navigator")).isEqualTo(hasClipboard);
        String sequence = api().get("elements", "queue", FailingWork.QUEUE, "state", "dead")
                .at("/elements/2/sequence")
                .asText();
        String trace = api().get("element/stack-trace", "queue", FailingWork.QUEUE, "sequence", sequence)
                .get("stackTrace")
                .asText();

        assertCopies("Copy stack trace", trace);
        assertCopies("Copy content", "thrown");
    }

    @Test
    void aDeadLetterWithoutATraceSaysWhy() {
        open("viewer", DEAD_LETTERS);
        page.click("rejected");
        page.shows("dialog", "Stack trace", "Only a failure in a worker or codec leaves a trace");
        page.saveScreenshot("no-stack-trace");
        page.click("Close");
        page.click("logged");
        page.shows("dialog", "Stack trace", "Look for it in the log of node-7.");
    }

    @Test
    void aRetryUpdatesTheCountsOfASearchAndPassesTheFocusOn() {
        open("manager", DEAD_LETTERS);
        page.click("Group by cause");
        page.lists(".progress strong", "3 matches");
        page.press("rejected");
        page.press("Retry");

        page.lists(".progress strong", "2 matches");
        page.lists("table[aria-label=Causes] td[data-label='Dead letters']", "1", "1");
        page.lists("tr:focus-within a.mono", "logged");
    }

    private void assertCopies(String button, String expected) {
        page.press("thrown");
        page.press(button);
        page.shows("dialog", "Copied");
        page.hasFocus(button);
        page.press("Close");
        page.press("Offer");
        page.type("Content", Keys.chord(Keys.CONTROL, "v"));
        page.hasValue("Content", expected);
        page.press("Cancel");
    }
}
