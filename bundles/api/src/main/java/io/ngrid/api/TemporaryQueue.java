package io.ngrid.api;

import java.time.Duration;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The ownership of a queue that is deleted, with its elements, when it is closed or when its owner has not renewed it
 * for {@link #LEASE}. NGrid renews it in the background. Any node can open the queue by its name, for example to send a
 * reply.
 *
 * <p>The queue is replicated and survives a change of leader. It has no dead-letter queue or MBean, and restores and
 * exports omit it. In plain Java, it is closed with its node. In OSGi, it is closed when the bundle that created it
 * stops, and outlives a restart or upgrade of the node for the rest of its lease. One that came from a
 * {@link DistributedTopic} service then continues automatically. One that came from the {@link NGridNode} service is
 * passed to the next node with {@link NGridNode#resumeTemporaryQueue}.
 *
 * @param <E> the type of the elements
 * @since 1.5
 */
@ProviderType
public interface TemporaryQueue<E> extends AutoCloseable {
    /** How long the queue outlives an owner that has died. */
    Duration LEASE = Duration.ofSeconds(30);

    /** The default limit on the total size of the elements. */
    long DEFAULT_CAPACITY_BYTES = 16 << 20;

    /** The maximum number of elements. */
    int CAPACITY = 100_000;

    /**
     * Returns the queue. Its name starts with {@code temporary:}, and is never used again.
     *
     * @return the queue
     */
    DistributedQueue<E> queue();

    /**
     * Returns whether the queue still exists, as far as this node knows.
     *
     * @return {@code false} if it was closed or deleted, its lease has expired, or the node that returned this object
     *     has stopped
     */
    boolean isOpen();

    /**
     * Returns how many elements were dropped at the limit, purged, or discarded after their last attempt, as far as
     * this node knows. Expired elements do not count.
     *
     * @return the number since the queue was created
     */
    long missed();

    /**
     * Adds a callback for elements that the owner will not get: {@link #missed} has increased, or the queue no longer
     * exists although it was not closed. The callback runs on its own thread, and one call can stand for many elements.
     * It runs immediately if that has already happened.
     *
     * @param callback can ask {@link #isOpen} to distinguish the two cases
     */
    void onMissed(Runnable callback);

    /**
     * Gives up this ownership without deleting the queue, and does not block. The queue remains while another owner
     * renews it (see {@link NGridNode#resumeTemporaryQueue}), and otherwise until its lease expires. Afterwards
     * {@link #isOpen} returns {@code false}, {@link #close} has no effect, and no callback starts.
     */
    void abandon();

    /**
     * Deletes the queue. If the cluster is unavailable, the queue is deleted when its lease expires. Closing it again
     * has no effect.
     */
    @Override
    void close();
}
