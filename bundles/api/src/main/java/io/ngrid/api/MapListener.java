package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives the changes of a map, one at a time and in the order in which they took effect.
 *
 * <p>A change is redelivered with backoff until the listener returns normally. A listener that resumes from a position,
 * or falls more than 10,000 changes behind, receives only the latest change of each key. The same applies to the
 * slowest listener when a node buffers more than 32 MiB of changes, or an eighth of its heap if that is less.
 *
 * <p>A new value or key that the codec cannot decode counts as a failure of the listener, which receives no later change
 * until that key is written again or removed. The removal of a key that cannot be decoded is skipped.
 *
 * <p>Each listener runs on a dedicated thread whose context class loader is the listener's class loader. A listener may
 * block and may call NGrid.
 *
 * <p>A {@link MapEventListener} also receives the kind of each change, and the previous value.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 * @since 1.1
 */
@ConsumerType
@FunctionalInterface
public interface MapListener<K, V> {
    /**
     * Called when a key is added or updated.
     *
     * @param key the key
     * @param value the new value
     * @param index the index of the change; keys changed by one atomic operation share an index
     * @throws Exception to have the change redelivered
     */
    void onPut(K key, V value, long index) throws Exception;

    /**
     * Called when a key is removed or expires.
     *
     * @param key the key
     * @param index the index of the change
     * @throws Exception to have the change redelivered
     */
    default void onRemove(K key, long index) throws Exception {}

    /**
     * Called when the listener must discard all keys: either the map was cleared or deleted, or the changes since the
     * listener's position are unknown, for example after a restore. The current entries are delivered next.
     *
     * <p>A listener that handles removals but does not override this method receives the removal of each key instead.
     * For that, the node remembers the keys of the map. If the listener has resumed from a position whose keys are no
     * longer known, it fails, and receives no changes.
     *
     * @param index the index of the change, or 0 if the position was not valid in this cluster
     * @throws Exception to have the change redelivered
     */
    default void onClear(long index) throws Exception {}
}
