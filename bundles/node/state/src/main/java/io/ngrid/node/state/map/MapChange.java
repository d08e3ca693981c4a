package io.ngrid.node.state.map;

import io.ngrid.api.MapEvent;
import org.jspecify.annotations.Nullable;

/**
 * A change to a map, reported to this node's listeners.
 *
 * @param index index of the log entry
 * @param key null if all entries were removed
 * @param value the new value; null for a removal
 * @param kind meaningless without a key
 * @param previous the value before the change; null if there was none, or if it is unknown
 */
public record MapChange(
        String map,
        long index,
        byte @Nullable [] key,
        byte @Nullable [] value,
        MapEvent.Kind kind,
        byte @Nullable [] previous) {
    /** A change of which only the result is known. */
    public MapChange(String map, long index, byte @Nullable [] key, byte @Nullable [] value) {
        this(
                map,
                index,
                key,
                value,
                value == null ? MapEvent.Kind.REMOVED_OR_EXPIRED : MapEvent.Kind.ADDED_OR_UPDATED,
                null);
    }

    /** This change for a key whose earlier value is known; null means that the key was absent. */
    public MapChange replacing(byte @Nullable [] before) {
        MapEvent.Kind put = before == null ? MapEvent.Kind.ADDED : MapEvent.Kind.UPDATED;
        return new MapChange(map, index, key, value, value == null ? kind : put, before);
    }

    public MapChange withoutPrevious() {
        return previous == null ? this : new MapChange(map, index, key, value, kind, null);
    }
}
