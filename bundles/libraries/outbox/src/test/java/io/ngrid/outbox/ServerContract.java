package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The contract on a database server, which can also crash. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerContract extends OutboxContract {
    private final DatabaseServer server;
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
