package io.ngrid.outbox;

import static io.ngrid.outbox.OutboxContract.await;
import static io.ngrid.outbox.OutboxContract.content;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NoQuorumException;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.Outboxes;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.TestCluster;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which clusters a table serves, and what a call does without a quorum. */
@Tag("database")
class AdmissionTest {
    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Database database = new Database("jdbc:h2:mem:" + UUID.randomUUID(), "h2.sql");

    @BeforeEach
    void createTables() throws Exception {
        opened.push(database);
        database.createTables();
    }

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private TestCluster cluster(String name, int size) {
        TestCluster cluster = new TestCluster(directory.resolve(name), size, NGridNodes::start);
        opened.push(cluster);
        return cluster;
    }

    private Outbox start(NGridNode node) {
        Outbox outbox = Outbox.start(node, database.pool);
        opened.push(outbox);
        return outbox;
    }

    private static DistributedQueue<String> jobs(NGridNode node) {
        return node.queue("jobs", Codecs.string());
    }

    private void offer(Outbox outbox, NGridNode node, String element) throws Exception {
        database.commit(connection -> outbox.offer(connection, jobs(node), element));
    }

    private void assertRelays(Outbox outbox, NGridNode node, String element) throws Exception {
        offer(outbox, node, element);
        await().until(() -> content(jobs(node)).contains(element));
    }

    private void useWithAnotherCluster() throws Exception {
        try (TestNode other = TestNode.start();
                Outbox outbox = Outbox.start(other.node(), database.pool)) {
            assertRelays(outbox, other.node(), "earlier");
        }
    }

    private static String statementOf(String message) {
        return message.replaceFirst(".*run: ", "");
    }

    @Test
    void anInstanceWithoutItsPeersIsRefusedUntilTheStatementInTheError() throws Exception {
        useWithAnotherCluster();
        database.execute(
                "INSERT INTO ngrid_outbox (token, destination, content, created_at) VALUES (1, 'jobs', X'01000000000161', 0)");
        TestCluster cluster = cluster("private", 1);
        NGridNode alone = cluster.start(1);
        Outbox outbox = start(alone);

        assertThatThrownBy(() -> offer(outbox, alone, "refused"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("correct its peers");
        await().until(() -> String.valueOf(OutboxContract.status().problem()).contains("another cluster"));
        assertThat(database.rows()).as("a row without a cluster stays too").isOne();
        assertThat(alone.mapSettings(Outboxes.MAP)).isEmpty();

        database.execute(statementOf(String.valueOf(OutboxContract.status().problem())));
        assertRelays(outbox, alone, "accepted");
        await().until(() -> database.rows() == 0);
        assertThat(content(jobs(alone))).containsExactly("a", "accepted");

        outbox.close();
        cluster.stop(1);
        NGridNode restarted = cluster.start(1);
        assertRelays(start(restarted), restarted, "after a restart");
    }

    @Test
    void theFirstClusterTakesATableWithoutSendingARow() throws Exception {
        NGridNode first = cluster("first", 1).start().awaitReady().node(1);
        start(first).close();
        assertThat(database.rows()).isZero();
        NGridNode second = cluster("second", 1).start(1);
        Outbox refused = start(second);

        assertThatThrownBy(() -> offer(refused, second, "a")).isInstanceOf(ConfigurationException.class);
        assertRelays(start(first), first, "b");
    }

    @Test
    void aTableOfTheLastReleaseWorksIfItIsUnusedOrHasRowsOfTheCluster() throws Exception {
        database.execute("INSERT INTO ngrid_outbox_id VALUES (1, 42)");
        NGridNode first = cluster("first", 1).start(1);
        assertRelays(start(first), first, "unused");

        NGridNode second = cluster("second", 1).start().awaitReady().node(1);
        assertThat(jobs(second)).isEmpty();
        database.execute("INSERT INTO ngrid_outbox (token, cluster_id, destination, content, created_at) VALUES (1, '"
                + second.clusterId().orElseThrow() + "', 'jobs', X'01000000000161', 0)");
        assertRelays(start(second), second, "b");
        assertThat(content(jobs(second))).containsExactly("a", "b");
    }

    @Test
    void aKeptDatabaseServesEachTestNodeAndOtherwiseNeedsOnlyItsIdentityDeleted() throws Exception {
        useWithAnotherCluster();
        useWithAnotherCluster();
        NGridNode node = cluster("new", 1).start(1);
        Outbox outbox = start(node);
        assertThatThrownBy(() -> offer(outbox, node, "a")).isInstanceOf(ConfigurationException.class);

        database.execute("DELETE FROM ngrid_outbox_id");
        assertRelays(outbox, node, "b");
    }

    @Test
    void aNodeThatHasNeverJoinedInsertsNoRow() throws Exception {
        TestCluster cluster = cluster("new", 2);
        NGridNode waiting = cluster.start(1);
        Outbox outbox = start(waiting);

        Thread.currentThread().interrupt(); // ends the wait for the cluster
        try (var connection = DriverManager.getConnection(database.pool.getJdbcUrl())) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> outbox.offer(connection, jobs(waiting), "a"))
                    .isInstanceOf(NoQuorumException.class)
                    .hasMessageContaining("has joined");
        } finally {
            Thread.interrupted();
        }
        assertThat(database.rows()).isZero();

        cluster.start(2);
        assertRelays(outbox, waiting, "b");
    }

