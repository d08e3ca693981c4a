package io.ngrid.api;

import java.time.Duration;

/**
 * One part of an atomic operation; see {@link Grid#atomically}. Parts are created by queues, maps and deliveries.
 *
 * <p>A part holds encoded bytes rather than objects, so it can be used later, more than once, and on any node of the
 * cluster.
 *
 * <p>Creating a part needs no quorum. Without one, or on an event loop, its queue, topic or map is created, and the final form of its bytes
 * is chosen, when the part is used. Such a part must stay in its process, and its arrays must not be copied.
 *
 * @since 1.1
 */
public sealed interface AtomicPart {
    /**
     * Acknowledges a delivery; see {@link Delivery#acking}.
     *
     * @param queue the name of the queue
     * @param delivery the ID of the delivery
     */
    record Ack(String queue, DeliveryId delivery) implements AtomicPart {}

    /**
     * Appends an element to a queue; see {@link DistributedQueue#offering}.
     *
     * @param queue the name of the queue
     * @param element the encoded element
     * @param delay the time before the element becomes available, or zero for no delay
     */
    record Offer(String queue, byte[] element, Duration delay) implements AtomicPart {}

    /**
     * Puts a value into a map; see {@link DistributedMap#putting}.
     *
     * @param map the name of the map
     * @param key the encoded key
     * @param value the encoded value
     */
    record Put(String map, byte[] key, byte[] value) implements AtomicPart {}

    /**
     * Removes a key from a map if it is present; see {@link DistributedMap#removing}.
     *
     * @param map the name of the map
     * @param key the encoded key
     */
    record Remove(String map, byte[] key) implements AtomicPart {}

    /**
     * Makes the operation conditional on the version of a map entry; see {@link DistributedMap#expecting}.
     *
     * @param map the name of the map
     * @param key the encoded key
     * @param version the expected version, or 0 if the key must be absent
     */
    record Expect(String map, byte[] key, long version) implements AtomicPart {}

    /**
     * Appends an element with options; see {@link DistributedQueue#offering(Object, OfferOptions)}.
     *
     * @param queue the name of the queue
     * @param element the encoded element
     * @param options its options
     * @since 1.4
     */
    record OfferWithOptions(String queue, byte[] element, OfferOptions options) implements AtomicPart {}

    /**
     * Puts a value and sets or keeps its time to live; see {@link DistributedMap#putting(Object, Object, Expiry)}.
     *
     * @param put the entry
     * @param expiry its time to live
     * @since 1.4
     */
    record PutWithExpiry(Put put, Expiry expiry) implements AtomicPart {}

    /**
     * Makes the operation conditional on a lock still being held.
     *
     * @param lock the name of the lock
     * @param token the holder's fencing token
     * @since 1.4
     */
    record Holding(String lock, long token) implements AtomicPart {}

    /**
     * Adds to a counter; see {@link DistributedMap#adding(Object, long, Expiry)}.
     *
     * @param map the name of the map
     * @param key the encoded key
     * @param delta the number to add
     * @param expiry the time to live of the entry
     * @since 1.9
     */
    record Add(String map, byte[] key, long delta, Expiry expiry) implements AtomicPart {}

    /**
     * Cancels a job if it exists; see {@link DistributedQueue#cancelling}.
     *
     * @param queue the name of the queue
     * @param job the ID of the job
     * @since 1.13
     */
    record Cancel(String queue, JobId job) implements AtomicPart {}
}
