package io.ngrid.node.client;

import io.ngrid.api.consumer.Workers;
import java.util.function.Predicate;

/** A node whose listeners can be closed by the container that loaded their classes. */
public interface ListenerHost {
    /** Closes the node listeners, map listeners and workers whose class matches. */
    void closeListeners(Predicate<Class<?>> selected);

    /** The workers on queues that were opened through this node, each owned by the class of its listener. */
    Workers<Class<?>> workers();
}
