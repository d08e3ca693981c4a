package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Maven wrapper rejects an unsuitable system or JDK before it builds. */
class PlatformCheckTest {

    private static final String WRAPPER = "../../mvnw";
    private static final String CHECK = "../../.mvn/check-platform";

    @TempDir
    Path home;

    private record Result(int status, String output) {}

    @ParameterizedTest
    @CsvSource({"1.8, package, Java 8", "17, -Ddemo, Java 17", "24, verify, Java 24"})
    void rejectsAnOldJdk(String version, String arguments, String name) throws Exception {
        installJdk(version);
        assertRejected(arguments, "is " + name + ", which is too old", "set JAVA_HOME");
    }

    @ParameterizedTest
    @ValueSource(strings = {"25", "26"})
    void acceptsASuitableJdk(String version) throws Exception {
        installJdk(version);
        assertThat(run(CHECK, "")).isEqualTo(new Result(0, ""));
    }

    @Test
    void rejectsARuntimeWithoutACompiler() throws Exception {
        installJdk("25");
        Files.delete(home.resolve("bin/javac"));
        assertRejected("verify", "without a compiler");
    }

    @Test
    void rejectsAJavaHomeWithoutJava() throws Exception {
        assertRejected("verify", home + "/bin/java was not found");
    }

    @Test
    void refersWindowsUsersToWsl() throws Exception {
        installJdk("25");
        install(home, "uname", "echo MINGW64_NT-10.0");
        assertRejected("verify", "Linux, macOS or WSL");
    }

    private void assertRejected(String arguments, String... messages) throws Exception {
        Result result = run(WRAPPER, arguments);
        assertThat(result.output()).contains(messages);
        assertThat(result.status()).isEqualTo(1);
    }

    private void installJdk(String version) throws IOException {
        install(
                home,
                "java",
                "printf '    java.home = %s\\n    java.specification.version = %s\\n' \"$JAVA_HOME\" " + version
                        + " >&2");
        install(home, "javac", "true");
    }

    private static void install(Path jdk, String program, String command) throws IOException {
        Path file = Files.createDirectories(jdk.resolve("bin")).resolve(program);
        Files.writeString(file, "#!/bin/sh\n" + command + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Result run(String script, String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", script));
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().merge("PATH", home + "/bin", (path, first) -> first + ":" + path);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
