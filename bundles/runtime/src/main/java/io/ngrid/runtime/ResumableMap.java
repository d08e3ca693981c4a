package io.ngrid.runtime;

import io.ngrid.api.MapListener;
import io.ngrid.api.MapSubscription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A map to which a listener can move from another node of the process. Unlike a position, the move preserves the keys that NGrid remembers for a
 * listener without {@link MapListener#onClear}.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 * @since 1.13
 */
public interface ResumableMap<K, V> {
    /** The subscriptions of such a map. */
    interface Subscription extends MapSubscription {
        /** The encoded keys that the listener may hold; null if they are unknown. Requires that the subscription has terminated. */
        @Nullable
        List<byte[]> rememberedKeys();
    }

    /** Adds a listener where its terminated subscription has stopped. May block for the cluster. */
    MapSubscription resume(MapListener<? super K, ? super V> listener, Subscription ended);
}
