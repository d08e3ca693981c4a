package io.ngrid.power;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Runs system tools. */
final class Commands {
    private Commands() {}

    /** Waits for the tool even if interrupted, so that cleanup knows whether a mount has happened. */
    static void run(Object... words) throws IOException {
        List<String> command = Arrays.stream(words).map(String::valueOf).toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output.strip());
        }
    }
}
