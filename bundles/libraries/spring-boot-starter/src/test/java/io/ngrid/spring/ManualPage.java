package io.ngrid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A page in docs/operate, whose examples a test runs. */
record ManualPage(String name) {
    /** The code blocks of a language, in the page's order. */
    List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
                .matcher(Files.readString(Path.of("../../../docs/operate", name)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The first block of properties, in the form of {@link Applications#run}. Actuator gets a free port. */
    String properties() throws IOException {
        return blocks("properties").get(0).replace(" = ", "=").replace("8081", "0");
    }

    /** A running shell script. Closing it ends its processes. */
    record Script(Process process, Path log) implements AutoCloseable {
        /** The directory has the script's output, and comes first in its path. */
        static Script start(Path directory, String text) throws IOException {
            Path log = Files.createTempFile(directory, "script", ".log");
            ProcessBuilder shell = new ProcessBuilder("sh", "-ec", text)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            shell.environment().put("PATH", directory + ":" + System.getenv("PATH"));
            shell.environment().put("no_proxy", "*");
            // A real kubectl must find no cluster, should the simulated one not be executable.
            shell.environment().put("KUBECONFIG", "/dev/null");
            return new Script(shell.start(), log);
        }

        String output() throws IOException {
            return Files.readString(log);
        }

        int awaitStatus() throws IOException, InterruptedException {
            boolean ended = process.waitFor(3 * Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
            assertThat(ended).as(output()).isTrue();
            return process.exitValue();
        }

        /** Returns the output. */
        String awaitSuccess() throws IOException, InterruptedException {
            int status = awaitStatus();
            assertThat(status).as(output()).isZero();
            return output();
        }

        @Override
        public void close() {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
