package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptHelpTest {
    private static final Path BIN = Path.of("../../../features/src/main/bin");

    @Test
    void everyScriptPrintsItsUsageWithoutAnInstallation() throws Exception {
        for (String script : List.of("ngrid-verify", "ngrid-export", "ngrid-restore", "ngrid-tls-init")) {
            Process process = new ProcessBuilder("sh", BIN.resolve(script).toString(), "--help").start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(script).isZero();
            assertThat(output).contains("\nusage: " + script + " ").doesNotContain("#");
        }
    }
}
