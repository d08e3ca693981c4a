package io.ngrid.api.consumer;

import io.ngrid.api.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * A delivery whose worker can continue while the acknowledgement is in flight. Unlike {@link Delivery#ackAsync}, this
 * does not depend on the threads that run the application's callbacks.
 */
public interface PipelinedDelivery {
    /** An acknowledgement in flight. */
    @FunctionalInterface
    interface PendingAck {
        /** Waits for the outcome, and returns or throws as {@link Delivery#ack} does. Any thread. */
        void await();
    }

    /**
     * Estimates, without asking the cluster, whether the queue has another element that is ready.
     *
     * @return {@code true} if a receive would probably return an element at once
     */
    boolean hasBacklog();

    /**
     * Starts the acknowledgement. It takes effect before later calls of the current thread.
     *
     * @param beforeReceive whether the current thread receives next, so that both calls should share a message
     * @return null if nothing was started, in which case the caller must use {@link Delivery#ack}
     */
    @Nullable
    PendingAck startAck(boolean beforeReceive);
}
