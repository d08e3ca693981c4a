package io.ngrid.outbox;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.Printable;
import io.ngrid.runtime.Outboxes;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the table of a relay, and decides whether it serves the relay's cluster. It does if the {@link OutboxMap} has its identity, if it has
 * a row that admits the cluster, or if it has never been used. Otherwise an instance that has formed a cluster of its own by mistake would take
 * jobs that no worker sees. Thread-safe.
 */
final class Admission {
    /** The longest wait of a start or a call for a check, because the database may be unreachable, or its pool exhausted. */
    static final long WAIT_SECONDS = 10;

    private record Decision(Table table, UUID cluster, boolean served) {}

    private final Grid grid;
    private final DataSource dataSource;
    private final ThreadFactory threads;
    private final AtomicReference<CompletableFuture<@Nullable Throwable>> requested =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    private volatile @Nullable Location location;
    private volatile @Nullable Table known;
    private volatile @Nullable Decision decision;

    Admission(Grid grid, DataSource dataSource, ThreadFactory threads) {
        this.grid = grid;
        this.dataSource = dataSource;
        this.threads = threads;
    }

    /** Null until a connection has been opened. */
    @Nullable
    Location location() {
        return location;
    }

    /** Null until it has an identity. */
    @Nullable
    Table table() {
        return known;
    }

    /** The table, if it is known to serve this cluster. */
    @Nullable
    Table servingTable(@Nullable UUID cluster) {
        Decision last = decision;
        return last != null && last.served() && last.cluster().equals(cluster) ? last.table() : null;
    }

    /**
     * Reads the table, and records in the cluster that it serves it.
     *
     * @return the table
     * @throws ConfigurationException if it serves only other clusters, or if the database is not supported
     */
    synchronized Table check() throws SQLException {
        UUID cluster = grid.clusterId().orElse(null);
        Table table;
        boolean admitted;
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            Location reached = connection.location();
            Location earlier = known == null ? null : location;
            boolean hasMoved = earlier != null && !earlier.name().equals(reached.name());
            location = hasMoved ? earlier : reached;
            Table stored = TableIdentity.read(connection);
            if (hasMoved && !Objects.equals(stored, known)) {
                throw new SQLException("its DataSource has led to " + reached + " instead; reset the schema of a"
                        + " connection before it returns to the pool, or give the outbox its own DataSource");
            }
            known = stored;
            if (cluster == null) {
                throw new NoQuorumException(grid.reason());
            }
            table = stored == null ? TableIdentity.create(connection, cluster) : stored;
            known = table;
            requireOriginal(table, cluster);
            // The rows are read before the map, because a row is deleted only after the map has the entry.
            admitted = stored == null
                    || stored.equals(servingTable(cluster))
                    || Outboxes.isTestCluster(cluster)
                    || TableIdentity.hasRowOf(connection, cluster);
        }
        if (admitted) {
            decision = new Decision(table, cluster, true);
        }
        if (!grid.canServe()) {
            throw new NoQuorumException(grid.reason());
        }
        admitted = admitted || OutboxMap.hasTable(grid, table) || isUnused(table, cluster);
        decision = new Decision(table, cluster, admitted);
        if (!admitted) {
            throw refusal(cluster);
        }
        OutboxMap.open(grid).computeIfAbsent(OutboxMap.key(table), _ -> new byte[0]);
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            OutboxTable.delete(connection, TableIdentity.grants(connection, cluster));
        }
        return table;
    }

    /** Two tables with one identity would overwrite each other's record of the last batch, and so repeat rows. */
    private void requireOriginal(Table table, UUID cluster) {
        Location original = Relays.originalOf(table, location, cluster);
        if (original != null) {
            throw new ConfigurationException("the outbox's tables in " + location + " have the same ID as those in "
                    + original + ", so one pair is a copy; empty ngrid_outbox and ngrid_outbox_id in the copy");
        }
    }

    /** The test consumes an ID, so it could not succeed a second time. */
    private boolean isUnused(Table table, UUID cluster) throws SQLException {
        if (new Decision(table, cluster, false).equals(decision)) {
            return false;
        }
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            return TableIdentity.grantIfUnused(connection, cluster);
        }
    }

    /**
     * Starts a check, unless another caller has. It has its own thread, because a {@code DataSource} can route by the caller's thread.
     *
     * @return completes within {@link #WAIT_SECONDS}, with the failure, or with null
     */
    CompletableFuture<@Nullable Throwable> checkAsync() {
        CompletableFuture<@Nullable Throwable> created = new CompletableFuture<>();
        CompletableFuture<@Nullable Throwable> check = requested.updateAndGet(last -> last.isDone() ? created : last);
        if (check.equals(created)) {
            threads.newThread(() -> {
                        try {
                            var _ = check();
                            created.complete(null);
                        } catch (SQLException | RuntimeException | Error e) {
                            created.complete(e);
                        }
                    })
                    .start();
        }
        return check.copy()
                .completeOnTimeout(
                        new SQLException("the database has not answered within " + WAIT_SECONDS + " s"),
                        WAIT_SECONDS,
                        TimeUnit.SECONDS);
    }

    /**
     * Decides on a call whose connection leads to this relay's table.
     *
     * @param seen the table on that connection
     * @return false if only a quorum could decide, which a call must not need
     * @throws ConfigurationException if the table serves only other clusters
     */
    boolean admit(UUID cluster, @Nullable Table seen) {
        Table table = seen == null ? known : seen;
        if (table == null || table.equals(servingTable(cluster))) {
            return true;
        }
        if (seen != null) {
            requireOriginal(seen, cluster);
        }
        if (Outboxes.isTestCluster(cluster)) {
            return true;
        }
        // The only voter is its own quorum, and is what an instance without its peers becomes.
        boolean isAlone = LocalNode.isOnlyVoter(grid);
        boolean mayAssume = !isAlone && !new Decision(table, cluster, false).equals(decision);
        if (mayAssume && !grid.canServe()) {
            return false;
        }
        try {
            // This needs no connection, of which the callers may hold all.
            if (OutboxMap.hasTable(grid, table)) {
                if (table.equals(known)) {
                    decision = new Decision(table, cluster, true);
                }
                return true;
            }
        } catch (NGridException e) {
            if (mayAssume) {
                return false;
            }
            throw e;
        }
        Throwable failure = checkAsync().join();
        Table serving = servingTable(cluster);
        if (serving != null && (seen == null || seen.equals(serving))) {
            return true;
        } else if (failure == null || failure instanceof ConfigurationException) {
            throw refusal(cluster);
        }
        throw new IllegalStateException(
                "the outbox cannot check whether its table serves this cluster: "
                        + Printable.message(failure.toString()),
                failure);
    }

    private ConfigurationException refusal(UUID cluster) {
        return new ConfigurationException("the outbox's table in " + location
                + " belongs to another cluster than that of " + LocalNode.describeWithRemedy(grid)
                + ". To let the table serve this cluster too, run: " + TableIdentity.grant(cluster));
    }
}
