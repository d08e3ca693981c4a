package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OrderInstances.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.Timeouts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Orders for {@link OrderInstances}, numbered from 0. The database refuses every tenth, after its call of the outbox.
 *
 * <p>A row gets its price only from an element that is delivered after the commit. If all rows have one, and the queue has counted as many
 * offers as there are rows, each row has had exactly one element, and there was no other element.
 */
final class OrderLoad implements AutoCloseable {
    interface Fault {
        void cause() throws Exception;
    }

    private final OrderInstances instances;
    private final String url;
    private final Supplier<List<Integer>> targets;
    private final ExecutorService customers = Executors.newFixedThreadPool(12);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> requests = new ArrayList<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final Set<Integer> committers = ConcurrentHashMap.newKeySet();

    /**
     * @param url the database of the instances
     * @param targets the instances that currently get requests
     */
    OrderLoad(OrderInstances instances, String url, Supplier<List<Integer>> targets) {
        this.instances = instances;
        this.url = url;
        this.targets = targets;
    }

    /** Places orders in the background, until {@link #awaitPrices} is called. */
    void orderEvery(Duration interval) {
        var _ = timer.scheduleWithFixedDelay(() -> submit(1), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Places orders, causes a fault when a quarter of them are answered, and waits for the other answers.
     *
     * @return the number of attempts that have failed since the fault
     */
    int during(int count, Fault fault) throws Exception {
        int first = submit(count);
        awaitAnswers(first + count / 4);
        int before = unanswered.get();
        fault.cause();
        awaitAnswers(size());
        return unanswered.get() - before;
    }

    /** The number of orders that have been placed. */
    synchronized int size() {
        return requests.size();
    }

    /** The instances that have confirmed an order. */
    Set<Integer> committers() {
        return Set.copyOf(committers);
    }

    /** Ends the load, and waits until the outbox is empty and each order that was not refused has a row with a price. Returns their number. */
    int awaitPrices() throws Exception {
        timer.close();
        awaitAnswers(size());
        List<Long> committed =
                LongStream.range(0, size()).filter(id -> !isRefused(id)).boxed().toList();
        assertThat(query("SELECT id FROM orders ORDER BY id")).isEqualTo(committed);
        await().untilAsserted(
                        () -> assertThat(query("SELECT id FROM ngrid_outbox")).isEmpty());
        await().untilAsserted(() ->
                assertThat(query("SELECT id FROM orders WHERE price IS NULL")).isEmpty());
        return committed.size();
    }

    /** Returns the first column. */
    List<Long> query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<Long> values = new ArrayList<>();
            while (result.next()) {
                values.add(result.getLong(1));
            }
            return values;
        }
    }

    private static boolean isRefused(long id) {
        return id % 10 == 9;
    }

    /** Returns the first ID. */
    private synchronized int submit(int count) {
        int first = requests.size();
        for (int i = 0; i < count; i++) {
            int id = first + i;
            requests.add(customers.submit(() -> order(id)));
        }
        return first;
    }

    private synchronized Future<?> request(int id) {
        return requests.get(id);
    }

    private void awaitAnswers(int count) throws Exception {
        for (int id = 0; id < count; id++) {
            request(id).get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Repeats an order on the next instance until its outcome is known. The database refuses an item that is too long. */
    private int order(int id) throws InterruptedException {
        String path = "/orders/" + id + "?item=" + (isRefused(id) ? "x".repeat(101) : "tea");
        for (int attempt = 0; ; attempt++) {
            List<Integer> candidates = targets.get();
            int instance = candidates.get((id + attempt) % candidates.size());
            int status = instances.put(instance, path);
            if (status != 0 && status != 500) {
                // An earlier attempt may have committed.
                assertThat(status).as(path).isIn(isRefused(id) ? List.of(400) : List.of(200, attempt == 0 ? 200 : 409));
                if (status == 200) {
                    committers.add(instance);
                }
                return status;
            }
            unanswered.incrementAndGet();
            if (attempt % 3 == 2) {
                Thread.sleep(200); // leaves the processors to the processes that are starting
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        customers.shutdownNow();
    }
}
