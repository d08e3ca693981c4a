package io.ngrid.node.state.map;

import io.ngrid.api.MapSettings;
import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.MapAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A map.
 *
 * @param created index of the entry that created it
 * @param settings its settings
 * @param entries its entries in the order of their keys' bytes
 * @param bytes bytes of its keys and values
 * @param puts values put so far
 * @param removes values removed so far
 * @param keyLevel the feature level at its creation: its keys are encoded for that one for ever, as they are compared by
 *     their bytes [U1]
 * @param history which entries end by themselves, and which were removed lately
 */
public record MapState(
        long created,
        MapSettings settings,
        OrderedMap<ByteKey, StoredValue> entries,
        long bytes,
        long puts,
        long removes,
        int keyLevel,
        MapHistory history) {
    /** What an entry takes beside its key and value, about. */
    private static final long ENTRY_BYTES = 128;

    public static MapState create(long created, MapSettings settings, int keyLevel) {
        return new MapState(created, settings, OrderedMap.empty(), 0, 0, 0, keyLevel, MapHistory.from(created));
    }

    /**
     * Number of entries.
     *
     * @return the number
     */
    public int size() {
        return entries.size();
    }

    /**
     * What it takes in memory, about.
     *
     * @return bytes of its keys and values, and 128 an entry
     */
    public long memory() {
        return bytes + ENTRY_BYTES * size();
    }

    /** Whether the condition of a put holds where there is this value, or none. */
    public static boolean takes(MapAction.Put put, @Nullable StoredValue before) {
        return switch (put.condition()) {
            case ALWAYS -> true;
            case ABSENT -> before == null;
            case PRESENT -> before != null;
            case VERSION -> before != null && before.version() == put.version();
        };
    }

    /** What a value would add to {@link #memory}. */
    public long growth(byte[] key, byte[] value) {
        StoredValue before = entries.get(new ByteKey(key));
        return before == null ? ENTRY_BYTES + key.length + value.length : (long) value.length - before.value().length;
    }

    public MapState with(MapSettings changed) {
        return new MapState(created, changed, entries, bytes, puts, removes, keyLevel, history);
    }

    public MapState put(ByteKey key, @Nullable StoredValue before, StoredValue value) {
        long change = before == null ? key.length() : -before.value().length;
        return new MapState(
                created,
                settings,
                entries.put(key, value),
                bytes + change + value.value().length,
                puts + 1,
                removes,
                keyLevel,
                history.put(key, before == null ? StoredValue.NO_END : before.end(), value.end()));
    }

    public MapState remove(ByteKey key, StoredValue before, long index) {
        long freed = key.length() + before.value().length;
        return new MapState(
                created,
                settings,
                entries.remove(key),
                bytes - freed,
                puts,
                removes + 1,
                keyLevel,
                history.remove(key, before.end(), index));
    }

    public MapState clear(long index) {
        return new MapState(
                created,
                settings,
                OrderedMap.empty(),
                0,
                puts,
                removes + entries.size(),
                keyLevel,
                MapHistory.from(index));
    }

    /**
     * What has happened behind an index, of each key the latest change, in the order of the log.
     *
     * @param remembers whether removals are remembered
     */
    public List<MapChange> changesBehind(long index, boolean remembers) {
        String name = settings.name();
        List<MapChange> changes = new ArrayList<>();
        boolean whole = index > 0 && (!remembers || index < history.forgotten());
        long from = whole ? 0 : index;
        if (!whole) {
            for (Map.Entry<MapHistory.KeyEvent, Boolean> removal : history.removed()) {
                MapHistory.KeyEvent at = removal.getKey();
                if (at.at() > index && entries.get(at.key()) == null) {
                    changes.add(new MapChange(name, at.at(), at.key().bytes(), null));
                }
            }
        }
        for (Map.Entry<ByteKey, StoredValue> entry : entries) {
            StoredValue value = entry.getValue();
            if (value.version() > from) {
                changes.add(new MapChange(name, value.version(), entry.getKey().bytes(), value.value()));
            }
        }
        changes.sort(Comparator.comparingLong(MapChange::index));
        if (whole) {
            changes.add(0, new MapChange(name, Math.max(index, history.forgotten()), null, null));
        }
        return changes;
    }

    /** As if nothing was known of removals up to an index: the first formats do not have them. */
    public MapState forgetting(long index) {
        return new MapState(created, settings, entries, bytes, puts, removes, keyLevel, MapHistory.from(index));
    }
}
