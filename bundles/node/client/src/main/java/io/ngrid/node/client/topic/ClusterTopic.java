package io.ngrid.node.client.topic;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.settings.Topics;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A handle to a topic. A publication is an offer to the queue that represents the topic in the state [Q36].
 *
 * @param <E> type of the elements
 */
public final class ClusterTopic<E> implements DistributedTopic<E> {
    private final String name;
    private final Codec<E> codec;
    private final NGridNode node;
    private final String bundle;
    private final GridClient client;
    private final CatalogClient catalog;
    private final TemporaryQueues.Scope temporaries;
    private final DistributedQueue<E> offers;

    /**
     * Creates a handle. Nothing is sent before the first operation.
     *
     * @param node opens queues on behalf of the same application
     * @param bundle that application; empty in plain Java
     */
    public ClusterTopic(
            TopicSettings settings,
            Codec<E> codec,
            NGridNode node,
            String bundle,
            GridClient client,
            CatalogClient catalog,
            TemporaryQueues.Scope temporaries) {
        this.name = settings.name();
        this.codec = codec;
        this.node = node;
        this.bundle = bundle;
        this.client = client;
        this.catalog = catalog;
        this.temporaries = temporaries;
        this.offers = node.queue(Topics.asQueue(settings), codec);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void publish(E element) {
        blockingOffers().add(element);
    }

    @Override
    public OfferResult publish(E element, OfferOptions options) {
        return blockingOffers().offer(element, options);
    }

    @Override
    public CompletableFuture<Void> publishAsync(E element) {
        return offers().offerAsync(element).thenAccept(added -> {});
    }

    @Override
    public CompletableFuture<OfferResult> publishAsync(E element, OfferOptions options) {
        return offers().offerAsync(element, options);
    }

    @Override
    public AtomicPart publishing(E element, OfferOptions options) {
        return offers().offering(element, options);
    }

    @Override
    public DistributedQueue<E> subscribe(String subscription, HeaderFilter filter) {
        QueueSettings queue = QueueSettings.of(Topics.queueName(name, subscription), codec.name());
        DeliverySettings source = source(filter);
        ensureCreated();
        catalog.subscribe(queue.with(source), bundle);
        return node.queue(queue.name(), codec);
    }

    @Override
    public TemporaryQueue<E> subscribeTemporarily(HeaderFilter filter, long capacityBytes) {
        DeliverySettings source = source(filter).withCapacityBytes(capacityBytes);
        ensureCreated();
        return temporaries.create(source, codec);
    }

    @Override
    public List<QueueSettings> subscriptions() {
        GridState state = client.state();
        if (state == null) { // a node that has dropped its state still knows its queues
            return node.queues().stream()
                    .filter(queue -> name.equals(queue.deliveries().topic()))
                    .toList();
        }
        return state.subscriptionsOf(Names.ofTopic(name)).stream()
                .map(ReadOnlyQueue::settings)
                .toList();
    }

    private DeliverySettings source(HeaderFilter filter) {
        return DeliverySettings.UNSET.withTopic(name).withFilter(Objects.requireNonNull(filter, "filter"));
    }

    /** Any operation creates the topic, or fails if it was deleted or has other classes. */
    private void ensureCreated() {
        var _ = offers().sizeAsLong();
    }

    private DistributedQueue<E> blockingOffers() {
        DistributedQueue<E> queue = offers();
        catalog.awaitSelectors();
        return queue;
    }

    private DistributedQueue<E> offers() {
        return offers;
    }

    @Override
    public String toString() {
        return "DistributedTopic[" + name + "]";
    }
}
