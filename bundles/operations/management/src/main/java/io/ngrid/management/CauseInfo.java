package io.ngrid.management;

/**
 * The dead letters whose reasons differ only in details, such as IDs and nodes.
 *
 * @param id selects them in {@link QueueMXBean#startCauseSearch}
 * @param cause their common text, which is untrusted
 * @param count their number
 * @param example the sequence of one of them
 * @since 1.5
 */
public record CauseInfo(String id, String cause, long count, long example) {}
