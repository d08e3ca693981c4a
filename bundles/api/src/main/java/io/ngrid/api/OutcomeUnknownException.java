package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation may or may not have been executed. The request was sent, but no definite response arrived
 * before the deadline, or within the two seconds that a closing node waits for responses. A poll with an unknown
 * outcome may have removed an element.
 */
public class OutcomeUnknownException extends NGridException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public OutcomeUnknownException(String message) {
        super(message);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
