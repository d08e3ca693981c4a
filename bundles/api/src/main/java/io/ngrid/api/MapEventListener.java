package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A {@link MapListener} that implements {@link #onChange} instead of {@code onPut} and {@code onRemove}. A listener that
 * keeps a copy of the map must also override {@link #onClear}, because a clear causes no events.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 * @since 1.9
 */
@ConsumerType
@FunctionalInterface
public interface MapEventListener<K, V> extends MapListener<K, V> {
    @Override
    void onChange(MapEvent<K, V> event) throws Exception;

    /** Not called, because {@link #onChange} receives the puts. */
    @Override
    default void onPut(K key, V value, long index) throws Exception {}
}
