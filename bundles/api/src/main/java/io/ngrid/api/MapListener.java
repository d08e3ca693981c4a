package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives the changes of a map, one at a time, in the order in which they took effect.
 *
 * <p>A change is redelivered, with a backoff, until the listener returns normally. A listener that resumes, or is more than 10,000 changes
 * behind, receives only the latest change of each key. So does the slowest listener when a node buffers more than 32 MiB of changes.
 *
 * <p>Each listener has a dedicated thread, whose context class loader is the listener's class loader. It may block and may call NGrid.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 * @since 1.1
 */
@ConsumerType
@FunctionalInterface
public interface MapListener<K, V> {
    /**
     * A key has a new value.
     *
     * @param key the key
     * @param value the value
     * @param index index of the change; several keys that changed in one step have the same
     * @throws Exception to have the change redelivered
     */
    void onPut(K key, V value, long index) throws Exception;

    /**
     * A key has no value any more: it was removed, or its time to live is over.
     *
     * @param key the key
     * @param index index of the change
     * @throws Exception to have the change redelivered
     */
    default void onRemove(K key, long index) throws Exception {}

    /**
     * Discard all keys: the map was cleared or deleted, or the changes since the listener's position are unknown, as after a restore. The
     * current entries follow.
     *
     * @param index index of the change; 0 if the position was invalid in this cluster
     * @throws Exception to have the change redelivered
     */
    default void onClear(long index) throws Exception {}
}
