package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ConsolePage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.planted.Planter;
import io.ngrid.testkit.GatewayBundle;
import io.ngrid.testkit.SingletonBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The console's pages in headless Chromium. No test may cause a script error or violate the security policy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsolePageCases {
    private static final String CONTENTS = "[aria-label=Elements] a.mono";
    private static final String COUNTS = ".tabs .badge";
    private static final String KEYS = "[aria-label='Ordering keys']";
    private static final String NODES = "table[aria-label=Members] tbody tr";

    private final ConsoleCluster cluster;
    private ConsolePage page;

    ConsolePageCases(ConsoleCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void startBrowser(@TempDir Path profile) {
        page = new ConsolePage(Chromium.start(profile));
    }

    @AfterEach
    void noScriptErrorOrPolicyViolation() {
        assertThat(page.errors()).isEmpty();
    }

    @AfterAll
    void quitBrowser() {
        if (page != null) {
            page.browser().quit();
        }
    }

    @Nested
    class Search extends ConsoleSearchCases {
        Search() {
            super(ConsolePageCases.this.cluster, ConsolePageCases.this.page);
        }
    }

    @Nested
    class Forms extends ConsoleFormCases {
        Forms() {
            super(ConsolePageCases.this.cluster, ConsolePageCases.this.page);
        }
    }

    @Nested
    class Actions extends ConsoleActionCases {
        Actions() {
            super(ConsolePageCases.this.cluster, ConsolePageCases.this.page);
        }
    }

    @Nested
    class Traces extends ConsoleTraceCases {
        Traces() {
            super(ConsolePageCases.this.cluster, ConsolePageCases.this.page);
        }
    }

    @Test
    void aSharedLinkSurvivesTheLoginAndALostSessionReturnsToIt() {
        page.open(cluster.url(cluster.follower()) + "#/nodes");
        page.logIn("viewer", "wrong");
        page.shows("[role=alert]", "password");
        page.logIn("nobody", "nobody");
        page.shows("[role=alert]", "role");
        page.logIn("viewer", "viewer");
        page.lists("h1", "Nodes");

        page.dropSession();
        page.shows("form", "Your session has ended");
        page.logIn("viewer", "viewer");
        page.lists("h1", "Nodes");

        page.click("Log out");
        page.lists("h1", "Log in");
        page.browser().navigate().refresh();
        page.lists("h1", "Log in");
    }

    @Test
    void nodesShowTheAgeOfTheirLastBackup() {
        open("viewer", "/nodes");
        page.shows("table[aria-label='Scheduled backups'] tbody tr", " ago", "scheduled-", "Not scheduled");
    }

    @ParameterizedTest
    @CsvSource({
        "viewer,  '',                       '',          0, 0",
        "manager, Offer Pause Purge,        Move Delete, 0, 0",
        "admin,   Offer Pause Purge Delete, Move Delete, 1, 2"
    })
    void eachRoleIsOfferedOnlyItsActions(String user, String onQueue, String onElement, int edits, int transfers) {
        String queue = createQueue("page-" + user, "one");
        open(user, "/queues/" + queue);
        page.lists(CONTENTS, "one");
        page.shows("[aria-label=Settings]", "max.deliveries");
        assertThat(String.join(" ", page.texts(".heading button"))).isEqualTo(onQueue);
        assertThat(page.texts("[aria-label=Settings] button")).hasSize(edits);

        page.click("one");
        page.lists("dialog pre", "one");
        assertThat(String.join(" ", page.texts("dialog button:not(.quiet)"))).isEqualTo(onElement);

        page.go("/nodes");
        page.shows(NODES, "Leader", "Follower", "free");
        assertThat(page.texts(NODES + " button")).hasSize(transfers);
    }

    @Test
    void aFairQueueIsCreatedShowsItsLargestKeysAndBecomesNormal() {
        String markup = "<img class=injected src=x>\u001b" + "x".repeat(220);
        open("admin", "/queues");
        page.click("New queue");
        page.type("Name", "page-fair");
        page.choose("order", "fair");
        page.type("key.in.flight.max", "2");
        page.type("key.rate", "10/1m");
        page.click("Create");
        page.shows("[aria-label=Settings]", "fair", "10/1m");
        page.shows(KEYS, "No ordering keys");

        for (String key : List.of("acme", markup, "acme")) {
            api().post("queue/offer", "queue", "page-fair", "text", "one", "ordering.key", key);
        }
        api().post("queue/offer", "queue", "page-fair", "text", "two", "ordering.key", "later", "delay", "3h");
        api().post("queue/offer", "queue", "page-fair", "text", "three");
        page.click("Reload keys");
        page.lists(KEYS + " td.fill", "acme", markup.replace("\u001b", "‹U+001B›"), "later");
        page.shows(KEYS, "3 keys · 1 ready element without a key", "Its turn", "A delay");
        assertThat(page.texts(".injected")).isEmpty();
        assertFits();
        page.saveScreenshot("keys");

        page.click("Edit settings");
        page.choose("order", "normal");
        page.type("key.in.flight.max", "1");
        page.type("key.rate", "none");
        page.click("Save");
        page.shows("[aria-label=Settings]", "normal");
        page.lists("dialog");
        page.click("4");
        page.lists("dialog pre", "two");
    }

    @Test
    void markupAndInvisibleCharactersStayVisibleText() {
        String markup = "<img class=injected src=x><script>document.title=1</script>";
        String key = "<i class=injected>../a?b#c&d=%</i>";
        String queue =
                createQueue("page-markup", markup, "a\u202eb\u001bc", "{\"<u class=injected>\":9007199254740993}");
        api().post("map/create", "map", "page-markup");
        api().post("map/put", "map", "page-markup", "key", key, "value", markup);

        open("manager", "/queues/" + queue);
        page.shows(CONTENTS, markup, "a‹U+202E›b‹U+001B›c");
        page.click("{\"<u class=injected>\":9007199254740993}");
        page.lists("dialog pre", "{\n  \"<u class=injected>\": 9007199254740993\n}");
        assertThat(page.texts(".injected")).isEmpty();

        page.go("/maps/page-markup");
        page.click(key);
        page.shows("dialog", key, markup);
        page.click("Remove");
        page.shows("dialog form", key);
        assertThat(page.texts(".injected")).isEmpty();
        page.click("Remove");
        page.shows("[aria-label=Entries]", "No entries");
        page.type("Key", key).sendKeys(Keys.ENTER);
        page.shows("dialog", "Not found");
        assertThat(page.texts(".injected")).isEmpty();
    }

    @Test
    void aPublicationReachesASubscriptionWhoseFilterStaysText() {
        open("admin", "/topics");
        page.click("New topic");
        page.type("Name", "page-news");
        page.click("Create");
        page.click("Subscribe");
        page.type("Name", "eu");
        page.type("Filter", "region=\\<img src\\=x class\\=injected\\>");
        page.click("Subscribe");
        page.shows("table[aria-label=Subscriptions]", "page-news.eu", "region=\\<img src\\=x class\\=injected\\>");

        page.click("Publish");
        page.type("Content", "hello");
        page.type("Headers", "region=<img src=x class=injected>");
        page.type("Priority", "9");
        page.click("Publish");
        page.shows(".heading", "1 publication");
        assertThat(page.texts(".injected")).isEmpty();

        page.click("page-news.eu");
        page.click("hello");
        page.shows("dialog dl", "Priority\n9");
        assertThat(page.texts(".injected")).isEmpty();
        api().post("topic/delete", "topic", "page-news", "force", "true");
    }

    @Test
    void onlyAnAdminBreaksTheLockOfASingleton(@TempDir Path directory) throws IOException {
        Path journal = Files.createFile(directory.resolve("journal"));
        Path bundle = Files.write(directory.resolve("job.jar"), SingletonBundle.singleton("page-job", journal));
        KarafInstance node = cluster.follower();
        KarafNodes.shell(node, "bundle:install -s " + bundle.toUri());
        try {
            open("manager", "/locks");
            page.shows("table[aria-label=Locks]", "job");
            assertThat(page.texts("table[aria-label=Locks] tbody button")).isEmpty();

            open("admin", "/locks");
            page.click("Break job");
            page.click("Break");
            page.shows("#toasts", "is broken");
            eventually("the singleton is stopped and started again")
                    .until(() -> Files.readAllLines(journal).size() == 3);

            assertThat(KarafNodes.shell(node, "ngrid:lock-break --force job")).contains("is broken");
        } finally {
            KarafNodes.shell(node, "bundle:uninstall page-job");
        }
    }

    @Test
    void anAdminFindsAndClosesOneOfManyConnections(@TempDir Path directory) throws IOException {
        String ids = "table[aria-label=Connections] tbody td:first-child";
        Path bundle = Files.write(directory.resolve("gateway.jar"), GatewayBundle.of("page-gateway"));
        KarafInstance node = cluster.follower();
        createQueue(GatewayBundle.QUEUE);
        open("admin", "/connections");
        page.shows("main", "No gateway");
        KarafNodes.shell(node, "bundle:install -s " + bundle.toUri());
        try {
            page.shows("main", "The port is busy.", "of 10,000", GatewayBundle.MARKUP);
            assertThat(page.texts(ids)).hasSize(50);
            String at = page.texts(ids).get(0).replaceFirst("^[^@]*", "");
            assertThat(page.texts(".injected")).isEmpty();
            page.click("Next");
            page.shows(ids, "fake-51" + at, "fake-100" + at);
            page.go("/connections?page=999");
            page.shows(ids, "fake-10000");
            page.type("Filter by client, user or address", "client-7777");
            page.lists(ids, "fake-7777" + at);

            page.go("/queues/" + GatewayBundle.QUEUE);
            page.shows("main", "9,999 consumers");
            page.shows("table[aria-label=Consumers]", "fake consumers: client-10,");

            page.go("/connections?destination=full");
            page.lists(ids, "fake-1" + at);
            page.click("fake-1" + at);
            page.shows("table[aria-label=Links]", "Blocked: queue full is full", GatewayBundle.MARKUP);
            assertThat(page.texts(".injected")).isEmpty();
            page.click("Close connection");
            page.shows("dialog", "user alice");
            page.click("Close connection");
            page.shows("main", "of 9,999");

            assertThat(KarafNodes.shell(cluster.leader(), "ngrid:connection-close --force fake-2" + at))
                    .contains("client-2");
            assertThat(KarafNodes.shell(node, "ngrid:connection-list --max 1")).contains("fake-3");
        } finally {
            KarafNodes.shell(node, "bundle:uninstall page-gateway");
        }
        page.shows("main", "No gateway");
        api().post("queue/delete", "queue", GatewayBundle.QUEUE);
    }

    @Test
    void anOperatorFindsDeadLettersAndFixesSingleElements(@TempDir Path directory) throws IOException {
        String target = createQueue("page-target");
        KarafInstance node = cluster.follower();
        Path bundle = new TestBundle("planter").packageOf(Planter.class).writeTo(directory);
        KarafNodes.shell(node, "bundle:install -s " + bundle.toUri());
        try {
            open("manager", "/queues/" + Planter.QUEUE);
            page.lists(COUNTS, "0", "1", "0", "1", "5");
            page.click("Overview");
            page.showsFinding("Queue page-planted has 5 dead letters");
            page.click("View dead letters");
            page.shows("[aria-label=Elements]", Planter.REASON);
            page.click("dead-2");
            page.lists("dialog pre", Planter.REASON, "dead-2");
            assertThat(page.texts(".injected")).isEmpty();
            page.click("Retry");
            page.lists(CONTENTS, "dead-1", "dead-3", "dead-4", "dead-5");

            page.click("dead-3");
            page.click("Move");
            page.choose("Target queue", target);
            page.click("Move");
            page.lists(CONTENTS, "dead-1", "dead-4", "dead-5");
            assertThat(ready(target)).containsExactly("dead-3");

            page.click("Retry all");
            page.type("At most", "1");
            page.click("Retry");
            page.lists(CONTENTS, "dead-4", "dead-5");
            page.click("Delete all");
            page.type("Type page-planted to confirm", Planter.QUEUE).sendKeys(Keys.ENTER);
            page.shows("[aria-label=Elements]", "No dead letters");

            page.click("Delayed");
            page.click("delayed");
            page.click("Deliver now");
            page.shows("[aria-label=Elements]", "No delayed elements");

            page.click("In flight");
            page.lists(CONTENTS, "held");
            page.saveScreenshot("in-flight");
            page.click("held");
            page.shows("dialog", "Held by", node.nodeId());
            page.click("Delete");
            page.click("Delete");
            page.lists(COUNTS, "3", "0", "0", "0", "0");
            assertThat(ready(Planter.QUEUE)).containsExactlyInAnyOrder("dead-1", "dead-2", "delayed");
        } finally {
            KarafNodes.shell(node, "bundle:uninstall planter");
        }
    }

    @Test
    void aBadgeShowsThatTheRateHoldsElementsBack() {
        String queue = createQueue("page-quota", "first", "second");
        open("viewer", "/queues");
        page.click(queue);
        page.lists("h1 .badge", "No consumer");

        KarafNodes.shell(
                cluster.leader(),
                "ngrid:queue-set --setting 'delivery.rate=1/1d' " + queue + "; ngrid:queue-poll " + queue);

        page.shows("h1", "Rate limit 1/1d");
        page.click("Queues");
        page.shows("table", "Rate limit 1/1d");
        api().post("queue/delete", "queue", queue, "force", "true");
    }

    @Test
    void destructiveActionsAskFirstAndAreAudited() {
        open("admin", "/queues");
        page.click("New queue");
        page.type("Name", "page-life");
        page.type("capacity", "many");
        page.click("Create");
        page.shows("dialog [role=alert]", "many");
        page.type("capacity", "10");
        page.click("Create");
        page.lists("dialog");
        page.click("Offer");
        page.type("Content", "precious");
        page.click("Offer");
        page.shows("#toasts", "Offered element ");
        page.lists(CONTENTS, "precious");

        page.click("Pause");
        page.click("Pause");
        page.shows("h1", "Paused");
        page.click("Resume");
        page.lists(".heading button", "Offer", "Pause", "Purge", "Delete");
        page.click("Edit settings");
        page.type("capacity", "20");
        page.click("Save");
        page.shows(".heading", "1 of at most 20 elements");

        page.click("Purge");
        page.type("Type page-life to confirm", "another").sendKeys(Keys.ENTER);
        page.click("Cancel");
        page.click("Purge");
        assertThat(ready("page-life")).containsExactly("precious");
        page.type("Type page-life to confirm", "page-life").sendKeys(Keys.ENTER);
        page.shows("[aria-label=Elements]", "No ready elements");

        page.click("Events");
        page.type("Filter by action, target or user", "purge page-life");
        page.lists("td[data-label=By]", "admin via HTTP");
    }

    @Test
    void dialogsAndEventsShowTheNamesThatApplicationsUse() {
        open("manager", "/queues/" + createQueue("page_x2F_named", "a"));
        page.click("Purge");
        page.shows("dialog h2", "Purge page/named?");
        page.type("Type page/named to confirm", "page/named").sendKeys(Keys.ENTER);
        page.shows("#toasts", "Purged page/named.");

        page.click("Events");
        page.type("Filter by action, target or user", "purge page/named");
        page.lists("td[data-label=Target]", "page/named");
    }

    @Test
    void aChangeOfSeveralElementsSaysWhereItStopped() {
        String queue = createQueue("page-partial", "a", "b", "c");
        String second =
                api().get("elements", "queue", queue).at("/elements/1/sequence").asText();
        open("manager", "/queues/" + queue);
        page.click("Select all on this page");
        api().post("element/delete", "queue", queue, "sequence", second);

        page.click("Delete");
        page.click("Delete");

        page.shows("dialog [role=alert]", "Stopped at element " + second + ", after 1 of 3");
        assertThat(page.texts("#toasts .notice")).isEmpty();
        assertThat(ready(queue)).containsExactly("c");
    }

    @Test
    void editsAnEntryWithoutChangingItsExpiryAndClearsTheMap() {
        api().post("map/create", "map", "page-edit", "ttl", "9h");
        api().post("map/put", "map", "page-edit", "key", "session", "value", "before");
        api().post("map/set", "map", "page-edit", "ttl", "none");
        open("manager", "/maps/page-edit");

        page.click("session");
        page.click("Edit");
        page.type("New value", "after");
        page.click("Save");
        page.shows("dialog", "after", "in 8");

        page.go("/maps/page-edit");
        page.click("Clear");
        page.type("Type page-edit to confirm", "page-edit").sendKeys(Keys.ENTER);
        page.shows("[aria-label=Entries]", "No entries");
    }

    @Test
    void anEditNeverOverwritesAValueThatHasChangedMeanwhile() {
        api().post("map/create", "map", "page-race", "ttl", "9h");
        api().post("map/put", "map", "page-race", "key", "price", "value", "<b class=injected>1");
        open("manager", "/maps/page-race");
        page.lists("td[data-label=Value]", "<b class=injected>1");
        page.shows("td[data-label=Expires]", "in 8");
        page.saveScreenshot("map");

        page.click("price");
        page.click("Edit");
        page.type("New value", "mine");
        api().post("map/put", "map", "page-race", "key", "price", "value", "theirs");
        page.click("Save");
        page.shows("dialog", "has changed");
        page.lists("td[data-label=Value]", "theirs");
        assertThat(page.script("return document.querySelector('textarea').value"))
                .isEqualTo("mine");

        page.click("Cancel");
        page.lists("dialog pre", "theirs");
        page.click("Edit");
        page.type("New value", "merged");
        page.click("Save");
        page.lists("td[data-label=Value]", "merged");
    }

    @Test
    void showsTheHolderOfAnEntryAndBreaksALockWhoseNameIsFreeText(@TempDir Path directory) throws IOException {
        Path bundle = Files.write(directory.resolve("holder.jar"), EntryHolderProbe.bundle("page-holder"));
        KarafInstance node = cluster.follower();
        KarafNodes.shell(node, "bundle:install -s " + bundle.toUri());
        try {
            eventually("the entry is held")
                    .until(() -> api().tryGet("map/entry", "map", EntryHolderProbe.MAP, "key", "member")
                                    .statusCode()
                            == 200);
            open("admin", "/maps/" + EntryHolderProbe.MAP);
            page.shows("td[data-label='Held by']", "page-holder", "on " + node.nodeId());
            page.saveScreenshot("held-entry");

            page.go("/locks");
            page.shows("table[aria-label=Locks]", EntryHolderProbe.LOCK);
            assertThat(page.texts(".injected")).isEmpty();
            page.click("Break " + EntryHolderProbe.LOCK);
            page.click("Break");
            page.shows("#toasts", EntryHolderProbe.LOCK, "is broken");
        } finally {
            KarafNodes.shell(node, "bundle:uninstall page-holder");
        }
    }

    @Test
    void pagesElementsAndKeepsTheUsersPlaceDuringARefresh() {
        String[] all = IntStream.range(0, 22).mapToObj(i -> "e" + i).toArray(String[]::new);
        String queue = createQueue("page-long", all);
        String last = api().get("elements", "queue", queue)
                .at("/elements/21/sequence")
                .asText();
        open("viewer", "/queues/" + queue);
        page.click("Next");
        page.lists(CONTENTS, "e20", "e21");
        page.click("Previous");
        page.shows(CONTENTS, "e0", "e19");

        WebElement field = page.type("Sequence", last);
        Object scrolled = page.script("scrollTo(0, 200); return scrollY");
        api().post("queue/offer", "queue", queue, "text", "later");
        page.lists(COUNTS, "23", "0", "0", "0", "0");
        assertThat(page.browser().switchTo().activeElement()).isEqualTo(field);
        assertThat(page.script("return scrollY")).isEqualTo(scrolled);

        field.sendKeys(Keys.ENTER);
        page.lists("dialog pre", "e21");
        page.browser().switchTo().activeElement().sendKeys(Keys.ESCAPE);
        page.lists("dialog");
        assertThat(page.browser().switchTo().activeElement()).isEqualTo(field);
        assertThat(page.browser().getCurrentUrl()).doesNotContain("element=");
    }

    @Test
    void aManagerPausesRunsAndResumesASchedule() throws IOException {
        String queue = createQueue("page-scheduled");
        cluster.leader()
                .edit(
                        "io.ngrid.schedule-yearly.cfg",
                        Map.of("name", "yearly", "cron", "30 2 29 2 *", "zone", "Europe/Berlin", "queue", queue));
        open("manager", "/schedules");
        page.shows("td[data-label='Next run']", "-02-29 02:30:00 UTC+01:00");
        page.go("/maps");
        page.click("Internal");
        page.click("ngrid.schedules");
        page.shows("table[aria-label=Keys]", "yearly");
        assertThat(page.texts("main button")).doesNotContain("Put", "Clear");
        page.go("/maps");
        page.shows("nav.choices", "Internal");
        assertThat(page.texts("main a")).doesNotContain("ngrid.schedules");

        page.go("/schedules");
        page.click("Pause yearly");
        page.click("Pause");
        page.shows("td[data-label=Schedule]", "paused");
        page.click("Run now yearly");
        page.click("Run now");
        page.shows("td[data-label='Last run']", "UTC+");
        page.click("Resume yearly");
        page.shows("td[data-label='Next run']", "-02-29 02:30:00");
        page.lists("td.actions button", "Pause", "Run now");
        assertThat(ready(queue)).containsExactly("yearly");
    }

    @Test
    void everyViewFitsANarrowScreen() {
        String queue = createQueue("page-narrow-" + "x".repeat(40), "y".repeat(500));
        Dimension size = page.browser().manage().window().getSize();
        open("admin", "/");
        page.browser().manage().window().setSize(new Dimension(390, 800));
        try {
            for (String view : List.of("Nodes", "Queues", "Topics", "Maps", "Schedules", "Connections", "Events")) {
                page.click(view);
                page.lists("h1", view);
                assertFits();
            }
            page.go("/queues/" + queue);
            page.shows(CONTENTS, "yyy");
            assertFits();
            page.click("Overview");
            page.shows("h1", "attention");
            assertFits();
        } finally {
            page.browser().manage().window().setSize(size);
        }
    }

    @Test
    void thePageStaysUsefulWhenTheLeaderTheQuorumAndItsOwnNodeAreLost() throws IOException {
        String queue = createQueue("page-failover", "kept");
        KarafInstance own = cluster.follower();
        KarafInstance leader = cluster.leader();
        KarafInstance third = cluster.nodes().stream()
                .filter(node -> !node.equals(own) && !node.equals(leader))
                .findFirst()
                .orElseThrow();
        page.open(cluster.url(own));
        page.logIn("manager", "manager");
        page.shows(".verdict", "The leader is " + leader.nodeId());

        leader.kill();
        page.shows("main", leader.nodeId() + " is unreachable", "2 of 3", "accepts writes", "The leader is");
        page.go("/queues/" + queue);
        page.click("Offer");
        page.type("Content", "after");
        page.click("Offer");
        page.lists(CONTENTS, "kept", "after");

        third.kill();
        page.shows(".banner", "No quorum", "1 of 3 voters");
        page.click("Reload");
        page.shows("[aria-label=Elements] .notice", "This is the state at");
        page.lists(CONTENTS, "kept", "after");
        page.click("Nodes");
        page.lists(NODES + " .badge.bad", "Unreachable", "Unreachable");
        page.click("Queues");
        page.shows("table", queue);

        own.kill();
        page.shows(".banner", "No connection to " + own.nodeId(), "This is the state at");
        page.type("Filter by name", "failover");
        page.lists("td[data-label=Ready]", "2");
        page.click("Overview");
        page.lists("h1", "The current state is unknown");

        for (KarafInstance node : cluster.nodes()) {
            node.start();
        }
        cluster.nodes().forEach(cluster::awaitHealthy);
        page.logIn("manager", "manager");
        page.shows("main", "3 of 3", "accepts writes");
        page.lists(".banner");
    }

    private void assertFits() {
        page.lists(".loading");
        eventually("no horizontal scrolling")
                .until(() -> Boolean.TRUE.equals(page.script(
                        "const root = document.documentElement; return root.scrollWidth <= root.clientWidth")));
    }

    private void open(String user, String fragment) {
        page.openAs(user, cluster.url(cluster.follower()) + "#" + fragment);
    }

    private ConsoleClient api() {
        return cluster.client(cluster.follower(), "admin");
    }

    private String createQueue(String name, String... elements) {
        ConsoleClient api = api();
        api.post("queue/create", "queue", name);
        for (String element : elements) {
            api.post("queue/offer", "queue", name, "text", element);
        }
        return name;
    }

    private List<String> ready(String queue) {
        return api().get("elements", "queue", queue).findValuesAsText("text");
    }
}
