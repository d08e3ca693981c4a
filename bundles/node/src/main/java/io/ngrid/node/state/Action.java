package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replicated operation. The methods that limits and compatibility depend on have no default, so an action that omits one does not
 * compile.
 */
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
                DeliveryAction,
                RestoreAction {
    /** The feature level that brought {@link Move}, and the actions that delete queues and maps and define them anew. */
    int SECOND_LEVEL = 1;

    /** Maximum size of the elements, keys and values of one action. */
    int MAX_BYTES = 8 << 20;

    /**
     * Size of the elements, keys and values that it brings.
     *
     * @return the size in bytes; 0 if it brings none
     */
    long bytes();

    /** The feature level from which it is executed. Below that level, every version refuses it in the same way [U1]. */
    int level();

    /** The bounded resources that it would use if it were executed on the given state. */
    Footprint footprint(GridState state);

    /** Writes its opcode and fields, as {@link ActionCodec#read} reads them. */
    void encode(ByteWriter out);

    /** Applies it as a part of a log entry. */
    Result execute(Execution execution);

    /** The queue that it only takes elements from, so that a read can answer it while none is ready [L1]; otherwise empty. */
    default String takesFrom() {
        return "";
    }

    /** Whether it may be batched with other operations in one entry. */
    default boolean mayShareAnEntry() {
        return false;
    }

    /**
     * Creates a queue, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateQueue(QueueSettings settings) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return settings.deliveries().equals(DeliverySettings.UNSET) ? FeatureLevel.FIRST : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.CREATE_QUEUE, ActionCodec.CREATE_QUEUE_WITH_DELIVERIES, settings);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.open(settings);
        }
    }

    /**
     * Creates a map, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateMap(MapSettings settings) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return settings.ttl() == null ? FeatureLevel.FIRST : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.CREATE_MAP, ActionCodec.CREATE_MAP_WITH_TTL, settings);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.open(settings);
        }
    }

    /**
     * Creates a queue, also if one of its name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codec and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineQueue(QueueSettings settings, boolean exists) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return settings.deliveries().equals(DeliverySettings.UNSET) ? SECOND_LEVEL : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.DEFINE_QUEUE, ActionCodec.DEFINE_QUEUE_WITH_DELIVERIES, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Execution execution) {
            return exists ? execution.definitions.change(settings) : execution.definitions.createAgain(settings);
        }
    }

    /**
     * Creates a map, also if one of its name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codecs and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineMap(MapSettings settings, boolean exists) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return settings.ttl() == null ? SECOND_LEVEL : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.DEFINE_MAP, ActionCodec.DEFINE_MAP_WITH_TTL, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Execution execution) {
            return exists ? execution.definitions.change(settings) : execution.definitions.createAgain(settings);
        }
    }

    /**
     * Deletes a queue. Whoever merely names it does not create it again: {@link CreateQueue} fails from then on, {@link
     * DefineQueue} does not. {@link Result.Done}, or {@link Result.Failed} if there is none, or it has elements.
     *
     * @param queue name of the queue
     * @param deadLetters name of a queue that goes with it, if it is there
     * @param force whether elements are no obstacle
     */
    record DeleteQueue(String queue, String deadLetters, boolean force) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.DELETE_QUEUE);
            out.string(queue);
            out.string(deadLetters);
            out.bool(force);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.delete(this);
        }
    }

    /**
     * Deletes a map, as {@link DeleteQueue} does a queue.
     *
     * @param map name of the map
     * @param force whether entries are no obstacle
     */
    record DeleteMap(String map, boolean force) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.DELETE_MAP);
            out.string(map);
            out.bool(force);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.delete(this);
        }
    }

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

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.DISK;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.OFFER);
            out.string(queue);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.offer(target, bodies, 0);
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
        }
    }

    /**
     * Takes elements. {@link Result.Polled}, without elements if the queue is empty.
     *
     * @param queue name of the queue
     * @param max how many at most, from 1
     */
    record Poll(String queue, int max) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.POLL);
            out.string(queue);
            out.varint(max);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.poll(target, max);
        }

        @Override
        public String takesFrom() {
            return max > 0 ? queue : "";
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
        }
    }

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

        @Override
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.DISK;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.MOVE);
            out.string(from);
            out.varint(first);
            out.string(to);
            out.arrays(bodies);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState source = execution.queue(from);
            QueueState target = execution.queue(to);
            return source == null || target == null
                    ? Execution.unknownQueue(source == null ? from : to)
                    : execution.queueing.move(source, target, this);
        }
    }

    /**
     * Takes all elements and drops them. {@link Result.Done}.
     *
     * @param queue name of the queue
     */
    record Clear(String queue) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.CLEAR);
            out.string(queue);
        }

        @Override
        public Result execute(Execution execution) {
            QueueState target = execution.queue(queue);
            return target == null ? Execution.unknownQueue(queue) : execution.queueing.clear(target);
        }
    }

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

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            MapState target = state.maps().get(map).getOrNull();
            return target != null && MapState.takes(this, target.entries().get(new Key(key)))
                    ? Footprint.ofEntries(state, map, List.of(key), List.of(value))
                    : Footprint.DISK;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.PUT);
            out.string(map);
            out.bytes(key);
            out.bytes(value);
            out.u8(ActionCodec.conditionCode(condition));
            out.varint(version);
        }

        @Override
        public Result execute(Execution execution) {
            MapState target = execution.map(map);
            return target == null ? Execution.unknownMap(map) : execution.mapping.put(target, this, 0);
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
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

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.ofEntries(state, map, keys, values);
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.PUT_ALL);
            out.string(map);
            out.arrays(keys);
            out.arrays(values);
        }

        @Override
        public Result execute(Execution execution) {
            MapState target = execution.map(map);
            return target == null ? Execution.unknownMap(map) : execution.mapping.putAll(target, this);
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

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.REMOVE);
            out.string(map);
            out.bytes(key);
            out.bool(version != null);
            if (version != null) {
                out.varint(version);
            }
        }

        @Override
        public Result execute(Execution execution) {
            MapState target = execution.map(map);
            return target == null ? Execution.unknownMap(map) : execution.mapping.remove(target, this);
        }

        @Override
        public boolean mayShareAnEntry() {
            return true;
        }
    }

    /**
     * Removes all values. {@link Result.Done}.
     *
     * @param map name of the map
     */
    record ClearMap(String map) implements Action {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public int level() {
            return FeatureLevel.FIRST;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.CLEAR_MAP);
            out.string(map);
        }

        @Override
        public Result execute(Execution execution) {
            MapState target = execution.map(map);
            return target == null ? Execution.unknownMap(map) : execution.mapping.clear(target);
        }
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
