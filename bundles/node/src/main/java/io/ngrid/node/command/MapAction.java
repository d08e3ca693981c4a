package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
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
        public Opcode opcode() {
            return Opcode.PUT;
        }

        @Override
        public Footprint footprint(StateView state) {

            return state.conditionHolds(this)
                    ? Footprint.ofEntries(state, map, List.of(key), List.of(value))
                    : Footprint.DISK;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.bytes(key);
            out.bytes(value);
            out.u8(ActionCodec.conditionCode(condition));
            out.varint(version);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.maps().execute(this);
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
        public Opcode opcode() {
            return Opcode.PUT_WITH_TTL;
        }

        @Override
        public Footprint footprint(StateView state) {
            return put.footprint(state);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(ttlNanos);
            put.encode(out);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.maps().execute(this);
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
        public Opcode opcode() {
            return Opcode.PUT_ALL;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.ofEntries(state, map, keys, values);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.arrays(keys);
            out.arrays(values);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.maps().execute(this);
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
        public Opcode opcode() {
            return Opcode.REMOVE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.bytes(key);
            out.bool(version != null);
            if (version != null) {
                out.varint(version);
            }
        }

        @Override
        public Result execute(Executor executor) {
            return executor.maps().execute(this);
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
        public Opcode opcode() {
            return Opcode.CLEAR_MAP;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.maps().execute(this);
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

    /** Implemented by the state machine. */
    interface Handler {
        Result execute(Put action);

        Result execute(PutWithTtl action);

        Result execute(PutAll action);

        Result execute(Remove action);

        Result execute(ClearMap action);

        Result execute(RestoreAction.PutEntries action);
    }
}
