package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link ManyFiles} with more queues than its process may open files. At the documented size: {@code
 * -Dngrid.files.queues=10000 -Dngrid.files.limit=1024}.
 */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("faults")
class OpenFilesIT {
    private static final int QUEUES = Integer.getInteger("ngrid.files.queues", 500);
    private static final int LIMIT = Integer.getInteger("ngrid.files.limit", 400);

    @Test
    void D3_queuesAndSegmentsAreNotLimitedByFileDescriptors(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n " + LIMIT + " && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        Release.CURRENT.classPath(),
                        ManyFiles.class.getName(),
                        directory.toString(),
                        String.valueOf(QUEUES))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(600 + QUEUES / 10, TimeUnit.SECONDS);
            String printed = Files.readString(output);
            System.out.print(printed);

            assertThat(ended).as("the process has ended").isTrue();
            assertThat(process.exitValue()).as(printed).isZero();
            assertThat(printed).doesNotContain("Too many open files");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
