package io.ngrid.benchmarks.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.outbox.Outbox;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The measured application: a database with a table of orders, a connection pool, and an outbox. */
final class Shop implements AutoCloseable {
    private static final int BYTES = 100;
    private static final String ITEM = "x".repeat(BYTES);

    private final HikariDataSource pool = new HikariDataSource();
    private final AtomicLong ids = new AtomicLong();
    private final Outbox outbox;

    /** @param threads the most concurrent transactions; the relay gets one more connection */
    Shop(String url, NGridNode node, int threads) throws SQLException, IOException {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(threads + 1);
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                InputStream script = Objects.requireNonNull(Outbox.class.getResourceAsStream("postgresql.sql"))) {
            statement.execute("CREATE TABLE orders (id BIGINT PRIMARY KEY, item VARCHAR(100) NOT NULL)");
            statement.execute(new String(script.readAllBytes(), UTF_8));
        }
        outbox = Outbox.start(node, pool);
    }

    /** Later offers still insert their rows, which then stay in the table. */
    void stopRelay() {
        outbox.close();
    }

    /**
     * Commits an order, and returns its ID.
     *
     * @param queue gets an element with that ID through the outbox; null for a transaction without an offer
     */
    long order(@Nullable DistributedQueue<byte[]> queue) throws SQLException {
        long id = ids.incrementAndGet();
        try (Connection connection = pool.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO orders VALUES (?, ?)")) {
            connection.setAutoCommit(false);
            insert.setLong(1, id);
            insert.setString(2, ITEM);
            insert.executeUpdate();
            if (queue != null) {
                outbox.offer(
                        connection,
                        queue,
                        ByteBuffer.allocate(BYTES).putLong(id).array());
            }
            connection.commit();
        }
        if (queue != null) {
            outbox.wakeUp();
        }
        return id;
    }

    static long idOf(byte[] element) {
        return ByteBuffer.wrap(element).getLong();
    }

    boolean isOutboxEmpty() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT id FROM ngrid_outbox ORDER BY id LIMIT 1")) {
            return !result.next();
        }
    }

    @Override
    public void close() {
        outbox.close();
        pool.close();
    }
}
