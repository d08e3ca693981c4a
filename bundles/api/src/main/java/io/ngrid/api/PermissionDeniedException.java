package io.ngrid.api;

/**
 * Thrown when an operation of an {@link NGridClient} was not executed because its user lacks a permission. A retry fails until the user has it.
 *
 * @since 1.13
 */
public class PermissionDeniedException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given message. */
    public PermissionDeniedException(String message) {
        super(message);
    }
}
