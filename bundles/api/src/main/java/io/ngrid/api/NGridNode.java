package io.ngrid.api;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A node of the cluster, running in this process. In OSGi it is a service with the property {@code ngrid.node}; without
 * OSGi it comes from {@code io.ngrid.node.NGridNodes.start}.
 *
 * <p>Getters answer at once from what the node last published; they never block. All methods are safe for any number
 * of threads.
 */
@ProviderType
public interface NGridNode extends AutoCloseable {
    /** Most parts of one step of {@code atomically}. */
    int MAX_PARTS = 1_000;

    /**
     * The node's ID.
     *
     * @return the ID
     */
    NodeId id();

    /**
     * Name of the cluster.
     *
     * @return the name
     */
    String cluster();

    /**
     * What the node is doing.
     *
     * @return the state
     */
    NodeState state();

    /**
     * Whether the node knows a leader, and enough voters are reachable to commit a write. A learner can serve too, and so can a cluster
     * that refuses new data because it is full.
     *
     * @return true if calls can be answered now, as far as this node knows
     * @since 1.3
     */
    default boolean canServe() {
        NodeState state = state();
        return state == NodeState.LEADER || state == NodeState.FOLLOWER;
    }

    /**
     * Why the node is in its state, in one sentence, for people.
     *
     * @return the reason, or an empty string when all is well
     */
    String reason();

    /**
     * The leader that this node follows, or itself.
     *
     * @return the leader, or empty without one
     */
    Optional<NodeId> leader();

    /**
     * The epoch, Raft's term; 0 before the cluster has formed.
     *
     * @return the epoch
     */
    long epoch();

    /**
     * The voters of the cluster in the order of their IDs; empty before the cluster has formed.
     *
     * @return the voters
     */
    List<NodeId> members();

    /**
     * The queues that exist, as this node knows them, in the order of their names.
     *
     * @return their settings
     */
    List<QueueSettings> queues();

    /**
     * The maps that exist, as this node knows them, in the order of their names.
     *
     * @return their settings
     */
    List<MapSettings> maps();

    /**
     * A queue by its name, created with default settings and the codec's name and classes if it does not exist.
     *
     * @param name the queue's name
     * @param codec the codec
     * @param <E> type of the elements
     * @return the queue; the call does not wait for the cluster, the queue's methods do, and throw
     *     ConfigurationException if the queue exists with another codec, or has one of its classes at another position
     * @throws ConfigurationException if the name is not allowed
     */
    <E> DistributedQueue<E> queue(String name, Codec<E> codec);

