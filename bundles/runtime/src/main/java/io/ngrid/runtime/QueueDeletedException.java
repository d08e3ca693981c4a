package io.ngrid.runtime;

/**
 * The cause of the {@link io.ngrid.api.ConfigurationException} of a call on a deleted queue. The caller's node derives it from the reason code of
 * the rejection, so it does not depend on the leader's release.
 *
 * @since 1.9
 */
public final class QueueDeletedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String queue;

    /** Creates the cause for a rejection with the given message. */
    public QueueDeletedException(String queue, String message) {
        super(message, null, false, false);
        this.queue = queue;
    }

    /** Returns the name of the deleted queue. */
    public String queue() {
        return queue;
    }
}
