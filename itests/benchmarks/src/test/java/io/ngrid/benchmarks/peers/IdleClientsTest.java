package io.ngrid.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.benchmarks.cluster.Progress;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The simulator checks the same rule without sockets, TLS or the AMQP server. */
class IdleClientsTest {
    private static final int CLIENTS = 20;

    @Test
    @Tag("proof")
    @EnabledOnOs(OS.LINUX)
    void idleClientsAddOnlyTheirSessionsToTheLog(@TempDir Path directory) throws Exception {
        IdleClients idle = IdleClients.measure(directory, new Sizes(0, CLIENTS, Sizes.FULL.idleTime()), new Progress());

        assertThat(idle.sessionEntries()).isBetween(0L, (long) CLIENTS);
        assertThat(idle.idleEntries()).isZero();
    }
}
