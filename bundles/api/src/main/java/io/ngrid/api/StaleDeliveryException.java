package io.ngrid.api;

/**
 * Thrown when a delivery is no longer valid because its lease has expired, it was already settled, its element was
 * deleted or moved, or the queue was cleared or deleted. The call had no effect. The element has been redelivered, will
 * be redelivered, or is no longer in the queue.
 *
 * @since 1.1
 */
public class StaleDeliveryException extends NGridException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public StaleDeliveryException(String message) {
        super(message);
    }
}
