package io.ngrid.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A connection of the application's pool with the relay's settings. Not every pool resets them, so closing restores the earlier ones. */
final class RelayConnection implements AutoCloseable {
    /** The server must end a statement that waits for a lock. A network timeout alone would leave its session behind. */
    private static final int STATEMENT_TIMEOUT_SECONDS = 20;

    /** Without it, a database host that has disappeared would stop the relay for good. */
    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    private final Connection connection;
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
        untimed = connection.getNetworkTimeout() == 0;
        if (untimed) {
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
        }
        autoCommit = connection.getAutoCommit();
        if (!autoCommit) {
            connection.setAutoCommit(true);
        }
        // A higher level is never lowered: behind a pooler such as PgBouncer, the change would reach the application's
        // transactions.
        readsUncommitted = connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED;
        if (readsUncommitted) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    /** Returns a statement that is valid until the next one is created, or this object is closed. */
    Statement statement() throws SQLException {
        closeStatement();
        return timed(connection.createStatement(), STATEMENT_TIMEOUT_SECONDS);
    }

    /** Like {@link #statement}. */
    PreparedStatement prepare(String sql, int timeoutSeconds) throws SQLException {
        closeStatement();
        return timed(connection.prepareStatement(sql), timeoutSeconds);
    }

    private <S extends Statement> S timed(S created, int seconds) throws SQLException {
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
