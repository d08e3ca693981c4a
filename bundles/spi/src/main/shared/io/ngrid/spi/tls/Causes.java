package io.ngrid.spi.tls;

import org.jspecify.annotations.Nullable;

/** Finds the reason of a TLS failure, which the JDK and Netty wrap in several exceptions. */
public final class Causes {
    private Causes() {}

    /** Returns the failure or its first cause that has the given type, or null. */
    public static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < 20; depth++) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
            cause = cause.getCause();
        }
        return null;
    }
}
