package io.ngrid.api;

/**
 * The state of an element in a queue.
 *
 * @since 1.4
 */
public enum ElementState {
    /** Available for delivery. */
    READY,
    /** Offered with a delay, or waiting for a retry or for an earlier element with its ordering key. */
    DELAYED,
    /** Leased to a consumer. */
    IN_FLIGHT,
    /** In the queue's dead-letter queue. */
    DEAD
}
