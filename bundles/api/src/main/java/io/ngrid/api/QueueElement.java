package io.ngrid.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * An element of a queue, as it was when it was read.
 *
 * @param <E> type of the element
 * @since 1.4
 */
@ProviderType
public interface QueueElement<E> {
    /** The number that identifies the element in its queue, in every state. */
    long sequence();
    /** Its state. */
    ElementState state();
    /** The number of deliveries; for a dead letter, those before it became one. */
    int attempts();
    /** The time since it was offered, or since it became a dead letter; empty if that is not recorded. */
    Optional<Duration> age();
    /** The remaining delay or lease; empty for ready elements and dead letters. */
    Optional<Duration> remaining();
    /** The node that holds it or last held it. */
    Optional<String> node();
    /** Why it became a dead letter. */
    Optional<String> reason();
    /** A copy of its encoded form. */
    byte[] bytes();
    /**
     * Decodes the element.
     *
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
}
