package io.ngrid.api;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A listener's place in the changes of a map.
 *
 * @since 1.1
 */
@ProviderType
public interface MapSubscription extends AutoCloseable {
    /**
     * The listener has handled all changes up to this index. To resume later, store {@link #position}, which also detects a restore.
     *
     * @return the index of a change
     */
    long index();

    /**
     * The position at which the listener can resume, on any node and after any crash or restore.
     *
     * @return the cluster ID and {@link #index}
     * @since 1.2
     */
    default MapPosition position() {
        throw new UnsupportedOperationException("position");
    }

    /**
     * Waits until the subscription is closed and the last call of the listener has returned.
     *
     * @param timeout how long to wait
     * @return false if the timeout elapsed first
     * @throws InterruptedException if the current thread is interrupted
     * @since 1.2
     */
    default boolean awaitTermination(Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("awaitTermination");
    }

    /**
     * Ends the subscription: the listener is not called again. Interrupts a call in progress and waits up to a second for it, unless the
     * listener itself calls this method.
     */
    @Override
    void close();
}
