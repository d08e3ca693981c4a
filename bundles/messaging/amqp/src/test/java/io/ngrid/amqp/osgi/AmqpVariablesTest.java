package io.ngrid.amqp.osgi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AmqpVariablesTest {
    @Test
    void anUnderscoreInARoleStandsForItselfAndForADot(@TempDir Path etc) throws IOException {
        Path file = etc.resolve(AmqpFile.NAME);

        AmqpVariables.write(
                Map.of(
                        "NGRID_AMQP_ROLE_ORDER_SERVICE_SEND",
                        "work",
                        "NGRID_AMQP_FRAME_SIZE_MAX",
                        "8K",
                        "NGRID_PORT",
                        "1"),
                file);

        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.contains("="))
                .containsExactly(
                        "frame.size.max = 8K", "role.order.service.send = work", "role.order_service.send = work");
    }
}
