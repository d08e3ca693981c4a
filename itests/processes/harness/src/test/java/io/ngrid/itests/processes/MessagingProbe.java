package io.ngrid.itests.processes;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Like {@link DeliveryProbe}, for the {@link MessagingFixture}. */
final class MessagingProbe {
    private final NGridNode node;
    private final List<String> lines = new ArrayList<>();

    private MessagingProbe(NGridNode node) {
        this.node = node;
    }

    static List<String> of(NGridNode node) {
        MessagingProbe probe = new MessagingProbe(node);
        node.topics()
                .forEach(topic -> probe.lines.add(
                        "topic " + topic.name() + " codec=" + topic.codec() + " dedup.window=" + topic.dedupWindow()));
        for (QueueSettings queue : node.queues()) {
            if (queue.name().matches(".*-(priorities|batches|chosen|events|jms).*")
                    && !queue.name().endsWith(".dlq")) {
                probe.queue(queue);
            }
        }
        for (String prefix : DeliveryFixture.PREFIXES) {
            probe.order(node.queue(prefix + "-priorities", Codecs.string()));
            probe.publications(node.topic(prefix + "-events", Codecs.string()));
            probe.lines.addAll(JmsFixture.probe(node, prefix));
        }
        return probe.lines.stream().sorted().toList();
    }

    /** Not its fields, which a release may change. */
    static String text(AmqpMessage message) {
        return "AmqpMessage " + ClusterDump.text(AmqpMessage.codec().encode(message));
    }

    private void queue(QueueSettings settings) {
        String name = settings.name();
        if (settings.deliveries().topic() != null) {
            lines.add("subscription " + name + " topic=" + settings.deliveries().topic() + " filter="
                    + settings.deliveries().filter());
        }
        QueueAdmin<Object> admin = ClusterDump.open(node, settings).admin();
        for (ElementState state : ElementState.values()) {
            List<QueueElement<Object>> elements =
                    admin.list(state, 0, QueueAdmin.MAX_PAGE).elements();
            for (QueueElement<Object> element : elements) {
                lines.add("message " + name + " " + ClusterDump.text(element.element()) + " priority="
                        + element.priority() + " ttl.days="
                        + element.timeToLive().map(MessagingProbe::roundedDays).orElse(0L) + " attachment="
                        + ClusterDump.text(element.attachment()) + " headers=" + new TreeMap<>(element.headers())
                        + " key=" + element.orderingKey().orElse("") + " attempts=" + element.attempts() + " error="
                        + element.lastError().orElse("") + " dead=" + (state == ElementState.DEAD));
            }
            if (!elements.isEmpty()) {
                lines.add("sequences " + name + " " + state + " "
                        + elements.stream().map(QueueElement::sequence).toList());
            }
        }
    }

    /** The remaining time falls while a test runs. */
    private static long roundedDays(Duration time) {
        return time.plusHours(12).toDays();
    }

    private void order(DistributedQueue<String> queue) {
        List<String> polled = new ArrayList<>();
        for (String element = queue.poll(); element != null; element = queue.poll()) {
            polled.add(element);
        }
        lines.add("order " + queue.name() + " " + polled);
    }

    /** The topic still remembers its deduplication keys, and applies each filter to a new publication. */
    private void publications(DistributedTopic<String> topic) {
        for (String key : List.of("unseen", "north")) {
            lines.add("repeated " + topic.name() + " " + key + " "
                    + topic.publish("again", OptionsFixture.unique(key)).status());
        }
        topic.publish("new east", OfferOptions.NONE.withHeader("region", "east"));
        topic.publish(
                "new north",
                OfferOptions.NONE
                        .withHeader("region", "north")
                        .withUnmatchedSelectors(List.of(MessagingFixture.SELECTOR)));
        topic.subscriptions().forEach(settings -> order(node.queue(settings.name(), Codecs.string())));
    }
}
