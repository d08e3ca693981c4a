package io.ngrid.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.osgi.annotation.versioning.ProviderType;

/**
 * An element of a queue, as it was when {@link QueueAdmin} read it. No method contacts the cluster.
 *
 * @param <E> type of the element
 * @since 1.4
 */
@ProviderType
public interface QueueElement<E> {
    /**
     * Returns the number that identifies the element in its queue, in every state.
     *
     * @return the sequence, as in {@link Delivery#sequence}
     */
    long sequence();

    /**
     * Returns the state of the element.
     *
     * @return the state when it was read
     */
    ElementState state();

    /**
     * Returns the number of deliveries that count toward {@code max.deliveries}, including a current one.
     *
     * @return the attempts; for a dead letter, those before it became one
     */
    int attempts();

    /**
     * Returns the time since the element was offered, or since it became a dead letter. Offer times are recorded for
     * groups of elements, so the first is approximate.
     *
     * @return the age; empty if it is not recorded
     */
    Optional<Duration> age();

    /**
     * Returns the remaining delay or lease.
     *
     * @return the remaining time; empty in the states {@link ElementState#READY} and {@link ElementState#DEAD}, and
     *     while it is {@linkplain #isBlocked blocked}
     */
    Optional<Duration> remaining();

    /**
     * Returns the node whose consumer holds the element or last held it.
     *
     * @return the node ID; empty if no delivery is recorded
     */
    Optional<String> node();

    /**
     * Returns why the element became a dead letter.
     *
     * @return the reason; empty if it is not a dead letter
     */
    Optional<String> reason();

    /**
     * Returns the encoded form of the element, even if it cannot be decoded.
     *
     * @return a copy of the bytes
     */
    byte[] bytes();

    /**
     * Decodes the element with the codec of the queue's handle, on the calling thread. Each call decodes it again.
     *
     * @return the element
     * @throws CodecException if it cannot be decoded; the queue is not changed
     */
    E element();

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
     * Returns why the element's last delivery failed: the reason of a
     * {@linkplain Delivery#nack(Duration, String) nack}, or the expiry of a lease. A nack without a reason leaves it
     * unchanged, and a redrive removes it.
     *
     * @return the error; empty if none is recorded, and for a dead letter, which has a {@link #reason}
     * @since 1.5
     */
    default Optional<String> lastError() {
        return Optional.empty();
    }

    /**
     * Returns whether the element waits for an earlier one with its ordering key. It may also have a delay.
     *
     * @return true if it is {@link ElementState#DELAYED} for that reason
     * @since 1.5
     */
    default boolean isBlocked() {
        return false;
    }

    /**
     * Returns the element that blocks this one: the first of its ordering key.
     *
     * @return its sequence; empty unless this one {@linkplain #isBlocked is blocked}
     * @since 1.5
     */
    default OptionalLong blockedBy() {
        return OptionalLong.empty();
    }
}
