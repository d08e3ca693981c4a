package io.ngrid.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A durable map that every node of the cluster shares. All operations are atomic and linearizable.
 *
 * <p>Durability, time-outs, interruption, threads and errors are those of {@link DistributedQueue}.
 *
 * <p><b>Keys and values.</b> {@code null} is refused with NullPointerException, as key and as value, except that
 * {@code remove(key, null)} returns false, as in ConcurrentHashMap. Keys are equal when
 * their encoded bytes are. A value is the one that a caller means, in {@code remove(key, value)}, {@code replace(key, old,
 * new)}, {@code containsValue} and the views, if {@code equals} says so or if its encoded bytes are the same: what callers
 * get are fresh copies, so an array would never be found otherwise. A key that the codec does not take throws, also when it
 * is only looked for. Values are held in memory on every node.
 *
 * <p><b>Functions</b> and {@code equals} run on the caller, in a loop over versions: {@code compute*}, {@code merge} and
 * {@code replaceAll} may call the function more than once for a key. {@code putAll} encodes all entries first, and is one
 * atomic entry per MiB.
 *
 * <p><b>Views.</b> {@code keySet}, {@code values} and {@code entrySet} are live and weakly consistent, and are read in
 * pages; their streams know no size. What is removed by way of a value or an entry, by an iterator too, goes only while the
 * key still has that value: one that others put meanwhile stays. Iterators and bulk operations visit the entries that existed when they
 * began. Only on a node that lags behind the leader may they also visit later ones.
 *
 * <p><b>As an object.</b> {@code equals} and {@code hashCode} go by the entries, as Map says: they read the whole map from
 * the cluster, and throw as other reads do. Better not keep maps in hash sets. {@code toString} gives the name, not the
 * entries, and asks nobody.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
@ProviderType
public interface DistributedMap<K, V> extends ConcurrentMap<K, V> {
    /**
     * The name of the map.
     *
     * @return the name
     */
    String name();

    /**
     * The number of entries. {@link #size()} is the same, saturated at Integer.MAX_VALUE.
     *
     * @return the number
     */
    long sizeAsLong();

    /**
     * The value that this node has applied, which may be older than the cluster's. Does not ask the cluster and never waits.
     *
     * @param key the key
     * @return the value, or null
     */
    @Nullable
    V getLocal(K key);

    /**
     * Asynchronous {@link #get}.
     *
     * @param key the key; not to be changed before the result has come
     * @return the value to come, or null
     */
    CompletableFuture<@Nullable V> getAsync(K key);

    /**
     * Asynchronous {@link #put}.
     *
     * @param key the key; not to be changed before the result has come
     * @param value the value; not to be changed before the result has come
     * @return the previous value to come, or null
     */
    CompletableFuture<@Nullable V> putAsync(K key, V value);

    /**
     * Asynchronous {@link #putIfAbsent}.
     *
     * @param key the key; not to be changed before the result has come
     * @param value the value; not to be changed before the result has come
     * @return the present value to come, or null if the new one was put
     */
    CompletableFuture<@Nullable V> putIfAbsentAsync(K key, V value);

    /**
     * Asynchronous {@link #remove(Object)}.
     *
     * @param key the key; not to be changed before the result has come
     * @return the removed value to come, or null
     */
    CompletableFuture<@Nullable V> removeAsync(K key);

    /**
     * A value with its version.
     *
     * @param key the key
     * @return the value; without one, null and version 0
     * @since 1.1
     */
    default Versioned<V> getVersioned(K key) {
        throw new UnsupportedOperationException("getVersioned");
    }

    /**
     * Puts a value if the present one has a version.
     *
     * @param key the key
     * @param version what {@link #getVersioned} gave; 0 puts the value only if there is none
     * @param value the value
     * @return true if it was put, false if the version is another one
     * @since 1.1
     */
    default boolean replaceIfVersion(K key, long version, V value) {
        throw new UnsupportedOperationException("replaceIfVersion");
    }

    /**
     * A put as a part of {@link NGridNode#atomically}.
     *
     * @param key the key
     * @param value the value
     * @return the part; nothing has happened yet
     * @since 1.1
     */
    default AtomicPart putting(K key, V value) {
        throw new UnsupportedOperationException("putting");
    }

    /**
     * A removal as a part of {@link NGridNode#atomically}.
     *
     * @param key the key
     * @return the part; nothing has happened yet
     * @since 1.1
     */
    default AtomicPart removing(K key) {
        throw new UnsupportedOperationException("removing");
    }

    /**
     * A condition as a part of {@link NGridNode#atomically}: nothing happens unless the value has this version.
     *
     * @param key the key
     * @param version what {@link #getVersioned} gave; 0 stands for no value
     * @return the part; nothing has happened yet
     * @since 1.1
     */
    default AtomicPart expecting(K key, long version) {
        throw new UnsupportedOperationException("expecting");
    }

    /**
     * Puts a value that goes by itself after a time. A later put of any kind gives the key a new value with a time of its own, or none.
     *
     * @param key the key
     * @param value the value
     * @param ttl how long the value stays, in the cluster's time; above zero, up to {@link Delivery#MAX_DELAY}. It goes some
     *     hundredths of a second late, and never within five seconds after a new leader has begun
     * @return the previous value, or null
     * @throws NotExecutedException while nodes of a version that does not know this may be in the cluster
     * @since 1.1
     */
    default @Nullable V put(K key, V value, Duration ttl) {
        throw new UnsupportedOperationException("put with a time to live");
    }

    /**
     * Adds a listener, which receives every change made after this method returns.
     *
     * @param listener the listener
     * @return its place; close it when the listener is to end
     * @since 1.1
     */
    default MapSubscription addListener(MapListener<? super K, ? super V> listener) {
        throw new UnsupportedOperationException("addListener");
    }

    /**
     * Adds a listener that resumes after an index. With index 0 it first receives all entries. With an index ahead of the cluster it first
     * receives {@link MapListener#onClear}, then all entries. Prefer {@link #addListener(MapListener, MapPosition)}, which detects a
     * restore even after the new cluster has passed the index.
     *
     * @param listener the listener
     * @param afterIndex what {@link MapSubscription#index} was
     * @return its place; close it when the listener is to end
     * @since 1.1
     */
    default MapSubscription addListener(MapListener<? super K, ? super V> listener, long afterIndex) {
        throw new UnsupportedOperationException("addListener");
    }

    /**
     * Adds a listener that resumes after a position. If the position belongs to another cluster, is ahead of this one or has index 0, the
     * listener first receives {@link MapListener#onClear}, then all entries.
     *
     * @param listener the listener
     * @param after a result of {@link MapSubscription#position} for this map, or {@link MapPosition#START}
     * @return the subscription; close it to stop the listener
     * @throws NotExecutedException if the position is ahead of this node and the leader cannot be reached to check it
     * @since 1.2
     */
    default MapSubscription addListener(MapListener<? super K, ? super V> listener, MapPosition after) {
        throw new UnsupportedOperationException("addListener");
    }
}
