package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/** Thrown when the session that issued an operation has expired. The operation may or may not have been executed. */
public class SessionExpiredException extends OutcomeUnknownException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public SessionExpiredException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public SessionExpiredException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