    /**
     * A queue by its settings, created with them if nobody created it before.
     *
     * @param settings the settings; the codec's name in them counts, not {@code codec.name()}
     * @param codec the codec
     * @param <E> type of the elements
     * @return the queue; the call does not wait for the cluster, the queue's methods do, and throw ConfigurationException
     *     if the queue exists with another codec or other classes. Another capacity or full policy is a warning in the log:
     *     the queue keeps its own, which {@link #changeQueue} changes
     */
    <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec);

    /**
     * A map by its name, created with default settings and the codecs' names and classes if it does not exist.
     *
     * @param name the map's name
     * @param keys codec of the keys
     * @param values codec of the values
     * @param <K> type of the keys
     * @param <V> type of the values
     * @return the map; the call does not wait for the cluster, the map's methods do, and throw
     *     ConfigurationException if the map exists with other codecs, or has one of their classes at another position
     * @throws ConfigurationException if the name is not allowed
     */
    <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values);

    /**
     * A map by its settings, created with them if nobody created it before.
     *
     * @param settings the settings
     * @param keys codec of the keys
     * @param values codec of the values
     * @param <K> type of the keys
     * @param <V> type of the values
     * @return the map; the call does not wait for the cluster, the map's methods do, and throw ConfigurationException
     *     if the cluster has agreed on other settings
     */
    <K, V> DistributedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values);

    /**
     * Creates a queue, also if one of its name was deleted. Without this call a queue is created by the first operation on
     * it, unless it was deleted.
     *
     * @param settings its settings
     * @throws ConfigurationException if it exists with other settings
     * @since 1.1
     */
    default void createQueue(QueueSettings settings) {
        throw new UnsupportedOperationException();
    }

    /**
     * Changes the settings of a queue: capacity and full policy at any time, codec and classes while it is empty.
     * A class list can be set for the first time, or extended, at any time. An empty list keeps the recorded one.
     *
     * @param settings its settings from now on
     * @throws ConfigurationException if its elements are in the way; nothing has changed
     * @throws NotExecutedException if there is no such queue
     * @since 1.1
     */
    default void changeQueue(QueueSettings settings) {
        throw new UnsupportedOperationException();
    }

    /**
     * Deletes a queue with its dead letters, on all nodes. Programs and files that still name it get a ConfigurationException,
     * until somebody calls {@link #createQueue}.
     *
     * @param name its name
     * @param force whether elements are lost with it; without force, a queue that has some stays
     * @throws NotExecutedException if there is no such queue, or it has elements
     * @since 1.1
     */
    default void deleteQueue(String name, boolean force) {
        throw new UnsupportedOperationException();
    }

    /**
     * Creates a map, also if one of its name was deleted. Without this call a map is created by the first operation on it,
     * unless it was deleted.
     *
     * @param settings its settings
     * @throws ConfigurationException if it exists with other settings
     * @since 1.1
     */
    default void createMap(MapSettings settings) {
        throw new UnsupportedOperationException();
    }

    /**
     * Changes the settings of a map: its time to live at any time, codecs and classes while it is empty.
     * A class list can be set for the first time, or extended, at any time. An empty list keeps the recorded one.
     *
     * @param settings its settings from now on
     * @throws ConfigurationException if its entries are in the way; nothing has changed
     * @throws NotExecutedException if there is no such map
     * @since 1.1
     */
    default void changeMap(MapSettings settings) {
        throw new UnsupportedOperationException();
    }

    /**
     * Deletes a map on all nodes. Programs and files that still name it get a ConfigurationException, until somebody calls
     * {@link #createMap}.
     *
     * @param name its name
     * @param force whether entries are lost with it; without force, a map that has some stays
     * @throws NotExecutedException if there is no such map, or it has entries
     * @since 1.1
     */
    default void deleteMap(String name, boolean force) {
        throw new UnsupportedOperationException();
    }

    /**
     * Does several things as one: acknowledges deliveries, offers to queues, puts to maps. Either all of it happens, in the order given
     * and in one entry of the log, or nothing. So a worker that takes its input, writes its output and keeps its figures in one step
     * does each exactly once, whatever dies meanwhile:
     *
     * <pre>{@code
     * AtomicResult result = node.atomically(order.acking(), invoices.offering(invoice), totals.putting(customer, total));
     * }</pre>
     *
     * <p>Conditions and room are judged on the state before the step, plus the room that its acknowledgements make. After an unknown
     * outcome do nothing: all has happened, or the delivery comes again.
     *
     * @param parts the parts, 1 to {@value #MAX_PARTS}, of 8 MiB together at most
     * @return whether it happened, and if not, which part was in the way
     * @throws StaleDeliveryException if a delivery is not valid any more; nothing has happened
     * @throws IllegalArgumentException if there are too many parts, or too large ones; nothing was sent
     * @throws NotExecutedException while nodes of a version that does not know this may be in the cluster
     * @since 1.1
     */
    default AtomicResult atomically(AtomicPart... parts) {
        return atomically(List.of(parts));
    }

    /**
     * The same as {@link #atomically(AtomicPart...)} with a list.
     *
     * @param parts the parts
     * @return whether it happened
     * @since 1.1
     */
    default AtomicResult atomically(List<? extends AtomicPart> parts) {
        throw new UnsupportedOperationException("atomically");
    }

    /**
     * The same, once however often this is called with the same ID, also after the process has started again. For steps without an
     * acknowledgement: nothing else would tell after an unknown outcome whether they have happened.
     *
     * @param id tells this operation from the producer's others
     * @param parts the parts
     * @return whether it happened; for an ID that was executed, what it came to then
     * @throws OutcomeUnknownException if the producer has gone on to a higher sequence
     * @throws IllegalArgumentException if the ID was used for another operation
     * @since 1.1
     */
    default AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts) {
        throw new UnsupportedOperationException("atomically");
    }

    /**
     * Adds a listener; it is called once immediately.
     *
     * @param listener the listener
     */
    void addListener(NGridListener listener);

    /**
     * Removes a listener; it is not called again. Interrupts a call in progress and waits up to a second for it, unless the
     * listener removes itself.
     *
     * @param listener the listener
     */
    void removeListener(NGridListener listener);

    /**
     * Stops the node. First closes the {@link QueueConsumer}s of its queues, all at the same time, so that listeners that finish within
     * ten seconds are acknowledged. Then it accepts no new calls; those
     * that cannot have taken effect end with {@link NodeClosedException}, the other
     * writes have two seconds to be answered (none if the calling thread is interrupted) and then end with {@link
     * OutcomeUnknownException}; everything is flushed and released. Returns when all of the node's threads have ended.
     * Completions and listeners that are still running after a second are interrupted; those that ignore the interrupt are logged
     * and abandoned.
     * Closing again does nothing.
     */
    @Override
    void close();
}
