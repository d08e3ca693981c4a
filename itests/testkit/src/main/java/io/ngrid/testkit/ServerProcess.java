package io.ngrid.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of a server that JDBC can reach, with their temporary working directory and a free loopback port. */
final class ServerProcess implements AutoCloseable {
    private final String product;
    private final Path directory;
    private final int port = Ports.free(1)[0];
    private final Thread killer = new Thread(this::kill);
    private volatile @Nullable Process process;

    ServerProcess(String product) throws IOException {
        this.product = product;
        // Not below the checkout, which the servers' user may be unable to reach.
        this.directory = Files.createTempDirectory(Path.of("/tmp"), "ngrid-" + product);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Runtime.getRuntime().addShutdownHook(killer);
    }

    int port() {
        return port;
    }

    /** Returns the host and port as a URL has them. */
    String address() {
        return "127.0.0.1:" + port;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** Writes a file that the server can read under any umask. */
    Path write(String name, String content) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file(name), content), PosixFilePermissions.fromString("rw-r--r--"));
    }

    /** Runs a program to its end. */
    void run(String... words) throws IOException {
        requireSuccess(launch(List.of(words)).onExit().join().exitValue() == 0);
    }

    /** Returns when the server accepts connections to the URL. */
    void start(List<String> command, String url) throws IOException {
        Process started = launch(command);
        process = started;
        await().atMost(Timeouts.HANG)
                .failFast(() -> requireSuccess(started.isAlive()))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> DriverManager.getConnection(url).close());
    }

    boolean isRunning() {
        return process != null;
    }

    /** Ends all processes of the server with SIGKILL. */
    void kill() {
        Process running = process;
        process = null;
        if (running != null) {
            // The main process is stopped first, so that it starts no replacement for another.
            signal("-STOP", running.pid());
            List<ProcessHandle> all = Stream.concat(running.descendants(), Stream.of(running.toHandle()))
                    .toList();
            all.forEach(ProcessHandle::destroyForcibly);
            running.onExit().join();
            // The others are orphans now, which can remain as zombies without a command.
            await().atMost(Timeouts.HANG)
                    .until(() ->
                            all.stream().allMatch(each -> each.info().command().isEmpty()));
        }
    }

    private static void signal(String signal, long pid) {
        try {
            new ProcessBuilder("kill", signal, String.valueOf(pid))
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        Runtime.getRuntime().removeShutdownHook(killer);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void requireSuccess(boolean success) throws IOException {
        if (!success) {
            throw new AssertionError(product + " has failed:\n" + Files.readString(file("log")));
        }
    }

    /** The servers refuse to run as root. */
    private Process launch(List<String> words) throws IOException {
        List<String> full = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            full.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        full.addAll(words);
        return new ProcessBuilder(full)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file("log").toFile()))
                .start();
    }
}
