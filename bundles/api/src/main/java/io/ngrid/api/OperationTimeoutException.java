package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation times out while it is in flight. The operation may or may not have been executed. */
public class OperationTimeoutException extends OutcomeUnknownException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public OperationTimeoutException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public OperationTimeoutException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
