package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of an instance whose installation the scripts do not find. */
class ScriptSettingTest {
    private static final Map<String, String> DIRECTORIES =
            Map.of("karaf.home", "", "karaf.base", "", "karaf.data", "data", "karaf.etc", "etc");

    @TempDir
    Path base;

    @BeforeEach
    void setDirectories() throws IOException {
        DIRECTORIES.forEach(
                (name, path) -> System.setProperty(name, base.resolve(path).toString()));
        Files.createDirectories(base.resolve("etc"));
    }

    @AfterEach
    void clearDirectories() {
        DIRECTORIES.keySet().forEach(System::clearProperty);
    }

    @ParameterizedTest
    @CsvSource({"'', data/ngrid", "${karaf.base}/ngrid, data/ngrid", "\"${karaf.etc}/x\", etc/x"})
    void readsPlainValues(String value, String expected) throws IOException {
        Files.createFile(Files.createDirectories(base.resolve("data/ngrid")).resolve("identity"));

        assertThat(setting("data.directory", "\uFEFFdata.directory = " + value + " \r\n"))
                .isEqualTo(base.resolve(expected).toString());
    }

    /** The launcher starts the process in the instance's directory. */
    @Test
    void aRelativePathStartsAtTheWorkingDirectory() throws IOException {
        assertThat(setting("data.directory", "data.directory = x"))
                .isEqualTo(Path.of("x").toAbsolutePath().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"${env:PATH}", "${custom:-x}", "$[secret:x]"})
    void refusesOtherVariables(String value) {
        assertThatThrownBy(() -> setting("data.directory", "data.directory = " + value))
                .hasMessageContainingAll(value, "no value");
    }

    @Test
    void aFileWithoutAnIdHasTheDefaultOne() throws IOException {
        assertThat(setting("node.id", "# node.id = node-1\n")).isEqualTo("node-1");
    }

    private String setting(String key, String text) throws IOException {
        Files.writeString(base.resolve("etc/io.ngrid.node.cfg"), text);
        return ScriptSetting.value(key, base.resolve("etc"));
    }
}
