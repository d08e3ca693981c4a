package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The declarations of programs on a real node [Q57]. {@code DeclarationsTest} has the table of cases. */
class DeclaredSettingsTest {
    private static final Codec<String> TEXT = Codecs.string();
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final QueueSettings ORDERS = QueueSettings.of("orders", "string");
    private static final MapSettings CARTS = MapSettings.of("carts", "string", "string");
    private static final HeaderFilter EU = HeaderFilter.parse("region=eu");
    private static final HeaderFilter US = HeaderFilter.parse("region=us");

    @TempDir
    Path directory;

    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = new TestCluster(directory, 1, NGridNodes::start)
                .with(config -> config.durability(Durability.OS))
                .start()
                .awaitReady();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private NGridNode node() {
        return cluster.node(1);
    }

    private void restart() {
        cluster.stop(1);
        cluster.start(1);
    }

    private static QueueSettings expiring(@Nullable Duration ttl) {
        return ORDERS.with(DeliverySettings.UNSET.withElementTtl(ttl));
    }

    private QueueSettings stored(String queue) {
        node().catchUp();
        return node().queueSettings(queue).orElseThrow();
    }

    private List<String> differences() {
        return ((NodeAdmin) node())
                .conditions().values().stream()
                        .flatMap(List::stream)
                        .filter(condition -> condition.is(FindingType.FILE_DIFFERS))
                        .map(NodeCondition::summary)
                        .toList();
    }

    private List<String> events(String action) {
        return ((NodeAdmin) node())
                .events().stream()
                        .filter(event -> event.action().equals(action))
                        .map(event -> event.user() + " " + event.succeeded() + " " + event.result())
                        .toList();
    }

    @Test
    void removedTtlStaysRemovedAndIsReported() {
        DistributedQueue<String> orders = node().queue(expiring(HOUR), TEXT);
        DistributedMap<String, String> carts = node().map(CARTS.withTtl(HOUR), TEXT, TEXT);
        orders.add("1");
        carts.put("ann", "tea");

        node().changeQueue(ORDERS);
        node().changeMap(CARTS);
        node().catchUp();
        orders.add("2");
        carts.put("bob", "tea");
        restart();
        node().queue(expiring(HOUR), TEXT).add("3");
        node().map(CARTS.withTtl(HOUR), TEXT, TEXT).put("eve", "tea");

        assertThat(stored("orders")).isEqualTo(ORDERS);
        assertThat(node().maps()).containsExactly(CARTS);
        await().untilAsserted(() -> assertThat(differences())
                .containsExactlyInAnyOrder(
                        "the program differs from the cluster's settings: element.ttl = 1h (cluster: not set);"
                                + " to change the cluster: ngrid:queue-set --element-ttl 1h orders",
                        "the program differs from the cluster's settings: ttl = 1h (cluster: not set);"
                                + " to change the cluster: ngrid:map-set --ttl 1h carts"));
        node().changeQueue(expiring(HOUR));
        node().changeMap(CARTS.withTtl(HOUR));
        await().untilAsserted(() -> assertThat(differences()).isEmpty());
    }

    @Test
    void editAppliesBeforeTheFirstOperationAndIsAudited() {
        node().queue(ORDERS.withCapacity(2).withFullPolicy(FullPolicy.DROP_OLDEST), TEXT)
                .add("0");
        restart();

        DistributedQueue<String> orders = node().queue(ORDERS.withCapacity(1000), TEXT);
        Stream.of("1", "2", "3").map(orders::offerAsync).toList().forEach(CompletableFuture::join);

        assertThat(orders.browse(0, 9)).containsExactly("0", "1", "2", "3");
        assertThat(events("queue-set"))
                .containsExactly(
                        "the program true changed capacity from '2' to '1000', full.policy from 'drop-oldest' to 'reject'");
    }

