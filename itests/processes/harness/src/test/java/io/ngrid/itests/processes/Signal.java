package io.ngrid.itests.processes;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Sends signals that Java cannot send, or one signal to several processes simultaneously. */
enum Signal {
    KILL,
    STOP,
    CONT;

    void send(long... pids) {
        List<String> command = Stream.concat(
                        Stream.of("kill", "-" + name()), Arrays.stream(pids).mapToObj(String::valueOf))
                .toList();
        try {
            Process kill = new ProcessBuilder(command).inheritIO().start();
            if (!kill.waitFor(2, TimeUnit.MINUTES) || kill.exitValue() != 0) {
                throw new IllegalStateException("failed: " + command);
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("failed: " + command, e);
        }
    }
}
