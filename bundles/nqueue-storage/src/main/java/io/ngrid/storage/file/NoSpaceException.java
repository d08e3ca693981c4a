package io.ngrid.storage.file;

import io.ngrid.spi.storage.Shortage;
import java.io.IOException;

/** A file on which nothing depends yet could not be made, for lack of space mostly [D3]. It is deleted; try again later. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    public NoSpaceException(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /** Whether freeing space may help: false if descriptors or memory are missing. */
    public boolean needsSpace() {
        Shortage shortage = Shortage.of(this);
        return shortage == null || shortage.isDiskFull();
    }
}
