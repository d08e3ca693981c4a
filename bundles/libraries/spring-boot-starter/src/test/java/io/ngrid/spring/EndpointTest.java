package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.admin.Operations;
import io.ngrid.spring.ActuatorApplication.Reply;
import io.ngrid.spring.ManualPage.Script;
import io.ngrid.testkit.Timeouts;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Actuator endpoint of one real node, over HTTP. Every text that the application stores contains {@code secret}. */
@Tag("hosts")
class EndpointTest {
    private static final String ALL = "management.endpoints.web.exposure.include=*";
    private static final String WRITE = "management.endpoint.ngrid.access=unrestricted";
    private static final String ORDERS = "{'queue': 'orders'}";

    @TempDir
    Path directory;

    private ActuatorApplication start(String... properties) {
        ActuatorApplication shop = ActuatorApplication.start(
                Map.of(),
                Applications.cluster(directory, 1).get(0),
                "ngrid.queue.orders.codec=string\nngrid.queue.orders.max.deliveries=1",
                "ngrid.operation.timeout=" + Timeouts.HANG.toSeconds() + "s",
                String.join("\n", properties));
        await().until(() -> shop.statusOf(shop.management() + "/actuator/health") == 200);
        return shop;
    }

    private static DistributedQueue<String> withDeadLetters(ActuatorApplication shop, int count) {
        DistributedQueue<String> orders =
                shop.context().getBean(NGridNode.class).queue("orders", Codecs.string());
        for (int i = 0; i < count; i++) {
            orders.offer(
                    "secret-content",
                    OfferOptions.NONE
                            .keeping(JobId.of("secret-key-" + i, "secret-job"))
                            .withDeduplicationKey("secret-id-" + i)
                            .withHeader("secret-name", "secret-header"));
        }
        QueueConsumer consumer = orders.consume(ConsumerSettings.DEFAULT, order -> {
            throw new IllegalStateException("secret-reason");
        });
        try (consumer) {
            await().until(() -> orders.deadLetters(0, count).size() == count);
        }
        await().until(() -> shop.get("").body().contains("\"code\":\"dead-letters\""));
        return orders;
    }

    private static List<String> routes(String method) {
        return Operations.ALL.stream()
                .flatMap(operation -> operation.http().names().stream())
                .filter(route -> route.startsWith(method + " "))
                .map(route -> route.substring(method.length() + 1))
                .toList();
    }

    @Test
    void showsAStalledOutboxAndStaysHealthy() {
        Outboxes.Source outbox = () -> new Outboxes.Status(
                null, 0, 0, 0, List.of(), null, Outboxes.STALLED_MILLIS, "no driver for jdbc:x://db?password=secret");
        try (ActuatorApplication shop = start(ALL)) {
            Outboxes.add(shop.context().getBean(NGridNode.class), outbox);

            await().untilAsserted(() -> assertThat(shop.get("").body())
                    .contains("\"code\":\"outbox-stalled\"", "no driver for jdbc:x://db?password=***"));
            assertThat(shop.statusOf(shop.management() + "/actuator/health")).isEqualTo(200);
        } finally {
            Outboxes.remove(outbox);
        }
    }

