package io.ngrid.api;

import io.ngrid.api.provider.WorkerProvider;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.osgi.annotation.versioning.ProviderType;

/**
 * An element leased to a consumer by {@link DistributedQueue#receive}. The element stays in the queue, invisible to
 * other consumers, until it is acknowledged or its lease expires. After expiry it is redelivered from its original
 * position, ahead of later elements.
 *
 * <p><b>Leases.</b> The time during which all nodes are down does not count toward a lease. No lease
 * expires in the first five seconds after a new leader takes over. A lease is not tied to a connection: it survives the
 * failure of the leader and of the node that received the element. Call {@link #extend} before the lease expires if
 * processing takes longer.
 *
 * <p><b>Stale deliveries.</b> A delivery is valid until its lease expires or it is <i>settled</i>, that is,
 * acknowledged, rejected or returned to the queue. On a stale delivery, {@code ack}, {@code extend} and {@code reject}
 * throw {@link StaleDeliveryException} and have no effect, while {@code nack} and {@code release} return normally
 * because the element has already been returned or removed. An element is therefore acknowledged at most once.
 *
 * <p><b>Unknown outcome.</b> If {@code ack} throws {@link OutcomeUnknownException}, the element has either been removed
 * or will be redelivered. It is safe both to ignore the exception and to retry {@code ack}.
 *
 * <p>Deliveries are thread-safe.
 *
 * @param <E> the type of the element
 * @since 1.1
 */
@ProviderType
public interface Delivery<E> {
    /** The maximum duration of a lease. */
    Duration MAX_LEASE = Duration.ofHours(1);

    /** The maximum delay of a redelivery or a delayed offer. */
    Duration MAX_DELAY = Duration.ofDays(366);

    /** The maximum length of a reason, in characters. Longer reasons are truncated. */
    int MAX_REASON = 200;

    /**
     * Returns the element.
     *
     * @return the element; every call returns the same instance
     */
    E element();

    /**
     * Returns the sequence number of the element. Elements offered to the queue later have higher numbers.
     *
     * @return the sequence number
     */
    long sequence();

    /**
     * Returns the number of times the element has been delivered, including this delivery. Released deliveries do not
     * count.
     *
     * @return the attempt number, starting at 1
     */
    int attempt();

    /**
     * Returns whether a failure of this attempt makes the element a dead letter, because it has reached {@code max.deliveries}. A crash or an expiry
     * can make a dead letter without any handler seeing its last attempt. Does not contact the cluster.
     *
     * @return true on the last attempt. On a node, it is false once the local replica shows the job as replaced or cancelled; a client has no replica
     * @since 1.13
     */
    default boolean isLastAttempt() {
        return false;
    }

    /**
     * Returns the unique ID of this delivery.
     *
     * @return the ID
     */
    DeliveryId id();

    /**
     * Acknowledges that the element has been processed, which removes it from the queue. While a Spring transaction of its
     * listener is open, this method returns at once, and takes effect only if that transaction commits.
     *
     * @throws StaleDeliveryException if the delivery is no longer valid, for example because the element has been or
     *     will be redelivered
     */
    void ack();

    /**
     * Returns the element to the queue for immediate redelivery. This counts as a failed attempt: after
     * {@code max.deliveries} attempts the element becomes a dead letter.
     */
    default void nack() {
        nack(Duration.ZERO);
    }

    /**
     * Returns the element to the queue for redelivery after a delay. This counts as a failed attempt.
     *
     * @param delay the time from now until the element becomes available; at most {@link #MAX_DELAY}
     */
    default void nack(Duration delay) {
        nack(delay, "");
    }

    /**
     * Returns the element to the queue for redelivery after a delay, and records a reason. This counts as a failed
     * attempt.
     *
     * @param delay the time from now until the element becomes available; at most {@link #MAX_DELAY}
     * @param reason a description of the failure, shown as its {@linkplain QueueElement#lastError last error}, or if it
     *     becomes a dead letter; truncated to {@value #MAX_REASON} characters
     */
    void nack(Duration delay, String reason);

