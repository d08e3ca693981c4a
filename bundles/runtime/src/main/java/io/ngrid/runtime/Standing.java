package io.ngrid.runtime;

/** What a node knows about a delivery without asking the cluster. A worker starts an element only if it is {@link #HELD}. */
public enum Standing {
    /** The lease holds, and nothing is known against starting the element. */
    HELD,
    /** The lease holds, but the queue is paused. */
    PAUSED,
    /** The lease holds, but the element's time to live has ended. */
    EXPIRED,
    /** The lease has ended or may end at any moment, so another consumer can get the element. */
    LEASE_ENDED,
    /** The element has left the queue, or the queue was deleted. */
    REMOVED;

    /**
     * Returns whether the lease holds.
     *
     * @return the result of {@link io.ngrid.api.Delivery#isHeld}
     */
    public boolean isLeased() {
        return this != LEASE_ENDED && this != REMOVED;
    }
}
