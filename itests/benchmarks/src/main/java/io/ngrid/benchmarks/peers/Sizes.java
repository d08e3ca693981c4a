package io.ngrid.benchmarks.peers;

import java.time.Duration;

/**
 * The sizes of the rows that only clients have.
 *
 * @param backlog the number of elements in the cluster while a one-off job starts
 * @param idleClients the number of idle clients
 * @param idleTime how long the log is observed while they are idle
 */
public record Sizes(int backlog, int idleClients, Duration idleTime) {
    /** The idle time covers the default interval at which a server checks the logins again. */
    public static final Sizes FULL = new Sizes(500_000, 500, Duration.ofSeconds(15));

    /** Only tests the set-up. */
    public static final Sizes QUICK = new Sizes(10_000, 20, Duration.ofSeconds(2));
}
