package io.ngrid.runtime;

/**
 * When a further element can join an incomplete batch, as far as a replica shows.
 *
 * @since 1.13
 */
public enum Growth {
    /** At any time. */
    POSSIBLE,
    /** Only after a delivery outside the batch has ended. */
    AFTER_OTHER_DELIVERIES,
    /** Only after the batch itself is settled, or enough elements to fill it wait for that. */
    AFTER_THIS_BATCH
}
