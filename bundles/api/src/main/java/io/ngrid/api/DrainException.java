package io.ngrid.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the target collection of {@link DistributedQueue#drainTo} does not accept an element. Elements accepted
 * earlier are in the collection. That element and the following ones are in the queue, at their positions.
 *
 * <p>Elements are polled in batches, so the rest of the batch has to return to the queue. It becomes dead letters instead if the
 * collection has been so slow that its node has meanwhile made a thousand other writes. If neither is possible, as in an outage,
 * {@link #elements} has that rest. The message states which case applies.
 *
 * <p>This class extends {@link IllegalStateException}, which a full collection conventionally throws. The cause is the
 * exception thrown by the collection. If the collection is a distributed queue and the cause is an
 * {@link OutcomeUnknownException}, the rejected element may have been added to it too.
 *
 * <p>It is also thrown, without elements, if a poll of the drain is not executed after earlier ones have moved elements. The cause is then that
 * {@link NotExecutedException}, and the message has their number.
 */
public class DrainException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // elements may not be serializable
    private final transient @Nullable List<?> elements;

    /**
     * Creates an exception that carries the elements that were not transferred.
     *
     * @param cause the exception thrown by the collection, or {@code null} if it was full and no insertion was
     *     attempted
     * @param elements the elements that are neither in the queue nor in the collection
     */
    public DrainException(String message, @Nullable Throwable cause, List<?> elements) {
        super(message, cause);
        this.elements = Collections.unmodifiableList(new ArrayList<>(elements));
    }

    /**
     * Returns the elements that were not added to the collection, and that the cluster has not taken back. The caller is
     * responsible for processing them. If an {@link OutcomeUnknownException} is suppressed, the cluster may have them too.
     *
     * @return the elements in queue order; empty if there are none, and after deserialization
     */
    public List<?> elements() {
        return elements == null ? List.of() : elements;
    }
}
