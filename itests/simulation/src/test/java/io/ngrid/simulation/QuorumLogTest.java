package io.ngrid.simulation;

import static io.ngrid.simulation.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Loss;
import io.ngrid.testlog.LogCapture;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that closes its connections deliberately does not log a loss of quorum. */
@Timeout(300)
@Isolated("replaces System.err")
class QuorumLogTest {

    @AutoClose
    private final LogCapture log = LogCapture.start();

    private final SimulatedCluster cluster = new SimulatedCluster(3, 0, 1);

    private List<String> losses() {
        return log.linesWith("state=quorum_lost node=node-1");
    }

    @ParameterizedTest(name = "as a learner: {0}")
    @ValueSource(booleans = {true, false})
    void logsQuorumLossForOutageButNotForSnapshotInstall(boolean learner) {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 16 << 10);
        cluster.startAll();
        GridClient client = cluster.awaitLeader().client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        SimulatedNode lagging = cluster.node(1);
        lagging.crash(Loss.NONE);
        cluster.time().runFor(5 * SECOND);
        for (int i = 0; i < 200; i++) {
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[1_000])), 20 * SECOND));
        }
        cluster.time().runFor(40 * SECOND);
        if (learner) {
            lagging.wipe();
        }

        lagging.start();
        cluster.time().runUntil(() -> cluster.monitor().logs.installs() > 0, 60 * SECOND);
        cluster.time().runFor(3 * SECOND);
        assertThat(losses()).isEmpty();

        cluster.node(2).crash(Loss.NONE);
        cluster.node(3).crash(Loss.NONE);
        cluster.time().runFor(12 * SECOND);
        assertThat(losses()).hasSize(1);
    }
}
