package io.ngrid.node.state.queue;

import io.ngrid.spi.gateway.GatewayDelivery;

/**
 * Why the deliveries of an element that is still in its queue have failed [Q32].
 *
 * @param reasonNumber the number in the body store of the latest reason that a consumer gave; 0 if there is none
 * @param leaseExpired whether a lease has expired since then
 * @param losses see {@link GatewayDelivery#lostDeliveries}
 * @param forClient whether a gateway holds the lease [Q45]; false unless the element is in flight
 */
public record LastError(long reasonNumber, boolean leaseExpired, int losses, boolean forClient) {
    public static final LastError NONE = new LastError(0, false, 0, false);

    /** Dead letters store this text, so all releases must use the same. */
    public static final String LEASE_ENDED = "its lease ended, and nobody had acknowledged it";

    private static final String LEASE_ENDED_AFTER_ERROR = LEASE_ENDED + "; earlier error: ";

    /** Returns {@link #NONE} for no error, so that records without one share it. */
    static LastError of(long reasonNumber, boolean leaseExpired, int losses, boolean forClient) {
        return reasonNumber == 0 && !leaseExpired && losses == 0 && !forClient
                ? NONE
                : new LastError(reasonNumber, leaseExpired, losses, forClient);
    }

    public boolean isNone() {
        return reasonNumber == 0 && !leaseExpired && losses == 0;
    }

    /** Whether the element has been lost so often that it may be what crashes its consumers. */
    public boolean isSuspect() {
        return losses >= GatewayDelivery.SUSPECT_LOSSES;
    }

    LastError leased(boolean toClient) {
        return toClient == forClient ? this : of(reasonNumber, leaseExpired, losses, toClient);
    }

    /** The text that precedes the stored reason, or the whole text if there is none. */
    public String prefix() {
        return !leaseExpired ? "" : reasonNumber == 0 ? LEASE_ENDED : LEASE_ENDED_AFTER_ERROR;
    }
}
