package io.ngrid.api;

import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The change of one key of a map, for {@link MapEventListener#onChange}.
 *
 * <p>A listener that resumes or lags receives one event for all the changes of a key that it has missed. The kind and the
 * previous value then refer to the map before those changes, and may be unknown.
 *
 * @param <K> the type of the key
 * @param <V> the type of the values
 * @since 1.9
 */
@ProviderType
public interface MapEvent<K, V> {
    /** What happened to the key. */
    enum Kind {
        /** The key was absent, or the listener is receiving all entries. */
        ADDED,
        /** The value was replaced, possibly with an equal one. */
        UPDATED,
        /** A caller removed the key. */
        REMOVED,
        /** The entry's time to live ended. */
        EXPIRED,
        /** The key has a new value. Whether it had one before is unknown. */
        ADDED_OR_UPDATED,
        /** The key is absent. The cause is unknown. */
        REMOVED_OR_EXPIRED
    }

    /**
     * Returns what happened to the key.
     *
     * @return the kind
     */
    Kind kind();

    /**
     * Returns the key that changed.
     *
     * @return the key
     */
    K key();

    /**
     * Returns the value after the change.
     *
     * @return the value, or {@code null} if the key was removed or has expired
     */
    @Nullable
    V value();

    /**
     * Returns the value before the change.
     *
     * @return the value, or {@code null} if the key was added or the value is {@linkplain #isPreviousValueKnown unknown}
     */
    @Nullable
    V previousValue();

    /**
     * Returns whether {@link #previousValue} is known. It can be unknown if the listener has missed changes, or if the
     * codec cannot decode it.
     *
     * @return {@code true} if the event has a previous value, or the key was added
     */
    default boolean isPreviousValueKnown() {
        return kind() == Kind.ADDED || previousValue() != null;
    }

    /**
     * Returns the index of the change. Keys changed by one atomic operation share an index.
     *
     * @return the index, which is also the version of the new value
     */
    long index();
}
