package io.ngrid.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an element, key or value cannot be encoded or decoded.
 *
 * <p>An element that fails to decode in a peek or an iteration stays in the queue. An element that has already been
 * removed is kept as a dead letter; see {@link DistributedQueue#redrive}. For a batch, this exception describes the
 * first undecodable element, its suppressed exceptions describe the others, and {@link #decoded} returns the rest of
 * the batch.
 */
public class CodecException extends NGridException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // elements may not be serializable
    private final transient @Nullable List<?> decoded;

    private final transient @Nullable List<byte[]> undecoded;

    /** Creates an exception with the given message. */
    public CodecException(String message) {
        this(message, null);
    }

    /**
     * Creates an exception with the given message and cause.
     *
     * @param cause the cause, or {@code null}
     */
    public CodecException(String message, @Nullable Throwable cause) {
        this(message, cause, List.of());
    }

    /**
     * Creates an exception for a batch that was removed from a queue and only partly decoded.
     *
     * @param cause the cause, or {@code null}
     * @param decoded the elements of the batch that were decoded
     */
    public CodecException(String message, @Nullable Throwable cause, List<?> decoded) {
        this(message, cause, decoded, List.of());
    }

    /**
     * Creates an exception for removed elements that could be neither decoded nor kept as dead letters.
     *
     * @param cause the cause, or {@code null}
     * @param decoded the elements of the batch that were decoded
     * @param undecoded the bytes of the remaining elements
     */
    public CodecException(String message, @Nullable Throwable cause, List<?> decoded, List<byte[]> undecoded) {
        super(message, cause);
        this.decoded = Collections.unmodifiableList(new ArrayList<>(decoded));
        this.undecoded = List.copyOf(undecoded);
    }

    /**
     * Returns the elements that {@code pollBatch} removed along with the undecodable ones. They are no longer in the
     * queue, so the caller is responsible for processing them.
     *
     * @return the elements in queue order; empty for other operations and after deserialization
     */
    public List<?> decoded() {
        return decoded == null ? List.of() : decoded;
    }

    /**
     * Returns the bytes of removed elements that could be neither decoded nor kept as dead letters, for example because
     * the disk is full. This exception holds the only copy.
     *
     * @return the elements in their stored form; normally empty, and always empty after deserialization
     */
    public List<byte[]> undecoded() {
        return undecoded == null ? List.of() : undecoded;
    }
}
