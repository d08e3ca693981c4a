package io.ngrid.benchmarks.peers;

import io.ngrid.benchmarks.peers.driver.HazelcastMain;
import io.ngrid.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;

/** Three Hazelcast members. */
final class HazelcastProcesses extends PeerProcesses {
    HazelcastProcesses(Path directory) {
        super(directory);
    }

    @Override
    void launch() throws IOException {
        int[] ports = Ports.free(COUNT);
        String members = join(number -> LOOPBACK + ports[number]);
        for (int number = 0; number < COUNT; number++) {
            startApplication("member-" + number, HazelcastMain.class, String.valueOf(ports[number]), members);
        }
    }
}