    @Test
    void editAppliesBeforeTheFirstAtomicStep() {
        node().queue(ORDERS.withCapacity(1), TEXT).add("1");
        restart();
        node().catchUp();

        DistributedQueue<String> orders = node().queue(ORDERS.withCapacity(2), TEXT);
        var _ = node().atomically(List.of(orders.offering("2")));

        assertThat(orders.browse(0, 9)).containsExactly("1", "2");
    }

    @Test
    void editAppliesWithoutAnOperation() {
        node().topic(TopicSettings.of("news", "string").withDedupWindow(HOUR), TEXT)
                .publish("1");
        restart();

        var _ = node().topic(TopicSettings.of("news", "string").withDedupWindow(WEEK), TEXT);

        await().untilAsserted(() -> assertThat(node().topics())
                .extracting(TopicSettings::dedupWindow)
                .containsExactly(WEEK));
    }

    @Test
    void openingByNameChangesAndWritesNothing() {
        QueueSettings bounded = expiring(HOUR).withCapacity(5);
        node().queue(bounded, TEXT).add("1");
        long index = ((NodeAdmin) node()).statusNow().applied().index();

        assertThat(node().queue("orders", TEXT).size()).isOne();
        assertThat(node().queue(bounded, TEXT).size()).isOne();

        assertThat(((NodeAdmin) node()).statusNow().applied().index()).isEqualTo(index);
        assertThat(stored("orders")).isEqualTo(bounded);
    }

    @Test
    void refusedEditIsReportedAndRetriedWhileTheHandleWorks() {
        node().queue("orders", TEXT).addAll(List.of("1", "2", "3"));

        DistributedQueue<String> orders = node().queue(ORDERS.withCapacity(2), TEXT);

        assertThat(orders.size()).isEqualTo(3);
        String reason = "queue orders has 3 elements, more than capacity = 2";
        await().untilAsserted(() -> assertThat(differences())
                .containsExactly("the program has a refused edit, which will be retried: " + reason));
        assertThat(orders.poll()).isEqualTo("1");
        await().untilAsserted(() -> assertThat(events("queue-set"))
                .containsExactly(
                        "the program true changed capacity from 'none' to '2'", "the program false " + reason));
        await().untilAsserted(() -> assertThat(differences()).isEmpty());
    }

    @Test
    void recreatedQueueKeepsItsValuesAndGetsTheOthers() {
        DistributedQueue<String> orders = node().queue(expiring(HOUR).withCapacity(5), TEXT);
        orders.add("1");

        node().deleteQueue("orders", true);
        node().createQueue(expiring(WEEK));
        orders.add("2");

        await().untilAsserted(() ->
                assertThat(stored("orders")).isEqualTo(expiring(WEEK).withCapacity(5)));
    }

    @Test
    void eachStartOfABundleIsARun() {
        ListenerHost host = (ListenerHost) node();
        int id = 0;
        for (Duration ttl : List.of(HOUR, WEEK, HOUR)) {
            String bundle = "shop [" + ++id + "]";
            host.withLocksOf(bundle).queue(expiring(ttl), TEXT).add("1");
            assertThat(stored("orders")).isEqualTo(expiring(ttl));
            host.closeLocks(bundle);
        }
    }

    @Test
    void restartedSubscriberKeepsTheNewerFilter() {
        ListenerHost host = (ListenerHost) node();
        host.withLocksOf("old [1]").topic("news", TEXT).subscribe("all", EU);
        host.withLocksOf("new [2]").topic("news", TEXT).subscribe("all", HeaderFilter.ALL);

        host.closeLocks("old [1]");
        DistributedTopic<String> news = host.withLocksOf("old [1]").topic("news", TEXT);
        DistributedQueue<String> all = news.subscribe("all", EU);

        news.publish("anywhere");
        assertThat(all.poll()).isEqualTo("anywhere");
    }

