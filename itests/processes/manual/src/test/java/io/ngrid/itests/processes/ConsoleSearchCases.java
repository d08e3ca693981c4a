package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ConsolePage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.stuck.StuckWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Finding elements and keys in the console, and changing all matches. */
abstract class ConsoleSearchCases extends ConsoleCases {
    private static final String MATCHES = "table[aria-label=Matches] a.mono";
    private static final String KEYS = "table[aria-label=Keys] a";

    /** A small queue is searched in milliseconds, so this reports each search as running until the page cancels it. */
    private static final String PROLONG_SEARCHES = """
            const send = fetch;
            window.cancelled = new Set();
            window.fetch = async (url, options) => {
              const response = await send(url, options);
              if (!/^api\\/search(\\?|\\/start|\\/cancel)/.test(url)) return response;
              const status = await response.json();
              if (url.endsWith("cancel")) cancelled.add(status.id);
              return Response.json({ ...status, phase: cancelled.has(status.id) ? "CANCELLED" : "SEARCHING" });
            };
            """;

    ConsoleSearchCases(ConsoleCluster cluster, ConsolePage page) {
        super(cluster, page);
    }

    @Test
    void onlyTheConfirmedMatchesAreChanged() {
        ConsoleClient api = create("page-search", "red-1", "blue", "RED-2");
        api.post("queue/create", "queue", "page-parked");
        String gone = api.post("queue/offer", "queue", "page-search", "text", "green", "header.colour", "red")
                .get("sequence")
                .asText();
        open("manager", "/queues/page-search");
        page.type("Search text", "red").sendKeys(Keys.ENTER);
        page.lists(MATCHES, "red-1", "RED-2", "green");
        page.click("Move matches");
        page.shows("dialog", "Move 3 elements");
        api.post("element/delete", "queue", "page-search", "sequence", gone);
        api.post("queue/offer", "queue", "page-search", "text", "red-3");
        page.choose("Target queue", "page-parked");
        page.click("Move");
        page.shows(".result .warn", "Moved 2 of 3 elements from page-search to page-parked", "Skipped 1");
        assertThat(ready("page-parked")).containsExactly("red-1", "RED-2");

        page.click("Search again");
        page.lists(MATCHES, "red-3");
        page.click("Fields: Content");
        page.shows("[aria-label=Elements]", "No element matches");
        page.click("Fields: Content");
        page.click("Delete matches");
        page.type("Type 1 to confirm", "1").sendKeys(Keys.ENTER);
        page.shows(".result .good", "Deleted 1 of 1 element");
        assertThat(ready("page-search")).containsExactly("blue");

        open("viewer", "/queues/page-parked?search=2&states=READY");
        page.lists(MATCHES, "RED-2");
        page.lists(".progress button", "Search again");
    }

    @Test
    void theCountFollowsDeletionsAndThePageIsKeptWhileItExists() {
        create("page-count", IntStream.range(0, 22).mapToObj(i -> "e" + i).toArray(String[]::new));
        open("manager", "/queues/page-count?search=e");
        page.click("Next");
        page.press("e20");
        page.click("Delete");
        page.click("Delete");
        page.lists(".progress strong", "21 matches");
        page.lists(MATCHES, "e21");

        page.press("e21");
        page.click("Delete");
        page.click("Delete");
        page.lists(".progress strong", "20 matches");
        page.shows(MATCHES, "e0", "e19");

        page.press("Delete matches");
        page.type("Type 20 to confirm", "20").sendKeys(Keys.ENTER);
        page.shows(".result .good", "Deleted 20 of 20 elements");
    }

    @Test
    void aRunningSearchShowsItsMatchesAndIsCancelledWhenThePageIsLeft() {
        create("page-cancel", "needle", "hay");
        open("manager", "/queues/page-cancel");
        page.script(PROLONG_SEARCHES);
        page.type("Search text", "needle").sendKeys(Keys.ENTER);
        page.lists(MATCHES, "needle");
        page.shows(".progress", "1 match so far", "of 2 elements");
        page.click("Cancel");
        page.shows(".progress", "Cancelled after 1 match");
        page.lists(".progress button", "Search again");

        page.click("Search again");
        page.lists(".progress button", "Cancel");
        page.click("Nodes");
        eventually("the second search is cancelled")
                .until(() -> page.script("return cancelled.size"), Long.valueOf(2)::equals);
    }

