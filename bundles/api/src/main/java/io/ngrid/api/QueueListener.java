package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Processes the elements of a queue, sequentially or concurrently.
 *
 * <p>If the listener returns normally, the element is acknowledged and removed from the queue. If it throws anything,
 * the element is redelivered with exponential backoff, starting at {@link ConsumerSettings#retryDelay} and doubling up
 * to {@link ConsumerSettings#retryDelayMax}. After {@code max.deliveries} attempts the element becomes a dead letter.
 * The attempt does not count if the exception is or wraps a {@link StorageFullException}, {@link OverloadedException}
 * or {@link NoQuorumException}, or comes from {@code add} on a full queue: the element is then redelivered, with a
 * short backoff, until NGrid accepts the call.
 *
 * <p>Delivery is at least once: an element is also redelivered if the process crashes or the lease expires before the
 * listener returns. Processing must therefore either be idempotent or commit its results atomically with the
 * acknowledgement; see {@link Delivery#addToAck}. A {@link BatchListener} processes several elements per call.
 *
 * <p>An element is not started after its lease or its time to live has ended, after it was purged, deleted or moved, or
 * while its queue is paused. A listener that is already running continues; it can ask {@link Delivery#isHeld}, through
 * {@link Delivery#current} if necessary.
 *
 * <p>In OSGi, a service of this type with the property {@code ngrid.queue} receives the elements of that queue for as
 * long as it is registered. With {@code ngrid.topic} instead, it receives the publications of that topic: through a
 * durable subscription that all containers share if it also has {@code ngrid.subscription}, and otherwise through a
 * temporary subscription for this instance alone. In other cases, use {@link QueueConsumer#start}.
 *
 * @param <E> the type of the elements
 * @since 1.1
 */
@ConsumerType
@FunctionalInterface
public interface QueueListener<E> {
    /**
     * Processes an element. The thread context class loader is the listener's class loader.
     *
     * <p>The thread is interrupted after {@link ConsumerSettings#handlingMax}, or when
     * {@link ConsumerSettings#shutdownGrace} has passed after the consumer was closed. The element is then redelivered
     * even if this method returns normally.
     *
     * @param element the element
     * @throws Exception to have the element redelivered later
     */
    void onElement(E element) throws Exception;

    /**
     * Processes a delivery. The default implementation calls {@link #onElement}; implement {@link DeliveryListener} to
     * work with deliveries directly.
     *
     * <p>A delivery that this method settles is not settled again. If the method acknowledges through an atomic
     * operation ({@link Delivery#ackWith}) that is not applied, the element is redelivered with a backoff, and the
     * attempt does not count. If the last such operation, on any thread, returned
     * {@link AtomicResult.Status#DUPLICATE}, the element is acknowledged instead.
     *
     * @param delivery the delivery
     * @throws Exception to have the element redelivered later
     */
    default void onDelivery(Delivery<E> delivery) throws Exception {
        onElement(delivery.element());
    }

    /**
     * Called if this listener is an OSGi service with a temporary subscription, and may have missed publications since
     * it was registered: some were dropped, or the subscription had to be created later or again. Later publications
     * still arrive, so a listener that keeps a cache should reload it now.
     *
     * <p>It runs on its own thread, concurrently with {@link #onElement}. One call can stand for many publications.
     *
     * @throws Exception to be logged
     * @since 1.5
     */
    default void onMissed() throws Exception {}
}
