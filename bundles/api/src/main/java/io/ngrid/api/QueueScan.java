package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Finds elements for a consumer that wants only some of them. The consumer examines what {@link #nextAsync} returns,
 * passes the elements that it does not want to {@link #skip}, and leases the others with
 * {@link DistributedQueue#receiveChosenAsync}.
 *
 * <p>A scan writes nothing and holds no resources in the cluster, so it needs no closing. It is thread-safe, and no
 * method blocks. It belongs to the node that created it: after a {@link NodeClosedException}, start a new one.
 *
 * @param <E> the type of the elements
 * @since 1.5
 */
@ProviderType
public interface QueueScan<E> {
    /**
     * Reads the first elements that could be leased now and were not skipped, including those that have returned to the
     * queue. An element that is neither skipped nor leased is returned again. A paused queue has no such elements, and
     * a strict queue only those that no skipped element precedes. The call uses no thread while it waits, and
     * cancelling the future ends the wait.
     *
     * @param max the maximum number of elements, 1 to {@value QueueAdmin#MAX_PAGE}
     * @param wait the maximum time to wait for the first element
     * @return a future of the elements with their content, in the order of delivery; empty if the time has passed
     */
    CompletableFuture<List<QueueElement<E>>> nextAsync(int max, Duration wait);

    /**
     * Leaves an element out of later calls of {@link #nextAsync}. It can appear again after it has been delivered to
     * another consumer.
     *
     * @param sequence the sequence of an element that the latest call returned
     */
    void skip(long sequence);
}
