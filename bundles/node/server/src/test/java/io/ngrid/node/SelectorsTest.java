package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.command.Action;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subscriptions with selectors, on a follower of a real cluster without an AMQP server. */
class SelectorsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final HeaderFilter EUROPE = HeaderFilter.selector("region = 'eu'");
    private static final OfferOptions EU = OfferOptions.NONE.withHeader("region", "eu");
    private static final OfferOptions US = OfferOptions.NONE.withHeader("region", "us");

    private static TestCluster cluster;
    private static NGridNode node;
    private static NGridNode other;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new TestCluster(directory, 3, NGridNodes::start).start();
        await().until(() -> cluster.all().stream()
                .allMatch(each -> each.leader().isPresent() && each.featureLevel() == FeatureLevel.LATEST));
        List<NGridNode> followers = cluster.all().stream()
                .filter(each -> !each.leader().equals(Optional.of(each.id())))
                .toList();
        node = followers.get(0);
        other = followers.get(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static DistributedTopic<String> topic(String name) {
        return node.topic(name, Codecs.string());
    }

    /** Any further publication that enters this subscription is refused. */
    private static void subscribeAndFill(DistributedTopic<String> topic) {
        DistributedQueue<String> europe = topic.subscribe("europe", EUROPE);
        node.catchUp();
        node.changeQueue(node.queueSettings(europe.name()).orElseThrow().withCapacity(1));
        topic.publish("fills it", EU);
        assertThat(europe).containsExactly("fills it");
    }

    @Test
    void excludedPublicationsPassAFullSubscription() {
        DistributedTopic<String> topic = topic("direct");
        subscribeAndFill(topic);
        DistributedQueue<String> rest =
                topic.subscribe("rest", HeaderFilter.selector("region IS NULL OR region <> 'eu'"));

        topic.publish("a");
        topic.publish("b", US);
        topic.publishAsync("c").join();
        topic.publishAsync("d", US).join();

        assertThat(rest).containsExactly("a", "b", "c", "d");
    }

    @Test
    void longestSelectorApplies() {
        DistributedTopic<String> topic = topic("longest");
        String selector = "region =" + " ".repeat(HeaderFilter.MAX_SELECTOR - 12) + "'eu'";
        DistributedQueue<String> europe = topic.subscribe("europe", HeaderFilter.selector(selector));

        topic.publish("a", US);
        topic.publish("b", EU);

        assertThat(europe).containsExactly("b");
    }

    @Test
    void excludedPartsOfStepsPassAFullSubscription() throws InterruptedException {
        DistributedTopic<String> topic = topic("steps");
        subscribeAndFill(topic);
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> input = node.queue("input", Codecs.string());
        input.add("input");

        node.atomically(topic.publishing("a", US), topic.publishing("b", OfferOptions.NONE));
        node.atomically(new OperationId("steps", 1), List.of(topic.publishing("c", US)));
        node.atomicallyAsync(List.of(topic.publishing("d", US))).join();
        input.receive(HOUR, HOUR).orElseThrow().ackWith(topic.publishing("e", US));

        assertThat(all).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void excludedOffersToTheQueueOfATopicPassAFullSubscription() throws InterruptedException {
        DistributedTopic<String> topic = topic("offers");
        subscribeAndFill(topic);
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> offers = node.queue(Names.ofTopic("offers"), Codecs.string());

        assertThat(offers.offer("a", HOUR)).isTrue();
        offers.put("b");
        assertThat(offers.offerAll(List.of("c", "d"))).isTrue();
        assertThat(offers.offerAllAsync(List.of("e", "f")).join()).isTrue();
        assertThat(offers.offerAll(List.of("g", "h"), element -> US)).hasSize(2);
        offers.offer("i", US, HOUR);
        assertThat(offers.offerDelayed("later", HOUR)).isTrue();
        node.atomically(offers.offering("j"), offers.offering("later", HOUR));
        assertThat(all).containsExactly("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");

        all.clear();
        offers.addAll(Collections.nCopies(NGridNode.MAX_PARTS + 1, "k"));
        assertThat(all.size()).isEqualTo(NGridNode.MAX_PARTS + 1);
    }

    @Test
    void selectorHoldsAsSoonAsThisNodeHasSubscribed() {
        DistributedTopic<String> topic = topic("fresh");
        for (int i = 0; i < 10; i++) {
            DistributedQueue<String> durable = topic.subscribe("changed", HeaderFilter.selector("n = " + i));
            topic.publishAsync("excluded").join();
            try (TemporaryQueue<String> temporary =
                    topic.subscribeTemporarily(HeaderFilter.selector("m = " + i), 1_000)) {
                topic.publishAsync("excluded").join();
                assertThat(temporary.queue()).isEmpty();
            }
            DeliverySettings source =
                    DeliverySettings.UNSET.withTopic("fresh").withFilter(HeaderFilter.selector("k = " + i));
            DistributedQueue<String> lazy =
                    node.queue(QueueSettings.of("lazy" + i, "string").with(source), Codecs.string());
            assertThat(lazy.poll()).isNull();
            topic.publish("excluded");

            assertThat(lazy).isEmpty();
            assertThat(durable).isEmpty();
        }
    }

    @Test
    void selectorOfAnotherNodeHoldsAfterCatchingUp() {
        DistributedQueue<String> europe = other.topic("remote", Codecs.string()).subscribe("europe", EUROPE);
        node.catchUp();

        topic("remote").publish("us", US);
        topic("remote").publish("eu", EU);

        assertThat(europe).containsExactly("eu");
    }

    @Test
    void messageOfTheAmqpServerKeepsTheResultOfItsEvaluation() {
        DistributedTopic<String> topic = topic("typed");
        DistributedQueue<String> europe = topic.subscribe("europe", EUROPE);
        OfferOptions message = US.withAttachment(new byte[] {(byte) 0xa1, 2}, Map.of());

        topic.publish("matched", message);
        topic.publish("unmatched", message.withUnmatchedSelectors(List.of("region = 'eu'")));
        topic.publish("foreign us", OfferOptions.NONE.withAttachment(new byte[] {1}, Map.of("region", "us")));
        topic.publish("foreign eu", OfferOptions.NONE.withAttachment(new byte[0], Map.of("region", "eu")));
        topic.publish("listed", EU.withUnmatchedSelectors(List.of("region = 'eu'")));
        topic.publish("not listed", US.withUnmatchedSelectors(List.of("another")));

        assertThat(europe).containsExactly("matched", "foreign eu");
    }

    @Test
    void payloadThatIsAnAmqpMessageIsExcludedUnlessItIsMalformed() {
        DistributedTopic<byte[]> topic = node.topic(TopicSettings.of("whole", "ngrid.amqp"), Codecs.bytes());
        topic.publish(new byte[0]);
        DeliverySettings source = DeliverySettings.UNSET.withTopic("whole").withFilter(EUROPE);
        QueueSettings europe = QueueSettings.of("whole.europe", "ngrid.amqp");
        node.createQueue(europe.with(source));
        byte[] message = {0, 0x53, 0x77, 0x40};
        byte[] malformed = {0, 0x53, 0x77};
        byte[] fromEurope = HexFormat.of().parseHex("005374c10d02a106726567696f6ea1026575");

        topic.publish(message, US);
        topic.publish(message, EU);
        topic.publish(fromEurope, US);
        topic.publish(malformed, US);
        topic.publish(new byte[] {'x'}, US);

        assertThat(node.queue(europe, Codecs.bytes()).pollBatch(9)).containsExactly(message, fromEurope, malformed);
    }

    @Test
    void everyWayToSetAnInvalidSelectorIsRefused() {
        DistributedTopic<String> topic = topic("strict");
        DistributedQueue<String> europe = topic.subscribe("europe", EUROPE);
        HeaderFilter invalid = HeaderFilter.selector("region != 'us'");
        DeliverySettings source = DeliverySettings.UNSET.withTopic("strict").withFilter(invalid);
        QueueSettings declared = QueueSettings.of("strict.new", "string").with(source);

        assertThat(List.<ThrowingCallable>of(
                        () -> topic.subscribe("new", invalid),
                        () -> topic.subscribe("europe", invalid),
                        () -> topic.subscribeTemporarily(invalid, 1_000),
                        () -> node.queue(declared, Codecs.string()),
                        () -> node.createQueue(declared),
                        () -> node.changeQueue(
                                QueueSettings.of(europe.name(), "string").with(source))))
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContainingAll("invalid filter", "region != 'us'"));

        node.catchUp();
        assertThat(node.queueSettings("strict.new")).isEmpty();
        topic.publish("us", US);
        assertThat(europe).isEmpty();
    }

    @Test
    void storedInvalidSelectorStopsNeitherPublishersNorItsConsumers(@TempDir Path directory) throws IOException {
        Path export = Files.writeString(directory.resolve("old.jsonl"), """
                {"topic":"old","codec":"string"}
                {"queue":"old.invalid","codec":"string","topic":"old","filter":"selector(region == 'eu')"}
                """);
        ((NodeView) node).importLines(export, false, line -> {});
        node.catchUp();
        QueueSettings stored = node.queueSettings("old.invalid").orElseThrow();

        topic("old").publish("us", US);
        node.changeQueue(stored.withCapacity(5));

        assertThat(node.queue(stored.withCapacity(5), Codecs.string())).containsExactly("us");
        node.changeQueue(stored.with(stored.deliveries().withFilter(EUROPE)));
        DistributedQueue<String> corrected = topic("old").subscribe("invalid", EUROPE);
        topic("old").publish("excluded", US);
        assertThat(corrected).containsExactly("us");
    }

    @Test
    void noLocalExcludesNothing() {
        DistributedTopic<String> topic = topic("lenient");
        String noLocal = "/* noLocal " + new UUID(1, 2) + " */";
        DistributedQueue<String> foreign = topic.subscribe("foreign", HeaderFilter.selector(noLocal));
        DistributedQueue<String> europe = topic.subscribe("europe", HeaderFilter.selector(noLocal + " region = 'eu'"));

        topic.publish("us", US);
        topic.publish("eu", EU);

        assertThat(foreign).containsExactly("us", "eu");
        assertThat(europe).containsExactly("eu");
    }

    @Test
    void selectorsNeverMakeAPublicationTooLarge() {
        DistributedTopic<byte[]> topic = node.topic("large", Codecs.bytes());
        DistributedQueue<byte[]> europe = topic.subscribe("europe", EUROPE);
        AtomicPart withRoom = topic.publishing(new byte[Action.MAX_BYTES - 32], OfferOptions.NONE);

        node.atomically(withRoom);
        assertThat(europe.size()).isZero();
        topic.publish(new byte[Action.MAX_BYTES - 15]);
        assertThat(europe.size()).isOne();
    }
}
