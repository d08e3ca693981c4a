package io.ngrid.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Refuses the commit of a transaction that the database has rolled back. After a failed statement, PostgreSQL answers a commit with a rollback,
 * and its driver reports success. For the other databases, see {@link DeadlockWatch}.
 */
final class AbortedTransactions {
    private AbortedTransactions() {}

    /** Prepares the check of a JDBC or JPA transaction that has just begun. */
    static void watch(TransactionExecution transaction) {
        connectionOf(transaction).ifPresent(DeadlockWatch::install);
    }

    /** Checks the connection of a JDBC or JPA transaction, unless Spring itself is going to report a rollback. */
    static void refuseOwnConnection(TransactionExecution transaction) {
        connectionOf(transaction).filter(_ -> !transaction.isRollbackOnly()).ifPresent(AbortedTransactions::refuse);
    }

    private static Optional<ConnectionHolder> connectionOf(TransactionExecution transaction) {
        return transaction instanceof DefaultTransactionStatus status
                        && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                        && jdbc.hasConnectionHolder()
                ? Optional.of(jdbc.getConnectionHolder())
                : Optional.empty();
    }

    /** Throws if a resource of a transaction is such a connection. */
    static void refuse(Object resource) {
        if (!(resource instanceof ConnectionHolder holder) || holder.getConnectionHandle() == null) {
            return;
        }
        if (holder.isRollbackOnly()) { // a JPA transaction does not ask its connection
            throw new InvalidDataAccessApiUsageException(
                    "the database has rolled the transaction back after a deadlock; repeat the whole transaction");
        }
        Connection connection = holder.getConnection();
        try {
            if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("SELECT 1");
                }
            }
        } catch (SQLException e) {
            // After a TransactionException, Spring would skip the rollback, and Hibernate would keep the connection.
            throw new InvalidDataAccessApiUsageException(
                    "PostgreSQL cannot commit after a failed statement; use ON CONFLICT or a savepoint", e);
        }
    }
}
