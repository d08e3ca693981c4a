package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;

/** A child process. Closing it kills it, and copies its output to that of the test. */
final class Program implements AutoCloseable {
    private final String name;
    private final Path output;
    private final Process process;

    Program(String name, List<String> command, Map<String, String> environment) throws IOException {
        this(name, new ProcessBuilder(command).redirectErrorStream(true), environment);
    }

    private Program(String name, ProcessBuilder builder, Map<String, String> environment) throws IOException {
        this.name = name;
        output = Files.createTempFile(Path.of("target"), name + "-", ".log");
        builder.redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
    }

    /** Starts a program whose {@link #lines} are only its standard output. Its standard error goes to target/NAME-*.err. */
    static Program withSeparateLog(String name, List<String> command, Map<String, String> environment)
            throws IOException {
        File log = Files.createTempFile(Path.of("target"), name + "-", ".err").toFile();
        return new Program(name, new ProcessBuilder(command).redirectError(log), environment);
    }

    /** The command for a class in the given directory, or on the class path of the test. */
    static List<String> java(Path classes, String main, String... arguments) {
        List<Path> classPath = new ArrayList<>(List.of(classes));
        classPath.addAll(ClientLibrary.testClassPath());
        return java(classPath, main, arguments);
    }

    /** The command for a class with exactly the given class path. */
    static List<String> java(List<Path> classPath, String main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-cp",
                join(classPath),
                main));
        command.addAll(List.of(arguments));
        return command;
    }

    static String join(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(joining(File.pathSeparator));
    }

    List<String> lines() {
        try {
            return new String(Files.readAllBytes(output), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A wait that fails at once if the process ends. */
    ConditionFactory awaitWhileRunning() {
        return await().failFast(name + " has ended; see " + output, () -> !process.isAlive());
    }

    int awaitStatus() throws InterruptedException {
        assertThat(process.waitFor(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS))
                .as("%s has ended: %s", name, lines())
                .isTrue();
        return process.exitValue();
    }

    /** Waits for a successful end, and returns the output. */
    List<String> awaitSuccess() throws InterruptedException {
        assertThat(awaitStatus()).as("the status of %s: %s", name, lines()).isZero();
        return lines();
    }

    /** Writes a word to the standard input, and returns the rest of the next line that begins with it. */
    String query(String word) throws IOException {
        int before = answers(word).size();
        process.getOutputStream().write((word + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        return awaitWhileRunning()
                .until(() -> answers(word), answers -> answers.size() > before)
                .get(before);
    }

    private List<String> answers(String word) {
        return lines().stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .toList();
    }

    /** Sends SIGKILL, and waits for the end. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
        lines().forEach(line -> System.out.println(name + ": " + line));
    }
}
