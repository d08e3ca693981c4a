package io.ngrid.api;

/**
 * The result of {@linkplain DistributedQueue#cancel(JobId) cancelling a job}. In every case, the queue has no current element with the ID
 * afterwards.
 *
 * @since 1.13
 */
public enum CancelResult {
    /** The element was removed before its first delivery, so it never runs. */
    CANCELLED,
    /** An element with the ID is in flight, or was delivered before. It may have run or may still finish, but it is not delivered again. */
    MAYBE_STARTED,
    /** The queue has no element with the ID. It may have been handled already, or be a dead letter. */
    NOT_FOUND
}
