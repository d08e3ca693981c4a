package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Declarations that commands have overridden, and delays that meet a time to live or a move. A log of level 14 must keep its results,
 * although later levels treat these differently. It is also written twice, and the other probes cover it.
 */
final class DeclarationFixture {
    static final Duration DECLARED_TTL = Duration.ofDays(30);
    static final Duration CHANGED_TTL = Duration.ofDays(60);
    static final long DECLARED_CAPACITY = 10;
    static final long CHANGED_CAPACITY = 20;

    private final NGridNode node;
    private final String prefix;

    DeclarationFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() {
        for (String variant : List.of("changed", "removed", "cleared")) {
            declare(variant, "first");
        }
        command("changed", CHANGED_TTL);
        command("removed", null);
        command("cleared", null);
        delayedPublication();
        movedDelay();
    }

    /** The variant {@code cleared} is left out, so that it stays without a time to live. */
    void repeat() {
        declare("changed", "repeated");
        declare("removed", "repeated");
    }

    /** A handle sends its declaration with its first call. */
    private void declare(String variant, String text) {
        node.queue(queue(variant, DECLARED_TTL).withCapacity(DECLARED_CAPACITY), Codecs.string())
                .add(text);
        node.map(map(variant, DECLARED_TTL), Codecs.string(), Codecs.string()).put(text, text);
        DistributedTopic<String> topic = node.topic(topic(variant, DECLARED_TTL), Codecs.string());
        topic.publish(text);
        node.queue(subscription(variant, DECLARED_TTL).withCapacity(DECLARED_CAPACITY), Codecs.string())
                .add(text);
    }

    /** Without a time to live, the command also removes the capacity. */
    private void command(String variant, @Nullable Duration ttl) {
        for (QueueSettings queue : List.of(queue(variant, ttl), subscription(variant, ttl))) {
            node.changeQueue(ttl == null ? queue : queue.withCapacity(CHANGED_CAPACITY));
        }
        node.changeMap(map(variant, ttl));
        node.changeTopic(topic(variant, ttl));
    }

    /** One subscription's time to live is shorter than the delay, and the other's is longer. */
    private void delayedPublication() {
        String topic = prefix + "-due";
        node.createTopic(TopicSettings.of(topic, "string"));
        DeliverySettings subscribed = DeliverySettings.UNSET.withTopic(topic);
        node.createQueue(QueueSettings.of(topic + ".shorter", "string")
                .with(subscribed.withElementTtl(DeliveryFixture.RETRY_WAIT)));
        node.createQueue(QueueSettings.of(topic + ".longer", "string")
                .with(subscribed.withElementTtl(DeliveryFixture.ELEMENT_TTL)));
        node.topic(topic, Codecs.string()).publish("delayed", OfferOptions.NONE.withDelay(DeliveryFixture.DELAY));
    }

    private void movedDelay() {
        DistributedQueue<String> source = node.queue(prefix + "-move-source", Codecs.string());
        node.createQueue(QueueSettings.of(prefix + "-move-target", "string"));
        long sequence = source.offer("moved while delayed", OfferOptions.NONE.withDelay(DeliveryFixture.DELAY))
                .sequence();
        source.admin().move(sequence, prefix + "-move-target");
    }

    private QueueSettings queue(String variant, @Nullable Duration ttl) {
        return QueueSettings.of(prefix + "-queue-" + variant, "string")
                .with(DeliverySettings.UNSET.withElementTtl(ttl));
    }

    private QueueSettings subscription(String variant, @Nullable Duration ttl) {
        String topic = prefix + "-topic-" + variant;
        return QueueSettings.of(topic + ".all", "string")
                .with(DeliverySettings.UNSET.withTopic(topic).withElementTtl(ttl));
    }

    /** A topic has no time to live, so its deduplication window takes that place. */
    private TopicSettings topic(String variant, @Nullable Duration window) {
        return TopicSettings.of(prefix + "-topic-" + variant, "string").withDedupWindow(window);
    }

    private MapSettings map(String variant, @Nullable Duration ttl) {
        return MapSettings.of(prefix + "-map-" + variant, "string", "string").withTtl(ttl);
    }
}
