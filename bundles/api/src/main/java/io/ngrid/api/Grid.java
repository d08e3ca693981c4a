package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The queues, topics, maps and locks of a cluster, as both an {@link NGridNode} and an {@link NGridClient} offer them. Code that uses only this
 * type runs on either. It has no {@code close} method, because only the owner of a node or client may stop it.
 *
 * <p>All methods are thread-safe.
 *
 * @since 1.13
 */
@ProviderType
public interface Grid {
    /** The maximum number of parts in one call of {@code atomically}. */
    int MAX_PARTS = 10_000;

    /**
     * Returns the random ID that the cluster has received at its formation. A forced recovery or an offline restore assigns a new one. This
     * method does not block, and needs no quorum.
     *
     * @return empty until a client has reached a cluster, or until a node has joined one and read its files
     */
    default Optional<UUID> clusterId() {
        return Optional.empty();
    }

    /**
     * Returns whether a leader is known and enough voters are reachable to commit a write. Does not block.
     *
     * @return {@code true} if, as far as this process knows, calls can currently be served
     */
    default boolean canServe() {
        return reason().isEmpty();
    }

    /**
     * Returns a one-sentence, human-readable explanation of why calls cannot be served. Does not block.
     *
     * @return the explanation, or an empty string if there is no problem
     */
    String reason();

    /**
     * Returns a handle for the named queue. If the queue does not exist, it is created with default settings and the
     * name and classes of the codec.
     *
     * <p>This method does not wait for the cluster. The methods of the handle do, and throw
     * {@link ConfigurationException} if the queue exists with a different codec or has one of the codec's classes at a
     * different position.
     *
     * @param name the name of the queue
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the queue
     * @throws ConfigurationException if the name is invalid
     */
    <E> DistributedQueue<E> queue(String name, Codec<E> codec);

