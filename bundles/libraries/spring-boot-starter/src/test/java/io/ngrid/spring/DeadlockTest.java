package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.DatabaseServer;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** MySQL and H2 roll a whole transaction back after a deadlock, and then commit the statements that follow it. */
@Tag("database")
class DeadlockTest {
    @Test
    void mysqlUnderJdbcAndJpa() throws Exception {
        try (DatabaseServer server = DatabaseServer.mysql()) {
            check("spring.datasource.url=" + server.createDatabase(), "performance_schema.data_lock_waits");
            check(
                    "spring.datasource.url=" + server.createDatabase(),
                    "performance_schema.data_lock_waits",
                    DatabaseApplication.Jpa.class);
        }
    }

    @Test
    void h2() throws Exception {
        check(
                "spring.datasource.url=jdbc:h2:mem:deadlock;LOCK_TIMEOUT=600000",
                "information_schema.sessions WHERE blocker_id IS NOT NULL");
    }

    /** @param waits a table with a row while a transaction waits for a lock */
    private static void check(String properties, String waits, Class<?>... sources) throws Exception {
        try (ConfigurableApplicationContext context = DatabaseApplication.run(properties, sources);
                Connection rival = context.getBean(DataSource.class).getConnection();
                Statement statement = rival.createStatement()) {
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            jdbc.execute("CREATE TABLE stock (id INT PRIMARY KEY, amount INT)");
            jdbc.execute("INSERT INTO stock VALUES (1, 0), (2, 0), (3, 0), (4, 0), (5, 0)");
            DistributedQueue<String> input = context.getBean(NGridNode.class)
                    .queue(
                            QueueSettings.of("input", "string").with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                            Codecs.string());
            List<Throwable> caught = new CopyOnWriteArrayList<>();
            CompletableFuture<Void> locked = new CompletableFuture<>();

            // The rival is older, and has changed more, so both databases roll back the listener's transaction.
            rival.setAutoCommit(false);
            statement.executeUpdate("UPDATE stock SET amount = 1 WHERE id IN (2, 3, 4)");
            try (QueueConsumer _ = input.consume(
                    ConsumerSettings.DEFAULT,
                    element -> context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                        if (element.equals("duplicate")) {
                            caught.add(catchThrowable(() -> jdbc.update("INSERT INTO stock VALUES (1, 0)")));
                            jdbc.update("INSERT INTO stock VALUES (7, 0)");
                            return;
                        }
                        jdbc.update("UPDATE stock SET amount = 9 WHERE id = ?", 1);
                        locked.complete(null);
                        await().until(() -> jdbc.queryForObject("SELECT COUNT(*) > 0 FROM " + waits, Boolean.class));
                        caught.add(catchThrowable(() -> jdbc.update("UPDATE stock SET amount = 9 WHERE id = ?", 2)));
                        jdbc.update("INSERT INTO stock VALUES (6, 0)");
                    }))) {
                input.add("deadlock");
                locked.join();
                statement.executeUpdate("UPDATE stock SET amount = 1 WHERE id = 1");
                rival.commit();
                input.add("duplicate");
                await().until(() -> caught.size() == 2);
            }

            assertThat(caught.getFirst()).isInstanceOf(PessimisticLockingFailureException.class);
            assertThat(caught.getLast()).isInstanceOf(DuplicateKeyException.class);
            assertThat(input.deadLetters(0, 10)).hasSize(1);
            assertThat(jdbc.queryForList("SELECT id FROM stock WHERE id > 5", Integer.class))
                    .containsExactly(7);
        }
    }
}
