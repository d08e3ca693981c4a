package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.DatabaseServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The contract on MySQL and MariaDB. */
abstract class InnodbContract extends ServerContract {
    InnodbContract(DatabaseServer server, String script) {
        super(server, script);
    }

    @Override
    long rowsRead() throws SQLException {
        return Long.parseLong(database.column("SHOW GLOBAL STATUS WHERE variable_name = 'Handler_read_next'", 2)
                        .getFirst())
                + Long.parseLong(database.column("SHOW GLOBAL STATUS WHERE variable_name = 'Handler_read_prev'", 2)
                        .getFirst());
    }

    /** InnoDB can show a commit before its log has it. A test cannot stop the server in that moment, so it checks the order. */
    @Test
    void aCommitSeparatesTheQueryOfEachBatchFromItsOffer() throws Exception {
        offerAll(withoutRelay(), jobs, numbers(600));
        List<String> events = new CopyOnWriteArrayList<>();
        var _ = start(
                Interception.of(node, (method, call) -> {
                    events.add("offer");
                    return call.call();
                }),
                Interception.of(database.pool, (sql, call) -> {
                    if (sql.contains("OCTET_LENGTH") || sql.startsWith("INSERT")) {
                        events.add(sql.startsWith("INSERT") ? "write" : "query");
                    }
                    return call.call();
                }));
        awaitRows(0);

        assertThat(events).startsWith("query", "write", "offer", "query", "write", "offer");
    }

    @Test
    void aCallDoesNotFixTheSnapshotOfItsTransaction() throws Exception {
        database.execute("CREATE TABLE prices AS SELECT 1 AS price");
        try (Database other = createDatabase()) {
            other.createTables();
            Outbox own = start();
            Outbox routed = start(node, other.pool);
            for (Outbox outbox : List.of(own, routed)) {
                try (Connection connection = database.begin();
                        Statement statement = connection.createStatement()) {
                    outbox.offer(connection, jobs, "a");
                    database.execute("UPDATE prices SET price = price + 1");
                    ResultSet price = statement.executeQuery("SELECT price FROM prices");
                    price.next();
                    assertThat(database.column("SELECT price FROM prices")).containsExactly(price.getString(1));
                }
            }
            routed.close();
        }
    }
}
