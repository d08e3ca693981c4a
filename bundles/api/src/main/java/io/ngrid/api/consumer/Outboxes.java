package io.ngrid.api.consumer;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Lets the metrics read the running outboxes of this process, without a dependency between the two bundles. Thread-safe.
 *
 * @since 1.12
 */
public final class Outboxes {
    /** The map in which the outboxes record the last batch of each table, and the IDs that the cluster has had. */
    public static final String MAP = "ngrid.outbox";

    /**
     * What a relay has seen last.
     *
     * @param table the identity of its table; null if it has not read it yet
     * @param rows the committed rows
     * @param oldestMillis the age of the oldest row; 0 if there is none
     * @param refusedRows the rows that the cluster has refused
     * @param blockedDestinations the queues and topics that accept no rows
     * @param failing whether the relay cannot use the database or the cluster
     */
    public record Status(
            @Nullable Long table,
            long rows,
            long oldestMillis,
            long refusedRows,
            long blockedDestinations,
            boolean failing) {}

    /** A running outbox. */
    @FunctionalInterface
    public interface Source {
        /**
         * Reads the status without blocking.
         *
         * @return the status
         */
        Status status();
    }

    private static final List<Source> RUNNING = new CopyOnWriteArrayList<>();

    private Outboxes() {}

    /**
     * Registers an outbox.
     *
     * @param outbox the outbox
     */
    public static void add(Source outbox) {
        RUNNING.add(outbox);
    }

    /**
     * Removes an outbox, if it is registered.
     *
     * @param outbox the outbox
     */
    public static void remove(Source outbox) {
        RUNNING.remove(outbox);
    }

    /**
     * Reads all outboxes.
     *
     * @return one status for each table, even if several outboxes share it
     */
    public static List<Status> statuses() {
        Set<Long> tables = new HashSet<>();
        return RUNNING.stream()
                .map(Source::status)
                .filter(status -> status.table() == null || tables.add(status.table()))
                .toList();
    }
}