    /**
     * Returns a handle for a queue, which is created with the given settings if it does not exist.
     *
     * <p>This method does not wait for the cluster. The methods of the handle do, and throw
     * {@link ConfigurationException} if the queue exists with a different codec or different classes.
     *
     * <p>On a client, the other settings never change an existing queue. On a node, they are a declaration.
     * A value applies to an existing queue if the program has changed it, and
     * has no effect if the program only repeats it, so a restart undoes no {@link NGridNode#changeQueue}. A setting that is
     * unset changes nothing, except that it removes a limit that drops data and that the program's previous run has
     * declared. So pass the same settings everywhere, or open the queue by name. A value that would drop stored
     * elements waits until it drops none. The capacity and the full policy are declared together, unless both are the defaults.
     *
     * @param settings the settings; their codec name takes precedence over {@code codec.name()}
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the queue
     */
    <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec);

    /**
     * Returns a handle for the named map. If the map does not exist, it is created with default settings and the names
     * and classes of the codecs.
     *
     * <p>This method does not wait for the cluster. The methods of the handle do, and throw
     * {@link ConfigurationException} if the map exists with different codecs or has one of their classes at a different
     * position.
     *
     * @param name the name of the map
     * @param keys the codec for the keys
     * @param values the codec for the values
     * @param <K> the type of the keys
     * @param <V> the type of the values
     * @return the map
     * @throws ConfigurationException if the name is invalid
     */
    <K, V> SharedMap<K, V> map(String name, Codec<K> keys, Codec<V> values);

    /**
     * Returns a handle for a map, which is created with the given settings if it does not exist.
     *
     * <p>This method does not wait for the cluster. The methods of the handle do, and throw
     * {@link ConfigurationException} if the map exists with different codecs or different classes. On a node, its time to
     * live is a declaration, as in {@link #queue(QueueSettings, Codec)}.
     *
     * @param settings the settings
     * @param keys the codec for the keys
     * @param values the codec for the values
     * @param <K> the type of the keys
     * @param <V> the type of the values
     * @return the map
     */
    <K, V> SharedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values);

    /**
     * Returns a handle for the named topic, which is created like a queue; see {@link #queue(String, Codec)}.
     *
     * @param name the name of the topic
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the topic
     * @throws ConfigurationException if the name is invalid
     */
    <E> SharedTopic<E> topic(String name, Codec<E> codec);

    /**
     * Returns a handle for a topic, which is created with the given settings if it does not exist; see
     * {@link #queue(QueueSettings, Codec)}.
     *
     * @param settings the settings
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the topic
     */
    <E> SharedTopic<E> topic(TopicSettings settings, Codec<E> codec);

    /**
     * Returns the settings of one queue, as far as this process knows. A client may know only the queues that it uses. Does not block.
     *
     * @param name the name of a queue, which may be temporary, or the {@linkplain Names#ofTopic qualified name} of a
     *     topic
     * @return the settings; empty if this process does not know the queue
     */
    Optional<QueueSettings> queueSettings(String name);

    /**
     * Applies acknowledgements, offers and map updates as one atomic operation. Either all parts are applied, in the
     * given order and in a single log entry, or none is. A worker that acknowledges its input and writes its output
     * this way processes each element exactly once, even if a process or node fails:
     *
     * <pre>{@code
     * AtomicResult result =
     *         grid.atomically(order.acking(), invoices.offering(invoice), totals.putting(customer, total));
     * }</pre>
     *
     * <p>Conditions and queue capacity are evaluated against the state before the operation, plus the capacity that its
     * acknowledgements free. If the operation includes an acknowledgement, an unknown outcome needs no handling: either
     * all parts were applied or the element will be redelivered.
     *
     * @param parts 1 to {@value #MAX_PARTS} parts with a total size of at most 8 MiB
     * @return the result, which identifies the responsible part if the operation was not applied
     * @throws StaleDeliveryException if a delivery is no longer valid; no part was applied
     * @throws IllegalStateException if only some deduplication keys are duplicates, not counting the offers that may be
     *     {@linkplain OfferOptions#withDuplicateOmitted omitted}; no part was applied
     * @throws IllegalArgumentException if the parts are too many or too large; nothing was sent
     */
    default AtomicResult atomically(AtomicPart... parts) {
        return atomically(List.of(parts));
    }

    /**
     * Applies a list of parts as one atomic operation; see {@link #atomically(AtomicPart...)}.
     *
     * @param parts the parts
     * @return the result
     */
    AtomicResult atomically(List<? extends AtomicPart> parts);

    /**
     * The asynchronous form of {@link #atomically(List)}. It uses no thread while it waits, and the operations that one
     * thread starts are applied in that order. Like {@link DistributedQueue#offerAsync(Object)}, it blocks only while
     * the node or client has too many calls in progress.
     *
     * @param parts the parts
     * @return a future of the result, or of the exception that {@code atomically} would throw
     * @throws IllegalArgumentException if the parts are too many or too large; nothing was sent
     */
    CompletableFuture<AtomicResult> atomicallyAsync(List<? extends AtomicPart> parts);

    /**
     * Applies a list of parts atomically and idempotently. Repeated calls with the same ID apply them only once, even
     * across restarts of the calling process. Use this method for operations without an acknowledgement, which cannot
     * otherwise be retried safely after an unknown outcome.
     *
     * @param id the ID that distinguishes this operation from the producer's other operations
     * @param parts the parts
     * @return the result; for a repeated ID, the result of the original call
     * @throws OutcomeUnknownException if the producer has already used a higher sequence number
     * @throws IllegalArgumentException if the ID was used for an offer. The parts of two atomic operations are not
     *     compared
     */
    AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts);

    /**
     * Returns a handle for the named lock, with {@link DistributedLock#DEFAULT_LEASE}. Does not contact the cluster.
     *
     * @param name the name of the lock, which {@linkplain Names#checkLock can be any text}
     * @return the lock
     * @throws ConfigurationException if the name is invalid
     */
    default DistributedLock lock(String name) {
        return lock(name, DistributedLock.DEFAULT_LEASE);
    }

    /**
     * Returns a handle for the named lock. Does not contact the cluster. In OSGi, the locks that a bundle holds are
     * lost when it stops. Each is free once its holder closes it, or when its lease expires.
     *
     * @param name the name of the lock, which {@linkplain Names#checkLock can be any text}
     * @param lease how long the lock stays held after its holder has died, from one second to one hour
     * @return the lock
     * @throws ConfigurationException if the name is invalid
     * @throws IllegalArgumentException if the lease is out of range
     */
    DistributedLock lock(String name, Duration lease);

    /**
     * Registers an instance of a singleton, with {@link DistributedLock#DEFAULT_LEASE}; see
     * {@link #singleton(String, Duration, ClusterSingleton)}.
     *
     * @param name the name of the singleton and of its lock
     * @param singleton the instance
     * @return the registration
     */
    default SingletonRegistration singleton(String name, ClusterSingleton singleton) {
        return singleton(name, DistributedLock.DEFAULT_LEASE, singleton);
    }

    /**
     * Registers an instance of a singleton, with {@link SingletonRegistration#DEFAULT_SHUTDOWN_GRACE}; see
     * {@link #singleton(String, Duration, Duration, ClusterSingleton)}.
     *
     * @param name the name of the singleton and of its lock
     * @param lease how long the other instances wait after this one has died, from one second to one hour
     * @param singleton the instance
     * @return the registration; close it to withdraw the instance
     * @throws ConfigurationException if the name is invalid
     * @throws IllegalArgumentException if the lease is out of range
     * @throws NodeClosedException if the node or client is closing or closed
     */
    default SingletonRegistration singleton(String name, Duration lease, ClusterSingleton singleton) {
        return singleton(name, lease, SingletonRegistration.DEFAULT_SHUTDOWN_GRACE, singleton);
    }

    /**
     * Registers an instance of a singleton. Of all instances with this name in the cluster, one runs at a time. This
     * method does not wait for the cluster.
     *
     * @param name the name of the singleton and of its lock
     * @param lease how long the other instances wait after this one has died, from one second to one hour
     * @param shutdownGrace how long {@link ClusterSingleton#stop} may run before it is interrupted, from zero to one
     *     hour
     * @param singleton the instance
     * @return the registration; close it to withdraw the instance
     * @throws ConfigurationException if the name is invalid
     * @throws IllegalArgumentException if the lease or the grace period is out of range
     * @throws NodeClosedException if the node or client is closing or closed
     */
    SingletonRegistration singleton(String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton);
}
