package io.ngrid.node.client.map;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A copy of an entry as it was read. {@link #setValue} writes through to the map. */
final class MapEntry<K, V> implements Map.Entry<K, V> {
    private final ClusterMap<K, V> map;
    private final MapPageIterator.StoredEntry stored;
    private final K key;
    private V value;

    MapEntry(ClusterMap<K, V> map, MapPageIterator.StoredEntry stored) {
        this.map = map;
        this.stored = stored;
        this.key = map.payloads().decodeKey(stored.key);
        this.value = map.payloads().decodeValue(stored.value);
    }

    @Override
    public K getKey() {
        return key;
    }

    @Override
    public V getValue() {
        return value;
    }

    @Override
    public V setValue(V newValue) {
        map.set(stored, newValue);
        V previous = value;
        value = newValue;
        return previous;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Map.Entry<?, ?> entry
                && key.equals(entry.getKey())
                && Objects.equals(value, entry.getValue());
    }

    @Override
    public int hashCode() {
        return key.hashCode() ^ value.hashCode();
    }

    @Override
    public String toString() {
        return key + "=" + value;
    }
}
