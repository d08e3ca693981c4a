package io.ngrid.api;

import java.time.Duration;

/**
 * Describes why an element became a dead letter. The element itself is in the dead-letter queue, under the same
 * sequence number.
 *
 * @param sequence the sequence number that the element had in its original queue
 * @param attempts the number of times the element was delivered from its original queue
 * @param reason the reason given by the last consumer, or the reason the element was removed from the queue
 * @param node the node that last held the element, or an empty string if it was never delivered
 * @param age the time since the element became a dead letter
 * @since 1.1
 */
public record DeadLetter(long sequence, int attempts, String reason, String node, Duration age) {}
