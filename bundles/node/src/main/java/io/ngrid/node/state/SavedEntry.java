package io.ngrid.node.state;

import java.util.function.Consumer;

/**
 * A map entry in a form that is independent of its cluster.
 *
 * @param key the encoded key
 * @param value the encoded value
 * @param ttlNanos the remaining time to live, {@link RestoreAction#DEFAULT_TTL} or {@link RestoreAction#NO_TTL}
 */
@SuppressWarnings("ArrayRecordComponent") // values are large and never modified
public record SavedEntry(byte[] key, byte[] value, long ttlNanos) {
    /** Checks the range. */
    public SavedEntry {
        RestoreAction.checkRange("ttl", ttlNanos, RestoreAction.NO_TTL, DeliveryAction.MAX_DELAY_NANOS);
    }

    /** Passes all entries of a map to a consumer, in key order. */
    public static void forEach(GridState state, MapState map, Consumer<SavedEntry> to) {
        long permanent = map.settings().ttl() == null ? RestoreAction.DEFAULT_TTL : RestoreAction.NO_TTL;
        map.entries().forEach(entry -> {
            long end = entry.getValue().end();
            long ttl = end == Versioned.NO_END
                    ? permanent
                    : Math.max(1, Math.min(end - state.time(), DeliveryAction.MAX_DELAY_NANOS));
            to.accept(new SavedEntry(entry.getKey().bytes(), entry.getValue().value(), ttl));
        });
    }

    void encode(ByteWriter out) {
        out.bytes(key);
        out.bytes(value);
        out.varint(ttlNanos);
    }

    static SavedEntry read(ByteReader in) {
        return new SavedEntry(in.bytes(), in.bytes(), in.varint());
    }
}
