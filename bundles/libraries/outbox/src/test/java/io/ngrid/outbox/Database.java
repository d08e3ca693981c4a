package io.ngrid.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** An application's database behind a pool with default settings. */
final class Database implements AutoCloseable {
    interface Work {
        void run(Connection connection) throws Exception;
    }

    final HikariDataSource pool = new HikariDataSource();
    private final String script;

    Database(String url, String script) {
        this.script = script;
        pool.setJdbcUrl(url);
    }

    void createTables() throws IOException, SQLException {
        try (InputStream in = Objects.requireNonNull(Outbox.class.getResourceAsStream(script))) {
            for (String statement : new String(in.readAllBytes(), UTF_8).strip().split(";", 0)) {
                execute(statement);
            }
        }
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    List<String> column(String query) throws SQLException {
        return column(query, 1);
    }

    List<String> column(String query, int number) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getString(number));
            }
            return values;
        }
    }

    int rows() throws SQLException {
        return column("SELECT id FROM ngrid_outbox").size();
    }

    Connection begin() throws SQLException {
        Connection connection = pool.getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    void commit(Work work) throws Exception {
        try (Connection connection = begin()) {
            work.run(connection);
            connection.commit();
        }
    }

    void rollBack(Work work) throws Exception {
        try (Connection connection = begin()) {
            work.run(connection);
            connection.rollback();
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
