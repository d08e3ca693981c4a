package io.ngrid.outbox;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes all commits that the relay has seen as durable as one of the application. A database logs commits in order, so one more confirmed commit
 * is enough, provided that it writes. It inserts and deletes a row with a negative ID, which no other session sees or waits for.
 */
final class Barrier {
    private final RelayConnection connection;
    private final String insert;
    private final String delete;

    Barrier(RelayConnection connection) {
        long id = ThreadLocalRandom.current().nextLong(-Long.MAX_VALUE, 0);
        this.connection = connection;
        this.insert = "INSERT INTO ngrid_outbox (id, token, destination, content, created_at) VALUES (" + id + ", 0, '"
                + Row.NO_DESTINATION + "', '0', 0)";
        this.delete = "DELETE FROM ngrid_outbox WHERE id = " + id;
    }

    void pass() throws SQLException {
        switch (connection.dialect()) {
            case POSTGRESQL -> connection.update(insert + "; " + delete);
            case MYSQL -> commit();
            case H2 -> writeFile();
        }
    }

    private void commit() throws SQLException {
        connection.inTransaction(statement -> {
            statement.executeUpdate(insert);
            statement.executeUpdate(delete);
            return true;
        });
    }

    /**
     * H2 confirms a commit before it writes it. A request to write returns early if its background thread is already writing the same changes,
     * so each branch makes a second request with a new change.
     */
    private void writeFile() throws SQLException {
        boolean isAdmin;
        // Only an admin sees other users.
        try (ResultSet result =
                connection.query("SELECT DATABASE_PATH() IS NULL, MAX(IS_ADMIN) FROM INFORMATION_SCHEMA.USERS")) {
            result.next();
            if (result.getBoolean(1)) {
                return;
            }
            isAdmin = result.getBoolean(2);
        }
        if (isAdmin) {
            connection.update("CHECKPOINT");
            commit();
            connection.update("CHECKPOINT SYNC");
            return;
        }
        // Preparing and ending a transaction each write the file, and need no right. After a crash between the two, H2
        // lists this transaction as in doubt, which has no effect on others.
        connection.inTransaction(statement -> {
            statement.executeUpdate(insert);
            statement.execute("PREPARE COMMIT ngrid_outbox");
            return false;
        });
    }
}
