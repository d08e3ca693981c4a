package io.ngrid.outbox;

import static io.ngrid.outbox.OutboxContract.await;
import static io.ngrid.outbox.OutboxContract.content;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.testing.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** H2 writes its commits periodically, so a copy of its open file is what a crash of its process would leave. */
@Tag("database")
class H2FileTest {
    @ParameterizedTest
    @ValueSource(strings = {"sa", "limited"})
    void aCrashNeitherRepeatsNorUndoesASentRow(String user, @TempDir Path directory) throws Exception {
        try (TestNode grid = TestNode.start()) {
            DistributedQueue<String> jobs = grid.queue("jobs", Codecs.string());
            try (Database admin = open(directory, "shop", "sa");
                    Database application = open(directory, "shop", user)) {
                admin.createTables();
                admin.execute("CREATE TABLE orders (id VARCHAR(9)); CREATE USER limited PASSWORD '';"
                        + " GRANT SELECT, INSERT, UPDATE, DELETE ON ngrid_outbox, ngrid_outbox_id, orders TO limited;"
                        + " SET WRITE_DELAY 600000; CHECKPOINT");
                try (Outbox outbox = Outbox.start(grid.node(), application.pool)) {
                    for (String id : List.of("first", "second")) {
                        application.commit(connection -> {
                            connection.createStatement().execute("INSERT INTO orders VALUES ('" + id + "')");
                            outbox.offer(connection, jobs, id);
                        });
                        await().until(() -> jobs.contains(id) && application.rows() == 0);
                    }
                }
                Files.copy(directory.resolve("shop.mv.db"), directory.resolve("crashed.mv.db"));
            }

            try (Database recovered = open(directory, "crashed", user);
                    Outbox _ = Outbox.start(grid.node(), recovered.pool)) {
                await().until(() -> recovered.rows() == 0);
                assertThat(recovered.column("SELECT id FROM orders")).containsExactly("first", "second");
                assertThat(content(jobs)).containsExactly("first", "second");
            }
        }
    }

    private static Database open(Path directory, String name, String user) {
        return new Database("jdbc:h2:" + directory.resolve(name) + ";USER=" + user, "h2.sql");
    }
}
