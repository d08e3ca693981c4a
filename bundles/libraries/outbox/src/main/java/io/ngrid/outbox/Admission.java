package io.ngrid.outbox;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.Outboxes;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the table of a relay, and decides whether it serves the node's cluster. It does if the {@link OutboxMap} has its identity, if it has
 * a row that admits the cluster, or if it has never been used. Otherwise an instance that has formed a cluster of its own by mistake would take
 * jobs that no worker sees. Thread-safe.
 */
final class Admission {
    /** The longest wait of a start or a call for a check, because the database may be unreachable, or its pool exhausted. */
    static final long WAIT_SECONDS = 10;

    private record Decision(long table, UUID cluster, boolean served) {}

    private final NGridNode node;
    private final DataSource dataSource;
    private final ThreadFactory threads;
    private final AtomicReference<CompletableFuture<@Nullable Throwable>> requested =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    private volatile @Nullable String location;
    private volatile @Nullable Long identity;
    private volatile @Nullable Decision decision;

    Admission(NGridNode node, DataSource dataSource, ThreadFactory threads) {
        this.node = node;
        this.dataSource = dataSource;
        this.threads = threads;
    }

    /** Null until a connection has been opened. */
    @Nullable
    String location() {
        return location;
    }

    /** Null until the table has one. */
    @Nullable
    Long identity() {
        return identity;
    }

    /** The identity of the table, if it is known to serve this cluster. */
    @Nullable
    Long servingTable(@Nullable UUID cluster) {
        Decision last = decision;
        return last != null && last.served() && last.cluster().equals(cluster) ? last.table() : null;
    }

    /**
     * Reads the table, and records in the cluster that it serves it.
     *
     * @return its identity
     * @throws ConfigurationException if it serves only other clusters, or if the database is not supported
     */
    synchronized long check() throws SQLException {
        UUID cluster = node.clusterId().orElse(null);
        long table;
        boolean admitted;
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            location = connection.location();
            Long stored = connection.number(TableIdentity.SELECT);
            identity = stored;
            if (cluster == null) {
                throw new NoQuorumException(node.reason());
            }
            table = stored == null ? TableIdentity.create(connection, cluster) : stored;
            identity = table;
            // The rows are read before the map, because a row is deleted only after the map has the entry.
            admitted = stored == null
                    || stored.equals(servingTable(cluster))
                    || Outboxes.isTestCluster(cluster)
                    || TableIdentity.hasRowOf(connection, cluster);
        }
        if (admitted) {
            decision = new Decision(table, cluster, true);
        }
        if (!node.canServe()) {
            throw new NoQuorumException(node.reason());
        }
        admitted = admitted || OutboxMap.hasTable(node, table) || isUnused(table, cluster);
        decision = new Decision(table, cluster, admitted);
        if (!admitted) {
            throw refusal(cluster);
        }
        OutboxMap.open(node).computeIfAbsent(OutboxMap.key(table), _ -> new byte[0]);
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            OutboxTable.delete(connection, TableIdentity.grants(connection, cluster));
        }
        return table;
    }

    /** The test consumes an ID, so it could not succeed a second time. */
    private boolean isUnused(long table, UUID cluster) throws SQLException {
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
     * @param seen the identity on that connection
     * @return false if only a quorum could decide, which a call must not need
     * @throws ConfigurationException if the table serves only other clusters
     */
    boolean admit(UUID cluster, @Nullable Long seen) {
        Long table = seen == null ? identity : seen;
        if (table == null || table.equals(servingTable(cluster)) || Outboxes.isTestCluster(cluster)) {
            return true;
        }
        // A single voter is its own quorum, and is what an instance without its peers becomes.
        boolean mayAssume = node.members().size() > 1 && !new Decision(table, cluster, false).equals(decision);
        if (mayAssume && !node.canServe()) {
            return false;
        }
        try {
            // This needs no connection, of which the callers may hold all.
            if (OutboxMap.hasTable(node, table)) {
                if (table.equals(identity)) {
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
        Long serving = servingTable(cluster);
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
        return new ConfigurationException("the outbox's table belongs to another cluster than that of node " + node.id()
                + ", whose voters are " + node.members() + ". If the node should have joined that cluster, correct its"
                + " peers. To let the table serve this cluster too, run: " + TableIdentity.grant(cluster));
    }
}
