package io.ngrid.api;

/**
 * Makes an operation idempotent, even across restarts of the producer's process.
 *
 * <p>A producer is a single sequential sender: it must know the result of one sequence number before it uses a higher
 * one. Threads that send concurrently need different producer names. The cluster keeps only the last sequence number
 * and result of each producer, for 7 days after its last use and for at most 100,000 producers.
 *
 * <ul>
 *   <li>Repeating the last sequence number returns the stored result. Elements are not compared, so a different element
 *       is not added.
 *   <li>{@code false} (the queue was full) is stored like any other result. Retry such an offer with the {@link #next}
 *       ID.
 *   <li>A lower sequence number is never executed, and fails with {@link OutcomeUnknownException}.
 * </ul>
 *
 * @param producer the name of the producer, unique within the cluster; see {@link Names}
 * @param sequence the sequence number of the operation, starting at 1; gaps are allowed
 * @since 1.1
 */
public record OperationId(String producer, long sequence) {
    /**
     * Creates and validates an operation ID.
     *
     * @throws IllegalArgumentException if the sequence number is less than 1
     * @throws ConfigurationException if the producer name is invalid
     */
    public OperationId {
        Names.check("producer", producer);
        if (sequence < 1) {
            throw new IllegalArgumentException(
                    "producer " + producer + " has sequence " + sequence + "; allowed: 1 or more");
        }
    }

    /**
     * Returns the ID for this producer's next operation.
     *
     * @return an ID with the same producer and the next sequence number
     */
    public OperationId next() {
        return new OperationId(producer, sequence + 1);
    }
}
