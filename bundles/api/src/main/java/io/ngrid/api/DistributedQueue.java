package io.ngrid.api;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A durable queue that is replicated to every node of the cluster. It is FIFO among elements of the same
 * {@linkplain OfferOptions#withPriority priority}. The <em>head</em> and the <em>queue order</em> put higher priorities
 * first; iterators and streams use the order of the offers.
 *
 * <p>The methods, by task:
 *
 * <ul>
 *   <li><b>Offer one element:</b> {@link #offer(Object)} returns immediately if the queue is full, whereas
 *       {@link #offer(Object, Duration)} and {@link #put} wait for room. {@link #offer(Object, OfferOptions)} and
 *       {@link #offer(Object, OfferOptions, Duration)} add options such as keys and headers. {@link #offerDelayed}
 *       delays an element, and {@link #offer(Object, OperationId)} can be repeated safely.
 *   <li><b>Offer many elements:</b> {@link #offerAll(Collection)}, {@link #offerAll(Collection, OperationId)} and
 *       {@link #offerAll(List, Function)}.
 *   <li><b>Offer asynchronously:</b> {@link #offerAsync(Object)}, {@link #offerAsync(Object, OfferOptions)} and
 *       {@link #offerAllAsync}.
 *   <li><b>Offer in an atomic step:</b> {@link #offering(Object)}, {@link #offering(Object, Duration)} and
 *       {@link #offering(Object, OfferOptions)}.
 *   <li><b>Process and acknowledge:</b> {@link #consume} runs a listener. To write your own loop, use
 *       {@link #receive(Duration, Duration)}, {@link #receive(int, Duration, Duration)} or
 *       {@link #receiveAsync(int, Duration, Duration)}, and {@link #resume} to continue a delivery on another handle.
 *   <li><b>Remove without acknowledging:</b> {@link #poll(Duration)}, {@link #take}, {@link #pollBatch(int)},
 *       {@link #drainTo(Collection)}, {@link #pollAsync} and {@link #pollBatchAsync}.
 *   <li><b>Inspect and repair:</b> {@link #sizeAsLong}, {@link #browse}, {@link #cancel}, {@link #deadLetters},
 *       {@link #redrive} and {@link #admin}.
 *   <li><b>Build a consumer that selects or prefetches:</b> {@link #receiveChosenAsync},
 *       {@link #receiveFollowingAsync}, {@link #extendAllAsync}, {@link #releaseAllAsync} and {@link #nackAllAsync}.
 *   <li><b>Infrastructure:</b> {@link #closeOnBundleStop} and {@link #isStrictlyOrdered} exist for
 *       {@link QueueConsumer}. A wrapper must forward them.
 * </ul>
 *
 * <p><b>Consuming.</b> {@code poll}, {@code take} and related methods remove an element before it is processed, so the
 * element is lost if the consumer crashes. {@link #receive} instead leases the element until the consumer acknowledges
 * it.
 *
 * <p><b>Durability.</b> A write returns once it has been applied and is stored on the disks of W nodes, where W is the
 * cluster's replication quorum. As long as a quorum of disks survives, acknowledged writes are never lost, duplicated
 * or reordered.
 *
 * <p><b>Errors.</b> {@code false} and {@code null} always mean that the queue was full or empty; failures are reported
 * as exceptions. After a {@link NotExecutedException} the operation has definitely not taken effect. After an
 * {@link OutcomeUnknownException} it may have. A poll with an unknown outcome may have removed one element, or one
 * batch in the case of {@link #pollBatch}. An element that reaches this node after the poll has timed out becomes a
 * dead letter.
 *
 * <p><b>Timeouts.</b> No call hangs on an unresponsive cluster. Methods without a timeout parameter use the node's
 * {@code operation.timeout}. {@code put} and {@code take} wait indefinitely for capacity or an element, but each
 * attempt is bounded. A timeout parameter limits the wait for capacity or an element, as measured by the cluster; if
 * the cluster does not respond, the call can still take {@code operation.timeout} to fail.
 *
 * <p><b>Ordering.</b> Writes issued on one node, including asynchronous writes, take effect in the order in which they
 * were issued. A call that has to wait takes effect in the order in which it is proposed to the log. A read observes
 * all writes issued earlier on the same node.
 *
 * <p><b>Interruption.</b> An interrupted call throws {@link InterruptedException} if it has not been sent yet or is
 * known not to have been executed. Otherwise it continues until it has a result, or throws
 * {@link OutcomeUnknownException} at its deadline, and leaves the thread's interrupt status set. Methods that do not
 * declare {@code InterruptedException} always behave in the second way.
 *
 * <p><b>Threading.</b> Queues are thread-safe. Futures complete in order on a callback thread of the node. A callback
 * may block or make blocking calls, in which case later completions overtake it. Cancelling the future of an offer
 * stops the wait but not the operation; for polls, see {@link #pollAsync}. Do not modify the arguments of an
 * asynchronous call until its future completes, because an OSGi service defers encoding until a node is available.
 * For the same reason, a service reports an invalid argument other than {@code null} through the future. Under
 * overload, an asynchronous call blocks until the node has room for it. The event loops of Netty, Vert.x and Reactor,
 * and all threads during an outage, block only at 65,536 pending calls or 64 MiB.
 *
 * <p><b>Collection methods.</b> {@code null} elements are rejected with {@link NullPointerException};
 * {@code contains(null)} and {@code remove(null)} return {@code false}. Returned elements are copies. Elements cannot
 * be removed by value: {@code remove(Object)}, {@code removeAll}, {@code retainAll}, {@code removeIf} and
 * {@code Iterator.remove} throw {@link UnsupportedOperationException}. To remove an element by its sequence, use
 * {@link #cancel} or {@link QueueAdmin#delete}. Iterators, spliterators and streams are weakly consistent and fetch
 * elements in pages. They do not report a size, and never return an element offered after their creation.
 * {@code equals} and {@code hashCode} use identity, so two handles for the same queue are not equal. {@code toString}
 * returns the name rather than the elements, and does not contact the cluster.
 *
 * <p>{@code addAll} encodes all elements first and then appends them in order, in batches of one MiB. If the queue
 * fills up, it throws {@link IllegalStateException} and the elements appended so far remain in the queue. Use
 * {@link #offerAll} to append all elements or none.
 *
 * <p><b>Dead letters.</b> An element that exceeds the delivery limit, is rejected, or cannot be decoded by the consumer
 * that polled it moves to a dead-letter queue. That queue is named {@code NAME.dlq} unless {@code dead.letters}
 * specifies another name, and can be read like any other queue. {@link #deadLetters} reports why each element is there,
 * and {@link #redrive} moves elements back. Polling an undecodable element throws {@link CodecException}, and the next
 * call returns the next element. {@code receive} skips undecodable elements.
 *
 * @param <E> the type of the elements
 */
@ProviderType
public interface DistributedQueue<E> extends BlockingQueue<E> {
    /** The maximum number of elements that one {@code receive} can return. */
    int MAX_RECEIVE = 1_000;

    /**
     * Returns the name of this queue.
     *
     * @return the name
     */
    String name();

    /**
     * Appends an element if the queue has capacity for it.
     *
     * @return {@code true} if the element was durably stored, {@code false} if the queue is full
     */
    @Override
    boolean offer(E element);

    /**
     * Appends an element, waiting up to the given time for capacity.
     *
     * @param element the element to append
     * @param timeout the maximum time to wait
     * @return {@code true} if the element was durably stored, {@code false} if the queue remained full
     * @throws InterruptedException if the thread is interrupted and the operation is known not to have been executed
     */
    boolean offer(E element, Duration timeout) throws InterruptedException;

    /**
     * Atomically appends the given elements in order: either all are appended or none.
     *
     * @param elements the elements to append; an empty collection returns {@code true} without contacting the cluster
     * @return {@code true} if the elements were durably stored, {@code false} if they do not all fit
     */
    boolean offerAll(Collection<? extends E> elements);

    /**
     * Removes and returns the head of the queue, waiting up to the given time for an element.
     *
     * @param timeout the maximum time to wait
     * @return the head, or {@code null} if the queue remained empty
     * @throws InterruptedException if the thread is interrupted and the operation is known not to have been executed
     */
    @Nullable
    E poll(Duration timeout) throws InterruptedException;

    /**
     * Atomically removes and returns up to {@code max} elements from the head of the queue.
     *
     * @param max the maximum number of elements, 1 to 10,000
     * @return the elements in queue order; empty if the queue is empty
     * @throws CodecException if some elements cannot be decoded; they become dead letters, and
     *     {@link CodecException#decoded} returns the others
     * @throws OverloadedException if the elements are too large for the heap; they have returned to the queue
     */
    List<E> pollBatch(int max);

    /**
     * Atomically removes and returns up to {@code max} elements from the head of the queue, waiting up to the given
     * time for the first one.
     *
     * @param max the maximum number of elements, 1 to 10,000
     * @param timeout the maximum time to wait
     * @return the elements in queue order; empty if the queue remained empty
     * @throws CodecException if some elements cannot be decoded; they become dead letters, and
     *     {@link CodecException#decoded} returns the others
     * @throws InterruptedException if the thread is interrupted and the operation is known not to have been executed
     */
    List<E> pollBatch(int max, Duration timeout) throws InterruptedException;

    /**
     * Transfers to a collection all elements that are in the queue when the call starts. Delayed and in-flight elements
     * stay, and so do those that wait for one of them because of their ordering key. An element with a higher priority
     * that is offered during the call can be transferred instead of an earlier one.
     *
     * @param target the destination; must not be a handle for this queue
     * @return the number of elements transferred
     * @throws DrainException see {@link #drainTo(Collection, int)}
     */
    @Override
    int drainTo(Collection<? super E> target);

    /**
     * Transfers up to {@code max} elements to a collection, but no more than the queue holds when the call starts.
     * Elements are removed from the queue in batches before they are added to the collection, so no other consumer can
     * receive them. If the collection throws, the rest of the batch returns to the queue. No elements are removed for a {@code BlockingQueue} that is full or for an unmodifiable collection.
     *
     * @param target the destination; must not be a handle for this queue
     * @param max the maximum number of elements to transfer
     * @return the number of elements transferred
     * @throws DrainException if the collection is full or rejects an element, or if a poll is not executed after earlier
     *     ones have moved elements; {@link DrainException#elements} has any elements that could not return to the cluster
     * @throws CodecException if some elements cannot be decoded; they become dead letters, and the rest of their batch
     *     is in the collection
     * @throws IllegalArgumentException if the collection is this queue
     * @throws UnsupportedOperationException if the collection is found to be unmodifiable before any element is
     *     removed. A collection that fails only when an element is added, such as {@code Arrays.asList}, causes a
     *     {@code DrainException} instead
     */
    @Override
    int drainTo(Collection<? super E> target, int max);

    /**
     * Returns the number of ready elements, without delayed and in-flight ones. Unlike {@link #size()}, the result is
     * not capped at {@link Integer#MAX_VALUE}.
     *
     * @return the number of elements
     */
    long sizeAsLong();

    /**
     * Asynchronous variant of {@link #offer(Object)}.
     *
     * @param element the element to append; must not be modified until the future completes
     * @return a future of {@code true} if the element was durably stored, or {@code false} if the queue is full
     */
    CompletableFuture<Boolean> offerAsync(E element);

    /**
     * Asynchronous variant of {@link #offerAll}.
     *
     * @param elements the elements to append; neither the collection nor its elements may be modified until the future
     *     completes
     * @return a future of {@code true} if the elements were durably stored, or {@code false} if they do not all fit
     */
    CompletableFuture<Boolean> offerAllAsync(Collection<? extends E> elements);

    /**
     * Asynchronous variant of {@link #poll()}. Does not wait for an element.
     *
     * <p>{@code cancel} returns {@code false} once the poll may have been sent, which is as soon as a node has accepted
     * the call. If the caller completes the future, for example with {@code orTimeout}, an element that arrives later
     * becomes a dead letter. This applies only to the returned future: cancelling or timing out a dependent stage does
     * not affect the poll.
     *
     * @return a future of the head, or of {@code null} if the queue is empty
     */
    CompletableFuture<@Nullable E> pollAsync();

    /**
     * Asynchronous variant of {@link #pollBatch(int)}. Does not wait for an element. Cancellation and timeouts work as
     * described for {@link #pollAsync}.
     *
     * @param max the maximum number of elements, 1 to 10,000
     * @return a future of the elements in queue order
     */
    CompletableFuture<List<E>> pollBatchAsync(int max);

    /**
     * Returns a range of elements without removing them.
     *
     * @param offset the number of elements to skip from the head, 0 or greater
     * @param max the maximum number of elements, 1 to 10,000
     * @return the elements in queue order
     */
    List<E> browse(long offset, int max);

    /**
     * Moves dead letters back into this queue, oldest first, as far as capacity allows. Each element returns to its
     * original position with its attempt count reset and without a time to live. An element with an ordering key
     * precedes all elements of that key that have no delivery attempt.
     *
     * <p>Each element is in exactly one of the two queues at all times, even if a failure interrupts the call. Elements
     * that become dead letters during the call are not moved.
     *
     * @param max the maximum number of elements to move
     * @return the number of elements moved
     */
    long redrive(long max);

    /**
     * Describes the dead letters of this queue.
     *
     * @param fromSequence the lowest sequence number to include, or 0 to start at the beginning
     * @param max the maximum number of results, 1 to 10,000
     * @return the descriptions in sequence order
     * @since 1.1
     */
    List<DeadLetter> deadLetters(long fromSequence, int max);

    /**
     * Leases the head of the queue, waiting up to the given time for an element. The element stays in the queue,
     * invisible to other consumers, until it is acknowledged or its lease expires.
     *
     * @param wait the maximum time to wait for an element
     * @param lease the lease duration, measured from the time of delivery; at most {@link Delivery#MAX_LEASE}
     * @return the delivery, or an empty optional if no element became available
     * @throws InterruptedException if the thread is interrupted before the request is sent, or the request is known not
     *     to have been executed; an element that was leased regardless is redelivered no later than when its lease
     *     expires
     * @since 1.1
     */
    default Optional<Delivery<E>> receive(Duration wait, Duration lease) throws InterruptedException {
        List<Delivery<E>> one = receive(1, wait, lease);
        return one.isEmpty() ? Optional.empty() : Optional.of(one.getFirst());
    }

    /**
     * Leases up to {@code max} elements from the head of the queue, waiting up to the given time for the first one.
     * Each delivery is acknowledged individually. An element that has been redelivered many times is delivered alone,
     * so that a poison message that crashes its consumer does not use up the attempts of other elements. The result
     * ends with the element that brings its encoded size to 32 MiB. After a batch that took more than about two seconds to
     * arrive, the following ones are smaller.
     *
     * @param max the maximum number of elements, 1 to {@value #MAX_RECEIVE}
     * @param wait the maximum time to wait for the first element
     * @param lease the lease duration, measured from the time of delivery; at most {@link Delivery#MAX_LEASE}
     * @return the deliveries in queue order; empty if no element became available
     * @throws InterruptedException see {@link #receive(Duration, Duration)}
     * @since 1.1
     */
    List<Delivery<E>> receive(int max, Duration wait, Duration lease) throws InterruptedException;

    /**
     * Rebinds a delivery that was received through another handle for this queue, so that it can be settled even if the
     * node of that handle has been closed.
     *
     * @param delivery the delivery to rebind
     * @return the same delivery, bound to this handle
     * @since 1.1
     */
    Delivery<E> resume(Delivery<E> delivery);

    /**
     * Appends an element idempotently. Repeated calls with the same ID append it only once, even across restarts of the
     * calling process.
     *
     * @param element the element to append
     * @param id the ID that distinguishes this operation from the producer's other operations
     * @return the same as {@link #offer(Object)}; for a repeated ID, the result of the original call
     * @throws OutcomeUnknownException if the producer has already used a higher sequence number; this call has no
     *     effect, but an earlier call with this ID may have been executed
     * @throws IllegalArgumentException if the ID was used for a different queue or operation
     * @since 1.1
     */
    default boolean offer(E element, OperationId id) {
        return offerAll(List.of(element), id);
    }

    /**
     * Appends the given elements atomically and idempotently. Repeated calls with the same ID append them only once.
     *
     * @param elements the elements to append in order; must not be empty
     * @param id the ID that distinguishes this operation from the producer's other operations
     * @return the same as {@link #offerAll(Collection)}; for a repeated ID, the result of the original call
     * @throws OutcomeUnknownException see {@link #offer(Object, OperationId)}
     * @throws IllegalArgumentException see {@link #offer(Object, OperationId)}
     * @since 1.1
     */
    boolean offerAll(Collection<? extends E> elements, OperationId id);

    /**
     * Appends an element that becomes available only after a delay. The element keeps its position in the queue: once
     * it is due, it is delivered ahead of elements that were offered later.
     *
     * @param element the element to append
     * @param delay the time before the element becomes available; must be shorter than the queue's {@code element.ttl}
     * @return {@code true} if the element was durably stored, {@code false} if the queue is full
     * @since 1.1
     */
    boolean offerDelayed(E element, Duration delay);

    /**
     * Returns a part for {@link Grid#atomically} that appends an element to this queue.
     *
     * @param element the element to append
     * @return the part, which has no effect until it is submitted
     * @since 1.1
     */
    default AtomicPart offering(E element) {
        return offering(element, Duration.ZERO);
    }

    /**
     * Returns a part for {@link Grid#atomically} that appends a delayed element to this queue.
     *
     * @param element the element to append
     * @param delay the time before the element becomes available, or zero for no delay
     * @return the part, which has no effect until it is submitted
     * @since 1.1
     */
    AtomicPart offering(E element, Duration delay);

    /**
     * Returns whether this queue has {@code order = strict}. The result is at least as recent as the last receive
     * through this handle. {@link QueueConsumer} relies on this method, so a wrapper must forward it.
     *
     * @return {@code true} if no element is delivered while another is in flight or waiting for redelivery
     * @since 1.2
     */
    default boolean isStrictlyOrdered() {
        return false;
    }

    /**
     * Registers a consumer so that it is drained before its node closes, and closed when its bundle stops.
     * {@link QueueConsumer#start} calls this method. It is infrastructure: applications do not need to call it, but a
     * wrapper must forward it.
     *
     * @param consumer a consumer of this queue
     * @param listener the class of the consumer's listener, which identifies the bundle if this queue was not obtained
     *     as a service
     * @since 1.2
     */
    default void closeOnBundleStop(QueueConsumer consumer, Class<?> listener) {}

    /**
     * Returns the operations on single elements, and on pausing.
     *
     * @return a handle that is valid as long as this one
     * @since 1.4
     */
    QueueAdmin<E> admin();

    /**
     * Appends an element with a deduplication key, an ordering key, a priority or other options. Does not wait for
     * capacity. With a deduplication key, it is safe to repeat the call after an {@link OutcomeUnknownException}.
     *
     * @param element the element
     * @param options its options
     * @return whether it was added, and its sequence
     * @throws StorageFullException if the queue has used its share of memory or disk space
     * @since 1.4
     */
    OfferResult offer(E element, OfferOptions options);

    /**
     * The asynchronous form of {@link #offer(Object, OfferOptions)}. The offers of one thread keep their order.
     *
     * @param element the element
     * @param options its options
     * @return a future of the result
     * @since 1.4
     */
    CompletableFuture<OfferResult> offerAsync(E element, OfferOptions options);

    /**
     * Returns the part of an atomic operation that appends an element with options. A duplicate prevents the whole
     * operation, unless it is {@linkplain OfferOptions#withDuplicateOmitted omitted}: see
     * {@link AtomicResult.Status#DUPLICATE}.
     *
     * @param element the element
     * @param options its options
     * @return the part
     * @since 1.4
     */
    AtomicPart offering(E element, OfferOptions options);

    /**
     * Removes an element that is waiting: ready, delayed, or behind another with its ordering key. Its deduplication
     * key is still remembered.
     *
     * @param sequence the sequence from {@link OfferResult}
     * @return false if the element is in flight, is a dead letter, or does not exist
     * @since 1.4
     */
    boolean cancel(long sequence);

    /**
     * Removes the current element with a job ID. If it is in flight, it may finish, but is not retried. Dead letters stay.
     *
     * @param job the ID with which the element was offered
     * @return whether the job may have started
     * @since 1.13
     */
    default CancelResult cancel(JobId job) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support job IDs");
    }

    /**
     * Returns a part of an {@linkplain Grid#atomically atomic operation} that cancels a job like {@link #cancel(JobId)}. It never fails the
     * operation, and reports no result.
     *
     * @param job the ID with which the element was offered
     * @return the part
     * @since 1.13
     */
    default AtomicPart cancelling(JobId job) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support job IDs");
    }

    /**
     * Appends an element with options, waiting up to the given time for capacity.
     *
     * @param element the element
     * @param options its options; a delay and a time to live begin when the element is added
     * @param timeout the maximum time to wait
     * @return whether it was added, and its sequence
     * @throws InterruptedException if the thread is interrupted and the operation is known not to have been executed
     * @since 1.5
     */
    OfferResult offer(E element, OfferOptions options, Duration timeout) throws InterruptedException;

    /**
     * Atomically appends elements in order, each with its own options. Duplicates are omitted, also within the list. If
     * the others do not all fit, none is added.
     *
     * @param elements up to {@value NGridNode#MAX_PARTS} elements with a total size of at most 8 MiB
     * @param options provides the options of each element, on the calling thread
     * @return the result of each element; all are {@code FULL} if they do not fit
     * @since 1.5
     */
    List<OfferResult> offerAll(List<? extends E> elements, Function<? super E, OfferOptions> options);

    /**
     * Starts a worker; see {@link QueueConsumer#start}.
     *
     * @param settings the settings of the consumer
     * @param listener processes the elements
     * @return the running consumer; close it to stop consuming
     * @since 1.5
     */
    default QueueConsumer consume(ConsumerSettings settings, QueueListener<? super E> listener) {
        return QueueConsumer.start(this, settings, listener);
    }

    /**
     * The asynchronous form of {@link #receive(int, Duration, Duration)}. It uses no thread while it waits. If the
     * caller cancels or completes the future, the wait ends, and elements that were leased meanwhile are released.
     *
     * @param max the maximum number of elements, 1 to {@value #MAX_RECEIVE}
     * @param wait the maximum time to wait for the first element
     * @param lease the lease duration
     * @return a future of the deliveries
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> receiveAsync(int max, Duration wait, Duration lease);

    /**
     * Like {@link #receiveAsync(int, Duration, Duration)}, but the caller can end the wait and still get what was
     * leased meanwhile.
     *
     * @param max the maximum number of elements, 1 to {@value #MAX_RECEIVE}
     * @param wait the maximum time to wait for the first element
     * @param lease the lease duration
     * @param stop ends the wait when it completes in any way. It refers to the call until then, so use one for each
     *     call
     * @return a future of the deliveries; after a stop, it can be empty although the queue has ready elements
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> receiveAsync(int max, Duration wait, Duration lease, CompletionStage<?> stop);

    /**
     * Leases those of the given elements that are ready, without waiting. A consumer can thus examine elements with
     * {@link QueueAdmin#scan}, and lease only what it wants. A paused queue delivers nothing, and a strict queue only
     * elements that no other ready element precedes. An element that waits for its ordering key is not ready.
     *
     * @param sequences up to {@value #MAX_RECEIVE} sequences, in the order of preference
     * @param lease the lease duration
     * @return a future of the deliveries, in the same order; cancellation works as for {@link #receiveAsync}
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> receiveChosenAsync(List<Long> sequences, Duration lease);

    /**
     * Leases the elements that follow the given deliveries in their ordering keys, without waiting. No other consumer
     * gets an element of such a key until all its deliveries are settled. If one is returned or its lease expires, the
     * later deliveries of its key become stale, and their attempts do not count.
     *
     * @param held up to {@value #MAX_RECEIVE} deliveries of this queue; those that are stale or have no ordering key
     *     are ignored
     * @param max the maximum number of elements, 1 to {@value #MAX_RECEIVE}
     * @param lease the lease duration
     * @return a future of the deliveries, in order within each key; cancellation works as for {@link #receiveAsync}
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> receiveFollowingAsync(
            Collection<? extends Delivery<E>> held, int max, Duration lease);

    /**
     * Extends the leases of many deliveries; see {@link Delivery#extend}.
     *
     * <p>This method and the two that return many deliveries are not atomic. If the future fails with an
     * {@link OutcomeUnknownException}, repeat the call; deliveries that were already returned are then stale.
     *
     * @param deliveries up to {@value NGridNode#MAX_PARTS} deliveries of this queue
     * @param lease the new lease duration
     * @return a future of the deliveries that were stale; all others were extended
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> extendAllAsync(Collection<? extends Delivery<E>> deliveries, Duration lease);

    /**
     * Returns many deliveries to the queue without counting their attempts; see {@link Delivery#release}.
     *
     * @param deliveries up to {@value NGridNode#MAX_PARTS} deliveries of this queue
     * @return a future of the deliveries that were stale; all others were returned
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> releaseAllAsync(Collection<? extends Delivery<E>> deliveries);

    /**
     * Returns many deliveries to the queue, and counts the attempt of each; see
     * {@link Delivery#nack(Duration, String)}.
     *
     * @param deliveries up to {@value NGridNode#MAX_PARTS} deliveries of this queue
     * @param delay the time before they are delivered again
     * @param reason recorded as their last error, or as the reason of those that become dead letters
     * @return a future of the deliveries that were stale; all others were returned
     * @since 1.5
     */
    CompletableFuture<List<Delivery<E>>> nackAllAsync(
            Collection<? extends Delivery<E>> deliveries, Duration delay, String reason);
}
