package io.ngrid.spi.storage;

import org.jspecify.annotations.Nullable;

/**
 * A retriable failure, usually for lack of space [D3]. The previous state remains valid, partial output is deleted, and
 * all files remain usable. Any other {@link StorageException} is fatal [D1].
 *
 * <p>{@link Shortage#of} returns the cause. After a failed log flush or vote write, reopen the group before retrying.
 */
public class UnfinishedException extends StorageException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what failed
     * @param cause the cause, or null
     */
    public UnfinishedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
