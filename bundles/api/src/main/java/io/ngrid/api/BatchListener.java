package io.ngrid.api;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A {@link QueueListener} that receives several elements per call, for example to store them with one database statement.
 * {@link ConsumerSettings#withBatch} sets the maximum size of a batch, and how long the worker waits to fill it.
 *
 * <p>A batch has at most one element per ordering key, and only one element if the queue is strict.
 *
 * @param <E> the type of the elements
 * @since 1.12
 */
@ConsumerType
public interface BatchListener<E> extends QueueListener<E> {
    /**
     * Processes a batch.
     *
     * <p>If this method returns, the worker acknowledges each delivery that it has not settled, together with the parts that it has
     * {@linkplain Delivery#addToAck added} to that delivery. Each acknowledgement succeeds or fails independently.
     *
     * <p>If it throws or exceeds {@link ConsumerSettings#handlingMax}, the worker discards those parts, and releases the unsettled elements.
     * It passes each one that it receives again alone. Only the failure of a call with one element counts as an attempt.
     *
     * @param batch at least one delivery, in the order of delivery; unmodifiable
     * @throws Exception to have the elements processed again
     */
    void onBatch(List<Delivery<E>> batch) throws Exception;

    /** Calls {@link #onBatch} with one delivery. A worker calls {@code onBatch} directly. */
    @Override
    default void onDelivery(Delivery<E> delivery) throws Exception {
        onBatch(List.of(delivery));
    }

    /** Never called by NGrid; always throws {@link UnsupportedOperationException}. */
    @Override
    default void onElement(E element) {
        throw new UnsupportedOperationException("a BatchListener handles onBatch, not onElement");
    }
}
