package io.ngrid.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL or MariaDB from Debian's packages, with their default settings, on a free loopback port. The test supplies the driver. */
public final class DatabaseServer implements AutoCloseable {
    private static final String USER = "ngrid";

    private final Path directory;
    private final int port = Ports.free(1)[0];
    private final String product;
    private final AtomicInteger databases = new AtomicInteger();
    private final Thread killer = new Thread(this::kill);
    private List<String> command = List.of();
    private volatile @Nullable Process process;

    private DatabaseServer(String product) throws IOException {
        this.product = product;
        // Not below the checkout, which the servers' user may be unable to reach.
        this.directory = Files.createTempDirectory(Path.of("/tmp"), "ngrid-" + product);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        Runtime.getRuntime().addShutdownHook(killer);
    }

    public static DatabaseServer postgresql() throws IOException {
        Path bin;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            bin = versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
        DatabaseServer server = new DatabaseServer("postgresql");
        server.run(bin + "/initdb", "--no-sync", "--auth=trust", "--encoding=UTF8", "--username=" + USER, "data");
        server.command = List.of(
                bin + "/postgres", "-D", "data", "-h", "127.0.0.1", "-k", "", "-p", String.valueOf(server.port));
        return server.start();
    }

    public static DatabaseServer mariadb() throws IOException {
        DatabaseServer server = new DatabaseServer("mariadb");
        String data = "--datadir=" + server.directory.resolve("data");
        server.run("/usr/bin/mariadb-install-db", "--no-defaults", data, "--skip-test-db");
        server.command = List.of(
                "/usr/sbin/mariadbd",
                "--no-defaults",
                data,
                "--socket=" + server.directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + server.port,
                "--skip-grant-tables");
        return server.start();
    }

    /** Creates an empty database, and returns its JDBC URL, which includes the user. */
    public String createDatabase() throws SQLException {
        String name = "test" + databases.incrementAndGet();
        try (Connection connection = DriverManager.getConnection(systemUrl());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        return url(name);
    }

    private String systemUrl() {
        return url(product.equals("postgresql") ? "postgres" : "mysql");
    }

    private String url(String database) {
        // MariaDB's driver requires TLS by default, for which its server has no certificate.
        return "jdbc:" + product + "://127.0.0.1:" + port + "/" + database + "?user=" + USER
                + (product.equals("mariadb") ? "&sslMode=disable" : "");
    }

    /** Returns when the server accepts connections. After {@link #kill}, it recovers its data first. */
    public DatabaseServer start() throws IOException {
        Process started = launch(command);
        process = started;
        await().atMost(Timeouts.HANG)
                .failFast(() -> requireSuccess(started.isAlive()))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> DriverManager.getConnection(systemUrl()).close());
        return this;
    }

    /** Ends all processes of the server with SIGKILL. */
    public void kill() {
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

    private void run(String... words) throws IOException {
        requireSuccess(launch(List.of(words)).onExit().join().exitValue() == 0);
    }

    private void requireSuccess(boolean success) throws IOException {
        if (!success) {
            throw new AssertionError(product + " has failed:\n" + Files.readString(directory.resolve("log")));
        }
    }

    /** Both servers refuse to run as root. */
    private Process launch(List<String> words) throws IOException {
        List<String> full = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            full.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        full.addAll(words);
        return new ProcessBuilder(full)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("log").toFile()))
                .start();
    }
}
