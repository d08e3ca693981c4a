package io.ngrid.services;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.SettingsDeclaration;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.spi.settings.Topics;
import java.lang.reflect.Proxy;
import java.util.List;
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
    private final String declarer;
    private final Runnable onMissed;
    private final GridObject<TopicSettings> topic;
    private final DistributedTopic<Object> service;
    private final AtomicBoolean missed = new AtomicBoolean();
    private @Nullable TemporaryQueue<Object> temporary;
    private @Nullable DistributedQueue<Object> durable;

    // Guarded by this.
    private SettingsDeclaration filter = SettingsDeclaration.NONE;
    private @Nullable NGridNode declaredTo;
    private boolean closed;

    /**
     * Creates an instance without contacting the cluster.
     *
     * @param source identifies the listener in messages
     * @param declarer identifies it across restarts
     * @param onMissed runs when {@link #takeMissed} may have changed
     */
    @SuppressWarnings("unchecked")
    ListenerSubscription(
            GridServices grid,
            ClientBundle client,
            ListenerSettings.Topic wanted,
            String source,
            String declarer,
            Runnable onMissed) {
        this.grid = grid;
        this.wanted = wanted;
        this.source = source;
        this.declarer = declarer;
        this.onMissed = onMissed;
        this.topic = grid.topics().object(wanted.name());
        this.service = (DistributedTopic<Object>) new GridServiceFactory(topic, grid.nodes()).serviceFor(client);
        String name = wanted.subscription();
        String prefix = wanted.name() + ".";
        if (name != null && name.startsWith(prefix) && name.length() > prefix.length()) {
            LOG.warn(
                    "{}: ngrid.subscription = {} selects the queue {}; for the queue {}, set ngrid.subscription = {}",
                    source,
                    name,
                    prefix + name,
                    name,
                    name.substring(prefix.length()));
        }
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

    /** As with a file, a queue that is deleted later is not recreated. One that has lost its topic gets it again only if it has never held an element. */
    private DistributedQueue<Object> ensureDurable(NGridNode node, String name) {
        GridObject<QueueSettings> queue = grid.queues().object(Topics.queueName(wanted.name(), name));
        QueueSettings stored = queue.clusterSettings();
        DistributedQueue<Object> current = durable;
        if (current == null || (stored != null && !isSubscribed(stored))) {
            subscribe(node, queue);
            current = current != null ? current : handler().topicSubscriptions().durable(queue.name());
            durable = current;
        } else if (stored == null) {
            var _ = current.sizeAsLong(); // fails if it was deleted, which this node's list cannot prove
        }
        declareFilter(node, queue.name());
        return current;
    }

    private boolean isSubscribed(@Nullable QueueSettings stored) {
        return stored != null && wanted.name().equals(stored.deliveries().topic());
    }

    /** Even a listener without a filter declares that, because it may have had one before. */
    private synchronized void declareFilter(NGridNode node, String queue) {
        if (!closed && node != declaredTo && node instanceof BundleAware aware) {
            QueueSettings filtered =
                    QueueSettings.of(queue, "bytes").with(DeliverySettings.UNSET.withFilter(wanted.filter()));
            filter = aware.declare(filtered, wanted.filter() == null ? List.of() : List.of("filter"), declarer, source);
            declaredTo = node;
        }
    }

    private void subscribe(NGridNode node, GridObject<QueueSettings> queue) {
        TopicSettings ofTopic = topic.effective().settings();
        queue.complete();
        queue.refreshFrom(node);
        QueueSettings stored = queue.clusterSettings();
        // With the settings of its file, which could not change the capacity of a queue that already exists.
        QueueSettings settings = queue.exists()
                ? queue.effective().settings()
                : QueueSettings.of(queue.name(), ofTopic.codec()).withClasses(ofTopic.classes());
        checkUsable(node, settings, ofTopic, stored != null);
        HeaderFilter ofQueue = settings.deliveries().filter();
        DeliverySettings subscribed = settings.deliveries()
                .withTopic(wanted.name())
                .withFilter(wanted.filter() != null || stored != null ? wanted.filter() : ofQueue);
        ((BundleAware) node).ensureSubscription(ObjectKind.QUEUE.stored(settings.with(subscribed)));
        declareFilter(node, queue.name());
        // A first call waits for the declaration, so that the filter applies before the listener counts as subscribed.
        var _ = ((BundleAware) node)
                .forBundle("")
                .queue(QueueSettings.of(queue.name(), settings.codec()), Codecs.bytes())
                .sizeAsLong();
        CurrentNode.awaitCatalog(node);
        queue.refreshFrom(node);
    }

    /** Rejects a queue that cannot become this subscription, without a request that the audit log would record at each retry. */
    private void checkUsable(NGridNode node, QueueSettings queue, TopicSettings ofTopic, boolean inCluster) {
        String name = queue.name();
        String subscribed = queue.deliveries().topic();
        String problem = null;
        if (subscribed != null && !subscribed.equals(wanted.name())) {
            problem = "subscribes to topic " + subscribed + ";";
        } else if (subscribed == null
                && node.queues().stream()
                        .anyMatch(other -> name.equals(other.deliveries().deadLetters()))) {
            problem = "is a dead-letter queue;";
        } else if (!queue.codec().equals(ofTopic.codec())) {
            problem = "has the codec " + queue.codec() + ", but the topic has " + ofTopic.codec() + "; "
                    + (inCluster
                            ? "while it is empty, run ngrid:queue-set "
                                    + ObjectKind.codecOptions(ofTopic.codec(), ofTopic.classes()) + " " + name
                            : "give its file the line topic = " + wanted.name() + " and no codec")
                    + ", or";
        }
        if (problem != null) {
            throw new ConfigurationException("queue " + name + " " + problem + " choose another ngrid.subscription");
        }
    }

    private RetryingInvocationHandler handler() {
        return (RetryingInvocationHandler) Proxy.getInvocationHandler(service);
    }

    /** Deletes a temporary subscription, also one that is being created. */
    void close() {
        synchronized (this) {
            closed = true;
            filter.close();
        }
        handler().release();
    }
}
