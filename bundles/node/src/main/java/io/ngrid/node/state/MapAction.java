package io.ngrid.node.state;

import io.ngrid.spi.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions that change the entries of a map. */
public sealed interface MapAction extends Action {
    /**
     * Puts a value. {@link Result.Previous}.
     *
     * @param map name of the map
     * @param key the key
     * @param value the value
     * @param condition when
     * @param version for {@link Condition#VERSION}: the version that the current value must have
     */
    record Put(String map, byte[] key, byte[] value, Condition condition, long version) implements MapAction {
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
     * Puts a value that goes by itself after a time. Its {@link MapAction.Put} says the rest. {@link Result.Previous}.
     *
     * @param put the put
     * @param ttlNanos how long the value lives; from 1 to {@link DeliveryAction#MAX_DELAY_NANOS}
     */
    record PutWithTtl(MapAction.Put put, long ttlNanos) implements MapAction {
        @Override
        public long bytes() {
            return put.bytes();
        }

        @Override
        public int level() {
            return FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return put.footprint(state);
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.PUT_WITH_TTL);
            out.varint(ttlNanos);
            put.encode(out);
        }

        @Override
        public Result execute(Execution execution) {
            if (ttlNanos < 1 || ttlNanos > DeliveryAction.MAX_DELAY_NANOS) {
                return Execution.bad("a time to live of " + ttlNanos + " ns");
            }
            MapState target = execution.map(put.map());
            return target == null ? Execution.unknownMap(put.map()) : execution.mapping.put(target, put, ttlNanos);
        }
    }

    /**
     * Puts several values unconditionally. {@link Result.Done}.
     *
     * @param map name of the map
     * @param keys the keys
     * @param values the values, one a key
     */
    record PutAll(String map, List<byte[]> keys, List<byte[]> values) implements MapAction {
        @Override
        public long bytes() {
            return Action.total(keys) + Action.total(values);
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
     * @param version version that the current value must have, or null for any
     */
    record Remove(String map, byte[] key, @Nullable Long version) implements MapAction {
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
    record ClearMap(String map) implements MapAction {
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
