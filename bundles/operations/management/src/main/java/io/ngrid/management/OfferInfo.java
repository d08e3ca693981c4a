package io.ngrid.management;

/**
 * The result of an offer.
 *
 * @param status ADDED, DUPLICATE, KEPT, or FULL if the queue or the ordering key has no room
 * @param sequence the sequence of the element; -1 if it has none
 * @since 1.5
 */
public record OfferInfo(String status, long sequence) {}
