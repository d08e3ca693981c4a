package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The executable jar needs nothing else, and prints nothing but its report. {@link MoveBacklogTest} checks its behavior. */
@Tag("jms")
class MoveBacklogIT {
    @Test
    void theJarMovesAQueue(@TempDir Path directory) throws Exception {
        try (Endpoints cluster = new Endpoints(directory);
                OldBroker broker = OldBroker.activeMq(directory.resolve("activemq"))) {
            try (JMSContext old = broker.factory().createContext()) {
                old.createProducer().send(old.createQueue("orders"), "one");
            }
            Map<String, String> environment = cluster.environment();
            String nodes = environment.get("NGRID_NODES");
            List<String> command = List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-jar",
                    ClientLibrary.moveBacklogJar().toString(),
                    "amqp://127.0.0.1:" + broker.amqpPort(),
                    nodes,
                    "orders");

            try (Program program = new Program("move", command, environment)) {
                assertThat(program.awaitSuccess())
                        .filteredOn(line -> !line.endsWith("/s)")) // a slow run also prints its progress
                        .hasSize(2)
                        .first()
                        .asString()
                        .startsWith("orders: moved 1 ")
                        .endsWith("done");
            }
            try (JMSContext ngrid =
                    new NGridConnectionFactory(nodes, Endpoints.USER, Endpoints.PASSWORD).createContext()) {
                assertThat(ngrid.createConsumer(ngrid.createQueue("orders"))
                                .receiveBody(String.class, Timeouts.HANG.toMillis()))
                        .isEqualTo("one");
            }
        }
    }
}
