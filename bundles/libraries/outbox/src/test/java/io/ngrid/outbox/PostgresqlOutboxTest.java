package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.DatabaseServer;
import io.ngrid.testkit.PgBouncer;
import io.ngrid.testkit.SynchronousStandby;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
class PostgresqlOutboxTest extends ServerContract {
    PostgresqlOutboxTest() throws IOException {
        super(DatabaseServer.postgresql(), "postgresql.sql");
    }

    /** A session reports its counts at the latest when it ends. */
    @Override
    long rowsRead() throws SQLException {
        database.pool.getHikariPoolMXBean().softEvictConnections();
        await().until(() -> database.column("SELECT pid FROM pg_stat_activity WHERE datname = current_database()"
                        + " AND pid <> pg_backend_pid() AND query LIKE '%ngrid_outbox%'")
                .isEmpty());
        return Long.parseLong(database.column(
                        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'ngrid_outbox'")
                .getFirst());
    }

    /** The statistics then describe an empty table with pages, as they do after normal operation. */
    @Override
    void analyzeEmptyTable() throws SQLException {
        database.execute("ALTER TABLE ngrid_outbox SET (autovacuum_enabled = false)");
        database.execute("ANALYZE ngrid_outbox");
    }

    /** With a second relay, or after the first error, the deletion finds no rows, and so waits for no standby. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailoverToASynchronousStandbyRepeatsNothing(int relays) throws Exception {
        try (DatabaseServer primary = DatabaseServer.postgresql()) {
            // This setting hides the warning of a cancelled wait.
            String url = primary.createDatabase() + "&options=-c%20client_min_messages=error";
            try (SynchronousStandby standby = SynchronousStandby.of(primary);
                    Database replicated = new Database(standby.url(url), "postgresql.sql")) {
                replicated.createTables();
                Outbox inserts = start(node, replicated.pool);
                inserts.close();
                replicated.commit(connection -> {
                    for (String number : numbers(600)) {
                        inserts.offer(connection, jobs, number);
                    }
                });
                AtomicBoolean first = new AtomicBoolean(true);
                for (int i = 0; i < relays; i++) {
                    var _ = start(
                            Interception.of(node, (method, call) -> {
                                synchronized (first) {
                                    if (first.getAndSet(false)) {
                                        standby.stop();
                                    }
                                }
                                return call.call();
                            }),
                            replicated.pool);
                }

                // Cancelling is what the statement's timeout does, after 20 s.
                AtomicInteger cancelled = new AtomicInteger();
                await().until(() -> cancelled.addAndGet(replicated
                                        .column("SELECT pg_cancel_backend(pid) FROM pg_stat_activity"
                                                + " WHERE wait_event = 'SyncRep' AND "
                                                + !jobs.isEmpty())
                                        .size())
                                > 6
                        || jobs.size() > 500);
                assertThat(jobs).hasSize(500);
                await().untilAsserted(() -> assertThat(status().problem()).contains("synchronous standby"));
                standby.promote();

                await().ignoreExceptionsInstanceOf(SQLException.class).until(() -> replicated.rows() == 0);
                assertThat(content(jobs)).isEqualTo(numbers(600));
                closeOutboxes();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRelayAbortsNoSerializableTransaction(boolean pooled) throws Exception {
        String name = database.column("SELECT current_database()").getFirst();
        database.execute("ALTER DATABASE " + name + " SET default_transaction_isolation = serializable");
        database.execute("CREATE TABLE prices AS SELECT 1 AS price; CREATE TABLE orders (price INT)");
        String url = database.pool.getJdbcUrl();
        try (PgBouncer bouncer = PgBouncer.inFrontOf(server, 2);
                Database strict = new Database(pooled ? bouncer.url(url) + "&prepareThreshold=0" : url, "")) {
            AtomicInteger queries = new AtomicInteger();
            Outbox outbox = start(node, Interception.of(strict.pool, (sql, call) -> {
                Object result = call.call();
                queries.incrementAndGet();
                return result;
            }));
            for (String number : numbers(5)) {
                try (Connection connection = strict.begin();
                        Statement statement = connection.createStatement()) {
                    statement.execute("INSERT INTO orders SELECT price FROM prices");
                    strict.execute("UPDATE prices SET price = price + 1");
                    outbox.offer(connection, jobs, number);
                    int before = queries.get();
                    await().until(() -> queries.get() > before + 2);
                    connection.commit();
                }
                assertThat(strict.column(
                                "SELECT current_setting('transaction_isolation') || current_setting('enable_sort')"))
                        .containsExactly("serializableon");
            }

            awaitRows(0);
            assertThat(content(jobs)).isEqualTo(numbers(5));
            outbox.close();
        }
    }

    @Test
    void aFailedStatementOfTheRelayLeavesNoTransactionInThePool() throws Exception {
        try (Database single = createDatabase()) {
            single.pool.setMaximumPoolSize(1);
            Outbox outbox = start(node, single.pool);
            await().until(() -> status().failing());

            assertThat(single.column("SELECT 1")).containsExactly("1");
            outbox.close();
        }
    }

    /** A restored table has its identity, but another OID. */
    @Test
    void twoRelaysContinueOnARestoredTable() throws Exception {
        Outbox outbox = start();
        var _ = start();
        database.execute("CREATE TABLE restored AS SELECT * FROM ngrid_outbox_id; DROP TABLE ngrid_outbox_id;"
                + " ALTER TABLE restored RENAME TO ngrid_outbox_id");

        offerAll(outbox, jobs, List.of("a"));
        awaitRows(0);
        assertThat(content(jobs)).containsExactly("a");
    }

    @Test
    void aSchemaWithoutARelayIsRefused() throws Exception {
        Outbox outbox = start();
        try (Database tenant = new Database(database.pool.getJdbcUrl() + "&currentSchema=tenant", "postgresql.sql")) {
            database.execute("CREATE SCHEMA tenant");
            tenant.createTables();
        }

        database.rollBack(connection -> {
            connection.setSchema("tenant");
            assertHasNoRelay(() -> outbox.offer(connection, jobs, "a"));
        });
    }

    @Test
    void theRelayNeedsOnlyTheFourDocumentedRights() throws Exception {
        database.execute(
                "CREATE USER relay; GRANT SELECT, INSERT, UPDATE, DELETE ON ngrid_outbox, ngrid_outbox_id TO relay");
        try (Database limited = new Database(database.pool.getJdbcUrl().replace("user=ngrid", "user=relay"), "")) {
            Outbox outbox = start(node, limited.pool);
            limited.commit(connection -> outbox.offer(connection, jobs, "a"));
            offerAll(outbox, jobs, List.of("b"));

            awaitRows(0);
            assertThat(content(jobs)).containsExactly("a", "b");
            outbox.close();
        }
    }
}
