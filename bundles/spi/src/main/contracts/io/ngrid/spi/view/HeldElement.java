package io.ngrid.spi.view;

/**
 * An element that is leased to a consumer.
 *
 * @param sequence its sequence
 * @param node the consumer's node
 * @param attempt the number of deliveries, including this one
 * @param leftMillis the remaining lease time, in milliseconds
 */
public record HeldElement(long sequence, String node, int attempt, long leftMillis) {}
