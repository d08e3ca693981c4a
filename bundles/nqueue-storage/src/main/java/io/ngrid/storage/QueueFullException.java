package io.ngrid.storage;

/** Thrown when an append would exceed the capacity of an {@link NQueue}. Nothing has been appended. */
public class QueueFullException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message identifies the queue, its current size and its limits
     */
    public QueueFullException(String message) {
        super(message);
    }
}
