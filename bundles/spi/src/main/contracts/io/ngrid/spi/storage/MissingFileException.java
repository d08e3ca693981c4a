package io.ngrid.spi.storage;

import java.io.IOException;

/** Another program has deleted, moved or replaced a file or directory that is in use. */
public final class MissingFileException extends IOException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the file or directory, in printable form
     */
    public MissingFileException(String path) {
        super(path + " was deleted, moved or replaced while in use: stop this process, then put the directory back");
    }

    /**
     * Searches a chain of causes.
     *
     * @param failure any failure
     * @return whether a missing file caused it
     */
    public static boolean caused(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof MissingFileException) {
                return true;
            }
        }
        return false;
    }
}
