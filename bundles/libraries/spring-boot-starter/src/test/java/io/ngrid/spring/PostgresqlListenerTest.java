package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.testkit.DatabaseServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

@Tag("database")
class PostgresqlListenerTest {
    @Test
    void aCommitThatPostgresqlTurnsIntoARollbackKeepsTheElement() throws Exception {
        try (DatabaseServer server = DatabaseServer.postgresql();
                ConfigurableApplicationContext context =
                        DatabaseApplication.run("""
                        ngrid.queue.in.max.deliveries=1
                        spring.datasource.url=%s
                        """.formatted(server.createDatabase()))) {
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            jdbc.execute("CREATE TABLE seen (id TEXT PRIMARY KEY)");
            DistributedQueue<String> input = context.getBean(NGridNode.class).queue("in", Codecs.string());
            DistributedQueue<String> output = context.getBean(NGridNode.class).queue("out", Codecs.string());
            var handler = new ListenerTransactionTest.Handler(delivery -> {
                jdbc.update("INSERT INTO seen VALUES (?)", delivery.element());
                var _ = catchThrowable(() -> jdbc.update("INSERT INTO seen VALUES ('shared')"));
                delivery.addToAck(output.offering(delivery.element()));
            });
            input.addAll(List.of("first", "second"));

            try (QueueConsumer unused =
                    input.consume(ConsumerSettings.DEFAULT, ListenerTransactionTest.bean(context, handler))) {
                await().until(() -> output.size() + input.deadLetters(0, 2).size() == 2);
            }
            assertThat(output).containsExactly("first");
            assertThat(input.deadLetters(0, 2).get(0).reason()).contains("duplicate key");
        }
    }
}
