package io.ngrid.outbox;

import static java.util.stream.Collectors.joining;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The relay's statements on the rows. Confined to its thread. */
final class OutboxTable {
    /** The most bytes of a batch, unless it has only one row. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    /** A query returns larger contents only after their sizes are known, which bounds the relay's memory. */
    private static final int INLINE_BYTES = MAX_BATCH_BYTES / Selection.MAX_ROWS;

    private static final int MAX_ERROR_LENGTH = 1_000;
    private static final long ABSENT_MILLIS = 60_000;

    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String QUERY_CANCELED = "57014";

    /**
     * The table's content at one time.
     *
     * @param oldestMillis when the oldest row was inserted; meaningless without rows
     * @param refused the refused rows of this cluster
     * @param absentCluster the ID of another cluster that has left a row in the table for a minute
     */
    record Totals(
            long rows,
            long oldestMillis,
            long refused,
            @Nullable String absentCluster,
            @Nullable Table table) {
        static final Totals EMPTY = new Totals(0, 0, 0, null, null);
    }

    private final DataSource dataSource;
    private @Nullable SentBatch deleted;
    private boolean isDeletionConfirmed;
    private boolean showsOnlyStoredCommits;

    OutboxTable(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    boolean hasRows() throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            return connection.number("SELECT MIN(id) FROM ngrid_outbox") != null;
        }
    }

    /** @param own null while it is unknown which rows belong to other clusters */
    Totals totals(@Nullable ClusterRows own) throws SQLException {
        String isOwn = own == null ? "1 = 1" : own.condition();
        String query = "SELECT COUNT(*), MIN(created_at), COUNT(CASE WHEN " + isOwn + " THEN retry_at END),"
                + " MIN(CASE WHEN NOT (" + isOwn + ") AND o.created_at < "
                + (System.currentTimeMillis() - ABSENT_MILLIS)
                + " THEN cluster_id END), ";
        try (RelayConnection connection = RelayConnection.open(dataSource);
                ResultSet result = connection.query(query + Table.columns(connection.dialect())
                        + " FROM ngrid_outbox o WHERE o.destination <> '" + Row.NO_DESTINATION + "'")) {
            result.next();
            return new Totals(
                    result.getLong(1),
                    result.getLong(2),
                    result.getLong(3),
                    result.getString(4),
                    Table.read(connection.dialect(), result, 5));
        }
    }

    void delete(SentBatch sent) throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            delete(connection, sent);
        }
    }

    /** Returns whether this statement has deleted a row, and so has had a commit to confirm. */
    static boolean delete(RelayConnection connection, SentBatch sent) throws SQLException {
        if (sent.ids().isEmpty()) {
            return false;
        }
        // MySQL accepts an index hint only in its form for several tables.
        String target = connection.dialect() == Dialect.MYSQL ? "ngrid_outbox " : "";
        return connection.update("DELETE " + target + "FROM ngrid_outbox"
                        + connection.dialect().using("PRIMARY") + " WHERE " + matching(sent.ids(), sent.tokens()))
                > 0;
    }

    private static String matching(List<Long> ids, List<Long> tokens) {
        return ids.isEmpty() ? "1 = 0" : "id IN " + list(ids) + " AND token IN " + list(tokens);
    }

    /**
     * Deletes the rows that have been sent, and then reads the next batch. One statement chooses its rows, so the batch never lacks a row that
     * was committed before one that it contains.
     *
     * @return null if the connection leads to another table, or if another session has deleted one of the rows meanwhile
     */
    @Nullable
    List<Row> deleteAndSelect(SentBatch sent, Selection selection, Table table) throws SQLException {
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            if (!sent.equals(deleted)) {
                isDeletionConfirmed = delete(connection, sent);
                deleted = sent;
            }
            showsOnlyStoredCommits = connection.dialect().showsOnlyStoredCommits();
            List<Row> rows = select(connection, sent, selection, table);
            return rows == null ? null : withLargeContents(connection, rows);
        } catch (SQLException e) {
            if (SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }

    /**
     * Ensures that no crash or failover can undo the last deletion, or the rows that were selected after it. A deletion that has found no rows
     * proves nothing, because it may have seen one whose commit was never confirmed.
     *
     * @return false if the selection is outdated
     */
    boolean makeDurable() throws SQLException {
        if (isDeletionConfirmed && showsOnlyStoredCommits) {
            return true;
        }
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            new Barrier(connection).pass();
            // A failover since the first deletion would have brought the rows back.
            if (!isDeletionConfirmed && deleted != null && delete(connection, deleted)) {
                return false;
            }
            isDeletionConfirmed = true;
            return true;
        }
    }

    /** Must follow each exception, because the database may have lost a deletion. */
    void reset() {
        deleted = null;
    }

    /** The content of a large row is empty. */
    private static @Nullable List<Row> select(
            RelayConnection connection, SentBatch sent, Selection selection, Table table) throws SQLException {
        int probed = Math.min(1, sent.ids().size()); // one statement has deleted all of them
        String remaining = matching(sent.ids().subList(0, probed), sent.tokens().subList(0, probed));
        String query = "SELECT o.id, o.token, o.destination, o.attempts,"
                + " CASE WHEN OCTET_LENGTH(o.content) <= " + INLINE_BYTES + " THEN o.content END,"
                + " OCTET_LENGTH(o.content), " + Table.columns(connection.dialect()) + ","
                + " (SELECT COUNT(*) FROM ngrid_outbox WHERE " + remaining + ") "
                + selection.clauses(connection.dialect());
        List<Row> rows = new ArrayList<>();
        long bytes = 0;
        try (ResultSet result = connection.query(query)) {
            while (result.next()) {
                bytes += result.getLong(6);
                if (!table.equals(Table.read(connection.dialect(), result, 7))) {
                    return null;
                } else if (result.getLong(9) > 0) {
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
        try (ResultSet result =
                connection.query("SELECT token, content FROM ngrid_outbox WHERE id IN " + list(large))) {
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
        // Any character set can store ASCII. Whether a backslash escapes depends on the session, so it is replaced too.
        String ascii = reason.replaceAll("[^ -~]|\\\\", "?");
        String text =
                ascii.substring(0, Math.min(ascii.length(), MAX_ERROR_LENGTH)).replace("'", "''");
        try (RelayConnection connection = RelayConnection.open(dataSource)) {
            connection.update(
                    "UPDATE ngrid_outbox SET last_error = '" + text + "'" + assignments + " WHERE id = " + row.id()
                            + " AND token = " + row.token(),
                    1);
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
