package io.ngrid.node.client;

import io.ngrid.api.NGridNode;
import io.ngrid.runtime.worker.Workers;
import java.util.function.Predicate;

/** A node whose listeners can be closed by the container that loaded their classes. */
public interface ListenerHost {
    /** Closes the node listeners, map listeners and workers whose class matches. */
    void closeListeners(Predicate<Class<?>> selected);

    /** The workers on queues that were opened through this node, each owned by the class of its listener. */
    Workers<Class<?>> workers();

    /** Returns the same node, with all its interfaces, whose locks, singletons and temporary queues belong to a bundle. */
    NGridNode withLocksOf(String bundle);

    /** Stops the singletons and schedules of a bundle, deletes its held entries and temporary queues, ends its callback threads, and notifies the holders of its locks, which are no longer renewed. */
    void closeLocks(String bundle);

    /** Stops listing a bundle as a consumer, so that it does not appear beside its replacement. */
    void bundleUninstalled(String bundle);

    /** Tells all singletons to stop, and refuses new ones. Does not wait. */
    void beginStoppingSingletons();

    /** Stops all singletons and waits for them. */
    void stopSingletons();
}
