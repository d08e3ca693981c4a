package io.ngrid.spi.storage;

/** A shortage has interrupted a step that cannot be retried in place [D3]. The files are intact: close the group and reopen it. */
public final class ReopenException extends UnfinishedException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param cause the failure of the step
     */
    public ReopenException(UnfinishedException cause) {
        super(String.valueOf(cause.getMessage()), cause);
    }
}