    @Test
    void exposingEverythingPermitsNoChangeAndShowsNoData() throws Exception {
        try (var shop = start(ALL, "spring.jmx.enabled=true", "management.endpoints.jmx.exposure.include=*")) {
            DistributedQueue<String> orders = withDeadLetters(shop, 1);
            NGridNode node = shop.context().getBean(NGridNode.class);
            node.map("prices", Codecs.string(), Codecs.string()).put("secret-key", "secret-value");
            orders.offer("secret-ready", OfferOptions.NONE.keeping(JobId.of("secret-key", "secret-job")));

            assertThat(routes("POST"))
                    .isNotEmpty()
                    .allSatisfy(route -> assertThat(shop.post(route, ORDERS))
                            .asString()
                            .startsWith("403 ")
                            .contains(WRITE));
            assertThat(orders.deadLetters(0, 9)).hasSize(1);

            List<String> queries = List.of(
                    "",
                    "?queue=orders",
                    "?queue=orders.dlq",
                    "?queue=orders&state=dead",
                    "?queue=orders&sequence=1",
                    "?queue=orders&sequence=2",
                    "?queue=orders.dlq&sequence=1",
                    "?queue=orders&id=secret-job&ordering.key=secret-key",
                    "?map=prices",
                    "?map=prices&key=secret-key");
            assertThat(routes("GET").stream().flatMap(route -> queries.stream().map(query -> route + query)))
                    .allSatisfy(route -> assertThat(shop.get(route).body()).doesNotContain("secret"));
            assertThat(shop.get("elements?queue=orders&state=dead"))
                    .asString()
                    .startsWith("200 {\"elements\":[{\"sequence\":1,\"state\":\"DEAD\",\"attempts\":1,")
                    .contains("\"reason\":\"******\"", "\"text\":\"******\",\"sizeBytes\":14", "show-values");
            assertThat(shop.get("queue/keys?queue=orders")).asString().startsWith("403 ");
            assertThat(shop.get("element/stack-trace?queue=orders&sequence=1"))
                    .asString()
                    .startsWith("403 ")
                    .contains("set management.endpoint.ngrid.show-values");

            assertThat(ManagementFactory.getPlatformMBeanServer()
                            .queryNames(new ObjectName("org.springframework.boot:type=Endpoint,*"), null))
                    .map(name -> name.getKeyProperty("name"))
                    .contains("Health")
                    .doesNotContain("Ngrid");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint.ngrid.access=unrestricted, 200, 200",
        "endpoints.access.default=unrestricted, 200, 200",
        "endpoints.access.default=none endpoint.health.access=read-only endpoint.ngrid.access=unrestricted, 200, 200",
        "endpoint.ngrid.enabled=true, 200, 403",
        "endpoints.enabled-by-default=true, 200, 403",
        "endpoints.access.default=unrestricted endpoint.ngrid.access=read-only, 200, 405",
        "endpoint.ngrid.access=unrestricted endpoints.access.max-permitted=read-only, 200, 405",
        "endpoint.ngrid.access=none, 404, 404",
        "endpoint.ngrid.access=unrestricted endpoints.web.exposure.exclude=ngrid, 404, 404"
    })
    void onlyAnExplicitPermissionAllowsChanges(String properties, int read, int change) {
        String lines = ("management." + properties).replace(" ", "\nmanagement.");
        try (var shop = start(ALL, lines)) {
            assertThat(shop.get("queue/settings?queue=orders").status()).isEqualTo(read);
            assertThat(shop.post("queue/pause", ORDERS).status()).isEqualTo(change);
            assertThat(shop.post("search/start", ORDERS).status()).isEqualTo(change == 200 ? 403 : change);
        }
    }

    @Test
    void theCommandsOfTheManual() throws Exception {
        ManualPage page = new ManualPage("actuator.md");
        try (var shop = start(page.properties())) {
            DistributedQueue<String> orders = withDeadLetters(shop, 3);
            String commands = page.blocks("sh").get(0).replace("http://127.0.0.1:8081", shop.management());

            try (Script script = Script.start(directory, commands)) {
                assertThat(script.awaitSuccess())
                        .contains(
                                "\"writesAllowed\":true",
                                "\"code\":\"dead-letters\"",
                                "{\"sequence\":3,\"state\":\"DEAD\"",
                                "{\"result\":\"requeued\"}",
                                "\"count\":2")
                        .doesNotContain("\"error\"");
            }
            assertThat(orders).hasSize(3);
            assertThat(shop.get("queue/settings?queue=orders").body()).contains("\"max.deliveries\":\"10\"");
            await().untilAsserted(() -> assertThat(
                            shop.get("events?filter=http").body())
                    .contains(Stream.of("element-retry", "queue-redrive", "queue-set")
                            .map(action -> "\"user\":\"(unauthenticated)\",\"channel\":\"HTTP\",\"action\":\"" + action)
                            .toList()));
            assertThat(shop.get("elements?queue=orders&state=ready").body()).contains("secret");
            assertThat(shop.statusOf(shop.server() + "/actuator/ngrid")).isEqualTo(404);
            assertThat(shop.statusOf(shop.server() + "/webjars/uplot/1.6.30/dist/uPlot.min.css"))
                    .isEqualTo(404);
        }
    }

