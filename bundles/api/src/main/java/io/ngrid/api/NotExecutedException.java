package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation was not executed and never will be. It is safe to retry the operation. */
public class NotExecutedException extends NGridException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public NotExecutedException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public NotExecutedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
