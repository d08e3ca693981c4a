package io.ngrid.node.state.map;

import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.ByteKey;
import java.util.Map;

/**
 * A map's expiry schedule and its recent removals, from which a listener can resume. Immutable.
 *
 * @param deadlines entries with a TTL, earliest deadline first
 * @param removed recent removals, by ascending index
 * @param removedBytes total size of their keys
 * @param compactedIndex removals at or below this index may be missing
 * @param loaded whether a restore or an import has written entries, so that the map may continue one of another cluster [L3]
 */
public record MapHistory(
        OrderedMap<KeyEvent, Boolean> deadlines,
        OrderedMap<KeyEvent, Boolean> removed,
        long removedBytes,
        long compactedIndex,
        boolean loaded) {
    public static final int MAX_REMOVALS = 10_000;

    static final long MAX_REMOVAL_BYTES = 1 << 20;

    /** A key with the log time of its expiry, or the index of its removal. */
    public record KeyEvent(long at, ByteKey key) implements Comparable<KeyEvent> {
        @Override
        public int compareTo(KeyEvent other) {
            int order = Long.compare(at, other.at);
            return order != 0 ? order : key.compareTo(other.key);
        }
    }

    /** An empty history that records removals after the given index. */
    public static MapHistory from(long index) {
        return new MapHistory(OrderedMap.empty(), OrderedMap.empty(), 0, index, false);
    }

    public MapHistory withLoaded(boolean value) {
        return new MapHistory(deadlines, removed, removedBytes, compactedIndex, value);
    }

    public MapHistory put(ByteKey key, long oldDeadline, long newDeadline) {
        if (oldDeadline == newDeadline) {
            return this;
        }
        OrderedMap<KeyEvent, Boolean> changed =
                oldDeadline == StoredValue.NO_DEADLINE ? deadlines : deadlines.remove(new KeyEvent(oldDeadline, key));
        if (newDeadline != StoredValue.NO_DEADLINE) {
            changed = changed.put(new KeyEvent(newDeadline, key), true);
        }
        return new MapHistory(changed, removed, removedBytes, compactedIndex, loaded);
    }

    public MapHistory remove(ByteKey key, long oldDeadline, long index) {
        MapHistory before = put(key, oldDeadline, StoredValue.NO_DEADLINE);
        OrderedMap<KeyEvent, Boolean> retained = removed.put(new KeyEvent(index, key), true);
        long bytes = removedBytes + (retained.size() == removed.size() ? 0 : key.length());
        long evictedUpTo = compactedIndex;
        while (retained.size() > MAX_REMOVALS || bytes > MAX_REMOVAL_BYTES) {
            KeyEvent oldest = retained.iterator().next().getKey();
            retained = retained.remove(oldest);
            bytes -= oldest.key.length();
            evictedUpTo = oldest.at;
        }
        return new MapHistory(before.deadlines, retained, bytes, evictedUpTo, loaded);
    }

    /** The earliest deadline; {@link Long#MAX_VALUE} if there is none. */
    public long earliestDeadline() {
        var first = deadlines.iterator();
        return first.hasNext() ? first.next().getKey().at : Long.MAX_VALUE;
    }

    /** The key with the earliest deadline, which must exist. */
    public ByteKey firstToExpire() {
        Map.Entry<KeyEvent, Boolean> first = deadlines.iterator().next();
        return first.getKey().key;
    }
}
