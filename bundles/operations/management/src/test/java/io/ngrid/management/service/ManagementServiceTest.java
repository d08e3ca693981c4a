package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.json.JsonCodecs;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.MapSummary;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The management service on a real node. */
class ManagementServiceTest {
    private static final Actor ALICE = new Actor("alice", Actor.Channel.HTTP);

    record Order(String id) {}

    private NGridNode node;
    private ManagementService service;
    private QueueOperations queues;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        service = new ManagementService((NodeAdmin) node);
        queues = service.queues(ALICE);
    }

    @AfterEach
    void stop() {
        service.close();
        node.close();
    }

    @Test
    @Observes(findings = "dead-letters")
    void operatorFindsReadsAndRetriesOneDeadLetter() throws InterruptedException {
        DistributedQueue<Order> orders =
                node.queue("orders", Codecs.<Order>kryo(getClass().getClassLoader(), Order.class));
        orders.addAll(List.of(new Order("a"), new Order("b")));
        orders.receive(2, Timeouts.HANG, Duration.ofHours(1))
                .forEach(delivery -> delivery.reject("bad " + delivery.element().id()));
        Monitoring monitoring = service.monitoring();
        monitoring.statusNow();
        assertThat(monitoring.findings())
                .extracting(Finding::code, Finding::name)
                .contains(tuple("dead-letters", "orders"));
        assertThat(monitoring.checks())
                .filteredOn(check -> check.name().equals("deadletters"))
                .noneMatch(HealthCheck::ok);
        assertThat(monitoring.readiness()).hasSize(4).allMatch(HealthCheck::ok);

        QueueOperations.Page page = queues.elements("orders", ElementState.DEAD, 0, 1);
        assertThat(page.elements())
                .extracting(ElementView::reason, element -> element.content().text())
                .containsExactly(tuple("bad a", "{\"id\":\"a\"}"));
        assertThat(queues.retryElement("orders", page.next()).text()).isEqualTo("requeued");
        assertThat(orders.poll()).isEqualTo(new Order("b"));
        assertThat(queues.deadLetters("orders", 0, 10))
                .extracting(DeadLetter::sequence)
                .containsExactly(1L);
        assertThatThrownBy(() -> queues.element("orders", 2)).isInstanceOf(NotFoundException.class);
    }

    @Test
    void auditsEachChangeOnceAndWithoutItsData() {
        assertThat(queues.create("q", Map.of()).text()).isEqualTo("created");
        assertThat(queues.create("q", Map.of()).text()).isEqualTo("exists already");
        assertThat(queues.set("q", Map.of("capacity", "1")).text()).isEqualTo("changed");
        assertThat(queues.offer("q", "secret")).isTrue();
        queues.pause("q");
        assertThat(queues.poll("q")).isNull();
        assertThat(queues.peek("q")).isEqualTo("secret");
        queues.purge("q");
        assertThatThrownBy(() -> queues.purge("r")).isInstanceOf(NotFoundException.class);
        MapOperations maps = service.maps(ALICE);
        maps.create("m", Map.of("ttl", "1h"));
        assertThat(maps.put("m", "secret", "secret")).isNull();
        assertThat(maps.entry("m", "secret").value().text()).isEqualTo("secret");

        assertThat(service.monitoring().events(100))
                .filteredOn(event -> event.channel() != Actor.Channel.CLUSTER)
                .allMatch(event -> event.user().equals("alice"))
                .map(event -> event.action() + " " + event.target() + " " + event.succeeded() + ": " + event.result())
                .containsExactly(
                        "map-put m true: added an entry",
                        "map-create m true: created",
                        "queue-purge r false: there is no queue r; there are: q",
                        "queue-purge q true: purged; it held 1 element",
                        "queue-poll q true: no element is available",
                        "queue-pause q true: paused",
                        "queue-offer q true: offered",
                        "queue-set q true: changed capacity from 'none' to '1'",
                        "queue-create q true: exists already",
                        "queue-create q true: created");
        assertThat(service.monitoring().maps())
                .extracting(MapSummary::name, MapSummary::ttlMillis)
                .containsExactly(tuple("m", 3_600_000L));
        assertThat(service.json().write(service.monitoring().statusNow())).contains("\"paused\":true");
    }

    record Price(String name, double rate) {}

    @Test
    void everyListedJsonKeyIsFoundByItsText() {
        Map<Price, String> prices = node.map("prices", JsonCodecs.of(Price.class), Codecs.string());
        List.of(new Price("\uD83D\uDE00", 1.5), new Price("a\tb", 1e7), new Price("small", 0.0005))
                .forEach(key -> prices.put(key, "old"));
        // As the shell of release 1.4.0 stored it.
        node.map(MapSettings.of("prices", "json", "string"), Codecs.bytes(), Codecs.string())
                .put(Codecs.string().encode("{\"name\":\"a\\tb\",\"rate\":1.0E+7}"), "old");
        MapOperations maps = service.maps(ALICE);
        List<String> listed = maps.keys("prices", 10);

        assertThat(listed).hasSize(4).allSatisfy(key -> {
            assertThat(maps.entry("prices", key)).isNotNull();
            assertThat(maps.put("prices", key, "new")).isEqualTo("old");
            assertThat(maps.get("prices", key)).isEqualTo("new");
        });
        assertThat(prices.get(new Price("a\tb", 1e7))).isEqualTo("new");
        assertThat(listed)
                .allSatisfy(key -> assertThat(maps.remove("prices", key)).isEqualTo("new"));
        assertThat(prices).isEmpty();
        maps.put("prices", "{ \"rate\": 1.5, \"name\": \"c\\td\" }", "typed");
        assertThat(prices.get(new Price("c\td", 1.5))).isEqualTo("typed");
    }
}
