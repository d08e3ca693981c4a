package io.ngrid.api;

/**
 * Makes an operation idempotent, even across a restart of the producer's process.
 *
 * <p>A producer is one sequential sender: it must know the result of one sequence before it uses a higher one. Threads that send
 * concurrently need different producer names. The cluster keeps only the last sequence and result of each producer, for 7 days
 * after its last use, and for at most 100,000 producers.
 *
 * <ul>
 *   <li>Repeating the last sequence returns the stored result. The element is not compared: a different element is not added.
 *   <li>{@code false} (the queue was full) is a stored result too. Retry that offer with the {@link #next} ID.
 *   <li>A lower sequence is never executed, and fails with an {@link OutcomeUnknownException}.
 * </ul>
 *
 * @param producer name of the producer, one for the whole cluster; see {@link Names}
 * @param sequence number of the operation, from 1; gaps are allowed
 * @since 1.1
 */
public record OperationId(String producer, long sequence) {
    /**
     * Checks the ID.
     *
     * @throws IllegalArgumentException if the sequence is below 1
     * @throws ConfigurationException if the name is not allowed
     */
    public OperationId {
        Names.check("producer", producer);
        if (sequence < 1) {
            throw new IllegalArgumentException(
                    "producer " + producer + " has sequence " + sequence + "; allowed: 1 or more");
        }
    }

    /**
     * The ID of the next operation.
     *
     * @return the same producer with the next sequence
     */
    public OperationId next() {
        return new OperationId(producer, sequence + 1);
    }
}
