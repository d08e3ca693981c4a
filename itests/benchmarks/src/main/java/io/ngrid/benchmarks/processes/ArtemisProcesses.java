package io.ngrid.benchmarks.processes;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.processes.node.Command;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An Artemis primary and its backup. */
public final class ArtemisProcesses extends Nodes {
    private final int[] ports = Ports.free(2);

    /** Prepares the pair, without starting it. */
    public ArtemisProcesses(Path directory) {
        super(directory);
    }

    /** The port of the primary. */
    public int port() {
        return ports[0];
    }

    @Override
    public void start() throws IOException {
        startServer("primary", ports[0], ports[1]);
        startServer("backup", ports[1], ports[0]);
        jvms().forEach(ChildJvm::awaitReady);
        await("the backup of Artemis is in sync").atMost(START_TIMEOUT).until(this::isReplicated);
    }

    private void startServer(String role, int port, int otherPort) throws IOException {
        List<String> options = options(role, HEAP_MIB);
        // The NIO journal frees its buffers through Netty's use of Unsafe, which is off by default from Java 25.
        options.add("-Dio.netty.noUnsafe=false");
        startJvm(role, options, "artemis", role, directory().resolve(role), port, otherPort);
    }

    private boolean isReplicated() {
        return askAll(Command.REPLICATED).stream().allMatch(Boolean::parseBoolean);
    }

    @Override
    public void checkRound() {
        if (!isReplicated()) {
            throw new IllegalStateException("the backup of Artemis has lost the primary");
        }
    }

    @Override
    public List<String> notes() {
        return askAll(Command.VERSION);
    }
}
