package io.ngrid.spi.view;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a cluster operation is refused before it has changed anything. After any other {@link IllegalStateException}, the operation
 * may have taken effect.
 *
 * @since 1.5
 */
public final class RefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public RefusedException(@Nullable String message) {
        super(message);
    }
}
