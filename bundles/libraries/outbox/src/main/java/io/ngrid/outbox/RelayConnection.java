package io.ngrid.outbox;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A connection of the application's pool with the relay's settings. Not every pool resets them, so closing restores the earlier ones. Each
 * statement commits within one request, so a stalled process holds no lock.
 */
final class RelayConnection implements AutoCloseable {
    /** Statements that {@link #inTransaction} runs. */
    interface Work {
        /** Returns whether to commit. */
        boolean run(Statement statement) throws SQLException;
    }

    /** The server must end a statement that waits for a lock. A network timeout alone would leave its session behind. */
    private static final int STATEMENT_TIMEOUT_SECONDS = 20;

    /** Without it, a database host that has disappeared would stop the relay for good. */
    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    /**
     * In PostgreSQL, a serializable query would abort the application's transactions. The level applies to one transaction, because behind a
     * pooler such as PgBouncer, a setting of the session would reach the application. The statistics usually describe an empty table, for which
     * the planner would read and sort a whole backlog for each batch.
     */
    private static final String BEGIN_QUERY = "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL enable_seqscan = off;"
            + " SET LOCAL enable_sort = off; SET LOCAL jit = off; ";

    /** These settings deliver exactly the warnings of the commit. */
    private static final String BEGIN_UPDATE = "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL enable_seqscan = off;"
            + " SET LOCAL client_min_messages = error; ";

    private static final String COMMIT_UPDATE = "; SET LOCAL client_min_messages = warning; COMMIT";

    private final Connection connection;
    private Dialect dialect = Dialect.H2;
    private boolean autoCommit = true;
    private boolean readsUncommitted;
    private boolean untimed;
    private @Nullable Statement statement;
    private int statementTimeout;

    private RelayConnection(Connection connection) {
        this.connection = connection;
    }

    static RelayConnection open(DataSource dataSource) throws SQLException {
        RelayConnection opened = new RelayConnection(dataSource.getConnection());
        try {
            opened.configure();
            return opened;
        } catch (SQLException | RuntimeException e) {
            try (opened) {
                throw e;
            }
        }
    }

    private void configure() throws SQLException {
        dialect = Dialect.of(connection);
        untimed = connection.getNetworkTimeout() == 0;
        if (untimed) {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        }
        autoCommit = connection.getAutoCommit();
        if (!autoCommit) {
            connection.setAutoCommit(true);
        }
        readsUncommitted = dialect != Dialect.POSTGRESQL
                && connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED;
        if (readsUncommitted) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    Dialect dialect() {
        return dialect;
    }

    Location location() throws SQLException {
        return dialect.location(connection);
    }

    /** Returns a result that is valid until the next statement, or until this object is closed. */
    ResultSet query(String sql) throws SQLException {
        Statement query = statement(STATEMENT_TIMEOUT_SECONDS);
        if (dialect != Dialect.POSTGRESQL) {
            return query.executeQuery(sql);
        }
        execute(query, BEGIN_QUERY, sql + "; COMMIT");
        return query.getResultSet();
    }

    /** Returns the first column of a query's first row; null if there is none. */
    @Nullable
    Long number(String sql) throws SQLException {
        try (ResultSet result = query(sql)) {
            return result.next() ? result.getObject(1, Long.class) : null;
        }
    }

    int update(String sql) throws SQLException {
        return update(sql, STATEMENT_TIMEOUT_SECONDS);
    }

    /** Returns the number of rows, after the database has confirmed the commit as it does those of the application. */
    int update(String sql, int timeoutSeconds) throws SQLException {
        Statement update = statement(timeoutSeconds);
        if (dialect != Dialect.POSTGRESQL) {
            return update.executeUpdate(sql);
        }
        execute(update, BEGIN_UPDATE, sql + COMMIT_UPDATE);
        // If a timeout or an operator cancels the wait for a synchronous standby, the commit succeeds with a warning.
        SQLWarning warning = update.getWarnings();
        if (warning != null) {
            throw new SQLException(
                    "PostgreSQL has not confirmed a commit of the relay, so check its synchronous standby: "
                            + warning.getMessage(),
                    warning.getSQLState());
        }
        return update.getUpdateCount();
    }

    /** Sends a whole transaction, and moves to the result of the first statement after its beginning. */
    private void execute(Statement sender, String begin, String rest) throws SQLException {
        try {
            sender.execute(begin + rest);
        } catch (SQLException e) {
            // A pool would pass the failed transaction on, because the connection is in auto-commit mode.
            try {
                sender.execute("ROLLBACK");
            } catch (SQLException second) {
                e.addSuppressed(second);
                connection.abort(Runnable::run);
            }
            throw e;
        }
        for (long skipped = begin.chars().filter(c -> c == ';').count(); skipped > 0; skipped--) {
            sender.getMoreResults();
        }
    }

    /** For work that touches only rows that it has inserted, and so blocks no other session. Returns whether it has committed. */
    boolean inTransaction(Work work) throws SQLException {
        connection.setAutoCommit(false);
        boolean committed = false;
        try {
            if (work.run(statement(STATEMENT_TIMEOUT_SECONDS))) {
                connection.commit();
                committed = true;
            }
        } finally {
            if (!connection.isClosed()) {
                if (!committed) {
                    connection.rollback();
                }
                connection.setAutoCommit(true);
            }
        }
        return committed;
    }

    private Statement statement(int seconds) throws SQLException {
        closeStatement();
        Statement created = connection.createStatement();
        statement = created;
        statementTimeout = created.getQueryTimeout();
        created.setQueryTimeout(seconds);
        return created;
    }

    /** H2 keeps a statement's timeout for the whole session. */
    private void closeStatement() throws SQLException {
        try (Statement open = statement) {
            statement = null;
            if (open != null && !open.isClosed()) {
                open.setQueryTimeout(statementTimeout);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            if (connection.isClosed()) {
                return;
            }
            closeStatement();
            if (readsUncommitted) {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            }
            if (!autoCommit) {
                connection.setAutoCommit(false);
            }
            if (untimed) {
                connection.setNetworkTimeout(Runnable::run, 0);
            }
        }
    }
}