    @Test
    void runningProgramCanSwitchItsFilter() {
        for (int run = 0; run < 2; run++) {
            for (HeaderFilter filter : List.of(EU, US, EU, US, EU)) {
                node().topic("news", TEXT).subscribe("some", filter);
                assertThat(stored("news.some").deliveries().filter()).isEqualTo(filter);
            }
            assertThat(events("queue-set").subList(0, 4)).allMatch(event -> event.contains("true changed filter"));
            restart();
        }
        HeaderFilter ofOperator = HeaderFilter.parse("region=uk");
        node().changeQueue(stored("news.some")
                .with(stored("news.some").deliveries().withFilter(ofOperator)));
        node().topic("news", TEXT).subscribe("some", EU);
        node().topic("news", TEXT).subscribe("some", US);
        assertThat(stored("news.some").deliveries().filter()).isEqualTo(ofOperator);
    }

    @Test
    void editWithAnInvalidSelectorIsRefused() {
        DistributedTopic<String> news = node().topic("news", TEXT);
        news.subscribe("some", EU);
        restart();
        HeaderFilter invalid = HeaderFilter.selector("region == 'us'");
        QueueSettings edited = QueueSettings.of("news.some", "string").with(DeliverySettings.UNSET.withFilter(invalid));

        assertThatThrownBy(() -> node().topic("news", TEXT).subscribe("some", invalid))
                .isInstanceOf(ConfigurationException.class);
        var _ = ((BundleAware) node()).declare(edited, List.of("filter"), "file", "a.cfg");

        await().untilAsserted(() -> assertThat(differences())
                .singleElement()
                .asString()
                .contains("a.cfg has a refused edit", "invalid filter"));
        assertThat(stored("news.some").deliveries().filter()).isEqualTo(EU);
    }

