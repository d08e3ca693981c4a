package io.ngrid.node.client.map;

import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a listener may hold if it handles removals but not {@link MapListener#onClear}, so that a clear can reach it as their removals.
 * They include the keys from before its start, which it may have read itself. Listener thread only, except for {@link #isComplete}.
 */
public final class RememberedKeys {
    private final Set<ByteKey> keys = new HashSet<>();

    /** Whether no key of the listener is missing. After a resumption, that takes a catch-up without a clear. */
    private volatile boolean complete;

    /** Whether {@link #complete} relies on receiving every change up to the listener's position, which this node has not reached yet. */
    private boolean provisional;

    private RememberedKeys(@Nullable List<byte[]> known) {
        complete = known != null;
        if (known != null) {
            known.forEach(key -> keys.add(new ByteKey(key)));
        }
    }

    /**
     * Returns null for a listener that handles a clear itself, or ignores removals.
     *
     * @param known the keys that it has received earlier; null if they are unknown
     */
    static @Nullable RememberedKeys of(MapListener<?, ?> listener, @Nullable List<byte[]> known) {
        boolean handlesRemovals =
                listener instanceof MapEventListener || overrides(listener, "onRemove", Object.class, long.class);
        return handlesRemovals && !overrides(listener, "onClear", long.class) ? new RememberedKeys(known) : null;
    }

    private static boolean overrides(MapListener<?, ?> listener, String method, Class<?>... parameters) {
        try {
            return listener.getClass().getMethod(method, parameters).getDeclaringClass() != MapListener.class;
        } catch (NoSuchMethodException | LinkageError e) {
            return true; // another method names a missing class, so the listener receives the changes as they are
        }
    }

    /**
     * Precedes the delivery of the changes that lead from the listener's position to a state.
     *
     * @param behind whether that state is older than the position
     * @param clears whether the changes include a clear
     */
    void catchUp(@Nullable MapState content, long position, boolean behind, boolean clears) {
        if (provisional || !complete) {
            complete = !clears;
            provisional = complete && behind;
        }
        if (content != null) {
            for (Map.Entry<ByteKey, StoredValue> entry : content.entries()) {
                if (entry.getValue().version() <= position) {
                    keys.add(entry.getKey());
                }
            }
        }
    }

    /** Notes that this node has applied the listener's position, and that every change up to it was {@linkplain #apply applied}. */
    void positionReached() {
        provisional = false;
    }

    boolean isComplete() {
        return complete;
    }

    void apply(MapChange change) {
        byte[] key = change.key();
        if (key == null) {
            keys.clear();
        } else if (change.value() == null) {
            keys.remove(new ByteKey(key));
        } else {
            keys.add(new ByteKey(key));
        }
    }

    /**
     * The keys that a clear removes for good; null if they are unknown.
     *
     * @param later the changes that are delivered together with the clear
     */
    @Nullable
    List<ByteKey> removedByClear(Collection<MapChange> later) {
        if (!complete) {
            return null;
        }
        Set<ByteKey> removed = new HashSet<>(keys);
        for (MapChange change : later) {
            byte[] key = change.key();
            if (key != null) {
                removed.remove(new ByteKey(key));
            }
        }
        return removed.stream().sorted().toList();
    }

    @Nullable
    List<byte[]> all() {
        return complete && !provisional ? keys.stream().map(ByteKey::bytes).toList() : null;
    }
}
