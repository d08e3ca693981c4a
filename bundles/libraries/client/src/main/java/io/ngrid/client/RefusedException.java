package io.ngrid.client;

import java.io.IOException;

/** Ends an attempt that would fail again, until a user changes the client or the server. The message includes the remedy. */
final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
        super(message);
    }

    RefusedException(String message, Throwable cause) {
        super(message, cause);
    }
}
