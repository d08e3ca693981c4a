package io.ngrid.node.client;

import io.ngrid.api.consumer.Workers;
import java.util.function.Predicate;

/** A node whose listeners can be closed by the container that loaded their classes. */
public interface ListenerHost {
    /**
     * Closes node listeners, map listeners and workers.
     *
     * @param selected selects them by class
     */
    void closeListeners(Predicate<Class<?>> selected);

    /**
     * The workers on queues that were opened through this node.
     *
     * @return the workers, each owned by the class of its listener
     */
    Workers<Class<?>> workers();
}
