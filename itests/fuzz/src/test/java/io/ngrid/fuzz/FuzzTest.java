package io.ngrid.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FuzzTest {
    @TempDir
    private Path directory;

    /** Runs in a separate process, with a small heap and with Netty's leak detector enabled from the start. */
    @Test
    @Tag("faults")
    void shortFuzzRunPasses() throws IOException {
        Process fuzz = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:MaxDirectMemorySize=256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Fuzz.class.getName(),
                        "--seconds",
                        "5",
                        "--seed",
                        "1")
                .redirectErrorStream(true)
                .start();
        try {
            List<String> lines = new String(fuzz.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(lines).last().asString().as("%s", lines).startsWith("fuzz: PASS seed=1 inputs=");
        } finally {
            fuzz.destroyForcibly();
        }
    }
}
