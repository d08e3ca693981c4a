package io.ngrid.storage;

import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;

/** A shortage that has left the {@link QueueCore} consistent: only the call that met it fails [D3]. */
final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(ShortageException cause) {
        super(cause.getMessage(), cause);
    }
}
