package io.ngrid.runtime;

/**
 * When a further element can join an incomplete batch, as far as a replica shows.
 *
 * @since 1.13
 */
public enum Growth {
    /** No replica shows the batch. */
    UNKNOWN,
    /** At any time. */
    POSSIBLE,
    /** Only after a delivery outside the batch has ended. */
    AFTER_OTHER_DELIVERIES,
    /** Only after the batch itself is settled. */
    AFTER_THIS_BATCH,
    /** Elements of other ordering keys may join, but a backlog waits for the keys of the batch. */
    KEY_BACKLOG
}
