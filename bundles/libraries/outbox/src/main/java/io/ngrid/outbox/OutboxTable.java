package io.ngrid.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.ngrid.api.OfferOptions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The statements on the two tables. Each of the relay's statements commits by itself, so a stalled process holds no lock. */
final class OutboxTable {
    /** The most bytes of a batch, unless it has only one row. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** A query returns larger contents only after their sizes are known, which bounds the relay's memory. */
    private static final int INLINE_BYTES = MAX_BATCH_BYTES / Selection.MAX_ROWS;

    private static final int MAX_ERROR_LENGTH = 1_000;
    private static final long ABSENT_MILLIS = 60_000;

    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String QUERY_CANCELED = "57014";

    private static final String SELECT_IDENTITY = "SELECT id FROM ngrid_outbox_id";

    /**
     * The table's content at one time.
     *
     * @param oldestMillis when the oldest row was inserted; meaningless without rows
     * @param absentCluster the ID of another cluster that has left a row in the table for a minute
     */
    record Totals(
            long rows,
            long oldestMillis,
            long refused,
            @Nullable String absentCluster) {
        static final Totals EMPTY = new Totals(0, 0, 0, null);
    }

    private final DataSource dataSource;

    OutboxTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    static void insert(
            Connection connection, @Nullable UUID cluster, String destination, byte[] element, OfferOptions options)
            throws SQLException {
        byte[] content = RowContent.encode(element, options);
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO ngrid_outbox (token, destination, key_hash, content, created_at, cluster_id)"
                        + " VALUES (?, ?, ?, ?, ?, ?)")) {
            insert.setLong(1, ThreadLocalRandom.current().nextLong());
            insert.setString(2, destination);
            if (options.orderingKey().isPresent()) {
                // A collision only makes one key wait for a refused row of another.
                byte[] key = (destination + ' ' + options.orderingKey().get()).getBytes(UTF_8);
                insert.setLong(3, UUID.nameUUIDFromBytes(key).getLeastSignificantBits());
            } else {
                insert.setNull(3, Types.BIGINT);
            }
            insert.setBytes(4, content);
            insert.setLong(5, System.currentTimeMillis());
            insert.setString(6, Objects.toString(cluster, null));
            insert.executeUpdate();
        }
    }

    /** Returns the random number that tells this table from others with the same cluster. The first relay chooses it. */
    long identity() throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            Long identity = firstLong(connection, SELECT_IDENTITY);
            if (identity != null) {
                return identity;
            }
            long chosen = new SecureRandom().nextLong();
            try {
                connection
                        .statement()
                        .executeUpdate("INSERT INTO ngrid_outbox_id (only_row, id) VALUES (1, " + chosen + ")");
                return chosen;
            } catch (SQLException e) {
                Long ofAnotherRelay = firstLong(connection, SELECT_IDENTITY);
                if (ofAnotherRelay == null) {
                    throw e;
                }
                return ofAnotherRelay;
            }
        }
    }

    boolean hasRows() throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            return firstLong(connection, "SELECT MIN(id) FROM ngrid_outbox") != null;
        }
    }

    private static @Nullable Long firstLong(RelayConnection connection, String query) throws SQLException {
        try (ResultSet result = connection.statement().executeQuery(query)) {
            return result.next() ? result.getObject(1, Long.class) : null;
        }
    }

    /** @param own null while it is unknown which rows belong to other clusters */
    Totals totals(@Nullable ClusterRows own) throws SQLException {
        String isLeft = own == null
                ? "1 = 0"
                : "NOT " + own.condition() + " AND o.created_at < " + (System.currentTimeMillis() - ABSENT_MILLIS);
        try (RelayConnection connection = RelayConnection.open(dataSource);
                ResultSet result = connection
                        .statement()
                        .executeQuery("SELECT COUNT(*), MIN(created_at), COUNT(retry_at), MIN(CASE WHEN " + isLeft
                                + " THEN cluster_id END) FROM ngrid_outbox o")) {
            result.next();
            return new Totals(result.getLong(1), result.getLong(2), result.getLong(3), result.getString(4));
        }
    }

    void delete(SentBatch sent) throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            delete(connection, sent);
        }
    }

    private static void delete(RelayConnection connection, SentBatch sent) throws SQLException {
        if (!sent.ids().isEmpty()) {
            // Only MariaDB executes these comments. It would otherwise scan a small table, and wait for every open
            // transaction with a row in it.
            connection
                    .statement()
                    .executeUpdate("DELETE /*! ngrid_outbox */ FROM ngrid_outbox /*! FORCE INDEX (PRIMARY) */ WHERE "
                            + matching(sent.ids(), sent.tokens()));
        }
    }

    private static String matching(List<Long> ids, List<Long> tokens) {
        return ids.isEmpty() ? "1 = 0" : "id IN " + list(ids) + " AND token IN " + list(tokens);
    }

    /**
     * Deletes the rows that have been sent, and then reads the next batch. One statement chooses its rows, so the batch never lacks a row that
     * was committed before one that it contains.
     *
     * @param isDeleted whether this relay has deleted those rows before
     * @return null if the table has another identity, or if another session has deleted one of the rows meanwhile
     */
    @Nullable
    List<Row> deleteAndSelect(SentBatch sent, boolean isDeleted, Selection selection, long identity)
            throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            if (!isDeleted) {
                delete(connection, sent);
            }
            List<Row> rows = select(connection, sent, selection, identity);
            return rows == null ? null : withLargeContents(connection, rows);
        } catch (SQLException e) {
            if (SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }

    /** The content of a large row is empty. */
    private static @Nullable List<Row> select(
            RelayConnection connection, SentBatch sent, Selection selection, long identity) throws SQLException {
        int probed = Math.min(1, sent.ids().size()); // one statement has deleted all of them
        String remaining = matching(sent.ids().subList(0, probed), sent.tokens().subList(0, probed));
        String query = "SELECT o.id, o.token, o.destination, o.attempts,"
                + " CASE WHEN OCTET_LENGTH(o.content) <= " + INLINE_BYTES + " THEN o.content END,"
                + " OCTET_LENGTH(o.content), (" + SELECT_IDENTITY + "),"
                + " (SELECT COUNT(*) FROM ngrid_outbox WHERE " + remaining + ") FROM ngrid_outbox o WHERE "
                + selection.condition() + " ORDER BY " + selection.order() + " LIMIT " + selection.limit();
        List<Row> rows = new ArrayList<>();
        long bytes = 0;
        try (ResultSet result = connection.statement().executeQuery(query)) {
            while (result.next()) {
                bytes += result.getLong(6);
                if (result.getLong(7) != identity) {
                    return null;
                } else if (result.getLong(8) > 0) {
                    throw new SQLException(
                            "a query still shows the rows that the relay has deleted; give it a DataSource"
                                    + " that reads from the primary, and a user whose policies permit DELETE");
                } else if (bytes > MAX_BATCH_BYTES && !rows.isEmpty()) {
                    break;
                }
                byte[] content = result.getBytes(5);
                rows.add(new Row(
                        result.getLong(1),
                        result.getLong(2),
                        result.getString(3),
                        result.getInt(4),
                        content == null ? new byte[0] : content));
            }
        }
        return rows;
    }

    private static @Nullable List<Row> withLargeContents(RelayConnection connection, List<Row> rows)
            throws SQLException {
        List<Long> large = rows.stream()
                .filter(row -> row.content().length == 0)
                .map(Row::id)
                .toList();
        if (large.isEmpty()) {
            return rows;
        }
        Map<Long, byte[]> byToken = new HashMap<>();
        try (ResultSet result = connection
                .statement()
                .executeQuery("SELECT token, content FROM ngrid_outbox WHERE id IN " + list(large))) {
            while (result.next()) {
                byToken.put(result.getLong(1), result.getBytes(2));
            }
        }
        List<Row> complete = new ArrayList<>(rows.size());
        for (Row row : rows) {
            byte[] content = row.content().length == 0 ? byToken.get(row.token()) : row.content();
            if (content == null) {
                return null;
            }
            complete.add(new Row(row.id(), row.token(), row.destination(), row.attempts(), content));
        }
        return complete;
    }

    /** Excludes a row and its ordering key from the batches, and schedules its retry. Returns false if the row is locked. */
    boolean markRefused(Row row, String reason, long retryMillis) throws SQLException {
        return update(row, reason, ", attempts = attempts + 1, retry_at = " + retryMillis);
    }

    /** Shows operators why a row waits, unless it is locked. */
    void describe(Row row, String reason) throws SQLException {
        var _ = update(row, reason, "");
    }

    /** An operator who deletes the row holds its lock until the commit, for which the other rows must not wait. */
    private boolean update(Row row, String reason, String assignments) throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            PreparedStatement update = connection.prepare(
                    "UPDATE ngrid_outbox SET last_error = ?" + assignments + " WHERE id = ? AND token = ?", 1);
            // Any character set of the database can store ASCII.
            String ascii = reason.replaceAll("[^ -~]", "?");
            update.setString(1, ascii.substring(0, Math.min(ascii.length(), MAX_ERROR_LENGTH)));
            update.setLong(2, row.id());
            update.setLong(3, row.token());
            update.executeUpdate();
            return true;
        } catch (SQLException e) {
            if (e instanceof SQLTimeoutException || QUERY_CANCELED.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    private static String list(Collection<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(joining(",", "(", ")"));
    }
}
