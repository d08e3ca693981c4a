package io.ngrid.spi.storage;

import io.ngrid.api.Printable;
import org.jspecify.annotations.Nullable;

/** A read, write, or fsync of the node's storage failed [D1]: the node stops voting and acknowledging. */
public class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the file and the failure, without advice, because the remedy depends on the caller
     * @param cause the cause, or null
     */
    public StorageException(String message, @Nullable Throwable cause) {
        super(Printable.message(message), cause);
    }
}
