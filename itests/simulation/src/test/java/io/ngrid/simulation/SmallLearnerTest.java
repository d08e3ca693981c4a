package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A learner whose memory is too small for the state affects only itself [M12]. */
class SmallLearnerTest extends ThreeNodeFixture {
    private static final String SMALL = "64K";

    private final SimulatedNode learner = cluster.addUnlisted("a-learner", 50_000, SECOND / 1_000);
    private final List<SnapshotChunk> chunks = new ArrayList<>();
    private long keys;

    @BeforeEach
    void startVoters() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 16 << 10);
        cluster.nodes().forEach(node -> node.start(limited(cluster.template(node), "1M")));
        start();
        createQueue();
        cluster.network().dropped = message -> {
            if (message instanceof SnapshotChunk chunk) {
                chunks.add(chunk);
            }
            return false;
        };
    }

    private static NGridConfig limited(NGridConfig.Builder config, String limit) {
        return config.option("queues.memory.max", limit).build();
    }

    private void startLearner(String limit) {
        learner.start(limited(cluster.template().nodeId("a-learner").port(7404), limit));
    }

    private void createQueue() {
        cluster.await(cluster.awaitLeader()
                .client()
                .write(new CatalogAction.CreateQueue(QueueSettings.of("keys", "bytes")), 20 * SECOND));
    }

    /** Adds deduplication keys until the queues take this much. */
    private void growTo(long bytes) {
        SimulatedNode leader = cluster.awaitLeader();
        while (Objects.requireNonNull(leader.state()).queuesMemory().bytes() < bytes) {
            List<CompletableFuture<?>> offers = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                offers.add(leader.client()
                        .write(new QueueAction.OfferWith("keys", new byte[1], new UUID(1, ++keys), 0), 20 * SECOND));
            }
            offers.forEach(cluster::await);
        }
    }

    private void shrink() {
        cluster.await(
                cluster.awaitLeader().client().write(new CatalogAction.DeleteQueue("keys", "", true), 20 * SECOND));
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    private void awaitStop() {
        cluster.time().runUntil(() -> learner.is(NodeState.REFUSED), 20 * SECOND);
        assertThat(learner.state()).isNull();
        assertThatThrownBy(() -> offer(learner, 1))
                .hasCauseInstanceOf(NotExecutedException.class)
                .hasMessageContainingAll("too little memory", "-Xmx", "queues.memory.max");
    }

    private void awaitService() {
        cluster.time()
                .runUntil(
                        () -> learner.is(NodeState.FOLLOWER)
                                && status(learner).applied().index()
                                        == cluster.monitor().logs.committedIndex(),
                        60 * SECOND);
        offer(learner, 1);
    }

    private void assertPromotionIsRefused() {
        assertThatThrownBy(() ->
                        cluster.await(cluster.awaitLeader().change(operations -> operations.promote(learner.id()))))
                .hasMessageContainingAll("too little memory to vote", "-Xmx");
    }

    private long snapshots() {
        return chunks.stream().map(SnapshotChunk::snapshot).distinct().count();
    }

    @Test
    void learnerThatJoinsTooLargeAStateFetchesNothing() {
        growTo(100_000);
        cluster.time().runFor(40 * SECOND);
        startLearner(SMALL);
        awaitStop();

        growTo(120_000);
        cluster.time().runFor(40 * SECOND);
        assertPromotionIsRefused();
        cluster.awaitLeader().crash();
        cluster.time().runFor(30 * SECOND);
        assertPromotionIsRefused();
        assertThat(learner.is(NodeState.REFUSED)).isTrue();
        assertThat(chunks).isEmpty();

        learner.crash();
        startLearner("1M");
        awaitService();
    }

    @Test
    void learnerStopsWhenTheStateGrowsAndResumesWhenItHasShrunk() {
        startLearner(SMALL);
        awaitService();
        cluster.time().runFor(2 * SECOND);
        for (SimulatedNode node : List.of(cluster.node(1), cluster.node(3), learner)) {
            assertThat(status(node).applied().queueResources().budgetBytes()).isEqualTo(1 << 20);
        }

        growTo(100_000);
        awaitStop();
        offer(cluster.awaitLeader(), 1);
        cluster.time().runFor(40 * SECOND);
        assertThat(status(cluster.awaitLeader()).log().releaseIndex())
                .as("no log is retained for the learner")
                .isEqualTo(cluster.monitor().logs.committedIndex());

        shrink();
        awaitService();
        assertThat(snapshots()).isEqualTo(1);
    }

    @Test
    void learnerSkipsALargerStateThatTheLogLeadsThrough() {
        cluster.node(1).pause(); // the log is retained for it
        growTo(100_000);
        shrink();
        startLearner(SMALL);
        cluster.time().runFor(SECOND);
        cluster.node(1).resume();

        awaitService();
        assertThat(snapshots()).isLessThanOrEqualTo(1);
    }

    @Test
    void learnerThatDoesNotStopByItselfIsNotPromoted() {
        cluster.network().altered = (from, message) -> message instanceof Heartbeat heartbeat
                ? heartbeat.with(heartbeat.refusesWrites(), heartbeat.queuesMemoryMax(), null)
                : message;
        startLearner(SMALL);
        growTo(100_000);
        awaitService();

        assertPromotionIsRefused();
    }

    @Test
    void votersAndLearnersWithTheirLimitKeepServingAboveTheBudget() {
        growTo(100_000);
        cluster.node(1).crash();
        cluster.node(1).start(limited(cluster.template(cluster.node(1)), SMALL));
        cluster.time().runFor(5 * SECOND);
        startLearner(SMALL);
        cluster.time().runFor(20 * SECOND);

        awaitService();
        offer(cluster.node(1), 1);
    }
}
