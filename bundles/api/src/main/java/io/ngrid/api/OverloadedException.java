package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation was not executed because a limit on load was reached, such as the number of pending calls,
 * blocked callbacks, idempotent producers or held locks.
 */
public class OverloadedException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public OverloadedException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public OverloadedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
