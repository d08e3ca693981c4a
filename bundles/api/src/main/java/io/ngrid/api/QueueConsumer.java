package io.ngrid.api;

import io.ngrid.api.consumer.Consumption;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Gives the elements of a queue to a listener until it is closed. While the cluster does not answer it tries again, and says so once.
 *
 * @since 1.1
 */
@ProviderType
public interface QueueConsumer extends AutoCloseable {
    /**
     * Begins to give a listener elements.
     *
     * @param queue the queue
     * @param settings how
     * @param listener who handles them; called by threads named {@code ngrid-consumer-QUEUE-NUMBER}
     * @param <E> type of the elements
     * @return to be closed when no more are wanted
     */
    static <E> QueueConsumer start(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        return Consumption.start(queue, settings, listener);
    }

    /**
     * Whether this consumer receives no elements because more than {@link ConsumerSettings#MAX_HUNG_THREADS} of its threads hang in the
     * listener or the codec and have ignored an interrupt. It resumes when enough of them return.
     *
     * @return true while it is suspended
     * @since 1.2
     */
    default boolean isSuspended() {
        return false;
    }

    /**
     * Stops the consumer; the listener is not called again. Elements that it has not started are released immediately. A call in progress
     * has ten seconds to finish; then it is interrupted, and its element goes back when it returns or the lease ends. Only an ended lease
     * counts as an attempt.
     *
     * <p>Returns within about twelve seconds, even if the cluster or the listener does not respond. A second call waits for the first.
     * The listener may close its own consumer; its current element is then settled as usual.
     */
    @Override
    void close();
}
