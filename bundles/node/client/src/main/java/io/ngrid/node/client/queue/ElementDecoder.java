package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.runtime.CodecUnavailableException;
import io.ngrid.runtime.FailureReason;
import java.util.Objects;

/** Decodes the body of a queue element. */
@FunctionalInterface
interface ElementDecoder<E> {
    /** Distinguishes the reason of an undecodable element from that of a failed listener. */
    String NOTE = "cannot be decoded";

    /** Describes what the codec has thrown. The dead letter itself shows the element and queue, which the failure also names. */
    static FailureReason causeOf(CodecException failure) {
        return FailureReason.of(Objects.requireNonNullElse(failure.getCause(), failure));
    }

    /**
     * Returns the element.
     *
     * @param disposition what happened to the element, for the error message
     * @throws CodecException if this node cannot decode it
     */
    E decode(byte[] body, long sequence, String disposition);

    /** A removed element cannot be put back, so this waits for a codec whose service has gone away during the poll. */
    @SuppressWarnings("unchecked") // the codec of this queue decodes it
    default E decodeRemoved(byte[] body, long sequence) {
        try {
            return decode(body, sequence, "taken");
        } catch (CodecException e) {
            CodecUnavailableException unavailable = CodecUnavailableException.causeOf(e);
            if (unavailable == null) {
                throw e;
            }
            try {
                return (E) Objects.requireNonNull(unavailable.awaitElement(), "the codec returned null");
            } catch (Throwable again) { // the caller keeps the element as a dead letter
                if (again instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                e.addSuppressed(again);
                throw e;
            }
        }
    }
}
