package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract on a database server, which can also crash. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerContract extends OutboxContract {
    final DatabaseServer server;
    private final String script;

    ServerContract(DatabaseServer server, String script) {
        this.server = server;
        this.script = script;
    }

    @AfterAll
    void stopServer() throws IOException {
        server.close();
    }

    @Override
    Database createDatabase() throws SQLException {
        return new Database(server.createDatabase(), script);
    }

    /** Counts the rows that the database has read. */
    abstract long rowsRead() throws SQLException;

    void analyzeEmptyTable() throws SQLException {}

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void aBacklogBehindARefusedRowIsReadAFewTimesOnly(int keys) throws Exception {
        int count = 10_000;
        Outbox inserts = withoutRelay();
        analyzeEmptyTable();
        database.commit(connection -> inserts.offer(connection, jobs, "damaged", key("refused")));
        database.execute("UPDATE ngrid_outbox SET content = SUBSTRING(content, 1, 3)");
        database.commit(connection -> {
            for (int i = 0; i < count; i++) {
                inserts.offer(connection, jobs, "a", key("k" + i % keys));
            }
        });
        long before = rowsRead();
        AtomicInteger counts = new AtomicInteger();
        Outbox outbox = start(node, Interception.of(database.pool, (sql, call) -> {
            counts.addAndGet(sql.contains("MIN(created_at)") || sql.contains("o.id > ") ? 1 : 0);
            return call.call();
        }));
        await().until(() -> content(jobs).size() == count);
        outbox.close();

        // The metrics and the retries read the table once per second. Reading it for each batch would give 10 times its
        // size.
        assertThat(rowsRead() - before).isLessThan((5L + counts.get()) * count);
    }

    @Test
    void aCrashOfTheDatabaseDuringABatchRepeatsNothing() throws Exception {
        offerAll(withoutRelay(), jobs, numbers(1_200));
        CompletableFuture<Void> killed = new CompletableFuture<>();
        Outbox outbox = start(
                Interception.of(node, (method, call) -> {
                    if (!killed.isDone()) {
                        server.kill();
                        killed.complete(null);
                    }
                    return call.call();
                }),
                database.pool);
        await().until(() -> killed.isDone() && status().failing());

        server.start();
        await().ignoreExceptionsInstanceOf(SQLException.class).until(() -> database.rows() == 0);
        assertThat(content(jobs)).isEqualTo(numbers(1_200));
        database.pool.getHikariPoolMXBean().softEvictConnections();
        offerAll(outbox, jobs, List.of("later"));
        await().until(() -> jobs.size() == 1_201);
    }
}
