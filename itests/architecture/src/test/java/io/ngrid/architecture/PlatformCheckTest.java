package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Maven wrapper rejects an unsuitable system or JDK before it builds, and finds a JDK for Karaf. */
class PlatformCheckTest {

    private static final String WRAPPER = "../../mvnw";
    private static final String CHECK = "../../.mvn/check-platform";
    private static final String KARAF_JDK = "../../.mvn/karaf-jdk";

    @TempDir
    Path home;

    private final Map<String, String> variables = new HashMap<>();

    private record Result(int status, String output) {}

    @ParameterizedTest
    @CsvSource({"1.8, package, Java 8", "11, -Ddemo, Java 11"})
    void rejectsAnOldJdk(String version, String arguments, String name) throws Exception {
        installJdk(version);
        assertRejected(arguments, "is " + name + ", which is too old", "set JAVA_HOME");
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "25"})
    void acceptsASuitableJdk(String version) throws Exception {
        installJdk(version);
        assertThat(run(CHECK, "")).isEqualTo(new Result(0, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "23"})
    void karafUsesTheJdkOfTheBuildIfItFits(String version) throws Exception {
        installJdk(version);
        assertThat(run(KARAF_JDK, "")).isEqualTo(new Result(0, home.toRealPath() + "\n"));
    }

    @Test
    void karafPrefersTheJdkInTheVariable() throws Exception {
        installJdk("17");
        Path other = installJdk(home.resolve("other jdk"), "21");
        variables.put("NGRID_KARAF_JDK", other.toString());
        assertThat(run(KARAF_JDK, "")).isEqualTo(new Result(0, other.toRealPath() + "\n"));
    }

    /** The host may have a JDK 17 too, so the test checks only the release. */
    @Test
    void karafUsesTheOldestInstalledJdkIfThatOfTheBuildIsTooNew() throws Exception {
        installJdk("24");
        for (String version : List.of("11", "17", "21", "25")) {
            installJdk(home.resolve(".jdks/jdk-" + version), version);
        }
        Path found = Path.of(run(KARAF_JDK, "").output().strip());
        assertThat(found.resolve("release")).content().contains("JAVA_VERSION=\"17");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Ddemo", "-B verify"})
    void rejectsAnUnsuitableJdkForKaraf(String arguments) throws Exception {
        installJdk("25");
        variables.put("NGRID_KARAF_JDK", home.toString());
        assertRejected(arguments, "NGRID_KARAF_JDK is " + home, "from 17 to 23");
    }

    @Test
    void rejectsARuntimeWithoutACompiler() throws Exception {
        installJdk("17");
        Files.delete(home.resolve("bin/javac"));
        assertRejected("verify", "without a compiler");
    }

    @Test
    void rejectsAJavaHomeWithoutJava() throws Exception {
        assertRejected("verify", home + "/bin/java was not found");
    }

    @Test
    void refersWindowsUsersToWsl() throws Exception {
        installJdk("17");
        install(home, "uname", "echo MINGW64_NT-10.0");
        assertRejected("verify", "Linux, macOS or WSL");
    }

    private void assertRejected(String arguments, String... messages) throws Exception {
        Result result = run(WRAPPER, arguments);
        assertThat(result.output()).contains(messages);
        assertThat(result.status()).isEqualTo(1);
    }

    private void installJdk(String version) throws IOException {
        installJdk(home, version);
    }

    private static Path installJdk(Path jdk, String version) throws IOException {
        install(
                jdk,
                "java",
                "printf '    java.home = %s\\n    java.specification.version = %s\\n' \"$JAVA_HOME\" " + version
                        + " >&2");
        install(jdk, "javac", "true");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
        return jdk;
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
        builder.environment().remove("NGRID_KARAF_JDK");
        builder.environment().putAll(variables);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().merge("PATH", home + "/bin", (path, first) -> first + ":" + path);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
