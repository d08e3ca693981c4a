package io.ngrid.management;

/**
 * The result of an offer.
 *
 * @param status ADDED, DUPLICATE or FULL
 * @param sequence the sequence of the element; -1 if it has none
 * @since 1.5
 */
public record OfferInfo(String status, long sequence) {}
