package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.cluster.ChildJvm;
import io.ngrid.benchmarks.peers.driver.HazelcastJob;
import io.ngrid.benchmarks.peers.driver.HazelcastMain;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Three Hazelcast members. */
final class HazelcastProcesses extends PeerProcesses {
    private String members = "";

    HazelcastProcesses(Path directory) {
        super(directory);
    }

    @Override
    void launch() throws IOException {
        int[] ports = Ports.free(COUNT);
        members = join(number -> LOOPBACK + ports[number]);
        for (int number = 0; number < COUNT; number++) {
            startApplication("member-" + number, HazelcastMain.class, String.valueOf(ports[number]), members);
        }
    }

    /** Starts a one-off job, and returns when it has its first result. */
    ChildJvm startJob() throws IOException {
        List<String> options = localOptions("job", JOB_HEAP_MIB);
        return startClient(
                "job",
                local(ChildJvm.java(HazelcastJob.class, options, classPath("hazelcast-"), members)
                        .command()));
    }
}
