package io.ngrid.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A {@link QueueListener} that receives deliveries instead of bare elements. Implement this interface to read the
 * attempt number, to settle deliveries explicitly, or to acknowledge them atomically with other writes.
 *
 * @param <E> the type of the elements
 * @since 1.1
 */
@ConsumerType
public interface DeliveryListener<E> extends QueueListener<E> {
    @Override
    void onDelivery(Delivery<E> delivery) throws Exception;

    /** Never called by NGrid; always throws {@link UnsupportedOperationException}. */
    @Override
    default void onElement(E element) {
        throw new UnsupportedOperationException("a DeliveryListener handles onDelivery, not onElement");
    }
}
