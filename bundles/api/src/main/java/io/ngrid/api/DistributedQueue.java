package io.ngrid.api;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A durable FIFO queue that every node of the cluster shares.
 *
 * <p><b>Durability.</b> A write returns when it is on the disks of W nodes, W being the cluster's replication quorum,
 * and has been applied. While a quorum of disks survives, what was acknowledged is neither lost, nor doubled, nor
 * reordered.
 *
 * <p><b>Answers and trouble.</b> {@code false} and {@code null} are answers of the cluster (full, empty). Trouble
 * throws: a {@link NotExecutedException} is definite, an {@link OutcomeUnknownException} is not. A poll of unknown
 * outcome may have consumed one element (one batch for {@link #pollBatch}). If it arrives after the timeout, it becomes a dead letter.
 *
 * <p><b>Time.</b> Every call ends. Methods without a time-out use the node's {@code operation.timeout}; {@code put} and
 * {@code take} wait without bound for room or an element, but each attempt is bounded. A time-out of a call's own is how
 * long it waits for room or an element, as the cluster sees it; while the cluster does not answer, such a call too may
 * need {@code operation.timeout} to end.
 *
 * <p><b>Order.</b> The writes of one node take effect in the order in which they were made, asynchronous ones too. A
 * waiting call takes effect in the order of its proposal. A read sees the writes issued before it on the same node.
 *
 * <p><b>Interruption.</b> A call interrupted before it was sent, or known not to be executed, throws
 * InterruptedException; otherwise it ends with its result, or with OutcomeUnknownException at its deadline, and the
 * thread's interrupt flag set. Methods that cannot throw InterruptedException behave in the second way.
 *
 * <p><b>Threads.</b> Safe for any number of threads. Asynchronous results complete in order on a callback thread of the node. A
 * completion may block or make blocking calls; later completions then overtake it. Cancelling the result of an offer stops the wait, not
 * the operation; for polls see {@link #pollAsync}. The arguments of an asynchronous
 * call must not be changed before its result has come: a service encodes them only when there is a node to take them.
 *
 * <p><b>As a collection.</b> {@code null} elements are refused with NullPointerException; {@code contains(null)} and
 * {@code remove(null)} return false. Elements returned are fresh
 * copies. Elements leave the queue only at its head: {@code remove(Object)}, {@code removeAll}, {@code retainAll}, {@code
 * removeIf} and an iterator's {@code remove} throw UnsupportedOperationException. Iterators, spliterators and streams are
 * weakly consistent and read in pages; none knows a size, and none returns an element that was offered after its creation.
 * {@code equals} and {@code hashCode} are those of Object, so two
 * handles of one queue differ. {@code toString} gives the name, not the elements, and asks nobody.
 *
 * <p>{@code addAll} encodes all elements first, then appends them in their order, a MiB at a time; if the queue is full it
 * throws IllegalStateException, and those before are in it. {@link #offerAll} is all or none.
 *
 * <p><b>Two ways to take.</b> {@code poll}, {@code take} and their kin remove an element before it is handled: a consumer that dies
 * meanwhile has lost it. {@link #receive} lends it until the consumer acknowledges it.
 *
 * <p><b>Dead letters.</b> What was handed out too often, was rejected, or cannot be decoded by whoever polled it, is kept in a queue of
 * its own, {@code NAME.dlq} unless {@code dead.letters} says otherwise. It is read like any queue. {@link #deadLetters} tells why each
 * is there, {@link #redrive} puts them back. A poll of an element that cannot be decoded throws CodecException; the next call gets the
 * next element. A receive passes such elements over.
 *
 * @param <E> type of the elements
 */
@ProviderType
public interface DistributedQueue<E> extends BlockingQueue<E> {
    /** Most elements of one {@code receive}. */
    int MAX_RECEIVE = 1_000;

    /**
     * The name of the queue.
     *
     * @return the name
     */
    String name();

    /**
     * Appends an element.
     *
     * @return true when W disks have it, false if the queue is full
     */
    @Override
    boolean offer(E element);

    /**
     * Appends an element, waiting for room.
     *
     * @param element the element
     * @param timeout how long to wait at most
     * @return true when W disks have it, false if the queue stayed full
     * @throws InterruptedException if interrupted before it was sent or known not executed
     */
    boolean offer(E element, Duration timeout) throws InterruptedException;

    /**
     * Appends all elements in their order as one atomic operation: all or none.
     *
     * @param elements the elements; an empty collection returns true without asking the cluster
     * @return true when W disks have them, false if they do not all fit
     */
    boolean offerAll(Collection<? extends E> elements);

    /**
     * Takes the head, waiting for an element.
     *
     * @param timeout how long to wait at most
     * @return the head, or null if the queue stayed empty
     * @throws InterruptedException if interrupted before it was sent or known not executed
     */
    @Nullable
    E poll(Duration timeout) throws InterruptedException;

    /**
     * Takes up to {@code max} elements from the head as one atomic operation.
     *
     * @param max 1 to 10,000
     * @return the elements in their order; empty if the queue is empty
     * @throws CodecException if some cannot be decoded; they are kept as dead letters, and {@link CodecException#decoded} has the
     *     others
     */
    List<E> pollBatch(int max);

    /**
     * Takes up to {@code max} elements from the head as one atomic operation, waiting for a first one.
     *
     * @param max 1 to 10,000
     * @param timeout how long to wait at most
     * @return the elements in their order; empty if the queue stayed empty
     * @throws CodecException if some cannot be decoded; they are kept as dead letters, and {@link CodecException#decoded} has the
     *     others
     * @throws InterruptedException if interrupted before it was sent or known not executed
     */
    List<E> pollBatch(int max, Duration timeout) throws InterruptedException;

    /**
     * Moves all elements that are there when it begins into a collection.
     *
     * @param target the collection; not this queue, whichever handle it is
     * @return how many it has got
     * @throws DrainException as for {@link #drainTo(Collection, int)}
     */
    @Override
    int drainTo(Collection<? super E> target);

    /**
     * Moves elements into a collection, up to a number and no more than are there when it begins. They are taken from the
     * queue first and added then, some at a time, so that no other caller gets them too. From a BlockingQueue that is full,
     * and from a collection that cannot be changed, nothing is taken in vain.
     *
     * @param target the collection; not this queue, whichever handle it is
     * @param max how many at most
     * @return how many it has got
     * @throws DrainException if the collection is full or refuses an element: {@link DrainException#elements} has what was
     *     taken and not handed over, the others are in the collection or still in the queue
     * @throws CodecException if some cannot be decoded; they are kept as dead letters, and the others taken with them are in the
     *     collection
     * @throws IllegalArgumentException if the collection is this queue
     * @throws UnsupportedOperationException if the collection says at once that it cannot be changed; nothing was taken. One that
     *     says so only when an element comes, as {@code Arrays.asList}, gives a DrainException
     */
    @Override
    int drainTo(Collection<? super E> target, int max);

    /**
     * The number of elements. {@link #size()} is the same, saturated at Integer.MAX_VALUE.
     *
     * @return the number
     */
    long sizeAsLong();

    /**
     * Asynchronous {@link #offer(Object)}.
     *
     * @param element the element; not to be changed before the result has come
     * @return the result to come
     */
    CompletableFuture<Boolean> offerAsync(E element);

    /**
     * Asynchronous {@link #offerAll}.
     *
     * @param elements the elements; neither they nor the collection are to be changed before the result has come
     * @return the result to come
     */
    CompletableFuture<Boolean> offerAllAsync(Collection<? extends E> elements);

    /**
     * Asynchronous {@link #poll()}; does not wait for an element.
     *
     * <p>{@code cancel} returns false once the poll may have been sent, which is as soon as a node has accepted the call. If the caller
     * completes the future, for example with {@code orTimeout}, an element that arrives later becomes a dead letter. This applies to the
     * returned future only: a dependent stage that is cancelled or times out does not affect the poll.
     *
     * @return the head to come, or null if the queue is empty
     */
    CompletableFuture<@Nullable E> pollAsync();

    /**
     * Asynchronous {@link #pollBatch(int)}; does not wait for an element. Cancellation and timeouts work as for {@link #pollAsync}.
     *
     * @param max 1 to 10,000
     * @return the elements to come
     */
    CompletableFuture<List<E>> pollBatchAsync(int max);

    /**
     * Elements from a position counted from the head, without taking them.
     *
     * @param offset how many to pass over, from 0
     * @param max how many to return at most, 1 to 10,000
     * @return the elements in their order
     */
    List<E> browse(long offset, int max);

    /**
     * Puts dead letters back into their own places, the oldest first, as far as there is room. They have all their attempts again, and no
     * time to live. Those of clusters before feature level 4 come to the end of the queue. Each is either there or here, whatever happens
     * meanwhile. Elements that become dead letters during the call stay there; at feature levels 4 and 5 only the number is limited to
     * that at its start.
     *
     * @param max how many at most
     * @return how many were put back
     * @throws NotExecutedException while nodes of a version that does not know this may be in the cluster
     */
    default long redrive(long max) {
        throw new UnsupportedOperationException("redrive");
    }

    /**
     * Why elements of this queue are dead letters, in the order of their sequences.
     *
     * @param fromSequence the first sequence of interest, 0 for all
     * @param max how many at most, 1 to 10,000
     * @return the dead letters
     * @throws NotExecutedException while nodes of a version that does not know this may be in the cluster
     * @since 1.1
     */
    default List<DeadLetter> deadLetters(long fromSequence, int max) {
        throw new UnsupportedOperationException("deadLetters");
    }

    /**
     * Takes the head on loan, waiting for an element: it stays in the queue, invisible to others, until it is acknowledged or its
     * lease ends.
     *
     * @param wait how long to wait for an element at most
     * @param lease how long nobody else gets it, from the time it is handed out; up to {@link Delivery#MAX_LEASE}
     * @return the element, or empty if there was none
     * @throws InterruptedException if interrupted before it was sent or known not executed; what may have been handed out is given
     *     back by the end of its lease at the latest
     * @throws NotExecutedException while nodes of a version that does not know deliveries may be in the cluster
     * @since 1.1
     */
    default Optional<Delivery<E>> receive(Duration wait, Duration lease) throws InterruptedException {
        List<Delivery<E>> one = receive(1, wait, lease);
        return one.isEmpty() ? Optional.empty() : Optional.of(one.get(0));
    }

    /**
     * Takes several elements from the head on loan, waiting for a first one. Each is acknowledged by itself. An element that was
     * handed out often comes alone: if it kills its consumer, it does not take others with it.
     *
     * @param max how many at most, 1 to {@value #MAX_RECEIVE}
     * @param wait how long to wait for a first element at most
     * @param lease how long nobody else gets them, from the time they are handed out; up to {@link Delivery#MAX_LEASE}
     * @return the elements in their order; empty if there were none
     * @throws InterruptedException as for {@link #receive(Duration, Duration)}
     * @throws NotExecutedException while nodes of a version that does not know deliveries may be in the cluster
     * @since 1.1
     */
    default List<Delivery<E>> receive(int max, Duration wait, Duration lease) throws InterruptedException {
        throw new UnsupportedOperationException("receive");
    }

    /**
     * A delivery that was received through another handle of this queue, for use through this one: its node may have been closed
     * since.
     *
     * @param delivery the delivery
     * @return the same delivery, settled by way of this handle
     * @since 1.1
     */
    default Delivery<E> resume(Delivery<E> delivery) {
        throw new UnsupportedOperationException("resume");
    }

    /**
     * Appends an element, once however often this is called with the same ID, also after the process has started again.
     *
     * @param element the element
     * @param id tells this operation from the producer's others
     * @return as for {@link #offer(Object)}; for an ID that was executed, what it came to then
     * @throws OutcomeUnknownException if the producer has gone on to a higher sequence: not executed now, maybe then
     * @throws IllegalArgumentException if the ID was used for another queue or operation
     * @since 1.1
     */
    default boolean offer(E element, OperationId id) {
        return offerAll(List.of(element), id);
    }

    /**
     * Appends all elements in their order, once however often this is called with the same ID.
     *
     * @param elements the elements, at least one
     * @param id tells this operation from the producer's others
     * @return as for {@link #offerAll(Collection)}; for an ID that was executed, what it came to then
     * @throws OutcomeUnknownException as for {@link #offer(Object, OperationId)}
     * @throws IllegalArgumentException as for {@link #offer(Object, OperationId)}
     * @since 1.1
     */
    default boolean offerAll(Collection<? extends E> elements, OperationId id) {
        throw new UnsupportedOperationException("offerAll");
    }

    /**
     * Appends an element that nobody gets before a time has passed. It keeps the place of its offer: when it is due, it comes before
     * what was offered after it.
     *
     * @param element the element
     * @param delay how long nobody gets it; shorter than the queue's {@code element.ttl}
     * @return true when W disks have it, false if the queue is full
     * @since 1.1
     */
    default boolean offerDelayed(E element, Duration delay) {
        throw new UnsupportedOperationException("offerDelayed");
    }

    /**
     * An offer as a part of {@link NGridNode#atomically}.
     *
     * @param element the element
     * @return the part; nothing has happened yet
     * @since 1.1
     */
    default AtomicPart offering(E element) {
        return offering(element, Duration.ZERO);
    }

    /**
     * A delayed offer as a part of {@link NGridNode#atomically}.
     *
     * @param element the element
     * @param delay how long nobody gets it; zero for none
     * @return the part; nothing has happened yet
     * @since 1.1
     */
    default AtomicPart offering(E element, Duration delay) {
        throw new UnsupportedOperationException("offering");
    }

    /**
     * Whether this queue has {@code order = strict}. The answer is at least as recent as the last receive through this handle.
     * Workers depend on it, so a wrapper must forward this call.
     *
     * @return true if no element is delivered while another is in flight or waits for a retry
     * @since 1.2
     */
    default boolean isStrictlyOrdered() {
        return false;
    }

    /**
     * Registers a consumer, so that it is drained before its node closes, and closed when its bundle stops. {@link QueueConsumer#start}
     * calls this method; applications do not need to, but a wrapper must forward the call.
     *
     * @param consumer a consumer of this queue
     * @param listener the class of its listener, which identifies the bundle if this queue was not obtained as a service
     * @since 1.2
     */
    default void closeOnBundleStop(QueueConsumer consumer, Class<?> listener) {}
}
