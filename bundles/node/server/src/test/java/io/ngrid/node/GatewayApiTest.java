package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls that gateways for other protocols need, on a follower of a real cluster. */
class GatewayApiTest {
    private static final Duration HOUR = Duration.ofHours(1);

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

    private static DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    private static OfferOptions once(String key) {
        return OfferOptions.NONE.withDeduplicationKey(key).withDuplicateOmitted();
    }

    private static List<String> next(QueueScan<String> scan) {
        return scan.nextAsync(10, Duration.ZERO).join().stream()
                .map(QueueElement::element)
                .toList();
    }

    @Test
    void attachmentFollowsItsElement() throws InterruptedException {
        DistributedQueue<String> queue = queue("attached");
        DistributedQueue<String> target = queue("moved");
        assertThat(target.size()).isZero();
        byte[] attachment = {1, 2, 3};
        String large = "x".repeat(OfferOptions.MAX_HEADER_LENGTH + 1);
        Map<String, String> headers = Map.of("own", "wins", "large", large);
        OfferOptions options = OfferOptions.NONE
                .withAttachment(attachment, Map.of("own", "loses", "large", large))
                .withHeader("own", "wins");
        long sequence = queue.offer("a", options).sequence();

        Delivery<String> delivery = queue.receive(HOUR, HOUR).orElseThrow();
        assertThat(delivery.element()).isEqualTo("a");
        assertThat(delivery.headers()).isEqualTo(headers);
        assertThat(queue.resume(delivery).attachment()).contains(attachment);
        delivery.reject("why");
        assertThat(queue.admin().get(sequence).orElseThrow().attachment()).contains(attachment);
        queue.redrive(1);
        QueueElement<String> moved =
                target.admin().get(queue.admin().move(sequence, "moved")).orElseThrow();

        assertThat(moved.attachment()).contains(attachment);
        assertThat(moved.headers()).isEqualTo(headers);
        assertThat(target.poll()).isEqualTo("a");
    }

    @Test
    void attachmentCountsTowardTheSizeLimits() {
        DistributedQueue<String> queue = node.queue(
                QueueSettings.of("small", "string").with(DeliverySettings.UNSET.withCapacityBytes(1_000L)),
                Codecs.string());
        OfferOptions half = OfferOptions.NONE.withAttachment(new byte[500], Map.of());

        assertThat(queue.offer("a", half).status()).isEqualTo(OfferResult.Status.ADDED);
        assertThat(queue.offer("b", half).status()).isEqualTo(OfferResult.Status.FULL);
        assertThatThrownBy(() -> queue.offer("c", OfferOptions.NONE.withAttachment(new byte[8 << 20], Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("8 MiB");
    }

    @Test
    void stepOmitsOnlyTheDuplicatesThatAllowIt() {
        DistributedQueue<String> queue = queue("omitting");
        DistributedTopic<String> topic = node.topic("omitting", Codecs.string());
        DistributedQueue<String> subscription = topic.subscribe("s", HeaderFilter.ALL);
        queue.offer("old", once("old"));

        assertThat(node.atomically(
                        queue.offering("again", once("old")),
                        queue.offering("new", once("new")),
                        queue.offering("twice", once("new")),
                        topic.publishing("event", once("event")),
                        topic.publishing("twice", once("event"))))
                .isEqualTo(AtomicResult.DONE);
        assertThat(node.atomically(
                        queue.offering("lost", once("lost")),
                        queue.offering("again", OfferOptions.NONE.withDeduplicationKey("old"))))
                .isEqualTo(new AtomicResult(AtomicResult.Status.DUPLICATE, 1));
        assertThat(node.atomically(Collections.nCopies(NGridNode.MAX_PARTS, queue.offering("again", once("old")))))
                .isEqualTo(AtomicResult.DONE);

        assertThat(queue).containsExactly("old", "new");
        assertThat(subscription).containsExactly("event");
    }

    @Test
    void publicationSkipsExactlyTheSelectorsThatItLists() {
        DistributedTopic<String> topic = node.topic("selected", Codecs.string());
        String red = "color IS NULL\n OR color IN ('red', 'a,b')";
        String blue = "color IS NULL OR color = 'blue'";
        DistributedQueue<String> reds = topic.subscribe("red", HeaderFilter.selector(red));
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        try (TemporaryQueue<String> blues = topic.subscribeTemporarily(HeaderFilter.selector(blue), 1_000)) {
            topic.publish("red", OfferOptions.NONE.withUnmatchedSelectors(List.of(blue, "all")));
            node.atomically(topic.publishing("blue", OfferOptions.NONE.withUnmatchedSelectors(List.of(red))));
            topic.publish("unknown");

            assertThat(reds).containsExactly("red", "unknown");
            assertThat(blues.queue()).containsExactly("blue", "unknown");
            assertThat(all).containsExactly("red", "blue", "unknown");
        }
        other.catchUp();
        assertThat(other.queueSettings("selected.red")
                        .orElseThrow()
                        .deliveries()
                        .filter())
                .isEqualTo(HeaderFilter.selector(red));
        assertThat(other.queueSettings(Names.ofTopic("selected"))).isPresent();
        assertThat(other.queueSettings("absent")).isEmpty();
    }

    @Test
    void scanSeesAcknowledgedWritesAndReturnedElements() throws InterruptedException {
        DistributedQueue<String> remote = other.queue("scanned", Codecs.string());
        QueueScan<String> scan = queue("scanned").admin().scan();
        assertThat(next(scan)).isEmpty();
        remote.offer("held");
        Delivery<String> held = remote.receive(HOUR, HOUR).orElseThrow();
        long low = remote.offer("low", OfferOptions.NONE).sequence();
        long high = remote.offer("high", OfferOptions.NONE.withPriority(9)).sequence();

        await().untilAsserted(() -> assertThat(next(scan)).containsExactly("high", "low"));
        scan.skip(low);
        scan.skip(high);
        assertThat(next(scan)).isEmpty();
        CompletableFuture<List<QueueElement<String>>> waiting = scan.nextAsync(10, HOUR);
        held.release();

        assertThat(waiting.join()).extracting(QueueElement::element).containsExactly("held");
        scan.skip(held.sequence());
        for (int i = 0; i < 20; i++) {
            long sequence = remote.offer("new", OfferOptions.NONE).sequence();
            assertThat(next(scan)).containsExactly("new");
            scan.skip(sequence);
        }
    }

    @Test
    void scanWaitsWhileTheQueueIsPaused() {
        DistributedQueue<String> queue = queue("paused");
        queue.offer("a");
        queue.admin().pause();
        QueueScan<String> scan = queue.admin().scan();
        CompletableFuture<List<QueueElement<String>>> waiting = scan.nextAsync(1, HOUR);

        assertThat(scan.nextAsync(1, Duration.ofMillis(20)).join()).isEmpty();
        assertThat(waiting).isNotDone();
        queue.admin().resume();
        assertThat(waiting.join()).hasSize(1);
    }
}
