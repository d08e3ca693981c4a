package io.ngrid.spi.settings;

/** The values of the queue setting {@code order}. */
public enum DeliveryOrder {
    /** The oldest ready element comes first. */
    NORMAL,
    /** Nothing is delivered while an element is in flight or awaits a retry [Q6]. */
    STRICT,
    /** Ordering keys take turns [Q58]. */
    FAIR
}