    /** Returns the unprocessed element to the queue for immediate redelivery. This does not count as an attempt. */
    default void release() {
        release(Duration.ZERO);
    }

    /**
     * Returns the unprocessed element to the queue for redelivery after a delay. This does not count as an attempt. A queue with
     * {@code order = fair} delivers no other element with the same ordering key during the delay.
     *
     * @param delay the time from now until the element becomes available; at most {@link #MAX_DELAY}
     */
    void release(Duration delay);

    /**
     * Extends the lease. A lease is never shortened: a duration below the remaining time has no effect.
     *
     * @param lease the new lease duration, measured from now; at most {@link #MAX_LEASE}
     * @throws StaleDeliveryException if the delivery is no longer valid
     */
    void extend(Duration lease);

    /**
     * Moves the element to the dead-letter queue regardless of its remaining attempts. Use this method for elements
     * that can never be processed. An element that is a dead letter already returns to its queue, after a delay if a
     * worker rejects it.
     *
     * @param reason a human-readable reason; truncated to {@value #MAX_REASON} characters
     * @throws StaleDeliveryException if the delivery is no longer valid
     */
    void reject(String reason);

    /**
     * Asynchronous variant of {@link #ack}. Consecutive calls are sent to the cluster in batches.
     *
     * @return a future that completes when the element is removed, or fails with the exception that {@code ack} would
     *     throw
     */
    CompletableFuture<Void> ackAsync();

    /**
     * Asynchronous variant of {@link #extend}. Consecutive calls are sent to the cluster in batches.
     *
     * @param lease the new lease duration, measured from now
     * @return a future that completes when the lease is extended, or fails with the exception that {@code extend} would
     *     throw
     */
    CompletableFuture<Void> extendAsync(Duration lease);

    /**
     * Asynchronous variant of {@link #release}. Consecutive calls are sent to the cluster in batches.
     *
     * @return a future that completes when the element is back in the queue
     */
    CompletableFuture<Void> releaseAsync();

    /**
     * Acknowledges the element and applies other changes in one atomic operation. A worker that writes its results this
     * way processes each element exactly once, even if a process or node fails:
     *
     * <pre>{@code
     * AtomicResult result = order.ackWith(invoices.offering(invoice), totals.putting(customer, total));
     * }</pre>
     *
     * @param others the other parts, in the order in which to apply them; the limits and exceptions of
     *     {@link Grid#atomically} apply
     * @return the result; if the operation was not applied, the result identifies the responsible part of
     *     {@code others} and the delivery remains valid
     * @throws StaleDeliveryException if the delivery is no longer valid; no part was applied
     * @throws IllegalStateException while a Spring transaction of its listener is open; use {@link #addToAck} there
     */
    AtomicResult ackWith(AtomicPart... others);

    /**
     * Adds parts to the acknowledgement that the worker sends after its listener has returned. They then apply atomically with it, as
     * with {@link #ackWith}, but the listener does not wait for the commit:
     *
     * <pre>{@code
     * order.addToAck(invoices.offering(invoice), totals.adding(customer, amount));
     * }</pre>
     *
     * <p>The parts are discarded if the listener throws, is interrupted, or returns or rejects the element, or if the Spring
     * transaction in which it has added them is rolled back. With the Spring Boot starter, that also holds if an interceptor catches the
     * listener's exception, and a repeated run replaces the parts of the previous one. If the step is not applied,
     * the element is redelivered without counting an attempt, except that it is acknowledged after
     * {@link AtomicResult.Status#DUPLICATE}. An exception of the step counts as if the listener had thrown it.
     *
     * @param parts the parts, which follow those of earlier calls
     * @throws IllegalStateException unless a worker has passed this delivery to a listener that is still running; or if the delivery is
     *     settled or was used in another step. After this method, the other ways to acknowledge the delivery throw it
     * @throws IllegalArgumentException if a part acknowledges a delivery
     * @since 1.12
     */
    default void addToAck(AtomicPart... parts) {
        throw new IllegalStateException("cannot add parts to the acknowledgement of " + this
                + ", because no worker has passed this object to a listener; use ackWith instead");
    }

