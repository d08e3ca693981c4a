package io.ngrid.api.kryo;

import io.ngrid.api.CodecException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reports a value that the Kryo codec cannot store, with its field path. Applications see it as a
 * {@link CodecException}.
 */
final class UnsupportedValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // never leaves the codec
    private final Deque<String> path = new ArrayDeque<>();

    private final boolean loss;

    UnsupportedValueException(String reason) {
        this(reason, false);
    }

    private UnsupportedValueException(String reason, boolean loss) {
        super(reason, null, false, false);
        this.loss = loss;
    }

    /** Creates an exception for a value that no format would preserve. */
    static UnsupportedValueException lossy(String reason) {
        return new UnsupportedValueException(reason, true);
    }

    boolean isLossy() {
        return loss;
    }

    /** Prepends a field to the path. Called by each enclosing object as the stack unwinds. */
    UnsupportedValueException inField(String field) {
        path.addFirst(field);
        return this;
    }

    @Override
    public String getMessage() {
        return (path.isEmpty() ? "" : "field " + String.join(".", path) + ": ") + super.getMessage();
    }
}
