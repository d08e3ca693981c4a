package io.ngrid.api;

/**
 * Thrown when a publication reached no subscription, because one of them is at its capacity. The message names that
 * subscription.
 *
 * @since 1.5
 */
public class SubscriptionFullException extends StorageFullException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public SubscriptionFullException(String message) {
        super(message);
    }
}
