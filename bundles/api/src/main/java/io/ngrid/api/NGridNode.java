package io.ngrid.api;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A cluster node that runs in this process. It adds to {@link Grid} what needs a replica or membership.
 *
 * <p>In OSGi the node is a service with the property {@code ngrid.node}. Outside
 * OSGi, start one with {@code io.ngrid.node.NGridNodes.start}.
 *
 * <p>All methods are thread-safe. Getters return the state that the node last published, and never block.
 */
@ProviderType
public interface NGridNode extends Grid, AutoCloseable {
    /** Equals {@link Grid#MAX_PARTS}. */
    int MAX_PARTS = Grid.MAX_PARTS;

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
    @Override
    default boolean canServe() {
        NodeState state = state();
        return state == NodeState.LEADER || state == NodeState.FOLLOWER;
    }

    /**
     * Returns a one-sentence, human-readable explanation of the current state.
     *
     * @return the explanation, or an empty string if the node is healthy
     */
    @Override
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

    /** Returns a handle for a map, with the methods that need a replica. */
    @Override
    <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values);

    /** Returns a handle for a map, with the methods that need a replica. */
    @Override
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

    /** Returns a handle for a topic, with the methods that need a replica. */
    @Override
    <E> DistributedTopic<E> topic(String name, Codec<E> codec);

    /** Returns a handle for a topic, with the methods that need a replica. */
    @Override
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
