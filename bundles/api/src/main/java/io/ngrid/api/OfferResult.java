package io.ngrid.api;

/**
 * The result of an {@linkplain DistributedQueue#offer(Object, OfferOptions) offer with options}.
 *
 * @param status whether the element was added and, if not, why
 * @param sequence the sequence of the element, or of the earlier one for a duplicate; 0 for a publication, if the queue is full, or if the
 *     earlier element was added before an online restore or import
 * @since 1.4
 */
public record OfferResult(Status status, long sequence) {
    /** The status of an offer. */
    public enum Status {
        /** The element was added. */
        ADDED,
        /** An element with this deduplication key was added earlier. Takes precedence over {@link #FULL}. */
        DUPLICATE,
        /** The queue has no capacity for the element. Its deduplication key is not remembered. */
        FULL
    }
}
