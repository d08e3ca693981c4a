package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static io.ngrid.spring.Applications.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class PropertiesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ngrid.prot=7401                         | ngrid.prot is unknown; allowed: ngrid.KEY with the keys cluster, node.id
            ngrid.queue.orders.max.delivries=3      | ngrid.queue.orders.max.delivries is unknown; allowed: ngrid.queue.NAME.KEY
            ngrid.map.prices.entry.ttl=1h           | ngrid.map.prices.entry.ttl is unknown
            ngrid.port=many                         | ngrid.port = many is not allowed
            ngrid.port=${nowhere}                   | ngrid.port is not allowed: Could not resolve placeholder
            ngrid.queue.orders.capacity=-1          | ngrid.queue.orders.capacity = -1 is not allowed
            ngrid.queue.other.codec=jsn             | ngrid.queue.other.codec = jsn is not allowed
            ngrid.queue.orders.classes=com.acme.No  | ngrid.queue.orders.classes has com.acme.No, which is not a class
            ngrid.queue.other.name=orders           | is orders, which ngrid.queue.
            ngrid.worker.shipping.queue=order       | ngrid.worker.shipping.queue = order is not a declared queue
            ngrid.worker.shipping.concurrency=0     | ngrid.worker.shipping.concurrency = 0 is not allowed
            ngrid.worker.shiping.queue=orders       | ngrid.worker.shiping must name exactly one bean
            ngrid.peers[1]=127.0.0.1:1              | [ngrid.peers[1]] were left unbound
            ngrid.queue.orders.element.ttl=PT0.5S   | ngrid.queue.orders.element.ttl = PT0.5S is not allowed
            ngrid.queue.orders.element.ttl=3600     | ngrid.queue.orders.element.ttl = 3600 is not allowed
            ngrid.queue.orders.element.ttl=1M       | M could mean minutes or months
            ngrid.queue.orders.policy=mail.* # all  | a comment must be on a separate line
            ngrid.queue.orders.key.rate=10/1s       | only together with order = fair
            ngrid.queue.orders.CODEC=string         | has another value
            ngrid.worker.shiping.enabled=false      | ngrid.worker.shiping.queue
            ngrid.enabled=perhaps                   | ngrid.enabled = perhaps is not allowed
            ngrid.schedule.nightly.cron=@daily      | ngrid.schedule.nightly.zone is missing
            """)
    void aWrongLineFailsTheStart(String line, String message) throws IOException {
        Path file = Files.writeString(
                directory.resolve("application.properties"), "ngrid.queue.orders.codec=json\n" + line);
        QueueListener<Object> listener = element -> {};

        assertThatThrownBy(() -> run(
                        beans -> beans.registerBean("shipping", QueueListener.class, () -> listener),
                        TEST_NODE,
                        "spring.config.location=" + file.toUri()))
                .extracting(NestedExceptionUtils::getMostSpecificCause)
                .isInstanceOfSatisfying(
                        ConfigurationException.class, e -> assertThat(e).hasMessageContaining(message));
    }

    @Test
    void anErrorNamesTheFileAndLine() throws IOException {
        Path file = Files.writeString(directory.resolve("application.properties"), "\nngrid.nodez=amqp://127.0.0.1");

        assertThatThrownBy(() -> run(beans -> {}, "spring.config.location=" + file.toUri()))
                .hasStackTraceContaining("application.properties] - 2:13: ngrid.nodez is unknown");
    }

    @Test
    void aTypingMistakeStopsOnlyANodeWithoutData() {
        String node =
                "ngrid.port=0\nngrid.queue.orders.codec=string\nngrid.data.directory=" + directory.resolve("data");
        String mistake = "ngrid.queue.orders.element.ttl=1M";
        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> run(_ -> {}, node, mistake))
                    .hasStackTraceContaining("M could mean minutes or months");
        }

        run(_ -> {}, node).close();

        try (var context = run(_ -> {}, node, mistake)) {
            assertThat(context.getBean(NGridNode.class)
                            .queue("orders", Codecs.string())
                            .offer("tea"))
                    .isTrue();
        }
    }

    @Test
    void aQueueCanBeFair() {
        try (var context = run(
                beans -> {},
                TEST_NODE,
                "ngrid.queue.orders.codec=string",
                "ngrid.queue.orders.order=fair",
                "ngrid.queue.orders.key.in-flight-max=4",
                "ngrid.queue.orders.key.rate=10/1s")) {
            NGridNode node = context.getBean(NGridNode.class);
            await().untilAsserted(() -> assertThat(node.queueSettings("orders")
                            .map(queue -> queue.deliveries().options()))
                    .contains(Map.of("order", "fair", "key.in.flight.max", "4", "key.rate", "10/1s")));
        }
    }

    @Test
    void aJmsClientGetsNoNode() {
        try (var context = run(beans -> {}, "ngrid.nodes=amqp://127.0.0.1:1\nngrid.user=shop\nngrid.password=${")) {
            assertThat(context.getBeanNamesForType(NGridNode.class)).isEmpty();
        }
    }

    @Test
    void variablesOverrideYamlAndMayBeUnknown() throws IOException {
        Path file = Files.writeString(directory.resolve("application.yaml"), """
                ngrid:
                  user: shop
                  peers: [127.0.0.1:1, 127.0.0.1:2]
                  queue:
                    new-orders:
                      codec: kryo
                      classes: [java.time.Instant, java.util.UUID]
                      capacity: 10
                      capacity-bytes: 1M
                      maxDeliveries: 3
                    "[orders.eu]":
                      capacity: ${limit:7}
                """);
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> variables = Map.of(
                "NGRID_NODE_ID",
                "blue",
                "NGRID_QUEUE_NEWORDERS_MAX_DELIVERIES",
                "5",
                "NGRID_QUEUE_ORDERS_EU_MAX_DELIVERIES",
                "6",
                "NGRID_QUEUE_ODERS_CAPACITY",
                "5",
                "NGRID_QUEUE_MAIL_CODEC",
                "string",
                "NGRID_PORT",
                "tcp://127.0.0.1:7401",
                "NGRID_HOME",
                "/opt/ngrid");
        environment
                .getPropertySources()
                .replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
        environment
                .getPropertySources()
                .replace("systemProperties", new MapPropertySource("systemProperties", Map.of("ngrid.seed", "1")));
        SpringApplication application = Applications.application(beans -> {});
        application.setEnvironment(environment);

        try (var context = run(application, TEST_NODE, "spring.config.location=" + file.toUri())) {
            NGridNode node = context.getBean(NGridNode.class);
            QueueSettings orders = node.queueSettings("new-orders").orElseThrow();

            assertThat(node.id().value()).isEqualTo("blue");
            assertThat(orders.classes()).containsExactly("java.time.Instant", "java.util.UUID");
            assertThat(orders.capacity()).isEqualTo(10);
            assertThat(orders.deliveries().capacityBytes()).isEqualTo(1 << 20);
            assertThat(orders.deliveries().maxDeliveries()).isEqualTo(5);
            assertThat(node.queueSettings("orders.eu").orElseThrow().capacity()).isEqualTo(7);
            assertThat(node.queueSettings("orders.eu")
                            .orElseThrow()
                            .deliveries()
                            .maxDeliveries())
                    .isEqualTo(6);
            assertThat(node.queueSettings("oders")).isEmpty();
            assertThat(node.queueSettings("mail")).isPresent();
        }
    }

    /** The variables have the form NAME=VALUE, and spaces separate them. */
    private static SpringApplication withVariables(String variables) {
        Map<String, Object> values = new HashMap<>();
        Stream.of(variables.split(" ")).map(pair -> pair.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        return with(new SystemEnvironmentPropertySource("systemEnvironment", values));
    }

    private static SpringApplication with(PropertySource<?> source) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove("systemEnvironment");
        environment.getPropertySources().addLast(source);
        SpringApplication application = Applications.application(beans -> {});
        application.setEnvironment(environment);
        return application;
    }

    private static QueueSettings settings(ConfigurableApplicationContext context, String queue) {
        return context.getBean(NGridNode.class).queueSettings(queue).orElseThrow();
    }

    @Test
    void indexedVariablesFormACluster() {
        int[] ports = Ports.free(2);
        String peers = "NGRID_PEERS_0=127.0.0.1:%d NGRID_PEERS_1=127.0.0.1:%d".formatted(ports[0], ports[1]);
        String node = "ngrid.node.id=node-%1$d\nngrid.port=%1$d\nngrid.data.directory=%2$s/%1$d";
        try (var first = run(withVariables(peers), node.formatted(ports[0], directory));
                var second = run(withVariables(peers), node.formatted(ports[1], directory))) {
            await().until(() -> Stream.of(first, second)
                    .allMatch(context -> context.getBean(NGridNode.class).canServe()));
            first.getBean(NGridNode.class).queue("orders", Codecs.string()).add("tea");

            assertThat(second.getBean(NGridNode.class)
                            .queue("orders", Codecs.string())
                            .poll())
                    .isEqualTo("tea");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NGRID_PEERS_0=127.0.0.1:1 NGRID_PEERS_2=127.0.0.1:2 | [ngrid.peers[2]] were left unbound
            NGRID_PEERS=127.0.0.1:1 NGRID_PEERS_0=127.0.0.1:2   | has another value
            NGRID_PEER=127.0.0.1:1                              | ngrid.peer is unknown
            NGRID_PEERS_0_HOST=127.0.0.1                        | ngrid.peers[0].host is unknown
            NGRID_QUEUE_AB_CAPACITY=1                           | could belong to
            """)
    void aVariableThatWouldBeLostFailsTheStart(String variables, String message) {
        assertThatThrownBy(() -> run(
                        withVariables(variables),
                        TEST_NODE,
                        "ngrid.queue.a-b.codec=string\nngrid.queue.a_b.codec=json"))
                .hasStackTraceContaining(message);
    }

    @Test
    void aListReplacesThatOfALowerSourceAndVariablesMayHaveAPrefix() throws IOException {
        Path file = Files.writeString(directory.resolve("application.yaml"), """
                ngrid.queue.orders-2:
                  codec: kryo
                  classes: [java.time.Instant, java.util.UUID]
                """);
        SpringApplication application = withVariables("SHOP_NGRID_QUEUE_ORDERS_2_CLASSES_0=java.time.Duration");
        application.setEnvironmentPrefix("shop");

        try (var context = run(application, TEST_NODE, "spring.config.location=" + file.toUri())) {
            assertThat(settings(context, "orders-2").classes()).containsExactly("java.time.Duration");
        }
    }

    @Test
    void aSourceThatCannotListItsNamesIsAsked() {
        PropertySource<Object> directoryService = new PropertySource<>("directory") {
            @Override
            public Object getProperty(String name) {
                return name.equals("ngrid.node.id") ? "blue" : null;
            }
        };

        try (var context = run(with(directoryService), TEST_NODE)) {
            assertThat(context.getBean(NGridNode.class).id().value()).isEqualTo("blue");
        }
    }

    @Test
    void queuesWhoseNamesDifferOnlyInTheirSpellingStayApart() {
        try (var context = run(beans -> {}, TEST_NODE, """
                ngrid.queue.newOrders.capacity=1
                ngrid.queue.new-orders.capacity=2
                ngrid.queue.new_orders.capacity=3
                """)) {
            assertThat(Stream.of("newOrders", "new-orders", "new_orders")
                            .map(name -> settings(context, name).capacity()))
                    .containsExactly(1L, 2L, 3L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"90s", "PT1M30S", "90000ms"})
    void aDurationHasTheFormsOfSpringBoot(String text) {
        try (var context = run(beans -> {}, TEST_NODE, "ngrid.queue.P1D.element-ttl=" + text)) {
            assertThat(settings(context, "P1D").deliveries().elementTtl()).isEqualTo(Duration.ofSeconds(90));
        }
    }

    @Test
    void yamlMayHaveOffAndTextOnSeveralLines() throws IOException {
        Path file = Files.writeString(directory.resolve("application.yaml"), """
                ngrid:
                  test-node: "yes"
                  handback: off
                  storage.check.interval: off
                  queue.reports.codec: string
                  schedule.report:
                    cron: 0,30 * * * *
                    zone: UTC
                    queue: reports
                    element: |
                      Dear \\${name},  hello
                      again
                """);

        try (var context = run(beans -> {}, "spring.config.location=" + file.toUri())) {
            context.getBean(TestNode.class).advance(Duration.ofMinutes(31));

            assertThat(context.getBean("reports", DistributedQueue.class).poll())
                    .isEqualTo("Dear ${name},  hello\nagain");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ngrid.user=client", "ngrid.enabled=false\nngrid.test-node=true\nngrid.queue.a.codec=json"})
    void theNodeIsOff(String properties) {
        try (var context = run(beans -> {}, properties)) {
            assertThat(context.getBeanNamesForType(NGridNode.class)).isEmpty();
            assertThat(context.getBeanNamesForType(DistributedQueue.class)).isEmpty();
        }
    }

    @Test
    void everyPropertyThatAnIdeOffersIsKnown() throws IOException {
        JsonNode metadata = new ObjectMapper()
                .readTree(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json")
                        .toFile());
        Map<String, Object> offered = new HashMap<>();
        for (JsonNode property : metadata.get("properties")) {
            if (!property.get("type").asText().startsWith("java.util.Map")) {
                offered.put(property.get("name").asText(), "");
            }
        }
        for (JsonNode hint : metadata.get("hints")) {
            String name = hint.get("name").asText();
            if (name.endsWith(".keys")) {
                hint.findValuesAsText("value").forEach(key -> offered.put(name.replace("keys", key), ""));
            }
        }
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("offered", offered));

        GridProperties properties = new GridProperties(environment).checked();

        assertThat(Group.values()).allSatisfy(group -> {
            Section section = properties.sections(group).getFirst();
            assertThat(group.allowed().split(", "))
                    .allMatch(key -> section.has(group.key(key).orElseThrow()));
        });
    }

    @Test
    void aNodeWithoutADirectoryCreatesNone() {
        assertThatThrownBy(() -> run(beans -> {}, "ngrid.port=0"))
                .rootCause()
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("ngrid.data.directory = ", "NGRID_DATA_DIRECTORY=");
        assertThat(Path.of("ngrid-data")).doesNotExist();
    }
}
