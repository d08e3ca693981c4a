package io.ngrid.api;

/**
 * Uniquely identifies a delivery. Each redelivery of an element has a different ID.
 *
 * @param queue the number assigned to the queue at creation; a queue that is recreated under the same name gets a new
 *     number
 * @param sequence the sequence number of the element in its queue
 * @param receipt the number of this delivery, from a per-queue counter that never decreases
 * @since 1.1
 */
public record DeliveryId(long queue, long sequence, long receipt) {}
