package io.ngrid.storage.file;

import io.ngrid.spi.storage.Shortage;
import java.io.IOException;

/**
 * A new file could not be created, usually for lack of space [D3]. Nothing depended on it yet and it has been deleted,
 * so the operation can be retried.
 */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    public NoSpaceException(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /** Returns whether freeing disk space may help; false for a shortage of descriptors or memory. */
    public boolean needsSpace() {
        Shortage shortage = Shortage.of(this);
        return shortage == null || shortage.isDiskFull();
    }
}