    /** Restarts the first node of a cluster of two alone. */
    private NGridNode withoutQuorum(TestCluster cluster) {
        cluster.stop(1);
        cluster.stop(2);
        return cluster.start(1);
    }

    @Test
    void aMemberNeedsNoQuorumEvenAfterARestartAndKeepsOnlyBytes() throws Exception {
        TestCluster cluster = cluster("pair", 2).start().awaitReady();
        start(cluster.node(1)).close();
        NGridNode alone = withoutQuorum(cluster);
        Outbox outbox = start(alone);
        DistributedQueue<StringBuilder> fresh = alone.queue("fresh", new BuilderCodec());

        WeakReference<StringBuilder> element = offerBuilder(outbox, fresh);
        database.commit(connection -> outbox.publish(connection, alone.topic("news", Codecs.string()), "b"));
        await().until(() -> {
            System.gc();
            return element.refersTo(null);
        });

        cluster.start(2);
        await().until(() -> database.rows() == 0);
        assertThat(content(fresh)).singleElement().hasToString("a");
        assertThat(alone.topics()).hasSize(1);
    }

    private WeakReference<StringBuilder> offerBuilder(Outbox outbox, DistributedQueue<StringBuilder> queue)
            throws Exception {
        StringBuilder element = new StringBuilder("a");
        database.commit(connection -> outbox.offer(connection, queue, element));
        return new WeakReference<>(element);
    }

    private static final class BuilderCodec implements Codec<StringBuilder> {
        @Override
        public String name() {
            return "builder";
        }

        @Override
        public byte[] encode(StringBuilder value) {
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public StringBuilder decode(byte[] bytes) {
            return new StringBuilder(new String(bytes, StandardCharsets.UTF_8));
        }
    }

    @Test
    void aMemberWithoutAQuorumTakesANewTable() throws Exception {
        TestCluster cluster = cluster("pair", 2).start().awaitReady();
        NGridNode alone = withoutQuorum(cluster);
        offer(start(alone), alone, "a");

        cluster.start(2);
        await().until(() -> database.rows() == 0);
        assertThat(content(jobs(alone))).containsExactly("a");
    }

    @Test
    void aLearnerDoesNotNeedItsOnlyVoter() throws Exception {
        TestCluster cluster = cluster("learner", 2);
        cluster.with(config -> config.peers(cluster.addresses(1)).insecure(true));
        NGridNode voter = cluster.start(1);
        try (Outbox outbox = Outbox.start(voter, database.pool)) {
            assertRelays(outbox, voter, "a");
        }
        cluster.start(2).catchUp();
        cluster.stop(1);
        NGridNode learner = cluster.start(2);
        offer(start(learner), learner, "b");

        cluster.start(1);
        await().until(() -> database.rows() == 0);
        assertThat(content(jobs(learner))).containsExactly("a", "b");
    }

    @Test
    void aCallWithoutAQuorumAdmitsNoOtherCluster() throws Exception {
        useWithAnotherCluster();
        TestCluster cluster = cluster("other", 2).start().awaitReady();
        NGridNode alone = withoutQuorum(cluster);
        Outbox outbox = start(alone);
        offer(outbox, alone, "waits");

        cluster.start(2);
        await().until(() -> String.valueOf(OutboxContract.status().problem()).contains("another cluster"));
        assertThatThrownBy(() -> offer(outbox, alone, "refused")).isInstanceOf(ConfigurationException.class);
        assertThat(database.rows()).isOne();

        database.execute(statementOf(String.valueOf(OutboxContract.status().problem())));
        await().until(() -> database.rows() == 0);
        assertThat(content(jobs(alone))).containsExactly("waits");
    }

    @Test
    void aRelayThatWaitsForItsDatabaseAcceptsCallsOnlyForAKnownTable() throws Exception {
        NGridNode node = cluster("single", 1).start().awaitReady().node(1);
        Outbox waiting = Outbox.start(node, Interception.refusing(new SQLException("the database is starting")));
        opened.push(waiting);
        assertThatThrownBy(() -> offer(waiting, node, "a")).hasMessageContaining("the database is starting");

        start(node).close();
        offer(waiting, node, "b");
        assertThat(database.rows()).isOne();
    }
}
