package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A {@link MapListener} that implements {@link #onChange} instead of {@code onPut} and {@code onRemove}. Unless it
 * overrides {@link #onClear}, it receives a clear as one event for each removed key.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 * @since 1.9
 */
@ConsumerType
@FunctionalInterface
public interface MapEventListener<K, V> extends MapListener<K, V> {
    /**
     * Called for each change of a key.
     *
     * @param event the change
     * @throws Exception to have the change redelivered
     */
    void onChange(MapEvent<K, V> event) throws Exception;

    /**
     * Called when the listener has handled all changes up to an index, and receives the later ones individually.
     *
     * <p>The first call covers every write that was acknowledged before the listener was added. It comes even if there was
     * nothing to deliver, but not before the node has reached a leader. The method is called again after each time that
     * changes may have been merged: the listener has lagged, its node has installed a snapshot, or the node of an injected
     * map has restarted.
     *
     * @param index the current {@link MapSubscription#index}
     * @throws Exception to have the call repeated
     * @since 1.9
     */
    default void onCaughtUp(long index) throws Exception {}

    /** Not called, because {@link #onChange} receives the puts. */
    @SuppressWarnings("FunctionalInterfaceMethodChanged") // a lambda of this type has other parameters
    @Override
    default void onPut(K key, V value, long index) throws Exception {}
}
