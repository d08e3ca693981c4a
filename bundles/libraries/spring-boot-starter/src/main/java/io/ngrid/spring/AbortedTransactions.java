package io.ngrid.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;

/** After a failed statement, PostgreSQL answers a commit with a rollback, and its driver reports success. */
final class AbortedTransactions {
    private AbortedTransactions() {}

    /** Throws if a resource of a transaction is such a connection. */
    static void refuse(Object resource) {
        if (!(resource instanceof ConnectionHolder holder) || holder.getConnectionHandle() == null) {
            return;
        }
        Connection connection = holder.getConnection();
        try {
            if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("SELECT 1");
                }
            }
        } catch (SQLException e) {
            throw new UnexpectedRollbackException(
                    "PostgreSQL cannot commit after a failed statement; use ON CONFLICT or a savepoint", e);
        }
    }
}
