package io.ngrid.api;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Inspects and changes single elements of a queue and of its dead letters, and pauses its consumption. Changes are as durable as an offer.
 *
 * <p>A change throws {@link NotExecutedException} if the element does not exist or its state does not allow the change.
 *
 * @param <E> type of the elements
 * @since 1.4
 */
@ProviderType
public interface QueueAdmin<E> {
    /** The maximum number of elements in a page. */
    int MAX_PAGE = 1_000;
    /** Lists up to {@code max} elements in a state, starting at a sequence; 0 starts at the first. */
    ElementPage<E> list(ElementState state, long fromSequence, int max);
    /** Returns the element with a sequence, in any state. */
    Optional<QueueElement<E>> get(long sequence);
    /** Deletes an element in any state. Returns false if it does not exist. */
    boolean delete(long sequence);
    /** Returns a dead letter to the queue, with its attempts reset. */
    void retry(long sequence);
    /** Ends the delay of a delayed element. */
    void deliverNow(long sequence);
    /** Atomically moves an element to the end of a queue with a compatible codec, and returns its sequence there. */
    long move(long sequence, String targetQueue);
    /** Stops polls and deliveries on all nodes until {@link #resume}. Offers and acknowledgements continue. */
    void pause();
    /** Ends a pause. */
    void resume();
    /** Whether consumption is paused. */
    boolean isPaused();
}
