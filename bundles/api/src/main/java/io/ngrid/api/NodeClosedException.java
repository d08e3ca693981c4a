package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation was not executed because the local node is closed or has not started. */
public class NodeClosedException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public NodeClosedException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public NodeClosedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
