package io.ngrid.benchmarks.sustained;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;

/** The bare log, with the application in a follower's process. */
final class BareProcesses extends Nodes {
    BareProcesses(Path directory) {
        super(directory);
    }

    @Override
    void start() throws IOException {
        int port = Ports.free(1)[0];
        for (int number = 0; number < COUNT; number++) {
            String name = Network.name(number);
            startJvm(name, options(name, HEAP_MIB), "bare", number, directory().resolve(name), port);
        }
        jvms().forEach(ChildJvm::awaitReady);
    }
}
