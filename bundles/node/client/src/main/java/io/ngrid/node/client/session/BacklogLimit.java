package io.ngrid.node.client.session;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The bytes of pending calls from which further callers are blocked [R8]. The event loop sets it, and any thread reads it. */
public final class BacklogLimit {
    /** The limit of a node that has no proxy yet. */
    public static final BacklogLimit NONE = new BacklogLimit();

    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile long bytes = Long.MAX_VALUE;

    /** Set only after the listeners have run, so that an update that runs out of memory is repeated [D5]. */
    private boolean lifted = true;

    BacklogLimit() {}

    /** The limit, or {@link Long#MAX_VALUE} if there is none. */
    public long bytes() {
        return bytes;
    }

    /** Only the removal of the limit is reported. It otherwise rises when a call completes, which wakes a blocked caller anyway. */
    void set(long next) {
        if (bytes != next) {
            bytes = next;
        }
        if (next == Long.MAX_VALUE && !lifted) {
            listeners.forEach(Runnable::run);
        }
        lifted = next == Long.MAX_VALUE;
    }

    /** Adds a listener for the removal of the limit, unless it is present. It runs on the event loop, so it must not block. */
    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }
}
