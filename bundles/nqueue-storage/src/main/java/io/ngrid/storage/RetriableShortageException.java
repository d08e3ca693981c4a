package io.ngrid.storage;

import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;

/** A resource shortage that left the {@link QueueCore} consistent, so only the current call fails [D3]. */
final class RetriableShortageException extends IOException {
    private static final long serialVersionUID = 1L;

    RetriableShortageException(ShortageException cause) {
        super(cause.getMessage(), cause);
    }
}
