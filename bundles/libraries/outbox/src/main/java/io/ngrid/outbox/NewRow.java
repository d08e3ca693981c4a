package io.ngrid.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.api.JobId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The row that a call inserts on the application's connection.
 *
 * @param orderingKey the rows with equal values keep their order; null if that of this row does not matter
 * @param content see {@link RowContent}
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
record NewRow(UUID cluster, String destination, @Nullable String orderingKey, byte[] content) {
    /** The {@code last_error} of a row for which {@link Admission} could not decide. Such a row does not admit its cluster. */
    static final String UNCONFIRMED = "the node had no quorum during the call";

    private static final String INSERT =
            "INSERT INTO ngrid_outbox (token, destination, key_hash, content, created_at, cluster_id, last_error)";

    /** The calls for one job must keep their order, also without an ordering key. */
    static String orderOf(JobId job) {
        return Objects.requireNonNullElse(job.orderingKey(), job.id());
    }

    /** Inserts the row only if the connection's table is this one. The check costs no further request. */
    boolean insertInto(Connection connection, Table table) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                INSERT + " SELECT ?, ?, ?, ?, ?, ?, ? FROM ngrid_outbox_id WHERE id = ? AND "
                        + table.dialect().place() + " = ?")) {
            bind(insert, true);
            insert.setLong(8, table.identity());
            insert.setString(9, table.place());
            return insert.executeUpdate() > 0;
        }
    }

    void insert(Connection connection, boolean isConfirmed) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT + " VALUES (?, ?, ?, ?, ?, ?, ?)")) {
            bind(insert, isConfirmed);
            insert.executeUpdate();
        }
    }

    private void bind(PreparedStatement insert, boolean isConfirmed) throws SQLException {
        insert.setLong(1, ThreadLocalRandom.current().nextLong());
        insert.setString(2, destination);
        if (orderingKey != null) {
            // A collision only makes one key wait for a refused row of another.
            byte[] key = (destination + ' ' + orderingKey).getBytes(UTF_8);
            insert.setLong(3, UUID.nameUUIDFromBytes(key).getLeastSignificantBits());
        } else {
            insert.setNull(3, Types.BIGINT);
        }
        insert.setBytes(4, content);
        insert.setLong(5, System.currentTimeMillis());
        insert.setString(6, cluster.toString());
        insert.setString(7, isConfirmed ? null : UNCONFIRMED);
    }
}
