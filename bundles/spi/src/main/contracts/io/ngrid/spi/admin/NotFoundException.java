package io.ngrid.spi.admin;

/** The queue, map, element, lock, schedule or connection does not exist. Nothing was changed. */
public final class NotFoundException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a message for the operator. */
    public NotFoundException(String message) {
        super(message);
    }
}
