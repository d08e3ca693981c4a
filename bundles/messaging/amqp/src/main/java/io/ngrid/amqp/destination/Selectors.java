package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.selector.SelectorCache;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** The parsed selectors of subscriptions. Thread-safe. */
final class Selectors {
    /** The filter of a durable subscription that a client has created without a selector. It tells them from native ones. */
    static final String NONE = "TRUE";

    private static final int MAX_TRIVIAL = 16;

    private final SelectorCache<Selector> parsed = new SelectorCache<>();

    /** Returns the text that is stored for a selector. */
    static String text(Selector selector) {
        return selector.isAll() ? NONE : selector.text();
    }

    /** Returns the selector of a queue. An invalid one, which an earlier release may have stored, excludes nothing, so that no message is lost. */
    Selector of(QueueSettings queue) {
        String text = Catalog.selector(queue).orElse(NONE);
        return text.equals(NONE) ? Selector.ALL : parsed.get(text, () -> parse(queue.name(), text));
    }

    private static Selector parse(String queue, String text) {
        try {
            return Selector.parseFilter(text).asPublished();
        } catch (Refusal e) {
            LoggerFactory.getLogger(Selectors.class)
                    .warn(
                            "event=amqp_selector_invalid queue={}: it gets all publications until its filter is corrected. {}",
                            queue,
                            e.getMessage());
            return Selector.ALL;
        }
    }

    /** Returns whether a topic has no selector to evaluate, and only a few subscriptions to visit in order to know that. */
    static boolean areTrivial(GatewayNode node, String topic) {
        List<QueueSettings> subscriptions = node.subscriptionsWithSelectors(topic);
        return subscriptions.size() <= MAX_TRIVIAL
                && subscriptions.stream()
                        .allMatch(each -> Catalog.selector(each).orElse(NONE).equals(NONE));
    }

    /** Returns the selectors of a topic's subscriptions that a message does not match. Each is evaluated once. */
    Set<String> unmatched(GatewayNode node, String topic, Message message) {
        Set<String> seen = new HashSet<>();
        Set<String> unmatched = new HashSet<>();
        for (QueueSettings subscription : node.subscriptionsWithSelectors(topic)) {
            String text = Catalog.selector(subscription).orElse(NONE);
            if (!text.equals(NONE) && seen.add(text) && !of(subscription).matches(message)) {
                unmatched.add(text);
            }
        }
        return unmatched;
    }
}
