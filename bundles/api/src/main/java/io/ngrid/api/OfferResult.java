package io.ngrid.api;

/**
 * The result of an {@linkplain DistributedQueue#offer(Object, OfferOptions) offer with options}.
 *
 * @param status whether the element was added and, if not, why
 * @param sequence the sequence of the element, or of the earlier one if it is a duplicate or was kept; 0 for a publication, if the queue is full, or if the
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
        /** The queue, or the element's ordering key, has no capacity for the element. Its deduplication key is not remembered. */
        FULL,
        /**
         * An element with this job ID is waiting, and was {@linkplain OfferOptions#keeping kept}. Takes precedence over {@link #FULL}.
         *
         * @since 1.13
         */
        KEPT
    }
}
