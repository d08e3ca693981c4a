package io.ngrid.api;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The registration of a {@link MapListener}, which tracks the listener's progress through the changes of the map.
 *
 * @since 1.1
 */
@ProviderType
public interface MapSubscription extends AutoCloseable {
    /**
     * Returns the index up to which the listener has processed all changes. To resume later, persist {@link #position}
     * instead, which also identifies the cluster.
     *
     * @return the index
     */
    long index();

    /**
     * Returns the position from which the listener can resume, on any node and after any crash or restore.
     *
     * @return the cluster ID and the current {@link #index}
     * @since 1.2
     */
    MapPosition position();

    /**
     * Waits until the subscription is closed and the last listener call has returned.
     *
     * @param timeout the maximum time to wait
     * @return {@code true} if the subscription terminated, {@code false} if the timeout elapsed first
     * @throws InterruptedException if the current thread is interrupted
     * @since 1.2
     */
    boolean awaitTermination(Duration timeout) throws InterruptedException;

    /**
     * Closes the subscription. The listener is not called again. A call in progress is interrupted and awaited for up
     * to one second, unless the listener itself calls this method.
     */
    @Override
    void close();
}
