package io.ngrid.api;

/**
 * The result of an {@linkplain Grid#atomically atomic operation}. Any status other than {@link Status#DONE} means
 * that none of its parts was applied.
 *
 * @param status whether the operation was applied and, if not, why
 * @param part the zero-based position of the part that prevented the operation, or -1 if there is none
 * @since 1.1
 */
public record AtomicResult(Status status, int part) {
    /** The result of an operation that was applied. */
    public static final AtomicResult DONE = new AtomicResult(Status.DONE, -1);

    /** The status of an atomic operation. */
    public enum Status {
        /** All parts were applied. */
        DONE,
        /**
         * No part was applied because a map entry does not have the expected version. Read the entry again before
         * retrying.
         */
        CHANGED,
        /** No part was applied because a queue does not have enough capacity for the offered elements. */
        FULL,
        /**
         * No part was applied because the queues remember the deduplication keys of all offers, apart from those that
         * may be {@linkplain OfferOptions#withDuplicateOmitted omitted}. A worker then acknowledges its element.
         *
         * @since 1.4
         */
        DUPLICATE,
        /**
         * No part was applied because a lock is no longer held with the given token.
         *
         * @since 1.4
         */
        LOCK_LOST
    }

    /**
     * Returns whether the operation was applied.
     *
     * @return {@code true} if all parts were applied, {@code false} if none was
     */
    public boolean isDone() {
        return status == Status.DONE;
    }
}
