package io.ngrid.spi.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An operation of a {@link Disk} failed for lack of a resource [D3]. A failed fsync is never reported this way [D1]. */
public final class ShortageException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The missing resource. */
    private final Shortage shortage;

    /**
     * Creates the exception.
     *
     * @param shortage the missing resource
     * @param path the file or directory
     * @param cause the error of the operating system, or null
     */
    public ShortageException(Shortage shortage, String path, @Nullable Throwable cause) {
        super(path + ": " + shortage.description(), cause);
        this.shortage = shortage;
    }

    /**
     * The missing resource.
     *
     * @return the shortage
     */
    public Shortage shortage() {
        return shortage;
    }
}
