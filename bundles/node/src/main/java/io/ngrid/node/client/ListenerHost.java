package io.ngrid.node.client;

import java.util.function.Predicate;

/** A node whose listeners can be closed by the container that loaded their classes. */
public interface ListenerHost {
    /**
     * Closes node listeners, map listeners and workers.
     *
     * @param selected selects them by class
     */
    void closeListeners(Predicate<Class<?>> selected);
}
