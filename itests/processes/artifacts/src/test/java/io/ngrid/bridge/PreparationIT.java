package io.ngrid.bridge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the jar on the files that it reads. The tests with a stock Karaf start what it has prepared. */
class PreparationIT {
    private static final Path JAR = Path.of("../../../features/target", Preparation.JAR);

    private Path home;
    private Path setenv;

    @BeforeEach
    void layOut(@TempDir Path directory) throws IOException {
        home = directory.resolve("my karaf");
        setenv = Files.createDirectories(home.resolve("bin")).resolve("setenv");
        Files.createDirectories(home.resolve("lib/boot"));
    }

    private void install(String version) throws IOException {
        Files.createFile(home.resolve("lib/boot/org.apache.karaf.main-" + version + ".jar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#!/bin/sh\nexport KARAF_OPTS=-Down=1\n", "# caf\u00e9 in Latin-1\nKARAF_OPTS=-Down=1\n"})
    void canBeRepeatedAndUndone(String script) throws Exception {
        install("4.4.10");
        Files.writeString(setenv, script, ISO_8859_1);
        Files.setPosixFilePermissions(setenv, PosixFilePermissions.fromString("rwxr-x---"));
        Files.writeString(home.resolve("bin/setenv.bat"), "@echo off\r\n");
        Map<Path, String> original = files();

        assertThat(run(0)).contains("Karaf 4.4.10", "is prepared");
        Map<Path, String> prepared = files();
        assertThat(home.resolve("lib/boot").resolve(Preparation.JAR)).hasSameBinaryContentAs(JAR);
        assertThat(options()).startsWith("-Down=1 -Djava.security.manager=disallow ");
        assertThat(home.resolve("bin/setenv.bat")).content().contains("security.manager=disallow");

        run(0);
        assertThat(files()).isEqualTo(prepared);
        assertThat(run(0, "--undo")).contains("no longer prepared");
        assertThat(files()).isEqualTo(original);
        assertThat(run(0, "--undo")).contains("was not prepared");
    }

    @Test
    void aRepetitionOverridesALaterAssignmentWithoutALineEnd() throws Exception {
        install("4.4.8");
        run(0);
        Files.writeString(setenv, Files.readString(setenv) + "export KARAF_OPTS=-Down=1");

        run(0);

        assertThat(options()).startsWith("-Down=1 -Djava.security.manager=disallow ");
        run(0, "--undo");
        assertThat(setenv).hasContent("export KARAF_OPTS=-Down=1");
        assertThat(home.resolve("bin/setenv.bat")).doesNotExist();
    }

    @Test
    void aLinkedScriptStaysALink() throws Exception {
        install("4.4.10");
        Files.createSymbolicLink(setenv, Files.writeString(home.resolveSibling("karaf.conf"), "# own\n"));

        run(0);

        assertThat(setenv).isSymbolicLink().content().contains("# own", Preparation.JAR);
    }

    @ParameterizedTest
    @CsvSource({
        "4.4.7, 1, use Karaf 4.4.8 or later",
        "4.3.10, 1, use Karaf 4.4.8 or later",
        "4.5.0, 0, Nothing was changed",
        "none, 1, is not an installation of Karaf"
    })
    void changesNoOtherKaraf(String version, int status, String message) throws Exception {
        install(version);
        Map<Path, String> original = files();

        assertThat(run(status)).contains(message);
        assertThat(files()).isEqualTo(original);
    }

    @Test
    void theDistributionKeepsItsJar() throws Exception {
        install("4.4.10");
        Files.copy(Path.of("../../../karaf-assembly/target/assembly/bin/karaf"), home.resolve("bin/karaf"));

        assertThat(run(0)).contains("Nothing was changed");
        assertThat(run(1, "--undo")).contains("is NGrid's distribution");
    }

    @Test
    void anUnknownOptionPrintsTheUsage() throws Exception {
        assertThat(run(2, "--remove")).startsWith("usage:");
    }

    private String options() throws Exception {
        return output(0, new ProcessBuilder("sh", "-euc", ". \"$0\"; printenv KARAF_OPTS", setenv.toString()));
    }

    private String run(int status, String... options) throws Exception {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-jar",
                JAR.toString(),
                home.toString());
        java.command().addAll(List.of(options));
        return output(status, java);
    }

    private static String output(int status, ProcessBuilder command) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    /** The permissions and the content of each file. */
    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        file,
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                                + Files.readString(file, ISO_8859_1));
            }
        }
        return files;
    }
}
