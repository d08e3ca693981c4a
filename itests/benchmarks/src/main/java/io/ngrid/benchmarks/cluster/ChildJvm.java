package io.ngrid.benchmarks.cluster;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A child JVM that executes commands through {@link CommandLoop}. It exits when its standard input closes, so it never
 * outlives this JVM.
 */
public final class ChildJvm implements AutoCloseable {
    private static final long EXIT_TIMEOUT_SECONDS = 30;

    /** The module access that the competitors need. */
    private static final List<String> OPENS = List.of(
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/java.util=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private final String name;
    private final Path errors;
    private final Process process;
    private final BufferedReader replies;

    /**
     * Starts the process. Call {@link #awaitReady} before using it.
     *
     * @param options additional JVM options
     * @param directory directory for its error log
     * @param arguments its arguments; the first also serves as its name in messages
     */
    public ChildJvm(Class<?> main, List<String> options, Path directory, String... arguments) throws IOException {
        this(arguments[0], java(main, options, List.of(), arguments), directory);
    }

    /** Starts any command that runs a {@link CommandLoop}. */
    public ChildJvm(String name, ProcessBuilder command, Path directory) throws IOException {
        Files.createDirectories(directory);
        this.name = name;
        this.errors = directory.resolve("errors.txt");
        this.process = command.redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .start();
        this.replies = process.inputReader(StandardCharsets.UTF_8);
    }

    /** The command for a JVM with this JVM's class path, preceded by {@code jars}. */
    public static ProcessBuilder java(Class<?> main, List<String> options, List<Path> jars, String... arguments) {
        String first = jars.stream().map(jar -> jar + File.pathSeparator).collect(Collectors.joining());
        String own = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", ""));
        return java(main, options, first + own, arguments);
    }

    /** The command for a JVM with the given class path. */
    public static ProcessBuilder java(Class<?> main, List<String> options, String classPath, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPENS);
        command.addAll(options);
        command.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", classPath, main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Waits until the process accepts commands. Skips what the JVM prints first, such as the start of a recording. */
    public ChildJvm awaitReady() {
        String line;
        do {
            line = read("start");
        } while (!line.equals(CommandLoop.READY));
        return this;
    }

    /** The process, for its resource usage. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Fails with the error log of the process if it has exited. */
    public void requireAlive() {
        if (!process.isAlive()) {
            throw failed("run", null);
        }
    }

    /** Sends a command and waits for its one-line reply. */
    public String ask(String request) {
        try {
            process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw failed(request, e);
        }
        return read(request);
    }

    private String read(String request) {
        try {
            String reply = replies.readLine();
            if (reply == null) {
                throw failed(request, null);
            }
            return reply;
        } catch (IOException e) {
            throw failed(request, e);
        }
    }

    private IllegalStateException failed(String request, @Nullable IOException cause) {
        try {
            return new IllegalStateException(
                    name + " exited during '" + request + "'; see " + errors + ":\n" + Files.readString(errors), cause);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process, like {@code kill -9}. */
    void kill() {
        process.destroyForcibly();
    }

    /** Waits until a killed process has exited and released its port and locks. */
    void awaitExit() throws InterruptedException {
        process.waitFor();
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (IOException e) {
            process.destroyForcibly(); // its input is broken, so it has exited or is not reading
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
