package io.ngrid.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Debian's PgBouncer in transaction mode, so that the transactions of different clients share the sessions of a PostgreSQL server. */
public final class PgBouncer implements AutoCloseable {
    private final DatabaseServer server;
    private final ServerProcess process;

    private PgBouncer(DatabaseServer server) throws IOException {
        this.server = server;
        this.process = new ServerProcess("pgbouncer");
    }

    /**
     * Returns when the pooler accepts connections.
     *
     * @param sessions the maximum number of sessions for each database. With 1, every client sees the settings that another has left
     */
    public static PgBouncer inFrontOf(DatabaseServer server, int sessions) throws IOException {
        PgBouncer pooler = new PgBouncer(server);
        Path settings = pooler.process.write(
                "pgbouncer.ini", """
                [databases]
                * = host=127.0.0.1 port=%d user=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = %d
                ignore_startup_parameters = extra_float_digits
                """.formatted(server.port(), DatabaseServer.USER, pooler.process.port(), sessions));
        pooler.process.start(List.of("/usr/sbin/pgbouncer", settings.toString()), pooler.url(server.systemUrl()));
        return pooler;
    }

    /** Turns a URL of the server into one of the pooler. */
    public String url(String serverUrl) {
        // Before version 1.21, PgBouncer does not track named prepared statements.
        return serverUrl.replace(server.address(), process.address()) + "&prepareThreshold=0";
    }

    @Override
    public void close() throws IOException {
        process.close();
    }
}
