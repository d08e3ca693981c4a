package io.ngrid.runtime;

import io.ngrid.api.Delivery;

/**
 * A delivery that wraps another. The calls of a queue that take many deliveries bypass its methods, and use this interface instead.
 *
 * @param <E> the type of the element
 * @since 1.5
 */
public interface ForwardingDelivery<E> {
    /**
     * Returns the wrapped delivery, without blocking.
     *
     * @return the delivery, which may itself wrap another
     */
    Delivery<E> delegate();

    /** Called when the application returns the delivery to its queue together with others. */
    default void onReturned() {}
}
