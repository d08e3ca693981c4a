package io.ngrid.runtime;

import io.ngrid.api.NotExecutedException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown instead of decoding while the service of a codec is missing. The bytes are not at fault, so they must be
 * neither skipped nor dead-lettered.
 */
public final class CodecUnavailableException extends NotExecutedException {
    private static final long serialVersionUID = 1L;

    /** Decodes an element that cannot be returned to its queue. */
    public interface Recovery {
        /**
         * Decodes the element, waiting for the codec if necessary.
         *
         * @return the element
         * @throws InterruptedException if interrupted while waiting
         */
        Object await() throws InterruptedException;
    }

    private final transient Recovery recovery;

    /**
     * Creates the exception.
     *
     * @param recovery decodes the same bytes later
     */
    public CodecUnavailableException(String message, Recovery recovery) {
        super(message);
        this.recovery = recovery;
    }

    /**
     * Returns this kind of exception if it is the direct cause of a failure to decode.
     *
     * @param failure the failure
     * @return its cause, or {@code null} if the codec was available
     */
    public static @Nullable CodecUnavailableException causeOf(Throwable failure) {
        return failure.getCause() instanceof CodecUnavailableException unavailable ? unavailable : null;
    }

    /**
     * Decodes the bytes after all, for a caller that has removed them from their queue.
     *
     * @return the element
     * @throws InterruptedException if interrupted while waiting for the codec
     */
    public Object awaitElement() throws InterruptedException {
        return recovery.await();
    }
}
