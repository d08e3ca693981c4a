package io.ngrid.outbox;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The statements with which {@link Admission} learns whose table it has. A
 * <i>grant</i> is a row without a destination, which admits its cluster until that cluster has recorded the identity.
 */
final class TableIdentity {
    private TableIdentity() {}

    /** Returns the statement that inserts a grant. */
    static String grant(UUID cluster) {
        return "INSERT INTO ngrid_outbox (cluster_id, token, destination, content, created_at) VALUES ('" + cluster
                + "', 0, '" + Row.NO_DESTINATION + "', '0', 0)";
    }

    /** Reads the table in an application's transaction; null if it has no identity, or if that is later than the transaction's snapshot. */
    static @Nullable Table read(Connection connection, Dialect dialect) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query(dialect) + dialect.withoutSnapshot())) {
            return result.next() ? Table.read(dialect, result, 1) : null;
        }
    }

    static @Nullable Table read(RelayConnection connection) throws SQLException {
        try (ResultSet result = connection.query(query(connection.dialect()))) {
            return result.next() ? Table.read(connection.dialect(), result, 1) : null;
        }
    }

    private static String query(Dialect dialect) {
        return "SELECT " + dialect.place() + ", id FROM ngrid_outbox_id";
    }

    /** Takes a table without an identity into use. The grant comes first, so that no crash leaves a table that serves no cluster. */
    static Table create(RelayConnection connection, UUID cluster) throws SQLException {
        if (!hasRowOf(connection, cluster)) { // an earlier attempt may have failed after this step
            connection.update(grant(cluster));
        }
        SQLException failure = new SQLException("the table ngrid_outbox_id does not show the row that was inserted");
        try {
            connection.update(
                    "INSERT INTO ngrid_outbox_id (only_row, id) VALUES (1, " + new SecureRandom().nextLong() + ")");
        } catch (SQLException e) { // another relay may have been first
            failure = e;
        }
        Table table = read(connection);
        if (table == null) {
            throw failure;
        }
        return table;
    }

    /** Whether a row admits the cluster: a grant, one that a call has accepted for it, or the first row ever, before which nothing was relayed. */
    static boolean hasRowOf(RelayConnection connection, UUID cluster) throws SQLException {
        return connection.number("SELECT id FROM ngrid_outbox WHERE cluster_id = '" + cluster
                        + "' AND (id = 1 OR last_error IS NULL OR last_error <> '" + NewRow.UNCONFIRMED + "')"
                        + " OR cluster_id IS NULL AND id = 1"
                        + connection.dialect().limit(1))
                != null;
    }

    /** Inserts a grant if it becomes the first row ever. A relay of 1.12.0 has given its table an identity without a grant or a record. */
    static boolean grantIfUnused(RelayConnection connection, UUID cluster) throws SQLException {
        return connection.inTransaction(statement -> {
            statement.executeUpdate(grant(cluster), Statement.RETURN_GENERATED_KEYS);
            try (ResultSet keys = statement.getGeneratedKeys()) {
                return keys.next() && keys.getLong(1) == 1;
            }
        });
    }

    static SentBatch grants(RelayConnection connection, UUID cluster) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (ResultSet result = connection.query("SELECT id FROM ngrid_outbox WHERE destination = '"
                + Row.NO_DESTINATION + "' AND cluster_id = '" + cluster + "'")) {
            while (result.next()) {
                ids.add(result.getLong(1));
            }
        }
        return new SentBatch(ids, List.of(0L));
    }
}
