package io.ngrid.node.state.queue;

/**
 * Monotonic counters since a queue was created.
 *
 * @param receipts receives that returned at least one element
 * @param acked acknowledged elements
 * @param expired elements whose TTL expired; for a dead-letter queue, see {@link ReadOnlyQueue#droppedDeadLetters}
 * @param redelivered deliveries other than an element's first
 */
public record Totals(long receipts, long acked, long expired, long redelivered) {
    static final Totals NONE = new Totals(0, 0, 0, 0);
}
