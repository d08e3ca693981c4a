package io.ngrid.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A {@link SharedMap} on a node. The node's replica adds local reads, listeners, and entries that end with their owner.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@ProviderType
public interface DistributedMap<K, V> extends SharedMap<K, V> {
    /**
     * Returns the value from this node's replica, which may be stale. This method does not contact the cluster and
     * never blocks.
     *
     * <p>A clean restart of the node keeps the replica. After a crash, the replica can be hours old until the node has a
     * leader. Call {@link NGridNode#catchUp} first if that matters.
     *
     * @param key the key to look up
     * @return the value, or {@code null} if the replica does not contain the key
     * @throws NotExecutedException if the replica cannot be trusted, because its state may have diverged, or the node is loading it again
     * @throws NodeClosedException if the node is closed
     */
    @Nullable
    V getLocal(K key);

    /**
     * Adds a listener that receives every change made after this method returns.
     *
     * <p>It receives no change that was acknowledged before this call, unless the leader cannot be reached within
     * a few seconds. The listener then starts at this node's replica, and also receives the changes that the replica
     * lacks.
     *
     * @param listener the listener
     * @return the subscription; close it to stop the listener
     * @since 1.1
     */
    MapSubscription addListener(MapListener<? super K, ? super V> listener);

    /**
     * Adds a listener that resumes after the given index. If the index is 0, the listener first receives all entries.
     * If the index is ahead of the cluster, or from before an offline restore or a forced recovery, it first receives
     * {@link MapListener#onClear} and then all entries. So it does at every such call if an online restore or an import
     * has written to the map, because the index may then be one of the source.
     *
     * <p>Prefer {@link #addListener(MapListener, MapPosition)}, which identifies its cluster.
     *
     * @param listener the listener
     * @param afterIndex an earlier result of {@link MapSubscription#index}
     * @return the subscription; close it to stop the listener
     * @since 1.1
     */
    MapSubscription addListener(MapListener<? super K, ? super V> listener, long afterIndex);

    /**
     * Adds a listener that resumes after the given position. If the position belongs to another cluster, is ahead of
     * this cluster or has index 0, the listener first receives {@link MapListener#onClear} and then all entries.
     *
     * @param listener the listener
     * @param after an earlier result of {@link MapSubscription#position} for this map, or {@link MapPosition#START}
     * @return the subscription; close it to stop the listener
     * @throws NotExecutedException if the position is ahead of this node and the leader cannot be reached to verify it
     * @since 1.2
     */
    MapSubscription addListener(MapListener<? super K, ? super V> listener, MapPosition after);

    /**
     * Stores a value that ends with its owner. NGrid renews the entry's time to live until the handle is closed, the
     * bundle releases this map, or the node is closed. The entry of an injected map also survives restarts of the node.
     * If the process dies, the entry expires within its lease.
     *
     * <p>Like {@link #put(Object, Object)}, this call replaces any current value. Use a {@link DistributedLock} to exclude other writers.
     *
     * @param key the key
     * @param value the value
     * @param lease how long the entry lasts without a renewal, from one second to one hour
     * @return the handle; close it to remove the entry
     * @since 1.9
     */
    HeldEntry<V> hold(K key, V value, Duration lease);

    /**
     * Like {@link #hold(Object, Object, Duration)}, with a choice of what happens after a loss. With {@link LossPolicy#HOLD_AGAIN}, the entry of
     * a live process outlasts any outage of the cluster.
     *
     * @param key the key
     * @param value the value
     * @param lease how long the entry lasts without a renewal, from one second to one hour
     * @param policy what happens after a loss
     * @return the handle; close it to remove the entry
     * @since 1.10
     */
    HeldEntry<V> hold(K key, V value, Duration lease, LossPolicy policy);
}
