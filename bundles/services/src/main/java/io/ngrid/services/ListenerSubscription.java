package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.Topics;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The durable or temporary subscription that the properties of a listener service ask for. One thread calls {@link #ensure}. */
final class ListenerSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerSubscription.class);

    private final GridServices grid;
    private final ListenerSettings.Topic wanted;
    private final String source;
    private final Runnable onMissed;
    private final GridObject<TopicSettings> topic;
    private final DistributedTopic<Object> service;
    private final AtomicBoolean missed = new AtomicBoolean();
    private @Nullable TemporaryQueue<Object> temporary;
    private @Nullable DistributedQueue<Object> durable;
    private boolean hasOwnFilter;

    /**
     * Creates an instance without contacting the cluster.
     *
     * @param source identifies the listener in messages
     * @param onMissed runs when {@link #takeMissed} may have changed
     */
    @SuppressWarnings("unchecked")
    ListenerSubscription(
            GridServices grid, ClientBundle client, ListenerSettings.Topic wanted, String source, Runnable onMissed) {
        this.grid = grid;
        this.wanted = wanted;
        this.source = source;
        this.onMissed = onMissed;
        this.topic = grid.topics().object(wanted.name());
        this.service = (DistributedTopic<Object>) new GridServiceFactory(topic, grid.nodes()).serviceFor(client);
    }

    String topic() {
        return wanted.name();
    }

    boolean isTopicKnown() {
        return topic.exists();
    }

    boolean isTemporary() {
        return wanted.subscription() == null;
    }

    /** Returns whether publications were missed since the last call. */
    boolean takeMissed() {
        return missed.getAndSet(false);
    }

    /** Subscribes unless that has happened, and returns the queue. It is the same object for as long as the subscription lasts. */
    DistributedQueue<Object> ensure(NGridNode node) {
        if (!topic.exists()) {
            topic.refreshFrom(node); // it may have been created just now
        }
        String name = wanted.subscription();
        return name == null ? ensureTemporary() : ensureDurable(node, name);
    }

    private DistributedQueue<Object> ensureTemporary() {
        TemporaryQueue<Object> previous = temporary;
        if (previous != null && previous.isOpen()) {
            return previous.queue();
        }
        TemporaryQueue<Object> created = service.subscribeTemporarily(
                Objects.requireNonNullElse(wanted.filter(), HeaderFilter.ALL), wanted.capacityBytes());
        temporary = created;
        created.onMissed(() -> {
            if (created.isOpen()) { // a loss is reported once the next subscription exists
                missed.set(true);
            }
            onMissed.run();
        });
        if (previous != null) {
            missed.set(true);
            previous.close();
        }
        return created.queue();
    }

    /** As with a file, a queue that is deleted later is not recreated, but one that has lost its topic gets it again. */
    private DistributedQueue<Object> ensureDurable(NGridNode node, String name) {
        GridObject<QueueSettings> queue = grid.queues().object(Topics.queueName(wanted.name(), name));
        QueueSettings stored = queue.clusterSettings();
        DistributedQueue<Object> current = durable;
        if (current == null || (stored != null && stored.deliveries().topic() == null)) {
            subscribe(node, queue, name);
            current = current != null ? current : handler().topicSubscriptions().durable(queue.name());
            durable = current;
        } else if (stored != null && wanted.filter() != null) {
            boolean own = filter(stored).equals(wanted.filter());
            if (hasOwnFilter && !own) {
                warnOfFilter(
                        stored, "another listener or an operator has changed it, and the cluster's filter applies");
            }
            hasOwnFilter = own;
        }
        return current;
    }

    private void subscribe(NGridNode node, GridObject<QueueSettings> queue, String name) {
        TopicSettings ofTopic = topic.effective().settings();
        queue.refreshFrom(node);
        QueueSettings stored = queue.clusterSettings();
        // With the settings of its file, which could not change the capacity of a queue that already exists.
        QueueSettings settings = queue.exists()
                ? queue.effective().settings()
                : QueueSettings.of(queue.name(), ofTopic.codec()).withClasses(ofTopic.classes());
        DeliverySettings deliveries = settings.deliveries();
        if (deliveries.topic() != null && !deliveries.topic().equals(wanted.name())) {
            throw new ConfigurationException("queue " + queue.name() + " subscribes to topic " + deliveries.topic()
                    + "; choose another ngrid.subscription");
        }
        HeaderFilter filter = wanted.filter();
        if (stored == null || stored.deliveries().topic() == null) {
            DeliverySettings subscribed = deliveries.withTopic(wanted.name());
            boolean setsFilter =
                    filter != null && (stored == null || stored.deliveries().filter() == null);
            node.createQueue(
                    ObjectKind.QUEUE.stored(settings.with(setsFilter ? subscribed.withFilter(filter) : subscribed)));
        }
        if (filter != null) {
            var unused = service.subscribe(name, filter);
            if (stored != null && !filter(stored).equals(filter)) {
                warnOfFilter(stored, "this listener has replaced it, for all containers");
            }
        }
    }

    private static HeaderFilter filter(QueueSettings queue) {
        return Objects.requireNonNullElse(queue.deliveries().filter(), HeaderFilter.ALL);
    }

    private void warnOfFilter(QueueSettings stored, String consequence) {
        LOG.warn(
                "{}: ngrid.filter = {} differs from the filter of queue {}, which is {}: {}",
                source,
                Printable.value(wanted.filter()),
                stored.name(),
                Printable.value(filter(stored)),
                consequence);
    }

    private RetryingInvocationHandler handler() {
        return (RetryingInvocationHandler) Proxy.getInvocationHandler(service);
    }

    /** Deletes a temporary subscription, also one that is being created. */
    void close() {
        handler().release();
    }
}
