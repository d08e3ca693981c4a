package io.ngrid.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A second PostgreSQL server, for which every commit of its primary waits. That includes {@link DatabaseServer#createDatabase}. */
public final class SynchronousStandby implements AutoCloseable {
    private final DatabaseServer primary;
    private final DatabaseServer standby;

    private SynchronousStandby(DatabaseServer primary, DatabaseServer standby) {
        this.primary = primary;
        this.standby = standby;
    }

    /** Copies the primary, and returns when the copy is synchronous. The primary keeps requiring a standby after {@link #close}. */
    public static SynchronousStandby of(DatabaseServer primary) throws IOException, SQLException {
        DatabaseServer standby = DatabaseServer.postgresql(
                "pg_basebackup",
                "--host=127.0.0.1",
                "--port=" + primary.port(),
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync");
        // The copy lacks this setting, so that it can commit alone after its promotion.
        primary.execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
        primary.execute("SELECT pg_reload_conf()");
        await().atMost(Timeouts.HANG)
                .until(() -> holds(primary, "SELECT COUNT(*) > 0 FROM pg_stat_replication WHERE sync_state = 'sync'"));
        return new SynchronousStandby(primary, standby);
    }

    /** Turns a URL of the primary into one that leads to the server that accepts writes. */
    public String url(String primaryUrl) {
        return primaryUrl.replace(primary.address(), primary.address() + "," + standby.address())
                + "&targetServerType=primary&hostRecheckSeconds=0";
    }

    /** Kills the standby, so that the primary's commits wait. */
    public void stop() {
        standby.kill();
    }

    /** Returns when the standby accepts connections. It then catches up, if the primary runs. */
    public void start() throws IOException {
        standby.start();
    }

    /** Tells whether a commit of the primary is waiting for the standby. */
    public boolean isAwaited() throws SQLException {
        return holds(primary, "SELECT COUNT(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
    }

    /** Kills the primary, starts the standby if it is stopped, and returns when it accepts writes. */
    public void promote() throws IOException, SQLException {
        primary.kill();
        if (!standby.isRunning()) {
            start();
        }
        standby.execute("SELECT pg_promote(wait => false)");
        await().atMost(Timeouts.HANG).until(() -> holds(standby, "SELECT NOT pg_is_in_recovery()"));
    }

    private static boolean holds(DatabaseServer server, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.systemUrl());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            return result.next() && result.getBoolean(1);
        }
    }

    @Override
    public void close() throws IOException {
        standby.close();
    }
}
