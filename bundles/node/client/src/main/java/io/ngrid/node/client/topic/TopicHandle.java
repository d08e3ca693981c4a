package io.ngrid.node.client.topic;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Grid;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.spi.settings.Topics;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The calls of a topic that need no replica. A publication is an offer to the queue that represents the topic in the state [Q36].
 *
 * @param <E> type of the elements
 */
public sealed class TopicHandle<E> implements SharedTopic<E> permits ClusterTopic {
    final String name;
    final Codec<E> codec;
    private final Grid grid;
    private final String bundle;
    private final CatalogClient catalog;
    private final DistributedQueue<E> offers;

    /**
     * Creates a handle. Nothing is sent before the first operation.
     *
     * @param grid opens queues on behalf of the same application
     * @param bundle that application; empty in plain Java
     */
    public TopicHandle(TopicSettings settings, Codec<E> codec, Grid grid, String bundle, CatalogClient catalog) {
        this.name = settings.name();
        this.codec = codec;
        this.grid = grid;
        this.bundle = bundle;
        this.catalog = catalog;
        this.offers = grid.queue(Topics.asQueue(settings), codec);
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
        return offers.offerAsync(element).thenAccept(added -> {});
    }

    @Override
    public CompletableFuture<OfferResult> publishAsync(E element, OfferOptions options) {
        return offers.offerAsync(element, options);
    }

    @Override
    public AtomicPart publishing(E element, OfferOptions options) {
        return offers.offering(element, options);
    }

    @Override
    public DistributedQueue<E> subscribe(String subscription, HeaderFilter filter) {
        QueueSettings queue = QueueSettings.of(Topics.queueName(name, subscription), codec.name());
        DeliverySettings source = source(filter);
        ensureCreated();
        catalog.subscribe(queue.with(source), bundle);
        return grid.queue(queue.name(), codec);
    }

    final DeliverySettings source(HeaderFilter filter) {
        return DeliverySettings.UNSET.withTopic(name).withFilter(Objects.requireNonNull(filter, "filter"));
    }

    /** Any operation creates the topic, or fails if it was deleted or has other classes. */
    final void ensureCreated() {
        var _ = offers.sizeAsLong();
    }

    private DistributedQueue<E> blockingOffers() {
        catalog.awaitSelectors();
        return offers;
    }

    @Override
    public String toString() {
        return "SharedTopic[" + name + "]";
    }
}
