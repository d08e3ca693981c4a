package io.ngrid.runtime;

/**
 * The cause of the {@link IllegalStateException} of {@code add} on a full queue, by which a worker recognizes it.
 *
 * @since 1.5
 */
public final class CapacityReachedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception for a step whose status is {@code FULL}. */
    public CapacityReachedException() {
        super("a queue that the step offers to has reached its capacity", null, false, false);
    }

    /**
     * Creates the exception.
     *
     * @param queue the name of the queue
     */
    public CapacityReachedException(String queue) {
        super("queue " + queue + " has reached its capacity", null, false, false);
    }
}
