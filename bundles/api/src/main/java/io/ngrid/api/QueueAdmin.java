package io.ngrid.api;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Inspects and changes single elements of a queue and of its dead letters, and pauses its consumption. Obtain it from
 * {@link DistributedQueue#admin}. It is thread-safe.
 *
 * <p>An element is identified by its sequence, which it keeps when it becomes a dead letter and when it is retried.
 * Reads see every earlier acknowledged write. Each change is atomic, as durable as an offer, and recorded in the audit
 * log.
 *
 * <p>Every method blocks for up to {@code operation.timeout} per request to the leader, and can throw the exceptions
 * of a {@link DistributedQueue} call. Until all nodes support these operations, {@link #isPaused}
 * returns false and the other methods throw {@link NotExecutedException}.
 *
 * <p>On the handle of a dead-letter queue, states describe delivery from that queue: a dead letter is
 * {@link ElementState#READY} until a consumer receives it there. Listing {@link ElementState#DEAD} returns all of them.
 *
 * @param <E> type of the elements
 * @since 1.4
 */
@ProviderType
public interface QueueAdmin<E> {
    /** The maximum number of elements in a page. */
    int MAX_PAGE = 1_000;

    /**
     * Lists the elements that are in one state, in order of sequence, without removing or decoding them. Each page is
     * read separately, so an element that changes state between two pages can be missed.
     *
     * @param state the state of the elements
     * @param fromSequence the lowest sequence to return: 0 for the first page, then {@link ElementPage#next}
     * @param max the maximum number of elements, from 1 to {@link #MAX_PAGE}
     * @return the page, which can be shorter than {@code max} although more elements follow
     * @throws IllegalArgumentException if {@code max} is out of range
     */
    ElementPage<E> list(ElementState state, long fromSequence, int max);

    /**
     * Lists the delayed elements that are {@linkplain QueueElement#isBlocked blocked} by an ordering key, like
     * {@link #list}.
     *
     * @param fromSequence the lowest sequence to return
     * @param max the maximum number of elements, from 1 to {@link #MAX_PAGE}
     * @return the page
     * @since 1.5
     */
    ElementPage<E> listBlocked(long fromSequence, int max);

    /**
     * Lists the delayed elements that wait only for the end of a delay, which an offer or a retry has set, like
     * {@link #list}.
     *
     * @param fromSequence the lowest sequence to return
     * @param max the maximum number of elements, from 1 to {@link #MAX_PAGE}
     * @return the page
     * @since 1.5
     */
    ElementPage<E> listScheduled(long fromSequence, int max);

    /**
     * Returns an element in any state, without removing or decoding it.
     *
     * @param sequence the sequence of the element
     * @return the element; empty if it is neither in the queue nor among its dead letters
     */
    Optional<QueueElement<E>> get(long sequence);

    /**
     * Returns the current element with a job ID, without removing or decoding it.
     *
     * @param job the ID with which the element was offered
     * @return the element; empty if it has been acknowledged or cancelled, or is a dead letter
     * @since 1.13
     */
    default Optional<QueueElement<E>> get(JobId job) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support job IDs");
    }

    /**
     * Deletes an element in any state. If it is in flight, its consumer is not interrupted, but gets a
     * {@link StaleDeliveryException} when it acknowledges the delivery, and a strict queue delivers the next element.
     *
     * @param sequence the sequence of the element
     * @return true if it was deleted; false if it did not exist
     */
    boolean delete(long sequence);

    /**
     * Returns a dead letter to its original position in the queue. As after a {@linkplain DistributedQueue#redrive
     * redrive}, it has no attempts and never expires.
     *
     * @param sequence the sequence of the dead letter
     * @throws NotExecutedException if the element does not exist, is not a dead letter, is leased to a consumer of the
     *     dead-letter queue, does not fit into the queue, or has the job ID of a current element
     */
    void retry(long sequence);

    /**
     * Makes an element ready that was offered with a delay or is waiting for a retry. It keeps its position and its
     * attempts. A paused queue still does not deliver it.
     *
     * @param sequence the sequence of the element
     * @throws NotExecutedException if the element does not exist, is not delayed, or has exceeded {@code element.ttl}
     */
    void deliverNow(long sequence);

    /**
     * Atomically removes an element in any state and appends it to a queue. There it is a new element: it has
     * no attempts, and its TTL starts again. A dead letter or redriven element arrives as if it had
     * been redriven, and so never expires. A move never displaces another element, whatever the target's
     * {@link FullPolicy}.
     *
     * <p>The element keeps the rest of its delay, also that of a retry. Call {@link #deliverNow}
     * first to end it. An element in flight is removed as by {@link #delete}, so both its consumer and a consumer of the
     * target may handle it.
     *
     * @param sequence the sequence of the element
     * @param targetQueue the name of an existing queue, which may be this one. It must have the same codec. Its class
     *     list must start with this queue's, or be empty if this queue's is empty
     * @return the sequence of the element in the target
     * @throws NotExecutedException if the element or the target does not exist, if the target is incompatible or full, or has a
     *     current element with its job ID, or if the element was replaced or cancelled in flight
     * @throws StorageFullException if the disk is full
     * @throws IllegalArgumentException if the target is a dead-letter queue, or the element would expire there during its delay
     * @throws ConfigurationException if {@code targetQueue} is not a valid name
     */
    long move(long sequence, String targetQueue);

    /**
     * Stops consumption on all nodes until {@link #resume}, also across restarts. Polls and receives behave as if the
     * queue were empty. Everything else continues: offers, browsing, the settling of deliveries that were already
     * received, and the expiry of leases, delays and {@code element.ttl}. Has no effect on a paused queue.
     *
     * <p>Workers release their prefetched elements instead of starting them.
     *
     * @throws IllegalArgumentException if this is a dead-letter queue
     */
    void pause();

    /**
     * Ends a pause, and wakes the consumers that are waiting. Has no effect on a queue that is not paused.
     *
     * @throws IllegalArgumentException if this is a dead-letter queue
     */
    void resume();

    /**
     * Returns whether consumption is paused.
     *
     * @return true between {@link #pause} and {@link #resume}
     */
    boolean isPaused();

    /**
     * Starts a scan of the ready elements. Does not contact the cluster.
     *
     * @return a scan that has skipped nothing
     * @since 1.5
     */
    QueueScan<E> scan();
}