    /**
     * Returns a part for {@link Grid#atomically} that acknowledges this delivery.
     *
     * @return the part, which has no effect until it is submitted
     */
    AtomicPart acking();

    /**
     * Returns the headers with which the element was offered.
     *
     * @return an unmodifiable map
     * @since 1.4
     */
    default Map<String, String> headers() {
        return Map.of();
    }

    /**
     * Returns the ordering key with which the element was offered.
     *
     * @return the key, if any
     * @since 1.4
     */
    default Optional<String> orderingKey() {
        return Optional.empty();
    }

    /**
     * Returns the job ID with which the element was offered.
     *
     * @return the ID, if any
     * @since 1.13
     */
    default Optional<JobId> jobId() {
        return Optional.empty();
    }

    /**
     * Returns whether this consumer still holds the lease. Does not block or ask the cluster, so long work can call it
     * between its steps. The result is {@code false}:
     *
     * <ul>
     *   <li>from four fifths of the lease after the receive, or the last successful extension, was sent;
     *   <li>once the delivery is settled;
     *   <li>once this node knows that the element was purged, deleted, moved or redelivered.
     * </ul>
     *
     * <p>The cluster may still accept {@link #ack} or {@link #extend} then, and a successful extension makes the result
     * {@code true} again. For a {@link QueueListener} it stays {@code false} instead, and <b>a listener that returns
     * after that result does not acknowledge its element</b>, so it can simply stop.
     *
     * <p>The lease can end just after this call. Only {@link #ackWith} makes an effect conditional on it.
     *
     * @return whether the lease holds. The default cannot know and returns {@code true}, so a wrapper must forward
     *     this method
     * @since 1.5
     */
    default boolean isHeld() {
        return true;
    }

    /**
     * Returns the delivery that the current thread handles, for a {@link QueueListener} that gets only the element.
     *
     * @return the delivery; empty unless a worker is calling its listener on this thread, and for a {@link BatchListener}
     * @since 1.5
     */
    static Optional<Delivery<?>> current() {
        return WorkerProvider.find().flatMap(WorkerProvider::currentDelivery);
    }

    /**
     * Returns the priority with which the element was offered.
     *
     * @return 0 to {@value OfferOptions#MAX_PRIORITY}
     * @since 1.5
     */
    default int priority() {
        return OfferOptions.DEFAULT_PRIORITY;
    }

    /**
     * Returns the time to live with which the element was offered. It does not reflect the queue's {@code element.ttl}.
     *
     * @return the whole time, not its remainder, if the element has one
     * @since 1.5
     */
    default Optional<Duration> timeToLive() {
        return Optional.empty();
    }

    /**
     * Returns the {@linkplain OfferOptions#withAttachment attachment} with which the element was offered. Its headers
     * are part of {@link #headers}.
     *
     * @return a copy of the bytes, if any
     * @since 1.5
     */
    default Optional<byte[]> attachment() {
        return Optional.empty();
    }

    /**
     * Returns the same delivery without its element, headers and attachment, for a consumer that holds many deliveries
     * after it has passed their content on. It shares the lease with this object, and its {@link #element} throws an
     * {@link IllegalStateException}.
     *
     * @return the smaller delivery; this object if it cannot drop its content, as in a {@link QueueListener}
     * @since 1.5
     */
    default Delivery<E> withoutContent() {
        return this;
    }

    /**
     * Shows operators who holds this delivery, for code that passes deliveries on, such as a gateway. It does not
     * block.
     *
     * @param holder describes the recipient; empty for the calling bundle
     * @param handling whether the recipient works on it now. Otherwise it waits in a buffer, which is not reported as a
     *     hung handler
     * @since 1.5
     */
    default void reportHolder(String holder, boolean handling) {}
}
