package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.Grid;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.JobId;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueSettings;
import io.ngrid.runtime.Outboxes;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the outbox promises on every database. */
abstract class OutboxContract {
    private final List<Outbox> started = new ArrayList<>();
    TestNode grid;
    NGridNode node;
    DistributedQueue<String> jobs;
    Database database;

    /** Returns a database without tables. */
    abstract Database createDatabase() throws SQLException;

    @BeforeEach
    void open() throws Exception {
        grid = TestNode.start();
        node = grid.node();
        jobs = grid.queue("jobs", Codecs.string());
        database = createDatabase();
        database.createTables();
    }

    @AfterEach
    void close() {
        closeOutboxes();
        database.close();
        grid.close();
    }

    void closeOutboxes() {
        started.forEach(Outbox::close);
        started.clear();
    }

    static void assertHasNoRelay(ThrowingCallable call) {
        assertThatIllegalStateException().isThrownBy(call).withMessageContaining("no relay");
    }

    Outbox start() {
        return start(node, database.pool);
    }

    Outbox start(Grid target, DataSource source) {
        started.add(Outbox.start(target, source));
        return started.get(started.size() - 1);
    }

    /** An outbox that only inserts. */
    Outbox withoutRelay() {
        Outbox outbox = start();
        outbox.close();
        return outbox;
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Timeouts.HANG).pollInterval(Duration.ofMillis(10));
    }

    void awaitRows(int count) {
        await().untilAsserted(() -> assertThat(database.rows()).isEqualTo(count));
    }

    /** An iterator would omit the elements that wait for their ordering key. */
    static <E> List<E> content(DistributedQueue<E> queue) {
        Map<Long, E> elements = new TreeMap<>();
        List<LongFunction<ElementPage<E>>> listings = List.of(
                from -> queue.admin().list(ElementState.READY, from, 100),
                from -> queue.admin().listBlocked(from, 100));
        for (LongFunction<ElementPage<E>> listing : listings) {
            for (OptionalLong next = OptionalLong.of(0); next.isPresent(); ) {
                ElementPage<E> page = listing.apply(next.getAsLong());
                page.elements().forEach(each -> elements.put(each.sequence(), each.element()));
                next = page.next();
            }
        }
        return List.copyOf(elements.values());
    }

    static OfferOptions key(String key) {
        return OfferOptions.NONE.withOrderingKey(key);
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    static Outboxes.Status status() {
        assertThat(Outboxes.statuses()).hasSize(1);
        return Outboxes.statuses().get(0);
    }

    void offerAll(Outbox outbox, DistributedQueue<String> queue, List<String> elements) throws Exception {
        database.commit(connection -> {
            for (String element : elements) {
                outbox.offer(connection, queue, element);
            }
        });
    }

    @Test
    void onlyCommittedCallsGiveElements() throws Exception {
        Outbox outbox = start();
        database.rollBack(connection -> outbox.offer(connection, jobs, "rolled back"));
        database.commit(connection -> {
            outbox.offer(connection, jobs, "same");
            var savepoint = connection.setSavepoint();
            outbox.offer(connection, jobs, "after the savepoint");
            connection.rollback(savepoint);
            outbox.offer(connection, jobs, "same");
        });

        awaitRows(0);
        assertThat(content(jobs)).containsExactly("same", "same");
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ_UNCOMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
    void anOpenTransactionNeitherLeaksNorBlocksAndIsSentAfterLaterOnes(String isolation) throws Exception {
        try (HikariDataSource dirty = new HikariDataSource()) {
            dirty.setJdbcUrl(database.pool.getJdbcUrl());
            dirty.setTransactionIsolation("TRANSACTION_" + isolation);
            dirty.setAutoCommit(false);
            Outbox outbox = start(node, dirty);
            List<String> expected = new ArrayList<>();
            try (Connection slow = database.begin()) {
                for (int count : new int[] {1, 2, 3, 20, 700}) {
                    outbox.offer(slow, jobs, "slow");
                    offerAll(outbox, jobs, numbers(count));
                    expected.addAll(numbers(count));
                    awaitRows(0);
                    assertThat(content(jobs)).isEqualTo(expected);
                }
                slow.commit();
            }

            awaitRows(0);
            assertThat(content(jobs)).hasSize(expected.size() + 5).endsWith("slow");
            outbox.close();
        }
    }

    @Test
    void optionsSurvive() throws Exception {
        Outbox outbox = start();
        OfferOptions options = key("\u00e4\ud83d\ude00")
                .withHeader("b", "'; --\u0000")
                .withHeader("a", "")
                .withPriority(9)
                .withDelay(Duration.ofHours(1))
                .withTimeToLive(Duration.ofHours(3))
                .withAttachment(new byte[] {0, -1}, Map.of("c", "d"));
        database.commit(connection -> outbox.offer(connection, jobs, "", options));
        awaitRows(0);

        assertThat(jobs.receive(Duration.ZERO, Duration.ofMinutes(1))).isEmpty();
        grid.advance(Duration.ofHours(1));
        Delivery<String> delivery =
                jobs.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow();
        assertThat(delivery.element()).isEmpty();
        assertThat(delivery.orderingKey()).isEqualTo(options.orderingKey());
        assertThat(delivery.headers()).isEqualTo(Map.of("b", "'; --\u0000", "a", "", "c", "d"));
        assertThat(delivery.priority()).isEqualTo(9);
        assertThat(delivery.attachment().orElseThrow()).containsExactly(0, -1);
        assertThat(delivery.timeToLive()).isPresent();
    }

    @Test
    void theCallsForAJobApplyInTheirOrder() throws Exception {
        Outbox outbox = start();
        JobId kept = JobId.of("kept");
        JobId replaced = JobId.of("\u00e4", "replaced");
        JobId cancelled = JobId.of("cancelled");

        for (String element : numbers(40)) {
            database.commit(connection -> {
                outbox.offer(connection, jobs, "kept " + element, OfferOptions.NONE.keeping(kept));
                outbox.offer(connection, jobs, "replaced " + element, OfferOptions.NONE.replacing(replaced));
                outbox.offer(connection, jobs, "cancelled", OfferOptions.NONE.replacing(cancelled));
                outbox.cancel(connection, jobs, cancelled);
            });
        }
        database.rollBack(connection -> outbox.cancel(connection, jobs, kept));

        awaitRows(0);
        assertThat(content(jobs)).containsExactly("kept 0", "replaced 39");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancellationDoesNotOvertakeItsRefusedOffer(boolean hasKey) throws Exception {
        Outbox outbox = start();
        JobId job = hasKey ? JobId.of("tenant", "job") : JobId.of("job");
        QueueSettings small = QueueSettings.of("small", "string").with(DeliverySettings.UNSET.withCapacityBytes(200L));
        node.createQueue(small);
        DistributedQueue<String> queue = grid.queue("small", Codecs.string());
        database.commit(connection -> outbox.offer(connection, queue, "x".repeat(300), OfferOptions.NONE.keeping(job)));
        database.commit(connection -> outbox.cancel(connection, queue, job));
        database.commit(connection -> outbox.offer(connection, queue, "other"));
        await().until(() -> queue.size() == 1);
        awaitRows(2);

        node.changeQueue(small.with(DeliverySettings.UNSET.withCapacityBytes(1_000L)));

        awaitRows(0);
        assertThat(content(queue)).containsExactly("other");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullKeyDelaysNoOtherKeyAndKeepsItsOrder(boolean publishes) throws Exception {
        Outbox outbox = start();
        DistributedTopic<String> topic = grid.topic("events", Codecs.string());
        node.createQueue(QueueSettings.of("fair", "string")
                .with(DeliverySettings.UNSET
                        .withTopic("events")
                        .withOption("order", "fair")
                        .withOption("key.capacity", "5")));
        DistributedQueue<String> fair = grid.queue("fair", Codecs.string());
        database.commit(connection -> {
            for (String element :
                    Stream.concat(numbers(30).stream(), Stream.of("quiet")).toList()) {
                OfferOptions options = key(element.equals("quiet") ? "quiet" : "flood");
                if (publishes) {
                    outbox.publish(connection, topic, element, options);
                } else {
                    outbox.offer(connection, fair, element, options);
                }
            }
        });

        awaitRows(25);
        assertThat(content(fair)).containsExactly("0", "1", "2", "3", "4", "quiet");

        List<String> consumed = new ArrayList<>();
        await().until(() -> consumed.addAll(fair.pollBatch(9)) && consumed.size() == 31);
        assertThat(consumed).filteredOn(element -> !element.equals("quiet")).isEqualTo(numbers(30));
    }

    @Test
    void aDuplicateCountsAsSent() throws Exception {
        Outbox outbox = start();
        jobs.offer("direct", OfferOptions.NONE.withDeduplicationKey("a"));
        database.commit(connection -> {
            for (String key : List.of("a", "b", "b", "c")) {
                outbox.offer(connection, jobs, key, OfferOptions.NONE.withDeduplicationKey(key));
            }
        });

        awaitRows(0);
        assertThat(content(jobs)).containsExactly("direct", "b", "c");
    }

    @Test
    void aPublicationReachesTheMatchingSubscriptions() throws Exception {
        Outbox outbox = start();
        DistributedTopic<String> topic = grid.topic("jobs.events", Codecs.string());
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> europe = topic.subscribe("europe", HeaderFilter.parse("region=eu"));
        database.commit(connection -> {
            outbox.publish(connection, topic, "plain");
            outbox.publish(connection, topic, "eu", OfferOptions.NONE.withHeader("region", "eu"));
        });

        awaitRows(0);
        assertThat(content(all)).containsExactly("plain", "eu");
        assertThat(content(europe)).containsExactly("eu");
    }

    @Test
    void elementsOfAllSizesKeepTheirOrderAndContent() throws Exception {
        Outbox outbox = start();
        DistributedQueue<byte[]> files = grid.queue("files", Codecs.bytes());
        List<byte[]> elements = IntStream.of(0, 2_091, 2_092, 600_000, 600_000, 1, RowContent.MAX_BYTES - 6, 5)
                .mapToObj(byte[]::new)
                .toList();
        elements.forEach(ThreadLocalRandom.current()::nextBytes);
        database.commit(connection -> {
            for (byte[] element : elements) {
                outbox.offer(connection, files, element);
            }
        });

        awaitRows(0);
        for (byte[] element : elements) {
            assertThat(Arrays.equals(files.poll(), element)).isTrue();
        }
    }

    @Test
    void aCallThatCanNeverSucceedIsRefusedBeforeTheCommit() throws Exception {
        Outbox outbox = start();
        try (Connection connection = database.pool.getConnection()) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> outbox.offer(connection, jobs, "a"))
                    .withMessageContaining("setAutoCommit(false)");
        }
        OfferOptions expiring =
                OfferOptions.NONE.withDelay(Duration.ofSeconds(5)).withTimeToLive(Duration.ofSeconds(5));
        database.commit(connection -> {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.offer(connection, jobs, "x".repeat(RowContent.MAX_BYTES - 5)))
                    .withMessageContaining("8000001 bytes");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.offer(connection, jobs, "a", expiring))
                    .withMessageContaining("longer than the delay");
        });

        assertThat(database.rows()).isZero();
        assertThat(jobs).isEmpty();
    }

    @Test
    void aFullQueueDelaysOnlyItsOwnRows() throws Exception {
        Outbox outbox = start();
        // The names differ only in case, which the default collation of MariaDB ignores.
        DistributedQueue<String> small =
                grid.queue(QueueSettings.of("Jobs", "string").withCapacity(3), Codecs.string());
        offerAll(outbox, small, numbers(600));
        offerAll(outbox, jobs, List.of("other"));

        awaitRows(597);
        assertThat(content(jobs)).containsExactly("other");
        await().until(() -> status().blockedDestinations().size() == 1 && status().rows() == 597);
        assertThat(status().oldestMillis()).isPositive();
        assertThat(database.column("SELECT last_error FROM ngrid_outbox WHERE last_error IS NOT NULL"))
                .containsExactly("it is full");

        small.remove();
        node.changeQueue(QueueSettings.of("Jobs", "string"));
        awaitRows(0);
        assertThat(content(small)).isEqualTo(numbers(600).subList(1, 600));
        await().until(() -> {
            Outboxes.Status now = status();
            return now.equals(new Outboxes.Status(now.table(), 0, 0, 0, List.of(), null, now.stalledMillis(), null));
        });
    }

    @Test
    void aRefusedRowDelaysOnlyItsKeyUntilItFits() throws Exception {
        Outbox outbox = start();
        QueueSettings settings = QueueSettings.of("small", "string");
        DistributedQueue<String> small =
                grid.queue(settings.with(DeliverySettings.UNSET.withCapacityBytes(10_000L)), Codecs.string());
        String large = "x".repeat(20_000);
        try (LogCapture log = LogCapture.start()) {
            database.commit(connection -> {
                outbox.offer(connection, small, "a1", key("a"));
                outbox.offer(connection, small, large, key("a"));
                outbox.offer(connection, small, "a3", key("a"));
                outbox.offer(connection, small, "b1", key("b"));
                outbox.offer(connection, small, "none");
                outbox.offer(connection, jobs, "elsewhere", key("a"));
            });

            awaitRows(2);
            assertThat(content(small)).containsExactly("a1", "b1", "none");
            assertThat(content(jobs)).containsExactly("elsewhere");
            await().until(() -> !database.column("SELECT id FROM ngrid_outbox WHERE attempts > 1")
                    .isEmpty());
            assertThat(status().refusedRows()).isOne();
            assertThat(database.column("SELECT last_error FROM ngrid_outbox WHERE attempts > 1"))
                    .singleElement()
                    .asString()
                    .contains("capacity.bytes");
            assertThat(log.linesWith("cannot send the row"))
                    .singleElement()
                    .asString()
                    .contains("queue=small row=3", "capacity.bytes", "DELETE FROM ngrid_outbox WHERE id = 3");
        }

        node.changeQueue(settings.with(DeliverySettings.UNSET.withCapacityBytes(100_000L)));
        awaitRows(0);
        assertThat(content(small)).containsExactly("a1", "b1", "none", large, "a3");
    }

    @Test
    void anOperatorCanDeleteADamagedRow() throws Exception {
        Outbox inserts = withoutRelay();
        database.commit(connection -> {
            for (String element : List.of("a1", "a2", "a3", "b1")) {
                inserts.offer(connection, jobs, element, key(element.substring(0, 1)));
            }
            try (var update = connection.prepareStatement("UPDATE ngrid_outbox SET content = ? WHERE id = 3")) {
                update.setBytes(1, new byte[0]);
                update.executeUpdate();
            }
        });
        var _ = start();

        awaitRows(2);
        assertThat(content(jobs)).containsExactly("a1", "b1");
        assertThat(database.column("SELECT last_error FROM ngrid_outbox WHERE id = 3"))
                .singleElement()
                .asString()
                .contains("damaged");

        database.execute("DELETE FROM ngrid_outbox WHERE id = 3");
        awaitRows(0);
        assertThat(content(jobs)).containsExactly("a1", "b1", "a3");
    }

    @Test
    void theRowsOfADeletedQueueWaitUntilItExistsAgain() throws Exception {
        Outbox inserts = withoutRelay();
        DistributedQueue<String> gone = grid.queue("gone", Codecs.string());
        offerAll(inserts, gone, numbers(3));
        offerAll(inserts, jobs, numbers(3));
        node.deleteQueue("gone", true);
        var _ = start();

        awaitRows(3);
        assertThat(content(jobs)).isEqualTo(numbers(3));
        assertThat(node.queueSettings("gone")).isEmpty();

        node.createQueue(QueueSettings.of("gone", "string"));
        awaitRows(0);
        assertThat(content(grid.queue("gone", Codecs.string()))).isEqualTo(numbers(3));
    }

    @Test
    void aCrashBeforeTheDeletionRepeatsNothingAfterAnyTime() throws Exception {
        offerAll(withoutRelay(), jobs, numbers(10));
        Outbox crashing = start(node, Interception.of(database.pool, (sql, call) -> {
            if (sql.contains("DELETE") && !jobs.isEmpty()) {
                throw new SQLException("the process has ended");
            }
            return call.call();
        }));
        await().until(() -> !jobs.isEmpty() && status().failing());
        crashing.close();
        assertThat(database.rows()).isEqualTo(10);
        assertThat(content(jobs)).isEqualTo(numbers(10));
        jobs.clear();

        grid.advance(Duration.ofDays(400));
        grid.restart();
        var _ = start(grid.node(), database.pool);
        awaitRows(0);
        assertThat(grid.queue("jobs", Codecs.string())).isEmpty();
    }

    /** As with a replica that lags, or with a policy that hides the rows from a deletion. */
    @Test
    void aDeletionThatDoesNotShowRepeatsNothing() throws Exception {
        AtomicBoolean ignored = new AtomicBoolean(true);
        Outbox outbox = start(node, Interception.of(database.pool, (sql, call) -> {
            if (!sql.contains("DELETE") || !ignored.get() || jobs.isEmpty()) {
                return call.call();
            }
            return sql.startsWith("BEGIN") ? (Object) false : (Object) 0;
        }));
        offerAll(outbox, jobs, List.of("a"));
        await().until(() -> status().failing());
        ignored.set(false);

        awaitRows(0);
        assertThat(content(jobs)).containsExactly("a");
    }

    @Test
    void aRefusedRowThatAnOperatorHasLockedDelaysNoOther() throws Exception {
        Outbox inserts = withoutRelay();
        offerAll(inserts, grid.queue("other", Codecs.string()), List.of("damaged"));
        database.execute("UPDATE ngrid_outbox SET content = SUBSTRING(content, 1, 3)");
        try (Connection operator = database.begin();
                var statement = operator.createStatement()) {
            statement.executeUpdate("DELETE FROM ngrid_outbox WHERE id = 2");
            offerAll(start(), jobs, List.of("a"));

            await().until(() -> jobs.size() == 1);
            operator.commit();
        }
        awaitRows(0);
    }

    @Test
    void manyFullQueuesAreReportedAndRecover() throws Exception {
        Outbox outbox = start();
        for (String name : numbers(40)) {
            offerAll(
                    outbox,
                    grid.queue(QueueSettings.of("q" + name, "string").withCapacity(1), Codecs.string()),
                    numbers(5));
        }
        await().until(() -> status().blockedDestinations().size() == 40);

        numbers(40).forEach(name -> node.changeQueue(QueueSettings.of("q" + name, "string")));
        awaitRows(0);
        assertThat(content(grid.queue("q39", Codecs.string()))).isEqualTo(numbers(5));
    }

    @Test
    void aStalledRelayNeitherDelaysNorRepeatsAnything() throws Exception {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> resume = new CompletableFuture<>();
        Outbox slow = start(
                Interception.of(node, (method, call) -> {
                    stalled.complete(null);
                    resume.join();
                    return call.call();
                }),
                database.pool);
        try {
            offerAll(slow, jobs, List.of("first"));
            assertThat(stalled).succeedsWithin(Timeouts.HANG);
            Outbox other = start();
            awaitRows(0);
            offerAll(other, jobs, List.of("second"));
            awaitRows(0);
        } finally {
            resume.complete(null);
        }

        slow.close();
        assertThat(content(jobs)).containsExactly("first", "second");
    }

    @Test
    void twoClustersOnOneTableEachGetOnlyTheirOwnRows() throws Exception {
        try (TestNode other = TestNode.start()) {
            DistributedQueue<String> otherJobs = other.queue("jobs", Codecs.string());
            Outbox stopped = start(other.node(), database.pool);
            stopped.close();
            offerAll(stopped, otherJobs, List.of("waiting"));
            Outbox first = start();
            offerAll(first, jobs, List.of("first"));
            await().until(() -> jobs.contains("first"));
            assertThat(content(jobs)).containsExactly("first");
            jobs.clear();

            Outbox second = start(other.node(), database.pool);
            for (String number : numbers(50)) {
                database.commit(connection -> {
                    first.offer(connection, jobs, number);
                    second.offer(connection, otherJobs, number);
                });
                started.forEach(Outbox::wakeUp);
            }
            awaitRows(0);
            second.close();
            assertThat(content(jobs)).isEqualTo(numbers(50));
            assertThat(otherJobs.poll()).isEqualTo("waiting");
            assertThat(content(otherJobs)).isEqualTo(numbers(50));
        }
    }

    @Test
    void theRowsOfALostClusterWaitForTheStatementInTheLog() throws Exception {
        try (TestNode lost = TestNode.start()) {
            Outbox stopped = start(lost.node(), database.pool);
            stopped.close();
            offerAll(stopped, lost.queue("jobs", Codecs.string()), numbers(3));
        }
        database.execute("UPDATE ngrid_outbox SET created_at = created_at - 61000, retry_at = 1");
        try (LogCapture log = LogCapture.start()) {
            var _ = start();
            await().until(() -> !log.linesWith("another cluster").isEmpty());
            assertThat(status().rows()).isEqualTo(3);
            assertThat(status().refusedRows())
                    .as("only the own cluster's count")
                    .isZero();
            assertThat(jobs).isEmpty();
            database.execute(log.linesWith("another cluster").get(0).replaceFirst(".*run: ", ""));
        }
        awaitRows(0);
        assertThat(content(jobs)).isEqualTo(numbers(3));
    }

    @Test
    void aCallNeedsARelayForTheTableOfItsConnection() throws Exception {
        Outbox outbox = start();
        try (Database tenant = createDatabase()) {
            tenant.createTables();
            tenant.commit(connection -> assertHasNoRelay(() -> outbox.offer(connection, jobs, "never relayed")));

            AtomicBoolean ready = new AtomicBoolean();
            try (Outbox _ = Outbox.start(node, tenant.pool, ready::get)) {
                tenant.commit(connection -> outbox.offer(connection, jobs, "routed"));
                ready.set(true);
                await().until(() -> tenant.rows() == 0);
            }
            tenant.commit(connection -> assertHasNoRelay(() -> outbox.offer(connection, jobs, "no longer relayed")));

            try (TestNode other = TestNode.start();
                    Outbox _ = Outbox.start(other.node(), tenant.pool)) {
                tenant.commit(connection -> assertHasNoRelay(() -> outbox.offer(connection, jobs, "other cluster")));
            }
            assertThat(tenant.rows()).isZero();
        }
        offerAll(outbox, jobs, List.of("own"));
        awaitRows(0);
        assertThat(content(jobs)).containsExactly("routed", "own");
    }

    @Test
    void aCopyOfTheTablesNeedsItsOwnRelayAndIdentity() throws Exception {
        Outbox outbox = start();
        try (Database copy = createDatabase()) {
            copy.createTables();
            copy.execute("INSERT INTO ngrid_outbox_id VALUES (1, " + status().table() + ")");
            copy.commit(connection -> assertHasNoRelay(() -> outbox.offer(connection, jobs, "no relay")));

            Outbox ofCopy = start(node, copy.pool);
            copy.commit(connection -> assertThatThrownBy(() -> ofCopy.offer(connection, jobs, "same identity"))
                    .hasMessageContaining("in the copy"));

            copy.execute("DELETE FROM ngrid_outbox_id");
            copy.commit(connection -> ofCopy.offer(connection, jobs, "a"));
            await().until(() -> jobs.contains("a") && copy.rows() == 0);
            assertThat(content(jobs)).containsExactly("a");
            ofCopy.close();
        }
    }

    @Test
    void aRelayReportsThatItsDataSourceLeadsElsewhere() throws Exception {
        try (Database other = createDatabase()) {
            other.createTables();
            AtomicBoolean moved = new AtomicBoolean();
            Outbox outbox = start(node, Interception.routing(() -> moved.get() ? other.pool : database.pool));
            moved.set(true);
            await().until(() -> String.valueOf(status().problem()).contains("has led to"));
            offerAll(outbox, jobs, List.of("a"));

            moved.set(false);
            awaitRows(0);
            assertThat(content(jobs)).containsExactly("a");
            assertThat(other.column("SELECT id FROM ngrid_outbox_id")).isEmpty();
        }
    }

    /** The call holds the only connection, so the relay cannot look at the tables first. */
    @Test
    void aCallWorksRightAfterTheTablesWereCreatedOrEmptied() throws Exception {
        try (Database single = createDatabase()) {
            single.pool.setMaximumPoolSize(1);
            Outbox outbox = start(node, single.pool);
            single.createTables();
            for (String number : numbers(3)) {
                single.commit(connection -> outbox.offer(connection, jobs, number));
                await().until(() -> jobs.contains(number) && single.rows() == 0);
                single.execute("TRUNCATE TABLE ngrid_outbox");
                single.execute("TRUNCATE TABLE ngrid_outbox_id");
            }
            assertThat(content(jobs)).isEqualTo(numbers(3));
            outbox.close();
        }
    }

    @Test
    void theStatementThatAdmitsAClusterLeavesNoRow() throws Exception {
        var _ = start();
        database.execute(TableIdentity.grant(node.clusterId().orElseThrow()));

        awaitRows(0);
        assertThat(jobs).isEmpty();
    }

    @Test
    void aTableThatOnlyHasAnIdentityCountsAsUnusedOnce() throws Exception {
        UUID cluster = node.clusterId().orElseThrow();
        try (RelayConnection connection = RelayConnection.open(database.pool)) {
            assertThat(TableIdentity.grantIfUnused(connection, cluster)).isTrue();
            assertThat(TableIdentity.grantIfUnused(connection, cluster)).isFalse();
            assertThat(TableIdentity.hasRowOf(connection, cluster)).isTrue();
            assertThat(TableIdentity.hasRowOf(connection, UUID.randomUUID())).isFalse();
        }
        assertThat(database.rows()).isOne();
    }

    @Test
    void aNewTableWithTheSameIdsLosesNothing() throws Exception {
        Outbox first = start();
        offerAll(first, jobs, List.of("old"));
        awaitRows(0);
        first.close();
        database.execute("DROP TABLE ngrid_outbox");
        database.createTables();

        offerAll(first, jobs, List.of("new"));
        var _ = start();
        awaitRows(0);
        assertThat(content(jobs)).containsExactly("old", "new");
    }

    @Test
    void concurrentRelaysWithFailuresSendEachRowOnceAndInOrder() throws Exception {
        AtomicBoolean failing = new AtomicBoolean(true);
        List<Outbox> instances = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            instances.add(start(
                    Interception.of(node, sometimes(failing, new OutcomeUnknownException("no response"))),
                    Interception.of(database.pool, sometimes(failing, new SQLException("no response")))));
        }
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<Future<?>> writers = new ArrayList<>();
        for (String key : List.of("a", "b", "c", "d")) {
            writers.add(threads.submit(() -> {
                for (String number : numbers(100)) {
                    Outbox outbox = instances.get(ThreadLocalRandom.current().nextInt(3));
                    database.rollBack(connection -> outbox.offer(connection, jobs, key + "!", key(key)));
                    database.commit(connection -> outbox.offer(connection, jobs, key + number, key(key)));
                    instances.forEach(Outbox::wakeUp);
                }
                return null;
            }));
        }
        threads.shutdown();
        for (Future<?> writer : writers) {
            writer.get();
        }
        failing.set(false);

        awaitRows(0);
        List<String> sent = content(jobs);
        for (String key : List.of("a", "b", "c", "d")) {
            assertThat(sent.stream().filter(each -> each.startsWith(key)).map(each -> each.substring(1)))
                    .containsExactlyElementsOf(numbers(100));
        }
    }

    /** Fails one call in twenty before it takes effect, and another one afterwards. */
    private static Interception sometimes(AtomicBoolean enabled, Exception failure) {
        return (method, call) -> {
            int choice = enabled.get() ? ThreadLocalRandom.current().nextInt(20) : -1;
            Object result = choice == 0 ? null : call.call();
            if (choice == 0 || choice == 1) {
                throw failure;
            }
            return result;
        };
    }
}
