package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A cluster node that runs in this process. In OSGi the node is a service with the property {@code ngrid.node}. Outside
 * OSGi, start one with {@code io.ngrid.node.NGridNodes.start}.
 *
 * <p>All methods are thread-safe. Getters return the state that the node last published, and never block.
 */
@ProviderType
public interface NGridNode extends AutoCloseable {
    /** The maximum number of parts in one call of {@code atomically}. */
    int MAX_PARTS = 10_000;

    /**
     * Returns the ID of this node.
     *
     * @return the node ID
     */
    NodeId id();

    /**
     * Returns the name of the cluster.
     *
     * @return the cluster name
     */
    String cluster();

    /**
     * Returns the random ID that the cluster has received at its formation. A forced recovery or an offline restore assigns a new one. This
     * method does not block, and needs no quorum.
     *
     * @return empty until this node has joined a cluster, and while it reads its files
     * @since 1.12
     */
    default Optional<UUID> clusterId() {
        return Optional.empty();
    }

    /**
     * Returns the current state of this node.
     *
     * @return the state
     */
    NodeState state();

    /**
     * Returns whether this node knows a leader and enough voters are reachable to commit a write. A learner can serve
     * calls too, and so can a cluster that rejects new data because its storage is full.
     *
     * @return {@code true} if, as far as this node knows, calls can currently be served
     * @since 1.3
     */
    default boolean canServe() {
        NodeState state = state();
        return state == NodeState.LEADER || state == NodeState.FOLLOWER;
    }

    /**
     * Returns a one-sentence, human-readable explanation of the current state.
     *
     * @return the explanation, or an empty string if the node is healthy
     */
    String reason();

    /**
     * Returns the current leader as known to this node, which may be this node itself.
     *
     * @return the ID of the leader, or an empty optional if none is known
     */
    Optional<NodeId> leader();

    /**
     * Returns the current epoch, which Raft calls the term.
     *
     * @return the epoch, or 0 if the cluster has not formed yet
     */
    long epoch();

    /**
     * Returns the voters of the cluster.
     *
     * @return the voters sorted by ID; empty if the cluster has not formed yet
     */
    List<NodeId> members();

    /**
     * Returns the queues that are known to this node, except temporary ones.
     *
     * @return the settings of each queue, sorted by name
     */
    List<QueueSettings> queues();

    /**
     * Returns the maps that are known to this node.
     *
     * @return the settings of each map, sorted by name
     */
    List<MapSettings> maps();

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
     * <p>The other settings are a declaration. A value applies to an existing queue if the program has changed it, and
     * has no effect if the program only repeats it, so a restart undoes no {@link #changeQueue}. A setting that is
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
    <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values);