    @Test
    void aLoginIsAuditedAndCanRevealValues() {
        try (var shop = start(
                ALL,
                WRITE,
                "spring.main.lazy-initialization=true",
                "management.endpoint.ngrid.show-values=when-authorized",
                "management.endpoint.ngrid.roles=ann,carol")) {
            withDeadLetters(shop, 1);
            String element = "element?queue=orders&sequence=1";

            assertThat(shop.get(element, "ann").body())
                    .contains("secret-content", "secret-key", "secret-header", "secret-reason");
            assertThat(shop.get("element/stack-trace?queue=orders&sequence=1", "ann")
                            .body())
                    .contains("IllegalStateException: secret-reason");
            assertThat(shop.get("queue/keys?queue=orders", "ann").status()).isEqualTo(200);
            for (String user : List.of("", "bob")) {
                assertThat(shop.get(element, user).body())
                        .contains("log in with a role")
                        .doesNotContain("secret");
            }

            assertThat(shop.post("queue/pause", ORDERS, "bob").status()).isEqualTo(200);
            await().untilAsserted(() -> assertThat(shop.get("events").body())
                    .contains("\"user\":\"bob\",\"channel\":\"HTTP\",\"action\":\"queue-pause\""));
        }
    }

    @Test
    void aWrongRequestChangesNothingAndNamesItsMistake() {
        try (var shop = start(ALL, WRITE)) {
            DistributedQueue<String> orders = withDeadLetters(shop, 2);

            assertError(shop.post("queue/redrive", "{'queue': 'orders', 'maximum': 1}"), 400, "allowed: queue, max");
            assertError(shop.post("queue/redrive", "{}"), 400, "queue is missing");
            assertError(shop.post("queue/set", "{'queue': 'orders', 'capacty': 1}"), 400, "capacty");
            assertError(shop.get("queue?queue=orders&queue=other"), 400, "must have a single value");
            assertError(shop.get("queue/redrive?queue=orders"), 405, "takes POST");
            assertError(shop.get("status"), 404, "there is no route status");
            assertError(shop.get("queue?queue=ordres"), 404, "there is no queue ordres");
            assertError(shop.post("cluster/promote", "{'node': 'nobody'}"), 409, "nobody");
            assertThat(orders.deadLetters(0, 9)).hasSize(2);

            assertError(shop.get("may-stop"), 409, "writes need 1 of 1 voters");
            shop.context().getBean(NGridNode.class).close();
            assertError(shop.get(""), 503, "the node of this instance is closed");
            assertThat(shop.get("may-stop")).hasToString("200 {\"result\":\"no node is running here\"}");
        }
    }

    /** Spring Boot 4.2 ignores such a parameter. */
    @Test
    void aParameterCannotReplaceTheRoute() {
        try (var shop = start(ALL, WRITE)) {
            assertError(shop.get("may-stop?route=nodes"), 400, "name the route in the path");
            assertError(shop.get("?route=nodes"), 400, "name the route in the path");
            assertError(shop.post("queue/pause", "{'queue': 'orders', 'route': 'queue/purge'}"), 400, "in the path");
        }
    }

    @Test
    void withoutAQuorumItShowsTheStatusAndRefusesChanges() {
        try (var shop = ActuatorApplication.start(
                Map.of(), Applications.cluster(directory, 3).get(0), "ngrid.operation.timeout=1s", ALL, WRITE)) {
            assertThat(shop.get("")).asString().startsWith("200 ").contains("\"writesAllowed\":false", "CRITICAL");
            assertError(shop.get("elements?queue=orders&state=dead"), 503, "unavailable");
            assertError(shop.post("queue/redrive", ORDERS), 503, "unavailable");
        }
    }

    private static void assertError(Reply reply, int status, String text) {
        assertThat(reply).asString().startsWith(status + " ").contains(text, "\"outcome\":\"not-executed\"");
    }
}
