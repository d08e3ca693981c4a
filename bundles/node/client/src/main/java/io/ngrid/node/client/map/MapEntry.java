package io.ngrid.node.client.map;

import java.util.AbstractMap;

/** A copy of an entry as it was read. {@link #setValue} writes through to the map. */
@SuppressWarnings("serial") // tied to its map, so it cannot be serialized
final class MapEntry<K, V> extends AbstractMap.SimpleEntry<K, V> {
    private final MapHandle<K, V> map;
    private final MapPageIterator.StoredEntry stored;

    MapEntry(MapHandle<K, V> map, MapPageIterator.StoredEntry stored) {
        super(map.payloads().decodeKey(stored.key), map.payloads().decodeValue(stored.value));
        this.map = map;
        this.stored = stored;
    }

    @Override
    public V setValue(V newValue) {
        map.set(stored, newValue);
        return super.setValue(newValue);
    }
}
