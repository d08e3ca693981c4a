package io.ngrid.api;

import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Delivers each publication to all of its subscriptions. A subscription is an ordinary {@link DistributedQueue}.
 *
 * <p>A publication reaches every matching subscription that exists when it is committed, or none, and all subscriptions
 * get publications in the same order. A topic stores nothing for later subscriptions. Durability, errors, timeouts and
 * threading are those of an offer to a queue.
 *
 * <p>This is the part of a {@link DistributedTopic} that a client has too.
 *
 * @param <E> the type of the elements
 * @since 1.13
 */
@ProviderType
public interface SharedTopic<E> {
    /** The maximum size of a publication times the number of subscriptions that it matches, in bytes. */
    int MAX_FAN_OUT_BYTES = 64 << 20;

    /** The maximum number of subscriptions of one topic, durable and temporary. */
    int MAX_SUBSCRIPTIONS = 1_000;

    /**
     * Returns the name of this topic.
     *
     * @return the name
     */
    String name();

    /**
     * Publishes an element.
     *
     * @param element the element
     * @throws SubscriptionFullException if a durable subscription is full, unless its policy is {@code drop-oldest}
     * @throws IllegalArgumentException if the publication exceeds {@link #MAX_FAN_OUT_BYTES}
     */
    void publish(E element);

    /**
     * Publishes an element with options. The topic remembers a deduplication key; all other options apply in each
     * subscription.
     *
     * @param element the element
     * @param options its options
     * @return {@code ADDED} or {@code DUPLICATE}, with the sequence 0, because the element has another sequence
     *     in each subscription
     * @throws SubscriptionFullException see {@link #publish(Object)}
     */
    OfferResult publish(E element, OfferOptions options);

    /**
     * The asynchronous form of {@link #publish(Object)}. The publications of one thread keep their order.
     *
     * @param element the element; must not be modified until the future completes
     * @return a future that completes when the publication is durable
     */
    CompletableFuture<Void> publishAsync(E element);

    /**
     * The asynchronous form of {@link #publish(Object, OfferOptions)}.
     *
     * @param element the element; must not be modified until the future completes
     * @param options its options
     * @return a future of the result
     */
    CompletableFuture<OfferResult> publishAsync(E element, OfferOptions options);

    /**
     * Returns a part for {@link Grid#atomically} that publishes an element. If a subscription is full, that call
     * throws {@link SubscriptionFullException}.
     *
     * @param element the element
     * @param options its options, or {@link OfferOptions#NONE}
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart publishing(E element, OfferOptions options);

    /**
     * Creates the durable subscription {@code TOPIC.NAME} unless it exists, and declares its filter. It gets every later
     * publication that matches, until {@link NGridNode#deleteQueue} deletes it. Its other settings are those of any
     * queue.
     *
     * <p>On a node, the filter applies if the program has changed it, as with {@link Grid#queue(QueueSettings, Codec)}. An
     * instance that repeats its filter at each start undoes neither an operator's change nor that of a newer instance.
     * If a running program replaces its filter while that is in effect, the new one always applies.
     *
     * @param name the name of the subscription
     * @param filter the publications that enter it, or {@link HeaderFilter#ALL}
     * @return the queue of the subscription
     * @throws ConfigurationException if that queue exists with another codec, subscribes to another topic, or has no
     *     topic and has held an element
     */
    DistributedQueue<E> subscribe(String name, HeaderFilter filter);
}
