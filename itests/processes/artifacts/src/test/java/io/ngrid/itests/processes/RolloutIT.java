package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.Image.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ngrid-rollout} with a simulated kubectl. {@link ContainerIT} checks the report's format on real nodes. */
@EnabledOnOs(OS.LINUX)
class RolloutIT {
    @TempDir
    Path cluster;

    @BeforeEach
    void createOutdatedCluster() throws IOException {
        write("kubectl", Files.readString(Path.of("src/test/resources/kubectl.sh")));
        write("sleep", "#!/bin/sh");
        for (String command : List.of("kubectl", "sleep")) {
            Files.setPosixFilePermissions(cluster.resolve(command), PosixFilePermissions.fromString("rwx------"));
        }
        write("statefulset", "OnDelete,3,7,7,2");
        write("leader", "ngrid-2");
        write("report", HEALTHY);
        Files.createFile(cluster.resolve("deleted"));
        for (int i = 0; i < 3; i++) {
            write("ngrid-" + i, "old-" + i + ",1,True,");
        }
    }

    @Test
    void replacesOnePodAtATimeAndTheCurrentLeaderLast() throws Exception {
        write("next-leader", "ngrid-0");
        assertThat(rollout(0)).contains("All 3 pods of ngrid are up to date");
        assertThat(deleted()).containsExactly("ngrid-1", "ngrid-2", "ngrid-0");
        assertThat(cluster.resolve("ngrid-0")).content().contains("2,True");
    }

    @Test
    void replacesCurrentPodsOnlyOnRequest() throws Exception {
        for (int i = 0; i < 3; i++) {
            write("ngrid-" + i, "old-" + i + ",2,True,");
        }
        rollout(0);
        assertThat(deleted()).isEmpty();
        rollout(0, "--all");
        assertThat(deleted()).containsExactly("ngrid-1", "ngrid-0", "ngrid-2");
    }

    @Test
    void stopsIfTheNewPodDoesNotBecomeReady() throws Exception {
        write("bad-image", "");
        assertThat(rollout(1, "--timeout", "1")).contains("stopped, because ngrid-1 is not ready");
        assertThat(deleted()).containsExactly("ngrid-1");
    }

    @Test
    void asksWhetherThePodMayStop() throws Exception {
        write("obstacle", "FAIL stop node-0 is far behind");
        assertThat(rollout(1, "--timeout", "0")).contains("ngrid-1 may not stop now", "node-0 is far behind");
        assertThat(deleted()).isEmpty();
    }

    @Test
    void deletesNothingInAnUnhealthyCluster() throws Exception {
        for (String report : List.of(
                "OK   quorum 4 of 5 voters heard, 1 more may fail",
                "OK   quorum 3 of 3 voters heard, 0 more may fail",
                HEALTHY + "\nFAIL disk full")) {
            write("report", report);
            assertThat(rollout(1, "--timeout", "0")).contains(report);
        }
        write("report", HEALTHY);
        write("ngrid-0", "old-0,1,False,");
        assertThat(rollout(1, "--timeout", "0")).contains("ngrid-0 is not ready");
        write("statefulset", "OnDelete,3,8,7,1");
        assertThat(rollout(1, "--timeout", "0")).contains("has not processed the last change");
        write("statefulset", "RollingUpdate,3,7,7,2");
        assertThat(rollout(1)).contains("set its updateStrategy to OnDelete");
        assertThat(rollout(2, "--timeout", "soon")).contains("not a number of seconds");
        assertThat(deleted()).isEmpty();
    }

    private String rollout(int status, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                KarafNodes.DISTRIBUTION.resolve("bin/ngrid-rollout").toString(), "--namespace", "shop");
        builder.command().addAll(List.of(arguments));
        builder.environment().put("PATH", cluster + ":" + System.getenv("PATH"));
        // A real kubectl must find no cluster, should the simulated one not be executable.
        builder.environment().put("KUBECONFIG", "/dev/null");
        Process process =
                builder.directory(cluster.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private List<String> deleted() throws IOException {
        return Files.readAllLines(cluster.resolve("deleted"));
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(cluster.resolve(file), text + "\n");
    }
}
