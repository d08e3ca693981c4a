package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * The base class of NGrid exceptions. The subclass determines what callers can assume: after a
 * {@link NotExecutedException} the operation has definitely not taken effect, while after an
 * {@link OutcomeUnknownException} it may have.
 *
 * <p>Messages are sanitized with {@link Printable}, so they are always a single printable line, even if they contain
 * user input.
 */
public class NGridException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public NGridException(String message) {
        super(sanitize(message));
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public NGridException(String message, @Nullable Throwable cause) {
        super(sanitize(message), cause);
    }

    private static @Nullable String sanitize(@Nullable String message) {
        return message == null ? null : Printable.message(message);
    }
}
