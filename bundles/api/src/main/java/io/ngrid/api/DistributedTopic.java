package io.ngrid.api;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A {@link SharedTopic} on a node, which adds temporary subscriptions and the list of all subscriptions.
 *
 * @param <E> the type of the elements
 * @since 1.5
 */
@ProviderType
public interface DistributedTopic<E> extends SharedTopic<E> {
    /** Equals {@link SharedTopic#MAX_FAN_OUT_BYTES}. */
    int MAX_FAN_OUT_BYTES = SharedTopic.MAX_FAN_OUT_BYTES;

    /** Equals {@link SharedTopic#MAX_SUBSCRIPTIONS}. */
    int MAX_SUBSCRIPTIONS = SharedTopic.MAX_SUBSCRIPTIONS;

    /**
     * Creates a subscription that exists until it is closed or its process ends. It never causes a publication to be
     * refused: at its limit, it drops its oldest elements and {@linkplain TemporaryQueue#onMissed notifies its owner}.
     *
     * @param filter the publications that enter it, or {@link HeaderFilter#ALL}
     * @param capacityBytes the limit on the total size of its elements, such as
     *     {@link TemporaryQueue#DEFAULT_CAPACITY_BYTES}
     * @return the subscription
     */
    TemporaryQueue<E> subscribeTemporarily(HeaderFilter filter, long capacityBytes);

    /**
     * Returns the subscriptions that are known to this node, without contacting the cluster.
     *
     * @return the settings of their queues, sorted by name
     */
    List<QueueSettings> subscriptions();
}