    @Test
    void stuckWorkLeadsToItsCause(@TempDir Path directory) throws IOException {
        KarafInstance node = cluster.follower();
        Path bundle = new TestBundle("stuck").packageOf(StuckWork.class).writeTo(directory);
        KarafNodes.shell(node, "bundle:install -s " + bundle.toUri());
        try {
            open("manager", "/queues/" + StuckWork.BLOCKED);
            page.lists(".tabs .badge", "0", "1", "2", "0", "0");
            page.shows(".legend", "Blocked 2");
            String blocker = api().get("elements", "queue", StuckWork.BLOCKED, "state", "scheduled")
                    .at("/elements/0/sequence")
                    .asText();
            page.click("Blocked");
            page.click("element " + blocker);
            page.shows("dialog", "payment-1", "Last error", "the bank is closed");

            page.go("/");
            page.showsFinding("Queue page-blocked has 2 blocked elements");
            eventually("the title counts the findings")
                    .untilAsserted(() -> assertThat(page.browser().getTitle())
                            .startsWith("("
                                    + api().get("overview").get("findingCount").asInt() + ") "));
            page.click("View element " + blocker);
            page.shows("dialog", "payment-1", "the bank is closed");

            page.go("/queues/" + StuckWork.DEAD + "?state=DEAD");
            page.click("Group by cause");
            page.lists("table[aria-label=Causes] td:first-child", "no customer *", "<b class=injected>");
            assertThat(page.texts(".injected")).isEmpty();
            page.click("no customer *");
            page.lists(MATCHES, "order-1", "order-3");
            page.click("Retry matches");
            page.shows("dialog", "Retry 2 dead letters");
            page.click("Retry");
            page.shows(".result .good", "Retried 2 of 2 elements");
            assertThat(ready(StuckWork.DEAD)).containsExactly("order-1", "order-3");
        } finally {
            KarafNodes.shell(node, "bundle:uninstall stuck");
        }
    }

    @Test
    void keysAreListedByPrefixAndDifferentKeysLookDifferent() {
        String emoji = "k\ud83d\udc69\u200d\ud83d\udcbb";
        String persian = "k\u0645\u06cc\u200c\u0631\u0648\u0645";
        ConsoleClient api = api();
        api.post("map/create", "map", "page-keys");
        for (String key : List.of("other", "k ", "k\u200dk", emoji, persian)) {
            api.post("map/put", "map", "page-keys", "key", key, "value", "v");
        }
        open("viewer", "/maps/page-keys");
        page.type("Key", "k");
        page.click("List by prefix");
        eventually("the keys with the prefix")
                .untilAsserted(() -> assertThat(page.texts(KEYS))
                        .containsExactlyInAnyOrder("k‹U+0020›", "k‹U+200D›k", emoji, persian));
    }

    @Test
    void offersDoNotHideAPurge() {
        ConsoleClient api = create("page-events");
        api.post("queue/purge", "queue", "page-events");
        for (int i = 0; i < 1_000; i++) {
            api.post("queue/offer", "queue", "page-events", "text", "routine");
        }
        api.post("queue/delete", "queue", "page-events", "force", "true");
        open("viewer", "/events");
        page.type("Filter by action, target or user", "purge page-events");
        page.shows("table[aria-label=Events]", "queue-purge");

        // The open page merges new events with those that it has loaded.
        api.post("queue/create", "queue", "page-events-later");
        api.post("queue/purge", "queue", "page-events-later");
        page.type("Filter by action, target or user", "queue-purge page-events");
        page.shows("table[aria-label=Events]", "page-events-later");
        assertThat(page.texts("table[aria-label=Events] tbody tr")).hasSize(2);
        api.post("queue/delete", "queue", "page-events-later");
    }
}
