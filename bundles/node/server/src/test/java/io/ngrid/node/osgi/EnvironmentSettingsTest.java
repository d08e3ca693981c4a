package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.Settings;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error names the variables that cause it. ContainerIT runs this with Karaf's own parser. */
class EnvironmentSettingsTest {
    @TempDir
    Path etc;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NGRID_PORT=7500 NGRID_HEARTBEAT=50                                 | NGRID_HEARTBEAT
            NGRID_PORT=7500 NGRID_OPERATION_TIMEOUT=31d                        | NGRID_OPERATION_TIMEOUT
            NGRID_PORT=7500 NGRID_HEARTBEAT=2s NGRID_ELECTION_TIMEOUT=3s       | NGRID_HEARTBEAT
            NGRID_PORT=7500 NGRID_HOST=0.0.0.0                                 | NGRID_HOST
            """)
    void namesTheVariableOfANodeSetting(String variables, String named) throws IOException {
        assertThat(error("io.ngrid.node.cfg", NodeConfigParser::parse, variables))
                .endsWith("; check " + named);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NGRID_QUEUE_A_NAME=a NGRID_QUEUE_A_CAPACITY_BYTES=0 NGRID_QUEUE_A_CAPACITY=5 | NGRID_QUEUE_A_CAPACITY_BYTES
            NGRID_QUEUE_A_NAME=a NGRID_QUEUE_A_CAPCITY=5                                 | NGRID_QUEUE_A_CAPCITY
            NGRID_QUEUE_A_CAPACITY=5                                                     | NGRID_QUEUE_A_NAME
            """)
    void namesTheVariableOfAQueueSetting(String variables, String named) throws IOException {
        assertThat(error("io.ngrid.queue-a.cfg", Settings.QUEUE::read, variables))
                .endsWith("; check " + named);
    }

    @Test
    void keepsTheLinesOfAScheduleThatKarafWillOverwrite() throws IOException {
        Path file =
                Files.writeString(etc.resolve("io.ngrid.schedule-a.cfg"), "name = a\ncron = @daily\ncron = @hourly\n");
        new EnvironmentSettings(etc).preserveSchedules();

        Files.writeString(file, "name = a\ncron = @hourly\n");
        assertThat(MergedDeclarations.in(file).orElseThrow()).contains("several lines for cron", ".original");
        Files.writeString(file, "name = a\ncron = @daily\n");
        assertThat(MergedDeclarations.in(file)).isEmpty();
    }

    @Test
    void aVariableReplacesTheLinesOfItsKey() throws IOException {
        Path file = Files.writeString(
                etc.resolve("io.ngrid.node.cfg"), "# M\u00FCller\nData.Directory = /\u00C5s\nheartbeat = 1s\n");

        new EnvironmentSettings(etc).apply("NGRID_DATA_DIRECTORY", "/citt\u00E0");

        assertThat(Files.readString(file).strip())
                .isEqualTo("# M\u00FCller\ndata.directory = /citt\u00E0\nheartbeat = 1s");
    }

    private String error(String name, Consumer<ConfigFile> parser, String variables) throws IOException {
        EnvironmentSettings settings = new EnvironmentSettings(etc);
        for (String variable : variables.split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            settings.apply(parts[0], parts[1]);
        }
        Properties lines = new Properties();
        try (Reader in = Files.newBufferedReader(etc.resolve(name))) {
            lines.load(in);
        }
        Map<String, Object> content = new HashMap<>();
        lines.forEach((key, value) -> content.put(key.toString(), value));
        settings.files.check(etc.resolve(name), content, file -> parser.accept(new ConfigFile(file)));
        assertThat(settings.files.errors()).hasSize(1);
        return settings.files.errors().get(0);
    }
}
