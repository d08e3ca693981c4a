package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an operation does to the state. */
public sealed interface Action
        permits Action.CreateQueue,
                Action.CreateMap,
                Action.DefineQueue,
                Action.DefineMap,
                Action.DeleteQueue,
                Action.DeleteMap,
                Action.Offer,
                Action.Poll,
                Action.Move,
                Action.Clear,
                Action.Put,
                Action.PutAll,
                Action.Remove,
                Action.ClearMap,
                DeliveryAction {
    /** The feature level that brought {@link Move}, and the actions that delete queues and maps and define them anew. */
    int SECOND_LEVEL = 1;

    /**
     * Size of the elements, keys and values that it brings.
     *
     * @return the size in bytes; 0 if it brings none
     */
    default long bytes() {
        return 0;
    }

    /**
     * Whether it makes the state or its elements larger, so that it is refused while the disk is full [D3].
     *
     * @return true if it does
     */
    default boolean takesSpace() {
        return this instanceof Offer || this instanceof Put || this instanceof PutAll || this instanceof Move;
    }

    /**
     * The queue that it takes elements from, and nothing else: if none is ready, it does nothing.
     *
     * @return the queue's name; empty if it does something else, or is refused whatever is there
     */
    default String takesFrom() {
        if (this instanceof Poll poll && poll.max() > 0) {
            return poll.queue();
        }
        boolean receives = this instanceof DeliveryAction.Receive receive && receive.isAllowed();
        return receives ? ((DeliveryAction.Receive) this).queue() : "";
    }

    /**
     * Whether it may be one of several operations in an entry. What is created is named by the entry's index, so that goes alone.
     *
     * @return true if it may
     */
    default boolean mayShareAnEntry() {
        return this instanceof Offer || this instanceof Poll || this instanceof Put || this instanceof Remove;
    }

    /**
     * The feature level from which it is executed: below, every version refuses it in the same way [U1].
     *
     * @return the level
     */
    default int level() {
        if (this instanceof CreateQueue create && hasDeliverySettings(create.settings())
                || this instanceof DefineQueue define && hasDeliverySettings(define.settings())
                || this instanceof CreateMap create && create.settings().ttl() != null
                || this instanceof DefineMap define && define.settings().ttl() != null) {
            return FeatureLevel.DELIVERIES;
        }
        boolean second = this instanceof Move
                || this instanceof DeleteQueue
                || this instanceof DeleteMap
                || this instanceof DefineQueue
                || this instanceof DefineMap;
        return second ? SECOND_LEVEL : FeatureLevel.FIRST;
    }

    /**
     * Creates a queue, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateQueue(QueueSettings settings) implements Action {}

    /**
     * Creates a map, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateMap(MapSettings settings) implements Action {}

    /**
     * Creates a queue, also if one of its name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codec and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineQueue(QueueSettings settings, boolean exists) implements Action {}

    /**
     * Creates a map, also if one of its name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codecs and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineMap(MapSettings settings, boolean exists) implements Action {}

    /**
     * Deletes a queue. Whoever merely names it does not create it again: {@link CreateQueue} fails from then on, {@link
     * DefineQueue} does not. {@link Result.Done}, or {@link Result.Failed} if there is none, or it has elements.
     *
     * @param queue name of the queue
     * @param deadLetters name of a queue that goes with it, if it is there
     * @param force whether elements are no obstacle
     */
    record DeleteQueue(String queue, String deadLetters, boolean force) implements Action {}

    /**
     * Deletes a map, as {@link DeleteQueue} does a queue.
     *
     * @param map name of the map
     * @param force whether entries are no obstacle
     */
    record DeleteMap(String map, boolean force) implements Action {}

    /**
     * Appends elements, all or none. {@link Result.Flag}: false if they do not fit.
     *
     * @param queue name of the queue
     * @param bodies the elements, at least one
     */
    record Offer(String queue, List<byte[]> bodies) implements Action {
        @Override
        public long bytes() {
            return total(bodies);
        }
    }

    /**
     * Takes elements. {@link Result.Polled}, without elements if the queue is empty.
     *
     * @param queue name of the queue
     * @param max how many at most, from 1
     */
    record Poll(String queue, int max) implements Action {}

    /**
     * Moves the first elements of a queue to the end of another. {@link Result.Flag}: false, and nothing happens, if the first
     * element is another one by now, or they do not fit.
     *
     * @param from name of the queue that has them
     * @param first sequence of its first element
     * @param to name of the queue that gets them
     * @param bodies the elements, at least one; brought along, because the state has no bodies
     */
    record Move(String from, long first, String to, List<byte[]> bodies) implements Action {
        @Override
        public long bytes() {
            return total(bodies);
        }
    }

    /**
     * Takes all elements and drops them. {@link Result.Done}.
     *
     * @param queue name of the queue
     */
    record Clear(String queue) implements Action {}

    /**
     * Puts a value. {@link Result.Previous}.
     *
     * @param map name of the map
     * @param key the key
     * @param value the value
     * @param condition when
     * @param version for {@link Condition#VERSION}: the version that the present value must have
     */
    record Put(String map, byte[] key, byte[] value, Condition condition, long version) implements Action {
        @Override
        public long bytes() {
            return (long) key.length + value.length;
        }
    }

    /**
     * Puts several values unconditionally. {@link Result.Done}.
     *
     * @param map name of the map
     * @param keys the keys
     * @param values the values, one a key
     */
    record PutAll(String map, List<byte[]> keys, List<byte[]> values) implements Action {
        @Override
        public long bytes() {
            return total(keys) + total(values);
        }
    }

    /**
     * Removes a value. {@link Result.Previous}.
     *
     * @param map name of the map
     * @param key the key
     * @param version version that the present value must have, or null for any
     */
    record Remove(String map, byte[] key, @Nullable Long version) implements Action {
        @Override
        public long bytes() {
            return key.length;
        }
    }

    /**
     * Removes all values. {@link Result.Done}.
     *
     * @param map name of the map
     */
    record ClearMap(String map) implements Action {}

    private static boolean hasDeliverySettings(QueueSettings settings) {
        return !settings.deliveries().equals(DeliverySettings.UNSET);
    }

    static long total(List<byte[]> parts) {
        long bytes = 0;
        for (int i = 0, count = parts.size(); i < count; i++) { // every write comes here, so without an iterator
            bytes += parts.get(i).length;
        }
        return bytes;
    }

    /** When a put takes effect. */
    enum Condition {
        /** Always. */
        ALWAYS,
        /** If the key is absent. */
        ABSENT,
        /** If the key is present. */
        PRESENT,
        /** If the key's value has a given version. */
        VERSION
    }
}
