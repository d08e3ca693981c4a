package io.ngrid.node.state.map;

import io.ngrid.api.MapSettings;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.MapAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a map. Immutable.
 *
 * @param created index of the entry that created it
 * @param entries its entries, ordered by key bytes
 * @param bytes total size of its keys and values
 * @param puts number of puts so far
 * @param removes number of removals so far
 * @param keyLevel the feature level at its creation; keys are compared as bytes, so they are always encoded for that
 *     level [U1]
 */
public record MapState(
        long created,
        MapSettings settings,
        OrderedMap<ByteKey, StoredValue> entries,
        long bytes,
        long puts,
        long removes,
        int keyLevel,
        MapHistory history,
        Owners owners)
        implements MapProfile {
    /** Estimated heap overhead of an entry. */
    private static final long ENTRY_BYTES = 128;

    public static MapState create(long created, MapSettings settings, int keyLevel) {
        return new MapState(
                created, settings, OrderedMap.empty(), 0, 0, 0, keyLevel, MapHistory.from(created), Owners.NONE);
    }

    public int size() {
        return entries.size();
    }

    /** The estimated heap usage in bytes. */
    public long memory() {
        return bytes + ENTRY_BYTES * size();
    }

    /** The part of {@link #memory()} that an entry takes; 0 if the key is absent. */
    public long memory(byte[] key) {
        StoredValue stored = entries.get(new ByteKey(key));
        return stored == null ? 0 : ENTRY_BYTES + key.length + stored.value().length;
    }

    /** Whether a put's condition holds for the current value, which is null if the key is absent. */
    public static boolean conditionHolds(MapAction.Put put, @Nullable StoredValue before) {
        return switch (put.condition()) {
            case ALWAYS -> true;
            case ABSENT -> before == null;
            case PRESENT -> before != null;
            case VERSION -> before != null && before.version() == put.version();
        };
    }

    /** The change in {@link #memory()} if the entry were written. */
    public long growth(byte[] key, byte[] value) {
        StoredValue before = entries.get(new ByteKey(key));
        return before == null ? ENTRY_BYTES + key.length + value.length : (long) value.length - before.value().length;
    }

    public MapState with(MapSettings changed) {
        return new MapState(created, changed, entries, bytes, puts, removes, keyLevel, history, owners);
    }

    public MapState with(Owners changed) {
        return new MapState(created, settings, entries, bytes, puts, removes, keyLevel, history, changed);
    }

    public boolean hasOwners() {
        return owners.byId().size() > 0;
    }

    /** The number of entries without an owner. Only those are exported or restored [Q55]. */
    public int unownedSize() {
        return size() - owners.byKey().size();
    }

    /** The log time at which an entry expires unless it is renewed, or {@link StoredValue#NO_DEADLINE}. */
    public long deadline(ByteKey key, StoredValue value) {
        Owner owner = value.hasDeadline() ? null : owners.of(key);
        return owner == null ? value.deadline() : owner.deadline();
    }

    /** The earliest deadline of an entry or an owner; {@link Long#MAX_VALUE} if there is none. */
    public long earliestDeadline() {
        return Math.min(history.earliestDeadline(), owners.earliestDeadline());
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
                history.put(key, before == null ? StoredValue.NO_DEADLINE : before.deadline(), value.deadline()),
                owners.detach(key));
    }

    /** Moves the deadline of an entry, which does not count as a put. */
    public MapState touch(ByteKey key, StoredValue before, long deadline) {
        StoredValue after = new StoredValue(before.value(), before.version(), deadline);
        return new MapState(
                created,
                settings,
                entries.put(key, after),
                bytes,
                puts,
                removes,
                keyLevel,
                history.put(key, before.deadline(), deadline),
                owners.touched(key, after));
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
                history.remove(key, before.deadline(), index),
                owners.detach(key));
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
                MapHistory.from(index).withLoaded(history.loaded()),
                Owners.NONE);
    }

    public MapState asLoaded() {
        return new MapState(
                created, settings, entries, bytes, puts, removes, keyLevel, history.withLoaded(true), owners);
    }

    /**
     * The latest change of each key after an index, in log order.
     *
     * @param tracksRemovals whether removals are recorded at the current feature level
     */
    public List<MapChange> changesAfter(long index, boolean tracksRemovals) {
        String name = settings.name();
        if (index > 0 && (!tracksRemovals || index < history.compactedIndex())) {
            List<MapChange> all = changesAfter(0, List.of());
            all.add(0, new MapChange(name, Math.max(index, history.compactedIndex()), null, null));
            return all;
        }
        List<MapChange> removals = new ArrayList<>();
        for (Map.Entry<MapHistory.KeyEvent, Boolean> removal : history.removed()) {
            MapHistory.KeyEvent at = removal.getKey();
            if (at.at() > index) {
                removals.add(new MapChange(name, at.at(), at.key().bytes(), null));
            }
        }
        return changesAfter(index, removals);
    }

    /**
     * The latest change of each key after an index, in log order.
     *
     * @param removals the last clear after the index, if any, and all later removals, in log order
     */
    public List<MapChange> changesAfter(long index, Collection<MapChange> removals) {
        List<MapChange> changes = new ArrayList<>();
        Map<ByteKey, MapChange> absent = new LinkedHashMap<>();
        for (MapChange removal : removals) {
            byte[] key = removal.key();
            if (key == null) {
                changes.add(removal);
            } else if (entries.get(new ByteKey(key)) == null) {
                absent.put(new ByteKey(key), removal);
            }
        }
        changes.addAll(absent.values());
        for (Map.Entry<ByteKey, StoredValue> entry : entries) {
            StoredValue value = entry.getValue();
            if (value.version() > index) {
                changes.add(new MapChange(
                        settings.name(), value.version(), entry.getKey().bytes(), value.value()));
            }
        }
        changes.sort(Comparator.comparingLong(MapChange::index)); // stable, so a clear precedes the puts of its entry
        return changes;
    }

    /** Discards the history up to an index, which the older checkpoint formats cannot store. */
    public MapState withoutHistory(long index) {
        return new MapState(created, settings, entries, bytes, puts, removes, keyLevel, MapHistory.from(index), owners);
    }

    @Override
    public boolean hasEntries() {
        return size() > 0;
    }
}
