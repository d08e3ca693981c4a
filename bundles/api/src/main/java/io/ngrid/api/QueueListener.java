package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Works on the elements of a queue, one after the other or several at once. When it returns, the element is acknowledged and leaves
 * the queue. When it throws, whatever it throws, the element is given back and comes again: after a second, then after twice as
 * long each time, up to five minutes; after {@code max.deliveries} attempts it becomes a dead letter.
 *
 * <p>An element comes again too if this process dies, or the lease ends, before the listener has returned. So its work must do no
 * harm when it is done twice, or end in one step with the acknowledgement ({@link Delivery#ackWith}).
 *
 * <p>In OSGi a service of this type with the property {@code ngrid.queue} gets the elements of that queue from the time it is
 * registered until it is unregistered. Elsewhere {@link QueueConsumer#start} calls it.
 *
 * @param <E> type of the elements
 * @since 1.1
 */
@ConsumerType
@FunctionalInterface
public interface QueueListener<E> {
    /**
     * Handles an element. The context class loader is that of the listener's class. The thread is interrupted after {@link
     * ConsumerSettings#handlingMax}, or ten seconds after the consumer is closed; the element is then delivered again even if this
     * method returns normally.
     *
     * @param element the element
     * @throws Exception to get the element again later
     */
    void onElement(E element) throws Exception;

    /**
     * Handles a delivery; {@link DeliveryListener} is for those who want it. What is settled when this method ends stays so. An
     * element whose step has not happened ({@link Delivery#ackWith}) comes again, and the attempt does not count.
     *
     * @param delivery the element with its attempt
     * @throws Exception to get the element again later
     */
    default void onDelivery(Delivery<E> delivery) throws Exception {
        onElement(delivery.element());
    }
}
