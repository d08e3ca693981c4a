package io.ngrid.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** PostgreSQL, MariaDB or MySQL with its default settings, on a free loopback port. The test supplies the driver. */
public final class DatabaseServer implements AutoCloseable {
    static final String USER = "ngrid";

    private final String product;
    private final ServerProcess process;
    private final AtomicInteger databases = new AtomicInteger();
    private List<String> command = List.of();

    private DatabaseServer(String product) throws IOException {
        this.product = product;
        this.process = new ServerProcess(product);
    }

    /** Starts the server of Debian's package. */
    public static DatabaseServer postgresql() throws IOException {
        return postgresql("initdb", "--no-sync", "--auth=trust", "--encoding=UTF8");
    }

    /** Starts a server on the data directory that this program of PostgreSQL creates. */
    static DatabaseServer postgresql(String program, String... options) throws IOException {
        Path bin;
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            bin = versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
        DatabaseServer server = new DatabaseServer("postgresql");
        server.process.run(
                Stream.concat(Stream.of(bin + "/" + program, "--username=" + USER, "--pgdata=data"), Stream.of(options))
                        .toArray(String[]::new));
        server.command = List.of(
                bin + "/postgres", "-D", "data", "-h", "127.0.0.1", "-k", "", "-p", String.valueOf(server.port()));
        return server.start();
    }

    /** Starts the server of Debian's package. */
    public static DatabaseServer mariadb() throws IOException {
        DatabaseServer server = new DatabaseServer("mariadb");
        server.process.run("/usr/bin/mariadb-install-db", "--no-defaults", server.dataOption(), "--skip-test-db");
        server.command = server.mysqlCommand("/usr/sbin/mariadbd", "--skip-grant-tables");
        return server.start();
    }

    /** Starts the server in the directory that the variable {@code NGRID_MYSQL} names. Its user has all rights. */
    public static DatabaseServer mysql() throws IOException {
        String home = System.getenv("NGRID_MYSQL");
        if (home == null) {
            throw new AssertionError(
                    "set NGRID_MYSQL to a directory that has MySQL's bin/mysqld; .ci/run installs one and sets it");
        }
        String mysqld = home + "/bin/mysqld";
        DatabaseServer server = new DatabaseServer("mysql");
        Path user = server.process.write(
                "user.sql", "CREATE USER " + USER + ";\nGRANT ALL ON *.* TO " + USER + " WITH GRANT OPTION;\n");
        server.process.run(
                mysqld, "--no-defaults", server.dataOption(), "--initialize-insecure", "--init-file=" + user);
        // The X Protocol would listen on a fixed port of all interfaces.
        server.command = server.mysqlCommand(mysqld, "--mysqlx=OFF");
        return server.start();
    }

    private List<String> mysqlCommand(String program, String option) {
        return List.of(
                program,
                "--no-defaults",
                dataOption(),
                "--socket=" + process.file("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port(),
                option);
    }

    private String dataOption() {
        return "--datadir=" + process.file("data");
    }

    /** Creates an empty database, and returns its JDBC URL, which includes the user. */
    public String createDatabase() throws SQLException {
        String name = "test" + databases.incrementAndGet();
        execute("CREATE DATABASE " + name);
        return url(name);
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(systemUrl());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    int port() {
        return process.port();
    }

    String address() {
        return process.address();
    }

    String systemUrl() {
        return url(product.equals("postgresql") ? "postgres" : "mysql");
    }

    private String url(String database) {
        // MariaDB's driver requires TLS by default, for which its server has no certificate.
        return "jdbc:" + product + "://" + address() + "/" + database + "?user=" + USER
                + (product.equals("mariadb") ? "&sslMode=disable" : "");
    }

    /** Returns when the server accepts connections. After {@link #kill}, it recovers its data first. */
    public DatabaseServer start() throws IOException {
        process.start(command, systemUrl());
        return this;
    }

    boolean isRunning() {
        return process.isRunning();
    }

    /** Ends all processes of the server with SIGKILL. */
    public void kill() {
        process.kill();
    }

    @Override
    public void close() throws IOException {
        process.close();
    }
}
