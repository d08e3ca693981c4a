package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OptionsFixture.key;
import static io.ngrid.itests.processes.OptionsFixture.receive;
import static io.ngrid.itests.processes.OptionsFixture.unique;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.view.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The data that feature level 10 adds to the {@link OptionsFixture}. It is also written twice. The text of an element names its state. */
final class MessagingFixture {
    static final String SELECTOR = "region = 'south' AND amount > 10";

    /** One more than a step may have below level 10. */
    private static final int PARTS = 1_001;

    private final NGridNode node;
    private final String prefix;

    MessagingFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() throws InterruptedException {
        priorities();
        batches();
        chosenAndFollowing();
        topics();
        brokenLock();
        JmsFixture.write(node, prefix);
    }

    private void priorities() throws InterruptedException {
        DistributedQueue<String> queue = queue("-priorities");
        queue.offer("dead letter", priority(8).withAttachment(new byte[] {1}, Map.of("of", "a dead letter")));
        receive(queue).reject("rejected");
        queue.offer("waiting for a retry", priority(7));
        receive(queue).nack(DeliveryFixture.RETRY_WAIT, "no \"Größe\" yet");
        queue.offer("lowest", priority(0));
        queue.add("default");
        queue.offer("first of its key", key("a").withPriority(1));
        queue.offer("urgent but blocked", key("a").withPriority(9));
        queue.offer("urgent but delayed", priority(9).withDelay(DeliveryFixture.DELAY));
        queue.offer("expiring", priority(6).withTimeToLive(DeliveryFixture.ELEMENT_TTL));
        queue.offer("empty attachment", OfferOptions.NONE.withAttachment(new byte[0], Map.of()));
        queue.offer(
                "attachment",
                priority(5)
                        .withHeader("both", "header")
                        .withAttachment(new byte[] {0, -1, 127}, Map.of("both", "attached", "size", "Größe")));
        queue.offer("highest", priority(9));
        queue.offer("expired", priority(9).withTimeToLive(Duration.ofMillis(1)));
        await().atMost(PlainCluster.LONG).until(() -> !queue.contains("expired"));
    }

    private void batches() throws InterruptedException {
        DistributedQueue<String> queue = queue("-batches");
        node.atomically(IntStream.range(0, PARTS)
                .mapToObj(part -> queue.offering("part " + part))
                .toList());
        assertThat(queue.drainTo(new ArrayList<>(), PARTS - 1)).isEqualTo(PARTS - 1);
        queue.offerAll(List.of("a", "bb", "a"), element -> unique(element).withPriority(element.length()));
        queue.offer("with a timeout", priority(3), PlainCluster.LONG);
        node.atomically(
                queue.offering("omitted", unique("a").withDuplicateOmitted()), queue.offering("next to a duplicate"));
    }

    private void chosenAndFollowing() {
        DistributedQueue<String> queue = queue("-chosen");
        queue.add("passed over");
        long chosen = queue.offer("chosen", key("a")).sequence();
        queue.offer("following", key("a"));
        queue.offer("blocked", key("a"));
        List<Delivery<String>> held =
                queue.receiveChosenAsync(List.of(chosen), Delivery.MAX_LEASE).join();
        assertThat(queue.receiveFollowingAsync(held, 1, Delivery.MAX_LEASE).join())
                .hasSize(1);
    }

    private void topics() throws InterruptedException {
        DistributedTopic<String> topic = node.topic(
                TopicSettings.of(prefix + "-events", "string").withDedupWindow(OptionsFixture.DEDUP_WINDOW),
                Codecs.string());
        topic.publish("before any subscription", unique("unseen"));
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        topic.subscribe("filtered", HeaderFilter.ALL.with("region", "east"));
        topic.subscribe("filtered", HeaderFilter.ALL.with("region", "north", "Süd"));
        topic.subscribe("selected", HeaderFilter.selector(SELECTOR));
        DistributedQueue<String> deleted = topic.subscribe("deleted", HeaderFilter.ALL);
        topic.publish("dead letter of one subscription");
        receive(all).reject("rejected");
        node.deleteQueue(deleted.name(), true);
        topic.publish("north", unique("north").withHeader("region", "north").withUnmatchedSelectors(List.of(SELECTOR)));
        topic.publish("duplicate", unique("north"));
        topic.publish("south", priority(7).withHeader("region", "south").withAttachment(new byte[] {2}, Map.of()));
        node.atomically(topic.publishing("atomic", key("a").withHeader("region", "Süd")));

        node.createTopic(TopicSettings.of(prefix + "-unsubscribed", "bytes"));
        node.topic(prefix + "-deleted-topic", Codecs.string()).subscribe("all", HeaderFilter.ALL);
        node.deleteTopic(prefix + "-deleted-topic", true);
    }

    private void brokenLock() {
        long token = node.lock(prefix + "-broken", DistributedLock.MAX_LEASE)
                .tryAcquire()
                .orElseThrow()
                .token();
        assertThat(((NodeView) node).breakLock(prefix + "-broken", token)).isPresent();
    }

    /** Leaves a temporary queue and a temporary subscription, each with an element, that live as long as this process renews them. */
    void openTemporaryQueues() {
        node.temporaryQueue(Codecs.string()).queue().add("temporary");
        DistributedTopic<String> topic = node.topic(prefix + "-temporary", Codecs.string());
        topic.subscribeTemporarily(HeaderFilter.ALL, TemporaryQueue.DEFAULT_CAPACITY_BYTES);
        try (TemporaryQueue<String> closed = topic.subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            topic.publish("temporary");
            assertThat(closed.queue()).hasSize(1);
        }
    }

    /** A temporary queue that remained in the fixtures would expire during a test. */
    void outlastTemporaryQueues() {
        await().atMost(PlainCluster.LONG)
                .until(() -> NodeAccess.of(node).statusNow().temporaryQueues().isEmpty());
    }

    private DistributedQueue<String> queue(String suffix) {
        return node.queue(prefix + suffix, Codecs.string());
    }

    private static OfferOptions priority(int priority) {
        return OfferOptions.NONE.withPriority(priority);
    }
}
