package io.ngrid.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.FakeGateway;
import io.ngrid.testkit.FakeTlsGateway;
import io.ngrid.testkit.Timeouts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes against a real node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    private TestConsole console;

    @BeforeAll
    void start(@TempDir Path directory) {
        console = new TestConsole(NGridConfig.builder()
                .port(0)
                .dataDirectory(directory)
                .operationTimeout(LONG)
                .build());
    }

    @AfterAll
    void stop() {
        console.close();
    }

    @Test
    void theOnlyVoterMayNotStop() {
        await().until(console.node::canServe);
        TestConsole.Reply reply = console.get("may-stop", "");
        assertThat(reply.error()).isEqualTo("409 needed");
        assertThat(reply.body().get("message").asText()).isEqualTo("writes need 1 of 1 voters, and 0 would remain");
    }

    @Test
    void aFairQueueListsItsKeysAndBecomesNormalAgain() {
        result("queue/create", "queue=fair&order=fair&key.in.flight.max=2&key.rate=10/1m");
        result("queue/offer", "queue=fair&text=one&ordering.key=acme");
        JsonNode settings = console.get("queue/settings", "queue=fair").ok().get("settings");
        assertThat(List.of("order", "key.in.flight.max", "key.rate"))
                .map(key -> settings.get(key).asText())
                .containsExactly("fair", "2", "10/1m");
        assertThat(console.get("queue/keys", "queue=fair").ok())
                .hasToString("{\"keys\":1,\"readyWithoutKey\":0,\"largest\":[{\"key\":\"acme\",\"elements\":1,"
                        + "\"inFlight\":0,\"sequence\":1,\"heldBackBy\":\"TURN\",\"remainingMillis\":-1}]}");
        assertThat(console.get("queue/keys", "queue=fair&limit=101").status()).isEqualTo(400);

        result("queue/set", "queue=fair&order=normal&key.in.flight.max=1&key.rate=none");
        assertThat(console.get("queue/settings", "queue=fair")
                        .ok()
                        .at("/settings/order")
                        .asText())
                .isEqualTo("normal");
        result("queue/delete", "queue=fair&force=true");
    }

    @Test
    void offersFindsAndCancelsAJob() {
        result("queue/create", "queue=jobs&order=fair&key.capacity=1");
        String offer = "queue=jobs&ordering.key=acme&text=call&job.id=hook";
        String job = "queue=jobs&ordering.key=acme&id=hook";
        assertThat(result("queue/offer", offer)).isEqualTo("offered");
        assertThat(result("queue/offer", offer)).isEqualTo("kept");
        assertThat(console.post("queue/offer", offer + "2")
                        .body()
                        .get("message")
                        .asText())
                .startsWith("the ordering key has reached key.capacity = 1, or queue jobs is full");

        assertThat(console.get("job", job).ok().get("jobId").asText()).isEqualTo("hook");
        assertThat(console.get("job", "queue=jobs&id=hook").status()).isEqualTo(404);
        assertThat(console.get("job", "queue=jobs&id=").status()).isEqualTo(400);
        assertThat(console.post("job/cancel", job).ok().get("status").asText()).isEqualTo("CANCELLED");
        assertThat(console.post("job/cancel", job).ok().get("status").asText()).isEqualTo("NOT_FOUND");
        result("queue/delete", "queue=jobs");
    }

    @Test
    void aRedriveReportsTheDeadLettersWhoseJobIdIsTaken() throws InterruptedException {
        result("queue/create", "queue=taken");
        DistributedQueue<String> queue = console.node.queue("taken", Codecs.string());
        result("queue/offer", "queue=taken&text=old&job.id=hook");
        queue.receive(Duration.ZERO, LONG).orElseThrow().reject("failed");
        result("queue/offer", "queue=taken&text=new&job.id=hook");

        JsonNode answer = console.post("queue/redrive", "queue=taken").ok();
        assertThat(answer.get("remaining").asLong()).isOne();
        assertThat(answer.get("result").asText()).contains("requeued 0 dead letters and left 1", "job ID");
        result("queue/delete", "queue=taken&force=true");
    }

    @Test
    void aDeadLetterHasTheStackTraceOfItsWorker() {
        DistributedQueue<String> queue = console.node.queue(
                QueueSettings.of("traced", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                Codecs.string());
        queue.offer("a");
        QueueConsumer consumer = queue.consume(ConsumerSettings.DEFAULT, element -> {
            throw new IllegalStateException("<bad>");
        });
        try (consumer) {
            await().until(() -> !queue.deadLetters(0, 1).isEmpty());
        }
        String element = "queue=traced&sequence=1";
        assertThat(console.get("element/stack-trace", element)
                        .ok()
                        .get("stackTrace")
                        .asText())
                .startsWith("java.lang.IllegalStateException: <bad>\n    at ");
        result("element/retry", element);
        assertThat(console.get("element/stack-trace", element)
                        .ok()
                        .get("stackTrace")
                        .asText())
                .isEmpty();
        result("queue/delete", "queue=traced&force=true");
    }

    @Test
    void listsPagesAndClosesConnections() {
        assertThat(console.get("gateways", "").ok().get("gateways")).isEmpty();
        assertThat(connections("")).isEmpty();
        assertThat(console.get("connections", "").ok().get("missing")).isEmpty();
        FakeTlsGateway gateway = new FakeTlsGateway();
        for (int i = 1; i <= 10_000; i++) {
            gateway.connect("client-" + i, FakeGateway.consumer("busy"));
        }
        String id = gateway.connect("Shop", FakeGateway.blockedProducer("full").withTopic("news")) + "@"
                + console.node.id();
        gateway.certificateExpires(Instant.ofEpochMilli(4_000_000_000_000L));
        console.service.addGateway(gateway, "");
        try {
            assertThat(console.get("gateways", "")
                            .ok()
                            .at("/gateways/0/health/certificateExpiryMillis")
                            .asLong())
                    .isEqualTo(4_000_000_000_000L);
            assertThat(console.get("gateways", "")
                            .ok()
                            .at("/gateways/0/connections")
                            .asInt())
                    .isEqualTo(10_001);
            assertThat(connections("")).hasSize(100);
            assertThat(connections("offset=8&limit=3"))
                    .containsExactly("fake-9@node-1", "fake-10@node-1", "fake-11@node-1");
            assertThat(connections("sort=blockedProducers&order=desc&limit=1")).containsExactly(id);
            assertThat(connections("filter=sHOP")).containsExactly(id);
            assertThat(connections("destination=full")).containsExactly(id);
            assertThat(connections("destination=news")).containsExactly(id);
            assertThat(console.get("connection", "connection=" + id)
                            .ok()
                            .at("/links/0/blocked")
                            .asText())
                    .isEqualTo("queue full is full");

            assertThat(result("connection/close", "connection=" + id)).endsWith("client ID Shop");
            assertThat(console.get("connection", "connection=" + id).error()).isEqualTo("404 not-found");
            assertThat(console.post("connection/close", "connection=" + id).error())
                    .isEqualTo("404 not-found");
        } finally {
            console.service.removeGateway(gateway);
        }
    }

    @Test
    void aQueueNamesTheLimitThatHoldsItsElementsBack() {
        DistributedQueue<String> queue = console.node.queue(
                QueueSettings.of("quota", "string").with(DeliverySettings.UNSET.withOption("delivery.rate", "1/1d")),
                Codecs.string());
        queue.addAll(List.of("first", "second"));
        awaitLimitedBy("");

        assertThat(queue.poll()).isNotNull();
        awaitLimitedBy("delivery.rate");
        assertThat(console.get("queue", "queue=quota").ok().at("/queue/limit").asText())
                .isEqualTo("1/1d");
        console.node.deleteQueue("quota", true);
    }

    private void awaitLimitedBy(String key) {
        await().untilAsserted(() -> assertThat(
                        console.get("queues", "filter=quota").ok().findValuesAsText("limitedBy"))
                .containsExactly(key));
    }

    private List<String> connections(String query) {
        return console.get("connections", query).ok().get("connections").findValuesAsText("id");
    }

    @Test
    void createsChangesPausesPurgesAndDeletesAQueue() {
        assertThat(result("queue/create", "queue=life&capacity=1")).isEqualTo("created");
        assertThat(result("queue/offer", "queue=life&text=a")).isEqualTo("offered");
        assertThat(console.post("queue/offer", "queue=life&text=b").error()).isEqualTo("409 rejected");
        assertThat(console.post("queue/set", "queue=life&capasity=2").error()).isEqualTo("400 invalid");
        result("queue/set", "queue=life&capacity=2");
        assertThat(console.get("queue/settings", "queue=life")
                        .ok()
                        .at("/settings/capacity")
                        .asText())
                .isEqualTo("2");

        result("queue/pause", "queue=life");
        await().untilAsserted(() -> {
            JsonNode detail = console.get("queue", "queue=life").ok();
            assertThat(detail.at("/queue/ready").asInt()).isEqualTo(1);
            assertThat(detail.get("findings").findValuesAsText("code")).containsExactly("paused");
        });
        result("queue/resume", "queue=life");
        assertThat(console.node.queue("life", Codecs.string()).admin().isPaused())
                .isFalse();

        assertThat(console.post("queue/delete", "queue=life").error()).isEqualTo("409 rejected");
        result("queue/purge", "queue=life");
        assertThat(texts("queue=life")).isEmpty();
        result("queue/offer", "queue=life&text=c");
        result("queue/delete", "queue=life&force=true");
        assertThat(console.get("queue/settings", "queue=life").error()).isEqualTo("404 not-found");
        await().untilAsserted(() -> assertThat(
                        console.get("events", "filter=LIFE&limit=1").ok().findValuesAsText("action"))
                .containsExactly("queue-delete"));
    }

    @Test
    void publishesToATopicAndShowsItsSubscriptions() {
        result("topic/create", "topic=news");
        result("topic/subscribe", "topic=news&name=eu&filter=region%3Deu&capacity=1");
        try (TemporaryQueue<String> temporary =
                console.node.topic("news", Codecs.string()).subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            String publication = "topic=news&text=a&header.region=eu&priority=9&ttl=1h";
            assertThat(result("topic/publish", publication + "&dedup.key=k")).isEqualTo("published");
            assertThat(result("topic/publish", publication + "&dedup.key=k")).isEqualTo("duplicate");
            assertThat(console.post("topic/publish", publication).error()).isEqualTo("409 rejected");
            assertThat(console.post("topic/publish", "topic=news&text=a&colour=red")
                            .error())
                    .isEqualTo("400 invalid");
            assertThat(console.post("queue/offer", "queue=news.eu&text=a&priority=x")
                            .error())
                    .isEqualTo("400 invalid");

            JsonNode element = console.get("elements", "queue=news.eu").ok().at("/elements/0");
            assertThat(element.get("priority").asInt()).isEqualTo(9);
            assertThat(element.get("ttlMillis").asLong()).isEqualTo(3_600_000);
            String name = temporary.queue().name();
            JsonNode detail = console.get("topic", "topic=news").ok();
            assertThat(detail.at("/topic/subscriptions").findValuesAsText("name"))
                    .containsExactly("news.eu", name);
            assertThat(detail.get("findings").findValuesAsText("code")).containsExactly("subscription-full");
            assertThat(console.get("queues", "temporary=true").ok().findValuesAsText("name"))
                    .containsExactly(name);
            assertThat(console.get("queues", "").ok().findValuesAsText("name")).noneMatch(each -> each.contains(":"));
        }
        assertThat(console.post("topic/delete", "topic=news").error()).isEqualTo("409 rejected");
        result("topic/delete", "topic=news&force=true");
        assertThat(console.get("topic/settings", "topic=news").error()).isEqualTo("404 not-found");
    }

    @Test
    void pagesAndChangesSingleElements() throws InterruptedException {
        DistributedQueue<String> queue = console.node.queue("work", Codecs.string());
        queue.offerAll(List.of("a", "b", "c", "d"));
        for (Delivery<String> delivery : queue.receive(4, LONG, LONG)) {
            delivery.reject("<bad>");
        }
        queue.offerDelayed("later", LONG);
        result("queue/create", "queue=other");

        JsonNode first =
                console.get("elements", "queue=work&state=DEAD&limit=3").ok();
        assertThat(first.findValuesAsText("text")).containsExactly("a", "b", "c");
        assertThat(texts("queue=work&state=DEAD&from=" + first.get("next"))).containsExactly("d");
        List<String> dead = first.findValuesAsText("sequence").stream()
                .map(sequence -> "queue=work&sequence=" + sequence)
                .toList();
        assertThat(console.get("element", dead.get(0)).ok().get("reason").asText())
                .isEqualTo("<bad>");

        assertThat(console.post("element/deliver", dead.get(0)).error()).isEqualTo("409 rejected");
        result("element/retry", dead.get(0));
        result("element/move", dead.get(1) + "&target=other");
        result("element/delete", dead.get(2));
        assertThat(console.post("element/delete", dead.get(2)).error()).isEqualTo("404 not-found");
        result(
                "element/deliver",
                "queue=work&sequence="
                        + console.get("elements", "queue=work&state=DELAYED")
                                .ok()
                                .at("/elements/0/sequence"));
        assertThat(console.post("queue/redrive", "queue=work").ok().get("count").asInt())
                .isEqualTo(1);

        assertThat(texts("queue=work")).containsExactlyInAnyOrder("a", "later", "d");
        assertThat(texts("queue=other")).containsExactly("b");
    }

    @Test
    void showsKeysAndHeadersAndDoesNotDeliverAnElementThatWaitsForItsKey() {
        DistributedQueue<String> queue = console.node.queue("keyed", Codecs.string());
        OfferOptions options = OfferOptions.NONE.withOrderingKey("<k>").withHeader("trace", "\"a\"\n");
        queue.offer("first", options);
        String second = "queue=keyed&sequence=" + queue.offer("second", options).sequence();

        JsonNode element = console.get("element", second).ok();
        assertThat(Stream.of("/state", "/remainingMillis", "/orderingKey", "/headers/trace")
                        .map(path -> element.at(path).asText()))
                .containsExactly("DELAYED", "-1", "<k>", "\"a\"\n");
        assertThat(console.get("elements", "queue=keyed&state=DELAYED").ok().findValuesAsText("remainingMillis"))
                .containsExactly("-1");
        assertThat(console.post("element/deliver", second).error()).isEqualTo("409 rejected");
    }

    @Test
    void offersReturnTheirSequenceAndBlockedElementsAreListedApart() {
        result("queue/create", "queue=chained");
        List<Long> sequences = Stream.of(
                        "", "&ordering.key=k&dedup.key=d", "&ordering.key=k", "&delay=1h", "&dedup.key=d")
                .map(options -> console.post("queue/offer", "queue=chained&text=a" + options)
                        .ok()
                        .get("sequence")
                        .asLong())
                .toList();

        assertThat(sequences).containsExactly(1L, 2L, 3L, 4L, 2L);
        Map.of("blocked", List.of("3"), "Scheduled", List.of("4"), "DELAYED", List.of("3", "4"), "in-flight", List.of())
                .forEach((state, expected) -> assertThat(console.get("elements", "queue=chained&state=" + state)
                                .ok()
                                .findValuesAsText("sequence"))
                        .isEqualTo(expected));
        await().untilAsserted(() -> {
            assertThat(console.get("queues", "sort=blocked&order=desc")
                            .ok()
                            .at("/queues/0/blocked")
                            .asInt())
                    .isPositive();
            assertThat(console.get("overview", "").ok().at("/totals/blocked").asInt())
                    .isPositive();
        });
    }

    @Test
    void searchesDeadLettersAndChangesOnlyTheConfirmedNumber() throws InterruptedException {
        DistributedQueue<String> queue = console.node.queue("sought", Codecs.string());
        queue.offerAll(List.of("order 1", "ORDER 2", "invoice 3", "order 4"));
        queue.receive(3, LONG, LONG).forEach(delivery -> delivery.reject("no customer"));
        String search = "search="
                + console.send(
                                "viewer",
                                "POST",
                                "search/start",
                                "",
                                TestConsole.FORM,
                                "queue=sought&text=order&states=dead,blocked&fields=content")
                        .ok()
                        .get("id")
                        .asText();

        assertThat(awaitPhase(search, "SEARCHED").get("matches").asInt()).isEqualTo(2);
        assertThat(console.get("search/matches", search + "&offset=1").ok().findValuesAsText("text"))
                .containsExactly("ORDER 2");
        assertThat(console.get("search/causes", search)
                        .ok()
                        .at("/causes/0/count")
                        .asInt())
                .isEqualTo(2);
        assertThat(console.send("viewer", "POST", "search/cancel", "", TestConsole.FORM, search)
                        .ok()
                        .get("phase")
                        .asText())
                .isEqualTo("SEARCHED");

        String delete = search + "&action=delete&confirm=";
        assertThat(console.send("viewer", "POST", "search/apply", "", TestConsole.FORM, delete + 2)
                        .error())
                .isEqualTo("403 forbidden");
        assertThat(console.post("search/apply", search + "&action=delete").error())
                .isEqualTo("400 invalid");
        assertThat(console.post("search/apply", delete + 3).error()).isEqualTo("409 rejected");
        console.post("search/apply", delete + 2).ok();

        assertThat(awaitPhase(search, "APPLIED").get("changed").asInt()).isEqualTo(2);
        assertThat(texts("queue=sought&state=dead")).containsExactly("invoice 3");
        assertThat(console.post("search/start", "queue=sought&fields=colour").error())
                .isEqualTo("400 invalid");
    }

    @Test
    void statusOfARefusedBulkActionNamesItsKind() {
        result("queue/create", "queue=bulk&codec=string");
        result("queue/create", "queue=bulk-bytes&codec=bytes");
        result("queue/offer", "queue=bulk&text=a");
        String search = "search="
                + console.post("search/start", "queue=bulk").ok().get("id").asText();
        awaitPhase(search, "SEARCHED");
        String move = search + "&confirm=1&action=move";

        assertThat(console.post("search/apply", move).error()).isEqualTo("400 invalid");
        assertThat(console.post("search/apply", move + "&target=typo").error()).isEqualTo("404 not-found");
        assertThat(console.post("search/apply", move + "&target=bulk-bytes").error())
                .isEqualTo("409 rejected");
        result("queue/delete", "queue=bulk&force=true");
        result("queue/delete", "queue=bulk-bytes");
        assertThat(console.post("search/apply", search + "&confirm=1&action=delete")
                        .error())
                .isEqualTo("409 rejected");
    }

    @Test
    void refusedOffersShowDurationsAsTheyAreEntered() {
        result("queue/create", "queue=brief&codec=string&element.ttl=1h");
        Map.of(
                        "delay=2h", "element.ttl = 1h: an element delayed by 2h",
                        "delay=2m&ttl=90s", "a time to live of 90s and a delay of 2m",
                        "delay=400d", "a delay of 400d",
                        "ttl=4000d", "a time to live of 4000d")
                .forEach((options, message) -> assertThat(console.post("queue/offer", "queue=brief&text=a&" + options)
                                .body()
                                .toString())
                        .contains(message));
        result("queue/delete", "queue=brief");
    }

    private JsonNode awaitPhase(String search, String phase) {
        return await().until(
                        () -> console.get("search", search + "&wait=5000").ok(),
                        status -> status.get("phase").asText().equals(phase));
    }

    @Test
    void findsAPurgeByItsWordsAfterAThousandOffers() {
        result("queue/create", "queue=audited");
        result("queue/purge", "queue=audited");
        Actor script = new Actor("script", Actor.Channel.HTTP);
        IntStream.range(0, 1_000)
                .forEach(i -> ((NodeAdmin) console.node).audit(script, "queue-offer", "audited", true, "offered"));

        assertThat(console.get("events", "filter=Audited+purge").ok().findValuesAsText("user"))
                .containsExactly("admin");
        assertThat(console.get("events", "limit=2500").ok().findValuesAsText("action"))
                .contains("leader-elected");
        assertThat(console.get("events", "limit=all").ok().findValuesAsText("action"))
                .hasSizeGreaterThan(1_000)
                .contains("leader-elected");
    }

    @Test
    void computesFindingsOncePerRequest() {
        int before = console.findingComputations.get();
        console.get("overview", "").ok();
        assertThat(console.findingComputations).hasValue(before + 1);
    }

    @Test
    void answersHeadLikeGet() {
        assertThat(Stream.of("overview", "session", "queue/purge")
                        .map(route -> console.send("admin", "HEAD", route, "", TestConsole.FORM, "")
                                .status()))
                .containsExactly(200, 200, 405);
    }

    @Test
    void describesEverySettingForForms() {
        result("queue/create", "queue=described");
        JsonNode fields = console.get("settings", "").ok();
        JsonNode values = console.get("queue/settings", "queue=described").ok().get("settings");

        assertThat(fields.get("queue").findValuesAsText("key")).containsExactlyElementsOf(values::fieldNames);
        assertThat(fields.at("/queue/4").toString())
                .contains(
                        "\"key\":\"full.policy\"",
                        "\"defaultValue\":\"reject\"",
                        "[\"reject\",\"drop-oldest\"]",
                        "\"open\":false");
        assertThat(fields.get("map").findValuesAsText("key")).contains("value.classes", "ttl");
    }

    @Test
    void offersOnlyValidJsonToAJsonQueue() {
        result("queue/create", "queue=documents&codec=json&dedup.window=2h");
        result("queue/offer", "queue=documents&text=[1]");

        assertThat(console.post("queue/offer", "queue=documents&text=[1").error())
                .isEqualTo("400 invalid");
        assertThat(texts("queue=documents")).containsExactly("[1]");
        assertThat(console.get("queue/settings", "queue=documents")
                        .ok()
                        .at("/settings/dedup.window")
                        .asText())
                .isEqualTo("2h");
    }

    @Test
    void listsHeldLocksWithTheirExactTokens() throws InterruptedException {
        ((NodeAdmin) console.node).raiseTokens(1L << 53);
        try (HeldLock lock = console.node.lock("report", LONG).acquire()) {
            await().untilAsserted(() -> {
                JsonNode page = console.get("locks", "filter=REP&sort=node").ok();
                assertThat(page.findValuesAsText("name")).containsExactly("report");
                assertThat(page.at("/locks/0/token").textValue()).isEqualTo(Long.toString(lock.token()));
                assertThat(page.at("/locks/0/node").asText()).isEqualTo("node-1");
                assertThat(page.at("/locks/0/leaseMillis").asLong()).isEqualTo(LONG.toMillis());
            });
        }
        await().untilAsserted(() ->
                assertThat(console.get("locks", "").ok().get("locks")).isEmpty());
    }

    @Test
    void breaksALock() throws InterruptedException {
        try (HeldLock lock = console.node.lock("hung", LONG).acquire()) {
            assertThat(console.post("lock/break", "lock=hung&token=" + (lock.token() + 1))
                            .status())
                    .isEqualTo(404);
            assertThat(console.post("lock/break", "lock=free").status()).isEqualTo(404);
            assertThat(lock.isHeld()).isTrue();

            assertThat(console.post("lock/break", "lock=hung&token=" + lock.token())
                            .ok()
                            .get("result")
                            .asText())
                    .startsWith("lock hung with token " + lock.token() + " is broken");

            await().until(() -> !lock.isHeld());
            assertThat(console.get("locks", "filter=hung")
                            .ok()
                            .at("/locks/0/broken")
                            .asBoolean())
                    .isTrue();
        }
    }

    @Test
    void filtersSortsAndPagesQueues() {
        for (int i = 0; i < 12; i++) {
            console.node
                    .queue("list-" + (char) ('a' + i), Codecs.string())
                    .offerAll(IntStream.rangeClosed(0, i / 2)
                            .mapToObj(String::valueOf)
                            .toList());
        }
        await().untilAsserted(() -> {
            JsonNode page = console.get("queues", "filter=LIST-&sort=ready&order=desc&offset=1&limit=3")
                    .ok();
            assertThat(page.get("total").asInt()).isEqualTo(12);
            assertThat(page.findValuesAsText("name")).containsExactly("list-l", "list-i", "list-j");
        });

        JsonNode overview = console.get("overview", "").ok();
        assertThat(overview.get("queues")).hasSize(10);
        assertThat(overview.at("/queues/0/name").asText()).isEqualTo("list-k");
        assertThat(overview.at("/totals/ready").asInt()).isGreaterThanOrEqualTo(42);
        assertThat(overview.at("/cluster/leader").asText()).isEqualTo("node-1");
        assertThat(console.get("nodes", "").ok().at("/nodes/0/state").asText()).isEqualTo("LEADER");
        assertThat(console.get("consumers", "").ok().get("consumers").isArray()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a/b", " a+b&c=d%2F ", "\"\\\n\0", "é😀<script>"})
    void anyTextCanBeAKey(String key) {
        String entry = "map=keys&key=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
        result("map/create", "map=keys");
        String json = console.service.json().write(Map.of("map", "keys", "key", key, "value", key));
        console.send("manager", "POST", "map/put", "", "application/json; charset=utf-8", json)
                .ok();

        assertThat(console.get("map/entry", entry).ok().at("/value/text").asText())
                .isEqualTo(key);
        assertThat(console.post("map/entry", entry).ok().get("key").asText()).isEqualTo(key);
        assertThat(console.get("map/keys", "map=keys").ok().at("/keys/0").asText())
                .isEqualTo(key);
        result("map/remove", entry);
        assertThat(console.get("map/entry", entry).body().get("message").asText())
                .contains(Printable.of(key));
        assertThat(console.post("map/remove", entry).error()).isEqualTo("404 not-found");
    }

    @Test
    void listsChangesAndDeletesAMap() {
        result("map/create", "map=prices");
        result("map/set", "map=prices&ttl=1h");
        assertThat(Stream.of("a", "b", "a").map(key -> result("map/put", "map=prices&value=1&key=" + key)))
                .containsExactly("added", "added", "replaced");

        assertThat(console.get("map/settings", "map=prices")
                        .ok()
                        .at("/settings/ttl")
                        .asText())
                .isEqualTo("1h");
        assertThat(console.get("map/keys", "map=prices&limit=1")
                        .ok()
                        .get("truncated")
                        .asBoolean())
                .isTrue();
        assertThat(console.get("map/keys", "map=prices&limit=2")
                        .ok()
                        .get("truncated")
                        .asBoolean())
                .isFalse();
        JsonNode first = console.get("map/keys", "map=prices&limit=1").ok();
        String next = URLEncoder.encode(first.get("next").asText(), StandardCharsets.UTF_8);
        assertThat(Stream.of(
                                first,
                                console.get("map/keys", "map=prices&from=" + next)
                                        .ok())
                        .map(page -> page.get("keys").toString()))
                .containsExactlyInAnyOrder("[\"a\"]", "[\"b\"]");
        assertThat(console.get("map/keys", "map=prices&prefix=b")
                        .ok()
                        .get("keys")
                        .toString())
                .isEqualTo("[\"b\"]");
        JsonNode listed = console.get("map/entries", "map=prices&prefix=b").ok().at("/entries/0");
        String edit = "map=prices&key=b&value=9&version=" + listed.get("version");
        assertThat(result("map/put", edit)).isEqualTo("replaced");
        assertThat(console.post("map/put", edit).error()).isEqualTo("409 rejected");
        await().until(() ->
                console.get("map", "map=prices").body().at("/map/size").asInt() == 2);
        assertThat(console.get("maps", "filter=pri&sort=size").ok().findValuesAsText("name"))
                .containsExactly("prices");
        assertThat(console.get("maps", "filter=pri&sort=memoryBytes").ok().findValuesAsText("name"))
                .containsExactly("prices");
        assertThat(console.post("map/delete", "map=prices").error()).isEqualTo("409 rejected");
        assertThat(result("map/delete", "map=prices&force=true")).isEqualTo("deleted");
    }

    @Test
    void runsClusterOperations() {
        result("queue/create", "queue=formed");
        assertThat(console.post("cluster/transfer-leadership", "node=node-1")
                        .ok()
                        .get("leader")
                        .asText())
                .isEqualTo("node-1");
        assertThat(result("cluster/upgrade", "")).contains("level");
        for (String route : List.of("cluster/promote", "cluster/remove", "cluster/transfer-leadership")) {
            TestConsole.Reply refusal = console.post(route, "node=node-9");
            assertThat(refusal.error()).isEqualTo("409 failed");
            assertThat(refusal.body().get("outcome").asText()).as(route).isEqualTo("not-executed");
        }
        assertThat(console.post("cluster/remove", "node=node-1")
                        .body()
                        .get("message")
                        .asText())
                .contains("only voter");
    }

    @ParameterizedTest
    @CsvSource({
        "queues,limit=0,400",
        "queues,limit=1000,200",
        "queues,limit=1001,400",
        "queues,limit=x,400",
        "queues,sort=colour,400",
        "queues,limt=1,400",
        "queues,limit=1&limit=2,400",
        "queues,filter,400",
        "queues,filter=%ff,400",
        "queues,filter=%,400",
        "events,limit=2501,400",
        "search,search=a,404",
        "search,search=a&wait=5001,400",
        "queue,'',400",
        "queue,queue=.,404",
        "elements,queue=..,404",
        "element,queue=a&sequence=-1,400",
        "nothing,'',404",
        "queue/purge,queue=a,405",
        "login,'',405",
        "logout,'',405"
    })
    void checksRoutesAndParameters(String route, String query, int status) {
        assertThat(console.get(route, query).status()).isEqualTo(status);
    }

    @Test
    void rejectsMalformedAndOversizedBodies() {
        result("queue/create", "queue=bodies");
        String form = "queue=bodies&text=";
        String largest = form + "x".repeat((1 << 20) - form.length());

        assertThat(console.post("queue/offer", largest + "x").error()).isEqualTo("413 too-large");
        assertThat(console.post("login", "user=a&password=" + "x".repeat(4096)).error())
                .isEqualTo("413 too-large");
        assertThat(console.post("queue/offer", "{\"queue\": \"bodies\"}").body().toString())
                .contains("application/json");
        assertThat(console.send("admin", "POST", "queue/offer", "", "text/plain", form)
                        .error())
                .isEqualTo("415 unsupported-type");
        assertThat(console.send("admin", "POST", "queue/offer", "", "application/json", "[1]")
                        .error())
                .isEqualTo("400 invalid");
        assertThat(console.send("admin", "POST", "queue/offer", "text=a", TestConsole.FORM, form)
                        .error())
                .isEqualTo("400 invalid");
        assertThat(console.send("viewer", "POST", "queue/offer", "", TestConsole.FORM, form)
                        .error())
                .isEqualTo("403 forbidden");
        assertThat(texts("queue=bodies")).isEmpty();
        assertThat(result("queue/offer", largest)).isEqualTo("offered");
    }

    @Test
    void changesCountTheElementsThatConsumersHold() throws InterruptedException {
        result("queue/create", "queue=leased");
        assertThat(console.post("queue/purge", "queue=leased").ok()).hasToString("{\"result\":\"purged\"}");
        result("queue/offer", "queue=leased&text=a");
        assertThat(console.node.queue("leased", Codecs.string()).receive(1, Timeouts.HANG, Duration.ofHours(1)))
                .hasSize(1);

        JsonNode paused = console.post("queue/pause", "queue=leased").ok();

        assertThat(paused.get("held").asLong()).isEqualTo(1);
        assertThat(paused.get("result").asText())
                .isEqualTo("paused; consumers already hold 1 element, which they may still handle");
        result("queue/delete", "queue=leased&force=true");
    }

    private String result(String route, String form) {
        return console.post(route, form).ok().get("result").asText();
    }

    private List<String> texts(String query) {
        return console.get("elements", query).ok().findValuesAsText("text");
    }

    @Test
    void eventsKeepStoredNamesAndListThoseOfApplications() {
        result("queue/create", "queue=named_x2F_eu");
        result("queue/delete", "queue=named_x2F_eu");
        await().untilAsserted(() -> {
            var answer = console.get("events", "filter=named_x2F_eu").ok();
            assertThat(answer.findValuesAsText("target")).containsOnly("named_x2F_eu");
            assertThat(answer.get("displayNames")).hasToString("{\"named_x2F_eu\":\"named/eu\"}");
        });
    }
}
