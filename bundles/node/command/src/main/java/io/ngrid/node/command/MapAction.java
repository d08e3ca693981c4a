package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.runtime.EntryLeases.Lease;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions that change the entries of a map. */
public sealed interface MapAction extends Action
        permits MapAction.OnKey,
                MapAction.PutAll,
                MapAction.ClearMap,
                MapAction.Add,
                MapAction.Hold,
                MapAction.Touch,
                OwnerAction {
    String map();

    /** A write of one key, which returns {@link Result.Previous}. */
    sealed interface OnKey extends MapAction {
        byte[] key();
    }

    /**
     * Puts a value if the condition holds. Returns {@link Result.Previous}.
     *
     * @param version the expected current version, for {@link Condition#VERSION}
     */
    record Put(String map, byte[] key, byte[] value, Condition condition, long version) implements OnKey {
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
    }

    /**
     * Puts a value that expires. Returns {@link Result.Previous}.
     *
     * @param ttlNanos from 1 to {@link DeliveryAction#MAX_DELAY_NANOS}
     */
    record PutWithTtl(MapAction.Put put, long ttlNanos) implements OnKey {
        @Override
        public byte[] key() {
            return put.key();
        }

        @Override
        public String map() {
            return put.map();
        }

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
    }

    /** Puts several values unconditionally. Keys and values are parallel lists. Returns {@link Result.Done}. */
    record PutAll(String map, List<byte[]> keys, List<byte[]> values) implements MapAction {
        @Override
        public long bytes() {
            return Action.totalBytes(keys) + Action.totalBytes(values);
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
    }

    /**
     * Removes a key. Returns {@link Result.Previous}.
     *
     * @param version the expected current version, or null for any
     */
    record Remove(String map, byte[] key, @Nullable Long version) implements OnKey {
        @Override
        public long bytes() {
            return key.length;
        }

        @Override
        public Opcode opcode() {
            return Opcode.REMOVE;
        }

        /** A conditional removal is never part of a step, so no other write can use the memory that it frees. */
        @Override
        public Footprint footprint(StateView state) {
            return version == null ? Footprint.ofRemoval(state, map, key) : Footprint.NONE;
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
    }

    /** Removes all entries. Returns {@link Result.Done}. */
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
    }

    /** The condition under which a put takes effect. */
    enum Condition {
        ALWAYS,
        /** If the key is absent. */
        ABSENT,
        /** If the key is present. */
        PRESENT,
        /** If the key's value has a given version. */
        VERSION
    }

    /**
     * Puts a value and sets or keeps its expiry [Q28]. Unlike {@link PutWithTtl}, it can be part of an atomic step. Returns {@link Result.Previous}.
     *
     * @param ttlNanos 0 for the map's default
     * @param keep whether an existing entry keeps its deadline
     */
    record PutWithExpiry(MapAction.Put put, long ttlNanos, boolean keep) implements OnKey {
        @Override
        public byte[] key() {
            return put.key();
        }

        @Override
        public String map() {
            return put.map();
        }

        @Override
        public long bytes() {
            return put.bytes();
        }

        @Override
        public Opcode opcode() {
            return Opcode.PUT_WITH_EXPIRY;
        }

        @Override
        public Footprint footprint(StateView state) {
            return put.footprint(state);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            put.encodeFields(out);
            out.varint(ttlNanos);
            out.bool(keep);
        }
    }

    /**
     * Adds to a decimal value [Q51]. Returns the sum as a {@link Result.Count}.
     *
     * @param ttlNanos 0 for the map's default
     * @param keep whether an existing entry keeps its deadline
     */
    record Add(String map, byte[] key, long delta, long ttlNanos, boolean keep) implements MapAction {
        /** The stored form of a counter. */
        public static byte[] digits(long value) {
            return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public long bytes() {
            return key.length;
        }

        @Override
        public Opcode opcode() {
            return Opcode.ADD;
        }

        /** An existing counter continues while the maps are full, because it can grow by only 19 bytes. */
        @Override
        public Footprint footprint(StateView state) {
            return state.memory(map, key) > 0
                    ? Footprint.ofUnchangedSize(map, key)
                    : Footprint.ofEntries(state, map, List.of(key), List.of(digits(delta)));
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.bytes(key);
            out.varint(delta);
            out.varint(ttlNanos);
            out.bool(keep);
        }
    }

    /** Like {@link PutWithTtl}, but returns the new version as a {@link Result.Count}, or 0 if the condition fails [Q52]. */
    record Hold(MapAction.Put put, long ttlNanos) implements MapAction {
        @Override
        public String map() {
            return put.map();
        }

        @Override
        public long bytes() {
            return put.bytes();
        }

        @Override
        public Opcode opcode() {
            return Opcode.HOLD;
        }

        @Override
        public Footprint footprint(StateView state) {
            return put.footprint(state);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            put.encodeFields(out);
            out.varint(ttlNanos);
        }
    }

    /** Sets the deadlines of entries without changing their versions [Q52]. Returns {@link Result.Touched}. */
    record Touch(String map, List<Lease> leases) implements MapAction {
        @Override
        public long bytes() {
            return leases.stream().mapToLong(lease -> lease.key().length).sum();
        }

        @Override
        public Opcode opcode() {
            return Opcode.TOUCH;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            write(out, leases);
        }

        static void write(ByteWriter out, List<Lease> leases) {
            out.varint(leases.size());
            for (Lease lease : leases) {
                out.bytes(lease.key());
                out.varint(lease.version());
                out.varint(lease.nanos());
            }
        }

        static List<Lease> readLeases(ByteReader in) {
            return in.list(in.varint(), each -> new Lease(each.bytes(), each.varint(), each.varint()));
        }
    }
}
