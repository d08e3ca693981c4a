package io.ngrid.spi.admin;

import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import java.util.Map;

/**
 * An element of a queue.
 *
 * @param ageMillis the time since it was offered or became a dead letter; -1 if unknown
 * @param remainingMillis the remaining delay or lease; -1 if it has neither
 * @param node the node that holds it or last held it; may be empty
 * @param reason why it became a dead letter, or else why its last delivery failed; otherwise empty
 * @param orderingKey its ordering key, or empty
 * @param jobId its job ID without the ordering key, or empty
 * @param ttlMillis the time to live with which it was offered; -1 if it has none
 * @param blockedBy the sequence of the element that it waits for because of its ordering key; -1 if there is none
 * @param holder the bundle or remote client that holds it; empty unless it is in flight and its node has answered
 * @param heldMillis the time since its holder received it; -1 if unknown
 * @param messageType such as {@code TextMessage}, or the kind of its AMQP body; empty if it is not a message
 * @param propertyTypes the AMQP type, such as {@code int}, of each header that is a property of a message
 */
public record ElementView(
        long sequence,
        ElementState state,
        int attempts,
        long ageMillis,
        long remainingMillis,
        String node,
        String reason,
        Content content,
        String orderingKey,
        String jobId,
        Map<String, String> headers,
        int priority,
        long ttlMillis,
        long blockedBy,
        String holder,
        long heldMillis,
        String messageType,
        Map<String, String> propertyTypes) {
    /** Whether it waits for an earlier element with its ordering key, and therefore cannot be delivered now. */
    public boolean waitsForKey() {
        return state == ElementState.DELAYED && remainingMillis < 0 && !orderingKey.isEmpty();
    }

    /** The name of a header, followed by its type if it has one. */
    public String typed(String header) {
        return propertyTypes.containsKey(header) ? header + " (" + propertyTypes.get(header) + ")" : header;
    }

    /** Whether its priority differs from the default, and is therefore worth showing. */
    public boolean hasPriority() {
        return priority != OfferOptions.DEFAULT_PRIORITY;
    }
}
