package io.ngrid.runtime;

import io.ngrid.api.Grid;
import io.ngrid.api.QueueSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets the metrics and the nodes read the running outboxes of this process, without a dependency on their bundle. Thread-safe.
 *
 * @since 1.12
 */
public final class Outboxes {
    /** The map in which the outboxes record the last batch of each table, and the IDs that the cluster has had. */
    public static final String MAP = "ngrid.outbox";

    /** The time after which a problem of an outbox needs an operator. An election or a short outage of the database ends earlier. */
    public static final long STALLED_MILLIS = 30_000;

    /**
     * What a relay has seen last.
     *
     * @param table the identity of its table; null if it has not read it yet
     * @param rows the committed rows
     * @param oldestMillis the age of the oldest row; 0 if there is none
     * @param refusedRows the rows that the cluster has refused
     * @param blockedDestinations the queues and topics that accept no rows, each with the reason
     * @param absentCluster the ID of another cluster whose rows no relay takes; null if there is none
     * @param stalledMillis the time since the relay last completed a pass without a problem, or since its start. A relay that works does that
     *     about once a second, even without rows. The time also grows while it hangs in a call
     * @param problem why the last pass sent nothing, and the remedy if it is known; null if that pass succeeded
     */
    public record Status(
            @Nullable Long table,
            long rows,
            long oldestMillis,
            long refusedRows,
            List<String> blockedDestinations,
            @Nullable String absentCluster,
            long stalledMillis,
            @Nullable String problem) {
        /**
         * Tells whether the last pass has failed.
         *
         * @return whether there is a problem
         */
        public boolean failing() {
            return problem != null;
        }

        /**
         * Tells whether the relay has been failing or hanging for {@link #STALLED_MILLIS}.
         *
         * @return whether it needs an operator
         */
        public boolean stalled() {
            return stalledMillis >= STALLED_MILLIS;
        }
    }

    /**
     * Implemented by a client, which knows only the queues and topics that it asks for.
     *
     * @since 1.13
     */
    public interface Destinations {
        /**
         * Reads the settings of the queues that receive the rows of a destination. It blocks like a read.
         *
         * @param destination a queue, or the qualified name of a topic
         * @return those of the queue, or of the topic's subscriptions
         */
        List<QueueSettings> receiversOf(String destination);
    }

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

    private record Running(Grid grid, Source outbox) {}

    private static final List<Running> RUNNING = new CopyOnWriteArrayList<>();

    private static final Set<UUID> TEST_CLUSTERS = ConcurrentHashMap.newKeySet();

    private Outboxes() {}

    /**
     * Lets every table serve the cluster of a test node, which is new in each test, while the database is often kept.
     *
     * @param cluster its ID
     * @param running false when the node closes
     * @since 1.13
     */
    public static void setTestCluster(UUID cluster, boolean running) {
        if (running) {
            TEST_CLUSTERS.add(cluster);
        } else {
            TEST_CLUSTERS.remove(cluster);
        }
    }

    /**
     * Tells whether a cluster is that of a running test node.
     *
     * @param cluster its ID
     * @return whether every table serves it
     * @since 1.13
     */
    public static boolean isTestCluster(UUID cluster) {
        return TEST_CLUSTERS.contains(cluster);
    }

    /**
     * Registers an outbox.
     *
     * @param grid the node or client to which it relays
     * @param outbox the outbox
     */
    public static void add(Grid grid, Source outbox) {
        RUNNING.add(new Running(grid, outbox));
    }

    /**
     * Removes an outbox, if it is registered.
     *
     * @param outbox the outbox
     */
    public static void remove(Source outbox) {
        RUNNING.removeIf(running -> running.outbox().equals(outbox));
    }

    /**
     * Reads the outboxes of some nodes or clients.
     *
     * @param grids selects among those that the outboxes were started with
     * @return one status for each outbox
     */
    public static List<Status> statusesOf(Predicate<Grid> grids) {
        return RUNNING.stream()
                .filter(running -> grids.test(running.grid()))
                .map(running -> running.outbox().status())
                .toList();
    }

    /**
     * Reads all outboxes.
     *
     * @return one status for each table, even if several outboxes share it
     */
    public static List<Status> statuses() {
        Set<Long> tables = new HashSet<>();
        return statusesOf(_ -> true).stream()
                .filter(status -> status.table() == null || tables.add(status.table()))
                .toList();
    }
}