    /**
     * Returns a handle for a map, which is created with the given settings if it does not exist.
     *
     * <p>This method does not wait for the cluster. The methods of the handle do, and throw
     * {@link ConfigurationException} if the map exists with different codecs or different classes. Its time to
     * live is a declaration, as in {@link #queue(QueueSettings, Codec)}.
     *
     * @param settings the settings
     * @param keys the codec for the keys
     * @param values the codec for the values
     * @param <K> the type of the keys
     * @param <V> the type of the values
     * @return the map
     */
    <K, V> DistributedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values);

    /**
     * Creates a queue explicitly. A queue is normally created by the first operation on it, so this call is required
     * only to recreate a deleted queue.
     *
     * @param settings the settings of the queue
     * @throws ConfigurationException if the queue exists with different settings
     * @since 1.1
     */
    void createQueue(QueueSettings settings);

    /**
     * Replaces all settings of a queue, so derive them from {@link #queueSettings}. The capacity and the full policy
     * can be changed at any time, the codec and the classes only while the queue is empty. A class list can always be
     * set for the first time or extended. An empty class list keeps the recorded one.
     *
     * @param settings the new settings
     * @throws ConfigurationException if the elements in the queue prevent the change; nothing is changed
     * @throws NotExecutedException if the queue does not exist
     * @since 1.1
     */
    void changeQueue(QueueSettings settings);

    /**
     * Deletes a queue and its dead letters on all nodes. Applications and configuration files that still refer to the
     * queue get a {@link ConfigurationException} until it is recreated with {@link #createQueue}.
     *
     * @param name the name of the queue
     * @param force whether to delete the queue even if it contains elements, which are then lost
     * @throws NotExecutedException if the queue does not exist, or is not empty and {@code force} is {@code false}
     * @since 1.1
     */
    void deleteQueue(String name, boolean force);

    /**
     * Creates a map explicitly. A map is normally created by the first operation on it, so this call is required only
     * to recreate a deleted map.
     *
     * @param settings the settings of the map
     * @throws ConfigurationException if the map exists with different codecs or different classes
     * @since 1.1
     */
    void createMap(MapSettings settings);

    /**
     * Changes the settings of a map. The time to live can be changed at any time, the codecs and the classes only while
     * the map is empty. A class list can always be set for the first time or extended. An empty class list keeps the
     * recorded one.
     *
     * @param settings the new settings
     * @throws ConfigurationException if the entries in the map prevent the change; nothing is changed
     * @throws NotExecutedException if the map does not exist
     * @since 1.1
     */
    void changeMap(MapSettings settings);

    /**
     * Deletes a map on all nodes. Applications and configuration files that still refer to the map get a
     * {@link ConfigurationException} until it is recreated with {@link #createMap}.
     *
     * @param name the name of the map
     * @param force whether to delete the map even if it contains entries, which are then lost
     * @throws NotExecutedException if the map does not exist, or is not empty and {@code force} is {@code false}
     * @since 1.1
     */
    void deleteMap(String name, boolean force);

    /**
     * Returns the topics that are known to this node.
     *
     * @return the settings of each topic, sorted by name
     * @since 1.5
     */
    default List<TopicSettings> topics() {
        return List.of();
    }

    /**
     * Returns a handle for the named topic, which is created like a queue; see {@link #queue(String, Codec)}.
     *
     * @param name the name of the topic
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the topic
     * @throws ConfigurationException if the name is invalid
     * @since 1.5
     */
    <E> DistributedTopic<E> topic(String name, Codec<E> codec);

    /**
     * Returns a handle for a topic, which is created with the given settings if it does not exist; see
     * {@link #queue(QueueSettings, Codec)}.
     *
     * @param settings the settings
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return the topic
     * @since 1.5
     */
    <E> DistributedTopic<E> topic(TopicSettings settings, Codec<E> codec);

    /**
     * Creates a topic explicitly, which is required only to recreate a deleted one.
     *
     * @param settings the settings of the topic
     * @throws ConfigurationException if the topic or one of its subscriptions exists with another codec
     * @since 1.5
     */
    void createTopic(TopicSettings settings);

    /**
     * Changes the settings of a topic. Classes can always be appended, also to those of its subscriptions. Any other
     * change of the codec or the classes requires that it has no subscriptions.
     *
     * @param settings the new settings
     * @throws ConfigurationException if its subscriptions prevent the change; nothing is changed
     * @throws NotExecutedException if the topic does not exist
     * @since 1.5
     */
    void changeTopic(TopicSettings settings);

    /**
     * Deletes a topic and its temporary subscriptions. Applications and configuration files that still refer to it get
     * a {@link ConfigurationException} until it is recreated with {@link #createTopic}.
     *
     * @param name the name of the topic
     * @param force whether to delete its durable subscriptions too, whose elements are then lost
     * @throws NotExecutedException if the topic does not exist, or has durable subscriptions and {@code force} is
     *     {@code false}
     * @since 1.5
     */
    void deleteTopic(String name, boolean force);

    /**
     * Returns the settings of one queue, as far as this node knows. Does not block.
     *
     * @param name the name of a queue, which may be temporary, or the {@linkplain Names#ofTopic qualified name} of a
     *     topic
     * @return the settings; empty if this node does not know the queue
     * @since 1.5
     */
    Optional<QueueSettings> queueSettings(String name);

    /**
     * Returns the settings of one map, as far as this node knows. Does not block.
     *
     * @param name the name of a map
     * @return the settings; empty if this node does not know the map
     * @since 1.12
     */
    default Optional<MapSettings> mapSettings(String name) {
        return maps().stream().filter(map -> map.name().equals(name)).findAny();
    }

    /**
     * Blocks until this node has applied every write that was acknowledged before the call. Methods that answer
     * locally, such as {@link #queueSettings}, then reflect those writes.
     *
     * @throws OverloadedException if this node does not catch up within {@code operation.timeout}
     * @throws NotExecutedException if the cluster is unavailable
     * @throws OperationTimeoutException if the leader does not answer within {@code operation.timeout}
     * @since 1.5
     */
    void catchUp();

    /**
     * Returns the feature level of the cluster, as far as this node knows. Does not block.
     *
     * @return the level; 0 while it is unknown
     * @since 1.5
     */
    int featureLevel();

    /**
     * Creates a temporary queue. It rejects offers beyond {@link TemporaryQueue#DEFAULT_CAPACITY_BYTES}.
     *
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return its ownership; close it to delete the queue
     * @since 1.5
     */
    <E> TemporaryQueue<E> temporaryQueue(Codec<E> codec);

    /**
     * Continues the ownership of a temporary queue whose node has stopped, or shares it with other owners.
     *
     * @param name the name of the queue
     * @param codec the codec for the elements
     * @param <E> the type of the elements
     * @return its ownership, which is not {@linkplain TemporaryQueue#isOpen open} if the lease has expired meanwhile
     * @since 1.5
     */
    <E> TemporaryQueue<E> resumeTemporaryQueue(String name, Codec<E> codec);

    /**
     * Applies acknowledgements, offers and map updates as one atomic operation. Either all parts are applied, in the
     * given order and in a single log entry, or none is. A worker that acknowledges its input and writes its output
     * this way processes each element exactly once, even if a process or node fails:
     *
     * <pre>{@code
     * AtomicResult result =
     *         node.atomically(order.acking(), invoices.offering(invoice), totals.putting(customer, total));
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
     * @since 1.1
     */
    default AtomicResult atomically(AtomicPart... parts) {
        return atomically(List.of(parts));
    }

    /**
     * Applies a list of parts as one atomic operation; see {@link #atomically(AtomicPart...)}.
     *
     * @param parts the parts
     * @return the result
     * @since 1.1
     */
    AtomicResult atomically(List<? extends AtomicPart> parts);

    /**
     * The asynchronous form of {@link #atomically(List)}. It uses no thread while it waits, and the operations that one
     * thread starts are applied in that order. Like {@link DistributedQueue#offerAsync(Object)}, it blocks only while
     * the node has too many calls in progress.
     *
     * @param parts the parts
     * @return a future of the result, or of the exception that {@code atomically} would throw
     * @throws IllegalArgumentException if the parts are too many or too large; nothing was sent
     * @since 1.5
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
     * @since 1.1
     */
    AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts);

    /**
     * Returns a handle for the named lock, with {@link DistributedLock#DEFAULT_LEASE}. Does not contact the cluster.
     *
     * @param name the name of the lock, which {@linkplain Names#checkLock can be any text}
     * @return the lock
     * @throws ConfigurationException if the name is invalid
     * @since 1.4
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
     * @since 1.4
     */
    DistributedLock lock(String name, Duration lease);

    /**
     * Registers an instance of a singleton, with {@link DistributedLock#DEFAULT_LEASE}; see
     * {@link #singleton(String, Duration, ClusterSingleton)}.
     *
     * @param name the name of the singleton and of its lock
     * @param singleton the instance
     * @return the registration
     * @since 1.4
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
     * @throws NodeClosedException if the node is closing or closed
     * @since 1.4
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
     * @throws NodeClosedException if the node is closing or closed
     * @since 1.5
     */
    SingletonRegistration singleton(String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton);

    /**
     * Offers an element on a schedule. Each occurrence is offered once in the cluster, however many nodes declare the
     * schedule, with the headers {@link Schedule#DUE_HEADER} and {@link Schedule#NAME_HEADER}. A new schedule
     * starts from now, and so does one whose expression, dialect or zone has changed. This method does not wait for the cluster.
     *
     * @param schedule the name and the times
     * @param offer a result of {@link DistributedQueue#offering} or {@link DistributedTopic#publishing}, of at most 8 KiB,
     *     without a delay, a deduplication key or an attachment
     * @return the registration, which also ends with its bundle and with this node
     * @throws ConfigurationException if the cron expression is invalid, or this node already runs a schedule of that name.
     *     If a step exceeds its field, this call waits for an available cluster, and throws unless the schedule is already
     *     stored with it
     * @throws IllegalArgumentException if the offer is not allowed
     * @throws NotExecutedException if the cluster's feature level does not support schedules or this form of expression
     *     yet, or the node is closed
     * @since 1.9
     */
    ScheduleRegistration schedule(Schedule schedule, AtomicPart offer);

    /**
     * Adds a listener. The listener is notified once immediately, and then after changes.
     *
     * @param listener the listener to add
     */
    void addListener(NGridListener listener);

    /**
     * Removes a listener. The listener is not called again. A call in progress is interrupted and awaited for up to one
     * second, unless the listener removes itself.
     *
     * @param listener the listener to remove
     */
    void removeListener(NGridListener listener);

    /**
     * Stops this node. Shutdown proceeds as follows:
     *
     * <ol>
     *   <li>The {@link QueueConsumer}s of its queues are closed concurrently. Elements whose listeners finish within
     *       {@link ConsumerSettings#shutdownGrace} are still acknowledged. Its {@link ClusterSingleton}s are stopped at
     *       the same time, each within its own grace period.
     *   <li>Its {@link HeldLock}s are lost, and their holders get two seconds to close them. The other locks, and those
     *       of singletons that have not stopped, stay held until their leases expire.
     *   <li>The node stops accepting calls. Pending calls that cannot have taken effect fail with
     *       {@link NodeClosedException}.
     *   <li>The remaining writes get two seconds to complete, or no time if the calling thread is interrupted, and then
     *       fail with {@link OutcomeUnknownException}.
     *   <li>All data is flushed and all resources are released.
     * </ol>
     *
     * <p>This method returns when all threads of the node have terminated. Callbacks and listeners that are still
     * running after one second are interrupted; those that ignore the interrupt are logged and abandoned. Closing a
     * closed node has no effect.
     */
    @Override
    void close();
}
