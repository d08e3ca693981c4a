package io.ngrid.spi.gateway;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Implemented by the deliveries of a {@link GatewayNode}. */
public interface GatewayDelivery {
    /** From this number of lost deliveries, an element is leased alone, and the expiry of its lease can count an attempt [Q45]. */
    int SUSPECT_LOSSES = 3;

    /**
     * Counts the earlier deliveries that a client may have seen, but that have cost no attempt.
     *
     * @return at most {@value #SUSPECT_LOSSES}
     */
    int lostDeliveries();

    /**
     * Tells whether no time to live applies, as after a redrive.
     *
     * @return true if the element never expires
     */
    boolean neverExpires();

    /**
     * Looks up, without asking the cluster, whether several elements of one ordering key may run together.
     *
     * @return true if the queue has a {@code key.in.flight.max} above 1
     */
    boolean hasConcurrentKey();

    /**
     * See {@link io.ngrid.runtime.WorkerDelivery#startRenewal}.
     *
     * @param lease the new lease
     * @param timeout the timeout of the call
     * @return whether the delivery was valid
     */
    CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout);
}
