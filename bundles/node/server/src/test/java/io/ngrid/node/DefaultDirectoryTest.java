package io.ngrid.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default directory is relative, so each start needs a process with another working directory. */
class DefaultDirectoryTest {
    @TempDir
    Path directory;

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            NGridConfig.Builder config = NGridConfig.builder().port(0);
            if (args[0].equals("set")) {
                config.dataDirectory(Path.of("ngrid-data"));
            }
            try {
                NGridNodes.start(config.build()).close();
            } catch (ConfigurationException e) {
                System.out.println("refused: " + e.getMessage());
            }
        }
    }

    private String start(String argument) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        argument)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void itIsCreatedOnlyIfItIsSet() throws Exception {
        assertThat(start("unset")).contains("refused: the data directory is not set", ".dataDirectory(Path.of(");
        assertThat(directory).isEmptyDirectory();

        assertThat(start("set")).doesNotContain("refused");
        assertThat(directory.resolve("ngrid-data")).isNotEmptyDirectory();
    }

    @Test
    void anExistingOneIsOpenedEvenIfItIsEmpty() throws Exception {
        Path volume = Files.createDirectory(directory.resolve("ngrid-data"));

        assertThat(start("unset")).doesNotContain("refused");
        assertThat(volume).isNotEmptyDirectory();
    }
}
