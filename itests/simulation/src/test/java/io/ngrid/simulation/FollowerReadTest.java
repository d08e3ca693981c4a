package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Mutant;
import io.ngrid.testkit.MutationCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter's request confirms its own read only where that is safe [L4]. */
class FollowerReadTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int READS = 50;
    private static final Query SIZE = new Query.QueueSize("orders");

    private static final String LEADER = "replication/src/main/java/io/ngrid/replication/core/Leader.java";
    private static final List<Mutant> MUTANTS = List.of(
            Mutant.of(
                    "13a",
                    "reads confirmed by one voter too few",
                    LEADER,
                    "reachedBy(Quorums::commit, Long.MAX_VALUE, Progress::echoedRound)",
                    "reachedBy(quorums -> Math.max(1, quorums.commit() - 1), Long.MAX_VALUE, Progress::echoedRound)"),
            Mutant.of(
                    "174",
                    "any follower confirms the read of a deposed leader",
                    LEADER,
                    "return isQuorum && sendersEpoch == epoch",
                    "return sendersEpoch == epoch"));

    private static void start(SimulatedCluster cluster) {
        cluster.startAll();
        cluster.time().runUntil(cluster.node(cluster.nodes().size())::isLeader, 20 * SECOND);
        cluster.await(cluster.node(1)
                .client()
                .write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.time().runFor(SECOND);
    }

    /** The division drops the periodic heartbeats. */
    @Test
    void readTakesOneRoundTrip() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
        start(cluster);
        long before = cluster.monitor().messages();

        for (int i = 0; i < READS; i++) {
            cluster.await(cluster.node(1).client().read(SIZE, 20 * SECOND));
        }

        assertThat((cluster.monitor().messages() - before) / READS).isEqualTo(2);
    }

    /** The other nodes can elect a leader unless the two are a commit quorum. */
    @ParameterizedTest
    @CsvSource({"3, 0, true", "3, 3, true", "5, 2, true", "5, 0, false"})
    void leaderWithOneFollowerAnswersOnlyIfItCannotBeDeposed(int size, int quorum, boolean answers) {
        SimulatedCluster cluster = new SimulatedCluster(size, quorum, 5);
        start(cluster);
        isolateLeaderAndFirstNode(cluster);

        CompletableFuture<?> read = cluster.node(1).client().read(SIZE, 5 * SECOND);
        cluster.time().runUntil(read::isDone, 20 * SECOND);

        assertThat(read.isCompletedExceptionally()).isEqualTo(!answers);
    }

    private static void isolateLeaderAndFirstNode(SimulatedCluster cluster) {
        int size = cluster.nodes().size();
        for (int other = 2; other < size; other++) {
            for (int own : new int[] {1, size}) {
                cluster.network()
                        .link(cluster.node(own).id(), cluster.node(other).id())
                        .cut();
                cluster.network()
                        .link(cluster.node(other).id(), cluster.node(own).id())
                        .cut();
            }
        }
    }

    /** The clocks of the two nodes almost stop, so no timeout tells them of the new leader. */
    @Test
    void deposedLeaderAnswersNoRead() {
        SimulatedCluster cluster = new SimulatedCluster(5, 0, 5);
        start(cluster);
        isolateLeaderAndFirstNode(cluster);
        cluster.node(1).clock().drift(cluster.time().now(), 10_000);
        cluster.node(5).clock().drift(cluster.time().now(), 10_000);
        cluster.await(
                cluster.node(4).client().write(new QueueAction.Offer("orders", List.of(new byte[1])), 20 * SECOND));
        assertThat(cluster.node(5).isLeader()).isTrue();

        CompletableFuture<?> read = cluster.node(1).client().read(SIZE, 5 * SECOND);
        cluster.time().runFor(SECOND);

        assertThat(read).isNotDone();
    }

    @Test
    void mutantsStillMatchTheSources() {
        assertThat(MUTANTS).allSatisfy(mutant -> assertThat(mutant.sources()).isNotEmpty());
    }

    @Test
    @Tag("proof")
    void detectsMutants(@TempDir Path directory) throws IOException {
        for (Mutant mutant : MUTANTS) {
            assertThat(new MutationCase(mutant, FollowerReadTest.class.getName() + "#deposedLeaderAnswersNoRead")
                            .isDetected(Files.createDirectory(directory.resolve(mutant.number()))))
                    .as(mutant.name())
                    .isTrue();
        }
    }
}