    @Test
    void subscriptionAdoptsOnlyAnUnusedQueue() {
        assertThat(node().queue("news.unused", TEXT).size()).isZero();
        DistributedQueue<String> used = node().queue("news.used", TEXT);
        used.add("order");
        assertThat(used.poll()).isEqualTo("order");
        DistributedTopic<String> news = node().topic("news", TEXT);

        DistributedQueue<String> adopted = news.subscribe("unused", HeaderFilter.ALL);
        assertThatThrownBy(() -> news.subscribe("used", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("ngrid:queue-set --topic news news.used");

        news.publish("1");
        assertThat(adopted.size()).isOne();
        assertThat(used.size()).isZero();
    }

    @Test
    void rollbackRemovesTheLimitsThatDropDataButOpeningByNameDoesNot() {
        QueueSettings limited = expiring(HOUR).withCapacity(2).withFullPolicy(FullPolicy.DROP_OLDEST);
        node().queue(limited, TEXT).add("1");
        node().map(CARTS.withTtl(HOUR), TEXT, TEXT).put("ann", "tea");
        restart();

        node().queue("orders", TEXT).add("2");
        node().map("carts", TEXT, TEXT).put("bob", "tea");
        assertThat(stored("orders")).isEqualTo(limited);
        assertThat(node().maps()).containsExactly(CARTS.withTtl(HOUR));

        DistributedQueue<String> orders = node().queue(ORDERS, TEXT);
        orders.add("3");
        node().map(CARTS, TEXT, TEXT).put("eve", "tea");
        assertThat(orders.browse(0, 9)).containsExactly("1", "2", "3");
        assertThat(stored("orders")).isEqualTo(ORDERS);
        assertThat(node().maps()).containsExactly(CARTS);
    }

    @Test
    void subscribingKeepsTheLimitsOfItsQueue() {
        QueueSettings limited =
                QueueSettings.of("news.some", "string").with(DeliverySettings.UNSET.withElementTtl(HOUR));
        node().topic("news", TEXT).subscribe("some", EU);
        assertThat(node().queue(limited, TEXT).size()).isZero();
        restart();

        assertThat(node().topic("news", TEXT).subscribe("some", EU).size()).isZero();

        assertThat(stored("news.some").deliveries().elementTtl()).isEqualTo(HOUR);
    }

    @Test
    void theFilterOfAnEarlierSubscribeReturnsAfterARestart() {
        node().topic("news", TEXT).subscribe("some", EU);
        node().topic("news", TEXT).subscribe("some", US);
        restart();

        node().topic("news", TEXT).subscribe("some", EU);

        assertThat(stored("news.some").deliveries().filter()).isEqualTo(EU);
    }

    @Test
    void ttlThatWouldEndAnElementWaitsWhileTheOtherKeysApply() {
        DistributedQueue<String> orders = node().queue("orders", TEXT);
        long sequence = orders.offer("tomorrow", OfferOptions.NONE.withDelay(Duration.ofDays(1)))
                .sequence();

        assertThat(node().queue(expiring(HOUR).withCapacity(5), TEXT).size()).isZero();

        assertThat(stored("orders")).isEqualTo(ORDERS.withCapacity(5));
        await().untilAsserted(() -> assertThat(differences())
                .singleElement()
                .asString()
                .endsWith("ngrid:queue-set --element-ttl 1h orders"));
        assertThat(orders.cancel(sequence)).isTrue();
        await().untilAsserted(() ->
                assertThat(stored("orders")).isEqualTo(expiring(HOUR).withCapacity(5)));
        await().untilAsserted(() -> assertThat(differences()).isEmpty());
    }

    @Test
    void rollbackWaitsForTheLearnerThatStillDeclaresTheLimit() {
        cluster.stop(1);
        cluster.start(1, config -> config.insecure(true));
        node().queue(expiring(HOUR), TEXT).add("1");
        try (NGridNode pod = NGridNodes.start(Timeouts.config()
                .nodeId("pod")
                .port(0)
                .peers(cluster.addresses(1))
                .dataDirectory(directory.resolve("pod"))
                .build())) {
            pod.queue(expiring(HOUR), TEXT).add("2");
            ((ListenerHost) node()).closeLocks("");

            node().queue(ORDERS, TEXT).add("3");

            assertThat(stored("orders")).isEqualTo(expiring(HOUR));
        }
        await().untilAsserted(() -> assertThat(stored("orders")).isEqualTo(ORDERS));
    }

    @Test
    void orderWithoutMemoryWaitsWhileTheHandleWorks() {
        cluster.stop(1);
        cluster.start(1, config -> config.option("queues.memory.max", "2M"));
        DistributedQueue<String> orders = node().queue("orders", TEXT);
        for (int first = 0; first < 25_000; first += 500) {
            orders.offerAll(
                    IntStream.range(first, first + 500).mapToObj(i -> "key" + i).toList(),
                    OfferOptions.NONE::withOrderingKey);
        }
        QueueSettings fair = ORDERS.with(DeliverySettings.UNSET.withOption("order", "fair"));

        assertThatThrownBy(() -> node().changeQueue(fair)).isInstanceOf(StorageFullException.class);
        assertThat(node().queue(fair, TEXT).poll()).isEqualTo("key0");

        await().untilAsserted(() ->
                assertThat(differences()).singleElement().asString().contains("no memory left for order = fair"));
        orders.clear();
        await().untilAsserted(() -> assertThat(stored("orders")).isEqualTo(fair));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstCallOfARestartedNodeKnowsWhetherALearnerStillDeclaresTheLimit(boolean learnerRuns) {
        cluster.stop(1);
        cluster.start(1, config -> config.insecure(true));
        node().queue(expiring(HOUR), TEXT).add("1");
        NGridNode pod = NGridNodes.start(Timeouts.config()
                .nodeId("pod")
                .port(0)
                .peers(cluster.addresses(1))
                .dataDirectory(directory.resolve("pod"))
                .build());
        try (pod) {
            pod.queue(expiring(HOUR), TEXT).add("2");
            if (!learnerRuns) {
                pod.close();
            }
            cluster.stop(1);
            cluster.start(1, config -> config.insecure(true));

            node().queue(ORDERS, TEXT).add("3");

            assertThat(stored("orders")).isEqualTo(learnerRuns ? expiring(HOUR) : ORDERS);
        }
        await().untilAsserted(() -> assertThat(stored("orders")).isEqualTo(ORDERS));
    }
}
