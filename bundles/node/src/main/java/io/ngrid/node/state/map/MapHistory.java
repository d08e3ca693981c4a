package io.ngrid.node.state.map;

import io.ngrid.node.collect.ByteKey;
import io.ngrid.node.collect.OrderedMap;
import java.util.Map;

/**
 * What a map knows of its past and future beside its entries: which ones end by themselves, and which were removed lately, so that a
 * listener can go on where it was. Immutable.
 *
 * @param ends entries with a time to live, the earliest end first
 * @param removed the latest removals, by rising index
 * @param removedBytes bytes of their keys
 * @param forgotten removals at this index or a lower one may be missing
 */
public record MapHistory(
        OrderedMap<KeyEvent, Boolean> ends, OrderedMap<KeyEvent, Boolean> removed, long removedBytes, long forgotten) {
    /** Most removals that a map remembers. */
    public static final int MOST_REMOVED = 10_000;

    /** Most bytes of their keys. */
    static final long MOST_REMOVED_BYTES = 1 << 20;

    /**
     * When something happens to a key.
     *
     * @param at log time or index
     * @param key the key
     */
    public record KeyEvent(long at, ByteKey key) implements Comparable<KeyEvent> {
        @Override
        public int compareTo(KeyEvent other) {
            int order = Long.compare(at, other.at);
            return order != 0 ? order : key.compareTo(other.key);
        }
    }

    /** Of a map that knows no removal up to an index. */
    public static MapHistory from(long index) {
        return new MapHistory(OrderedMap.empty(), OrderedMap.empty(), 0, index);
    }

    public MapHistory put(ByteKey key, long oldEnd, long newEnd) {
        if (oldEnd == newEnd) {
            return this;
        }
        OrderedMap<KeyEvent, Boolean> changed =
                oldEnd == StoredValue.NO_END ? ends : ends.remove(new KeyEvent(oldEnd, key));
        if (newEnd != StoredValue.NO_END) {
            changed = changed.put(new KeyEvent(newEnd, key), true);
        }
        return new MapHistory(changed, removed, removedBytes, forgotten);
    }

    public MapHistory remove(ByteKey key, long oldEnd, long index) {
        MapHistory before = put(key, oldEnd, StoredValue.NO_END);
        OrderedMap<KeyEvent, Boolean> known = removed.put(new KeyEvent(index, key), true);
        long bytes = removedBytes + (known.size() == removed.size() ? 0 : key.length());
        long lost = forgotten;
        while (known.size() > MOST_REMOVED || bytes > MOST_REMOVED_BYTES) {
            KeyEvent oldest = known.iterator().next().getKey();
            known = known.remove(oldest);
            bytes -= oldest.key.length();
            lost = oldest.at;
        }
        return new MapHistory(before.ends, known, bytes, lost);
    }

    /** The earliest end; {@link Long#MAX_VALUE} if there is none. */
    public long earliestEnd() {
        var first = ends.iterator();
        return first.hasNext() ? first.next().getKey().at : Long.MAX_VALUE;
    }

    /** The key that ends first. There must be one. */
    public ByteKey firstToEnd() {
        Map.Entry<KeyEvent, Boolean> first = ends.iterator().next();
        return first.getKey().key;
    }
}
