package io.ngrid.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A durable map that is replicated to every node of the cluster. Operations are atomic and linearizable. Every node
 * holds all entries in memory. A client holds none, and has only this part of a {@link DistributedMap}.
 *
 * <p>The rules for durability, timeouts, interruption, threading and errors are the same as for
 * {@link DistributedQueue}.
 *
 * <p><b>Keys and values.</b> {@code null} keys and values are rejected with {@link NullPointerException}, except that
 * {@code remove(key, null)} returns {@code false}, as it does in {@code ConcurrentHashMap}. Keys are compared by their
 * encoded bytes. A key that the codec cannot encode causes an exception, even in a lookup. So does a key that could
 * miss its entry, because an equal key can have other bytes; see {@link Codecs#kryo}.
 *
 * <p>In {@code remove(key, value)}, {@code replace(key, old, new)}, {@code containsValue} and the views, two values
 * match if they are {@code equals} or have identical encodings. The second rule exists because the map always returns
 * copies, so an array could never match otherwise.
 *
 * <p><b>Functions.</b> Mapping functions and {@code equals} run on the calling thread, in a compare-and-set loop on the
 * version of the entry. The {@code compute} methods, {@code merge} and {@code replaceAll} may therefore invoke the
 * function more than once for a key. {@code putAll} encodes all entries first and then writes them in batches of one
 * MiB; each batch is atomic.
 *
 * <p>With {@code json} and {@code kryo}, the result of a function keeps the stored fields that its class lacks; see
 * {@link Codec#decodeForUpdate}. A call that takes a value, such as {@code put} or {@code replace}, stores only that value.
 *
 * <p><b>Expiry.</b> In a map with a time to live, a write that specifies no expiry starts that time again. In any other
 * map, a plain put makes the entry permanent. The {@code replace} and {@code compute} methods and {@code merge} keep the
 * expiry of an existing entry there.
 *
 * <p><b>Views.</b> {@code keySet}, {@code values} and {@code entrySet} are live, weakly consistent views that fetch
 * entries in pages. Their streams do not report a size. Removal through a value or an entry, including through an
 * iterator, succeeds only if the key still has that value, so it never discards a concurrent update. Iterators and bulk
 * operations visit the entries that existed when they started; they may also visit later entries, but only on a client or a node
 * that lags behind the leader. Bulk removals are not atomic: one that throws may have removed some entries.
 *
 * <p><b>Object methods.</b> {@code equals} and {@code hashCode} follow the contract of {@link java.util.Map}: they read
 * the entire map from the cluster and can fail like any other read, so avoid putting these maps into hash-based
 * collections. {@code toString} returns the name rather than the entries, and does not contact the cluster.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 * @since 1.13
 */
@ProviderType
public interface SharedMap<K, V> extends ConcurrentMap<K, V> {
    /**
     * Returns the name of this map.
     *
     * @return the name
     */
    String name();

    /**
     * Returns the number of entries. Unlike {@link #size()}, the result is not capped at {@link Integer#MAX_VALUE}.
     *
     * @return the number of entries
     */
    long sizeAsLong();

    /**
     * Returns the entries whose keys start with a prefix, in the unsigned order of their encoded keys. The cost depends on
     * the entries that the caller consumes, not on the size of the map.
     *
     * <p>The stream includes all acknowledged writes, and the caller's earlier asynchronous ones. On a node it is a snapshot, which
     * remains readable if the node closes. A client, or a node that lags, fetches pages from the leader instead: its stream may
     * include later writes, and can fail like any read.
     *
     * @param prefix the prefix; an empty one selects all entries
     * @return a stream of unmodifiable entries, which need not be closed
     * @throws UnsupportedOperationException unless the key codec {@linkplain Codec#preservesPrefixes preserves prefixes}
     * @throws CodecException if the prefix cannot be encoded, for example because it splits a surrogate pair
     */
    Stream<Entry<K, V>> entriesWithPrefix(K prefix);

    /**
     * Asynchronous variant of {@link #get}.
     *
     * @param key the key; must not be modified until the future completes
     * @return a future of the value, or of {@code null} if the key is absent
     */
    CompletableFuture<@Nullable V> getAsync(K key);

    /**
     * Asynchronous variant of {@link #put}.
     *
     * @param key the key; must not be modified until the future completes
     * @param value the value; must not be modified until the future completes
     * @return a future of the previous value, or of {@code null} if the key was absent
     */
    CompletableFuture<@Nullable V> putAsync(K key, V value);

    /**
     * Asynchronous variant of {@link #putIfAbsent}.
     *
     * @param key the key; must not be modified until the future completes
     * @param value the value; must not be modified until the future completes
     * @return a future of the existing value, or of {@code null} if the given value was stored
     */
    CompletableFuture<@Nullable V> putIfAbsentAsync(K key, V value);

    /**
     * Asynchronous variant of {@link #remove(Object)}.
     *
     * @param key the key; must not be modified until the future completes
     * @return a future of the removed value, or of {@code null} if the key was absent
     */
    CompletableFuture<@Nullable V> removeAsync(K key);

    /**
     * Returns the value of a key together with its version.
     *
     * @param key the key to look up
     * @return the versioned value; a {@code null} value with version 0 if the key is absent
     */
    Versioned<V> getVersioned(K key);

    /**
     * Stores a value only if the entry currently has the given version.
     *
     * @param key the key
     * @param version the expected version from {@link #getVersioned}, or 0 to store the value only if the key is absent
     * @param value the new value
     * @return {@code true} if the value was stored, {@code false} if the version did not match
     */
    boolean replaceIfVersion(K key, long version, V value);

    /**
     * Returns a part for {@link Grid#atomically} that puts a value into this map.
     *
     * @param key the key
     * @param value the value
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart putting(K key, V value);

    /**
     * Returns a part for {@link Grid#atomically} that removes a key from this map.
     *
     * @param key the key
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart removing(K key);

    /**
     * Returns a part for {@link Grid#atomically} that makes the whole operation conditional on the version of an
     * entry.
     *
     * @param key the key
     * @param version the expected version from {@link #getVersioned}, or 0 if the key must be absent
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart expecting(K key, long version);

    /**
     * Stores a value that expires after the given time to live. A later plain put of the key replaces both the value
     * and its expiry.
     *
     * <p>The time to live is measured in cluster time. An entry is removed a few tens of milliseconds after it is due.
     *
     * @param key the key
     * @param value the value
     * @param ttl the time to live; positive and at most {@link Delivery#MAX_DELAY}
     * @return the previous value, or {@code null} if the key was absent
     */
    @Nullable
    V put(K key, V value, Duration ttl);

    /**
     * As {@link #putIfAbsent(Object, Object)}, with a time to live.
     *
     * @param key the key
     * @param value the value
     * @param expiry the time to live of the entry
     * @return the existing value, which is unchanged, or null if the value was put
     */
    @Nullable
    V putIfAbsent(K key, V value, Expiry expiry);

    /**
     * As {@link #replaceIfVersion(Object, long, Object)}, setting or keeping the time to live.
     *
     * @param key the key
     * @param value the value
     * @param version the expected version, or 0 if the key must be absent
     * @param expiry the time to live of the entry
     * @return whether the value was put
     */
    boolean replaceIfVersion(K key, long version, V value, Expiry expiry);

    /**
     * As {@link #merge(Object, Object, BiFunction)}, setting or keeping the time to live.
     *
     * @param key the key
     * @param value the value
     * @param function combines the existing value with the given one; may be called more than once
     * @param expiry the time to live of the entry
     * @return the new value, or null if the entry was removed
     */
    @Nullable
    V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function, Expiry expiry);

    /**
     * As {@link #putting(Object, Object)}, setting or keeping the time to live.
     *
     * @param key the key
     * @param value the value
     * @param expiry the time to live of the entry
     * @return the part
     */
    AtomicPart putting(K key, V value, Expiry expiry);

    /**
     * Adds to a counter, which keeps its expiry. This equals {@code addAndGet(key, delta, Expiry.KEEP)}.
     *
     * @param key the key
     * @param delta the number to add, which may be negative
     * @return the new value
     */
    default long addAndGet(K key, long delta) {
        return addAndGet(key, delta, Expiry.KEEP);
    }

    /**
     * Adds to a counter in a single write, which is applied once even across a failover. A counter is an ordinary entry
     * whose value is a decimal {@code long}. An absent key counts as 0.
     *
     * @param key the key
     * @param delta the number to add, which may be negative
     * @param expiry the time to live of the entry
     * @return the new value
     * @throws ArithmeticException if the sum overflows or the value is not such a number; the entry is unchanged
     * @throws UnsupportedOperationException unless the value codec is {@link Codecs#longs}, {@code string}, or {@code json} for {@link Long}
     */
    long addAndGet(K key, long delta, Expiry expiry);

    /**
     * Returns a part that adds to a counter, which keeps its expiry. This equals {@code adding(key, delta, Expiry.KEEP)}.
     *
     * @param key the key
     * @param delta the number to add, which may be negative
     * @return the part, which has no effect until it is submitted
     */
    default AtomicPart adding(K key, long delta) {
        return adding(key, delta, Expiry.KEEP);
    }

    /**
     * Returns a part for {@link Grid#atomically} that works like {@link #addAndGet(Object, long, Expiry)}. If the
     * addition fails, the step throws {@link ArithmeticException}, and none of its parts is applied.
     *
     * @param key the key
     * @param delta the number to add, which may be negative
     * @param expiry the time to live of the entry
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart adding(K key, long delta, Expiry expiry);

    /**
     * Gives an entry a new time to live, counted from now. This replaces any earlier expiry, and also applies to an entry
     * that had none. The value and its version stay the same, and no listener is notified.
     *
     * @param key the key
     * @param ttl the time to live; positive and at most {@link Delivery#MAX_DELAY}
     * @return {@code false} if the key is absent
     */
    boolean touch(K key, Duration ttl);
}
