package io.ngrid.outbox;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The supported databases, and the SQL in which they differ. */
enum Dialect {
    POSTGRESQL,
    /** Also MariaDB. The driver of each can connect to the other. */
    MYSQL,
    H2;

    /** @throws ConfigurationException for another database */
    static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MySQL", "MariaDB" -> MYSQL;
            case "H2" -> H2;
            default ->
                throw new ConfigurationException("the outbox does not support the database " + Printable.value(product)
                        + "; give it a DataSource for PostgreSQL, MySQL, MariaDB or H2");
        };
    }

    Location location(Connection connection) throws SQLException {
        String name = this == POSTGRESQL ? "current_database() || '.' || current_schema()" : place();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT " + name)) {
            result.next();
            return new Location(connection.getMetaData().getURL(), String.valueOf(result.getString(1)));
        }
    }

    /** The expression for {@link Table#place} in a query on {@code ngrid_outbox_id}. In PostgreSQL, that table need not be in the current schema. */
    String place() {
        return switch (this) {
            case POSTGRESQL -> "current_database() || '/' || tableoid";
            case MYSQL -> "DATABASE()";
            case H2 -> "CONCAT(CURRENT_CATALOG, '.', CURRENT_SCHEMA)";
        };
    }

    /** Some compatibility modes of H2 have no {@code LIMIT}. */
    String limit(int rows) {
        return this == MYSQL ? " LIMIT " + rows : " FETCH FIRST " + rows + " ROWS ONLY";
    }

    /** Whether other sessions see a commit only after it is stored. InnoDB can show it before it writes its log, and H2 writes it up to 500 ms later. */
    boolean showsOnlyStoredCommits() {
        return this == POSTGRESQL;
    }

    /** Follows a query in an application's transaction. In MySQL, a plain query would fix the snapshot of the application's later queries. */
    String withoutSnapshot() {
        return this == MYSQL ? " LOCK IN SHARE MODE" : "";
    }

    /** Follows the name of the table. MySQL would scan a small table, and a deletion would then wait for every open transaction with a row in it. */
    String using(String index) {
        return this == MYSQL ? " FORCE INDEX (" + index + ")" : "";
    }

    /** A condition that no refused row has the ordering key of the row {@code o}. It reads one index entry, however many rows have that key. */
    String keyIsNotRefused() {
        // MySQL uses only the equality to search the index, whose last entry for a key has the greatest retry_at.
        String refused = this == MYSQL ? "ORDER BY r.key_hash DESC, r.retry_at DESC" : "AND r.retry_at >= 0";
        return "(SELECT r.retry_at FROM ngrid_outbox r WHERE r.key_hash = o.key_hash " + refused + limit(1)
                + ") IS NULL";
    }
}
