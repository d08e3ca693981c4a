package io.ngrid.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A connection of the application's pool with the relay's settings. Not every pool resets them, so closing restores the earlier ones. */
final class RelayConnection implements AutoCloseable {
    /** Without it, a database host that has disappeared would stop the relay for good. */
    private static final int NETWORK_TIMEOUT_MILLIS = 30_000;

    private final Connection connection;
    private boolean autoCommit = true;
    private int isolation = Connection.TRANSACTION_READ_COMMITTED;
    private boolean untimed;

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
        // A lower level would show uncommitted rows, and a higher one could block or abort the application's
        // transactions.
        isolation = connection.getTransactionIsolation();
        if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    Connection get() {
        return connection;
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
                connection.setTransactionIsolation(isolation);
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
