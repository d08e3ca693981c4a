package io.ngrid.node.client.map;

import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.map.MapChange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that keys had before the changes that a lagging listener skips, as far as they fit. Not thread-safe. */
final class PreviousValues {
    static final long MAX_BYTES = 4 << 20;

    /** The heap of an entry without its key and value. */
    private static final int ENTRY_BYTES = 96;

    /** Null for a key that was absent. */
    private final Map<ByteKey, byte @Nullable []> values = new HashMap<>();

    private long bytes;

    /** Once a change has been omitted, a later one may not be the first of its key. */
    private boolean full;

    /** Must be called for each skipped change, in log order. */
    void record(MapChange change) {
        byte[] key = change.key();
        if (full || key == null || values.containsKey(new ByteKey(key))) {
            return;
        }
        byte[] previous = change.previous();
        long size = (previous == null ? 0L : previous.length) + key.length + ENTRY_BYTES;
        full = bytes + size > MAX_BYTES;
        if (!full) {
            values.put(new ByteKey(key), previous);
            bytes += size;
        }
    }

    long bytes() {
        return bytes;
    }

    /**
     * Adds what is known about the earlier values to the latest changes of the keys.
     *
     * @param fromEmpty whether the listener has no entries before these changes
     */
    ArrayDeque<MapChange> complete(List<MapChange> changes, boolean fromEmpty) {
        ArrayDeque<MapChange> completed = new ArrayDeque<>(changes.size());
        boolean empty = fromEmpty;
        for (MapChange change : changes) {
            byte[] key = change.key();
            if (key == null || empty) {
                empty = true;
                completed.add(change.replacing(null));
            } else {
                ByteKey changed = new ByteKey(key);
                completed.add(values.containsKey(changed) ? change.replacing(values.get(changed)) : change);
            }
        }
        return completed;
    }
}
