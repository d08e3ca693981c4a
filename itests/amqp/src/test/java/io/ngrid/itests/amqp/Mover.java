package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code ngrid-move-backlog} in a process that has none of the test's classes.
 *
 * @param broker the arguments before NGrid's address
 */
record Mover(List<Path> classPath, List<String> broker, int ngridPort) {
    /** The executable jar of this build. */
    Mover(List<String> broker, int ngridPort) {
        this(List.of(ClientLibrary.moveBacklogJar()), broker, ngridPort);
    }

    /** The command of the last release. */
    Mover released() {
        List<Path> jars = new ArrayList<>(List.of(ClientLibrary.LAST_RELEASE));
        jars.addAll(classPath);
        return new Mover(jars, broker, ngridPort);
    }

    Mover to(int port) {
        return new Mover(classPath, broker, port);
    }

    /** Returns the output. */
    String run(int status, String... queues) throws Exception {
        try (Program program = start(queues)) {
            assertThat(program.awaitStatus()).as("%s", program.lines()).isEqualTo(status);
            return String.join("\n", program.lines());
        }
    }

    Program start(String... queues) throws IOException {
        List<String> command = Program.java(classPath, "io.ngrid.jms.backlog.MoveBacklog");
        command.addAll(broker);
        command.add("amqp://127.0.0.1:" + ngridPort);
        command.addAll(List.of(queues));
        return new Program(
                "move",
                command,
                Map.of(
                        "BROKER_USER",
                        OldBroker.LOGIN,
                        "BROKER_PASSWORD",
                        OldBroker.LOGIN,
                        "NGRID_USER",
                        Endpoints.USER,
                        "NGRID_PASSWORD",
                        Endpoints.PASSWORD));
    }
}
