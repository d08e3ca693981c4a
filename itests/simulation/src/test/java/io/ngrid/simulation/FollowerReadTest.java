package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter's request confirms its own read only where that is safe [L4]. */
class FollowerReadTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int READS = 50;
    private static final Query SIZE = new Query.QueueSize("orders");

    private static void start(SimulatedCluster cluster) {
        cluster.startAll();
        cluster.time().runUntil(cluster.node(cluster.nodes().size())::isLeader, 20 * SECOND);
        cluster.await(cluster.node(1)
                .client()
                .write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        cluster.time().runFor(SECOND);
    }

    /** The division drops the periodic heartbeats. */
    @ParameterizedTest
    @CsvSource({"12, 2", "11, 6"})
    void readTakesOneRoundTripFromItsLevel(int level, int messages) {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
        cluster.node(2).version(level);
        start(cluster);
        long before = cluster.monitor().messages();

        for (int i = 0; i < READS; i++) {
            cluster.await(cluster.node(1).client().read(SIZE, 20 * SECOND));
        }

        assertThat((cluster.monitor().messages() - before) / READS).isEqualTo(messages);
    }

    /** The other nodes can elect a leader unless the two are a commit quorum. */
    @ParameterizedTest
    @CsvSource({"3, 0, true", "3, 3, true", "5, 2, true", "5, 0, false"})
    void leaderWithOneFollowerAnswersOnlyIfItCannotBeDeposed(int size, int quorum, boolean answers) {
        SimulatedCluster cluster = new SimulatedCluster(size, quorum, 5);
        start(cluster);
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

        CompletableFuture<?> read = cluster.node(1).client().read(SIZE, 5 * SECOND);
        cluster.time().runUntil(read::isDone, 20 * SECOND);

        assertThat(read.isCompletedExceptionally()).isEqualTo(!answers);
    }
}
