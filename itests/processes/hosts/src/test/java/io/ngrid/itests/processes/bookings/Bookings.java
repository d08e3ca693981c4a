package io.ngrid.itests.processes.bookings;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.outbox.Outbox;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.h2.jdbcx.JdbcDataSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Books with an outbox for as long as it is active, and rolls back every tenth booking. Its commands return lists of IDs. */
@Component(
        service = Bookings.class,
        immediate = true,
        property = {
            "osgi.command.scope=bookings",
            "osgi.command.function=finish",
            "osgi.command.function=committed",
            "osgi.command.function=waiting",
            "osgi.command.function=take"
        })
public class Bookings {
    private final JdbcDataSource database = new JdbcDataSource();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final FutureTask<Void> booking = new FutureTask<>(this::book);

    @Reference
    NGridNode node;

    private DistributedQueue<String> queue;
    private Outbox outbox;

    @Activate
    void activate() throws SQLException, IOException {
        database.setURL("jdbc:h2:mem:bookings;DB_CLOSE_DELAY=-1"); // it lives in the bundle of H2
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                InputStream script = Outbox.class.getResourceAsStream("h2.sql")) {
            statement.execute("CREATE TABLE IF NOT EXISTS bookings (id BIGINT PRIMARY KEY)");
            statement.execute("CREATE SEQUENCE IF NOT EXISTS ids");
            statement.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        // An injected queue would wait for the next node during the deactivation.
        queue = node.queue("bookings", Codecs.string());
        outbox = Outbox.start(node, database);
        new Thread(booking, "bookings").start();
    }

    private Void book() throws SQLException, InterruptedException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (boolean last = false; !last; ) {
                last = stop.await(20, TimeUnit.MILLISECONDS); // so each deactivation has a transaction in progress
                String id = query("SELECT NEXT VALUE FOR ids").get(0);
                statement.executeUpdate("INSERT INTO bookings VALUES (" + id + ")");
                outbox.offer(connection, queue, id);
                if (id.endsWith("0")) {
                    connection.rollback();
                } else {
                    connection.commit();
                    outbox.wakeUp();
                }
            }
        }
        return null;
    }

    @Deactivate
    void deactivate() throws InterruptedException, ExecutionException {
        try {
            finish();
        } finally {
            outbox.close();
        }
    }

    /** Stops booking, but not the outbox. */
    public void finish() throws InterruptedException, ExecutionException {
        stop.countDown();
        booking.get();
    }

    public String committed() throws SQLException {
        return query("SELECT id FROM bookings").toString();
    }

    public String waiting() throws SQLException {
        return query("SELECT id FROM ngrid_outbox").toString();
    }

    /** Removes the elements from the queue. */
    public String take() {
        List<String> elements = new ArrayList<>();
        queue.drainTo(elements);
        return elements.toString();
    }

    private List<String> query(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getString(1));
            }
            return values;
        }
    }
}
