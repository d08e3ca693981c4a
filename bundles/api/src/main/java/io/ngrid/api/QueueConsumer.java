package io.ngrid.api;

import io.ngrid.api.provider.WorkerProvider;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Delivers the elements of a queue to a {@link QueueListener} until it is closed. While the cluster is unavailable, the
 * consumer retries automatically and logs the outage once. The consumer of a {@link TemporaryQueue} closes itself when
 * that queue no longer exists.
 *
 * @since 1.1
 */
@ProviderType
public interface QueueConsumer extends AutoCloseable {
    /**
     * Starts a consumer.
     *
     * <p>The queue can be the application's own wrapper. If that also wraps the deliveries, the consumer knows only what
     * {@link Delivery} shows: it starts every element whose lease {@linkplain Delivery#isHeld holds}, even if that has expired or
     * its queue is paused, and it disregards {@code max.deliveries} and the queue's limits when it forms a batch.
     *
     * @param queue the queue to consume
     * @param settings the settings of the consumer
     * @param listener the listener, which is called on threads named {@code ngrid-consumer-QUEUE-NUMBER}; the advice of a Spring proxy applies
     * @param <E> the type of the elements
     * @return the running consumer; close it to stop consuming
     * @throws ConfigurationException if the listener is a Spring proxy that hides its interface or its handler, or is asynchronous
     */
    static <E> QueueConsumer start(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        return WorkerProvider.find()
                .orElseThrow(() -> new IllegalStateException("cannot start a worker without NGrid's runtime;"
                        + " add the dependency io.ngrid:ngrid, or in Karaf install the feature ngrid"))
                .start(queue, settings, listener);
    }

    /**
     * Returns whether this consumer has stopped receiving because more than {@link ConsumerSettings#MAX_HUNG_THREADS}
     * of its threads are hung in the listener or the codec and have ignored an interrupt. The consumer resumes when
     * enough of them return.
     *
     * @return {@code true} if the consumer is suspended
     * @since 1.2
     */
    default boolean isSuspended() {
        return false;
    }

    /**
     * Stops this consumer. The listener is not called again, and prefetched elements are released immediately. A call
     * in progress has {@link ConsumerSettings#shutdownGrace} to finish. After that it is interrupted, and its element
     * returns to the queue when the call returns or the lease expires. Only an expired lease counts as an attempt.
     *
     * <p>This method returns within about two seconds after that period, even if the cluster or the listener does not
     * respond. A concurrent call waits for the first one. A listener may close its own consumer; its current element is
     * then settled as usual.
     */
    @Override
    void close();
}
