package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation was not executed because a disk is full, a queue has used its share of memory or disk space,
 * or another storage limit has been reached.
 */
public class StorageFullException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public StorageFullException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public StorageFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
