package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation was not executed because too few nodes are reachable or the cluster has no leader. The
 * message lists the missing nodes.
 */
public class NoQuorumException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public NoQuorumException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public NoQuorumException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
