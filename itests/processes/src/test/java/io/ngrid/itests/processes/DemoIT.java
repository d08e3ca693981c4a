package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's demo with few messages: three Karaf processes, a killed leader, and a check of the ledgers. */
class DemoIT {
    private static final Path SCRIPT = Path.of("../../karaf-assembly/target/assembly/bin/ngrid-demo");
    private static final Pattern PASS = Pattern.compile(
            "demo: PASS offered=(\\d+) delivered=(\\d+) lost=0 duplicated=0 reordered=0 failover_ms=\\d+");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the nodes' logs after a failure
    Path directory;

    @Test
    void deliversExactlyOnceInOrderWhenLeaderIsKilled() throws IOException, InterruptedException {
        List<String> output = run(0, "--messages", "1000");
        Matcher last = PASS.matcher(output.get(output.size() - 1));
        assertThat(last.matches()).as("%s", output).isTrue();
        assertThat(last.group(1)).isEqualTo(last.group(2));
    }

    @Test
    @Tag("full")
    void detectsInjectedFaults() throws IOException, InterruptedException {
        List<String> output =
                run(1, "--messages", "200", "--plant", "lost", "--plant", "doubled", "--plant", "swapped");
        assertThat(output.get(output.size() - 1)).startsWith("demo: FAIL").contains("lost=1 duplicated=1 reordered=1");
    }

    @Test
    void stopsItsProcessesWhenInterrupted() throws IOException, InterruptedException {
        Process demo = start("--messages", "1000000");
        await().atMost(PlainCluster.LONG)
                .until(() -> output().stream().anyMatch(line -> line.contains("3 of 3 nodes")));
        demo.destroy();
        assertThat(demo.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertNoProcessRemains();
    }

    private List<String> run(int exit, String... options) throws IOException, InterruptedException {
        Process demo = start(options);
        assertThat(demo.waitFor(9, TimeUnit.MINUTES)).isTrue();
        List<String> output = output();
        output.forEach(System.out::println);
        if (demo.exitValue() != exit) { // the demo prints the tails of the nodes' logs there
            Files.readAllLines(directory.resolve("errors")).forEach(System.out::println);
        }
        assertThat(demo.exitValue()).as("%s", output).isEqualTo(exit);
        assertNoProcessRemains();
        return output;
    }

    private Process start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), "--keep", nodes()));
        command.addAll(Arrays.asList(options));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectError(new File(directory.toFile(), "errors"))
                .redirectOutput(new File(directory.toFile(), "output"));
        builder.environment().put("JAVA_HOME", System.getProperty("ngrid.karaf.java.home"));
        return builder.start();
    }

    private String nodes() {
        return directory.resolve("nodes").toString();
    }

    private List<String> output() throws IOException {
        return Files.readAllLines(directory.resolve("output"));
    }

    private void assertNoProcessRemains() {
        assertThat(ProcessHandle.allProcesses()
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(nodes())))
                .isEmpty();
    }
}
