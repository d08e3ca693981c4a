package io.ngrid.spi.admin;

/**
 * What in a fair queue merely waits for {@code key.rate} or for the hold of a key, and is therefore not stuck.
 *
 * @param all whether nothing is in flight, and such a wait is why nothing can be delivered
 * @param blocker whether the element {@link io.ngrid.spi.view.NodeStatus.DeliveryView#blocker} waits
 */
public record KeyWaits(boolean all, boolean blocker) {
    /** Nothing waits. */
    public static final KeyWaits NONE = new KeyWaits(false, false);
}
