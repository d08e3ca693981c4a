package io.ngrid.amqp.destination;

import io.ngrid.amqp.Permission;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Addresses;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, replaces and deletes the queues of durable subscriptions for one client. All methods block, and are safe to repeat. Only
 * the sole holder of a subscription's {@link Claim} may change it.
 */
final class DurableSubscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(DurableSubscriptions.class);

    private final Client client;

    DurableSubscriptions(Client client) {
        this.client = client;
    }

    /** Returns the queue of an existing subscription. */
    QueueSettings find(GatewayNode node, SubscriptionId id) {
        Catalog.catchUp(node);
        QueueSettings queue = id.among(node.subscriptions()).stream()
                .findFirst()
                .orElseThrow(
                        () -> new Refusal(AmqpError.NOT_FOUND, "No AMQP client has created the durable " + id + "."));
        authorize(queue);
        return queue;
    }

    /**
     * Makes the subscription exist with this topic and selector, and returns the name of its queue. One with another topic or selector is
     * deleted first, so that a crash never leaves two.
     */
    String subscribe(GatewayNode node, SubscriptionId id, String qualifiedTopic, Selector selector) {
        QueueSettings topicSettings = Catalog.require(node, qualifiedTopic);
        String topic = Names.unqualified(qualifiedTopic);
        HeaderFilter filter = HeaderFilter.selector(Selectors.text(selector));
        Optional<QueueSettings> sameTopic =
                id.among(Catalog.subscriptions(node, topic)).stream().findFirst();
        if (sameTopic.isPresent() && filter.equals(sameTopic.get().deliveries().filter())) {
            return sameTopic.get().name();
        }
        List<QueueSettings> existing = id.among(node.subscriptions());
        existing.stream().filter(queue -> !subscribes(queue, topic)).forEach(this::authorize);
        String name = sameTopic.map(QueueSettings::name).orElseGet(() -> chooseName(node, id, topic, selector));
        boolean isNative = sameTopic.isEmpty() && node.queueSettings(name).isPresent() && !contains(existing, name);
        existing.forEach(queue -> delete(node, queue.name()));
        if (!isNative) {
            // A replacement keeps the limits that an operator has set.
            QueueSettings settings = sameTopic.orElse(QueueSettings.of(name, topicSettings.codec()));
            node.createQueue(
                    settings.with(settings.deliveries().withTopic(topic).withFilter(filter)));
        }
        return name;
    }

    /** Returns a free name, or that of a subscription to the topic that a native program or an operator has defined. */
    private static String chooseName(GatewayNode node, SubscriptionId id, String topic, Selector selector) {
        String name = id.nativeQueue(topic)
                .filter(preferred -> node.queueSettings(preferred)
                        .map(queue -> subscribes(queue, topic))
                        .orElse(true))
                .orElseGet(() -> id.queue(topic));
        QueueSettings taken = node.queueSettings(name).orElse(null);
        if (taken == null || !id.among(List.of(taken)).isEmpty() || (subscribes(taken, topic) && selector.isAll())) {
            return name;
        }
        throw new Refusal(
                AmqpError.PRECONDITION_FAILED,
                "The " + id + " needs the queue " + name + ", which was not created by an AMQP client"
                        + (subscribes(taken, topic)
                                ? " and keeps its own filter. Omit the selector, or choose"
                                : ". Choose")
                        + " another name for the subscription.");
    }

    /** Deletes a queue with its messages, if it still belongs to the subscription. */
    void unsubscribe(GatewayNode node, SubscriptionId id, String queue) {
        Catalog.catchUp(node);
        if (contains(id.among(node.queueSettings(queue).stream().toList()), queue)) {
            delete(node, queue);
        }
    }

    private void delete(GatewayNode node, String queue) {
        try {
            node.deleteQueue(queue, true);
            LOG.info(
                    "connection={} user=\"{}\" event=subscription_deleted name={}: the client has unsubscribed, or changed the topic or selector",
                    client.id(),
                    Printable.value(client.user()),
                    queue);
        } catch (NotExecutedException e) {
            Catalog.catchUp(node);
            if (node.queueSettings(queue).isPresent()) {
                throw e;
            }
        }
    }

    private static boolean contains(List<QueueSettings> queues, String name) {
        return queues.stream().anyMatch(queue -> queue.name().equals(name));
    }

    private static boolean subscribes(QueueSettings queue, String topic) {
        return topic.equals(queue.deliveries().topic());
    }

    private void authorize(QueueSettings subscription) {
        String topic = Objects.requireNonNull(subscription.deliveries().topic());
        client.authorize(Permission.CONSUME, Addresses.toAddress(topic));
    }
}
