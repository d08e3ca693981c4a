package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.QueueSettings;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of a handle in a cluster that does not record declarations yet [U1]. */
class OptionsBelowTheirLevelTest {
    @Test
    void removedTtlStaysRemovedBelowAndAfterTheLevelOfDeclarations(@TempDir Path directory) {
        QueueSettings plain = QueueSettings.of("orders", "string");
        QueueSettings expiring = plain.with(DeliverySettings.UNSET.withElementTtl(Duration.ofHours(1)));
        try (RunningNode node = node(directory, FeatureLevel.DECLARATIONS - 1)) {
            node.start();
            node.queue("orders", Codecs.string()).add("by name");
            DistributedQueue<String> queue = node.queue(expiring, Codecs.string());
            queue.add("declared");
            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(expiring);

            node.changeQueue(plain);
            node.catchUp();
            queue.add("open handle");
            node.queue(expiring, Codecs.string()).add("new handle");
            node.forBundle("shop").queue(expiring, Codecs.string()).add("service");
            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(plain);
        }
        try (RunningNode node = node(directory, FeatureLevel.DECLARATIONS)) {
            node.start();
            await().until(() -> node.featureLevel() == FeatureLevel.DECLARATIONS);

            node.queue(expiring, Codecs.string()).add("upgraded");

            node.catchUp();
            assertThat(node.queueSettings("orders")).contains(plain);
        }
    }

    private static RunningNode node(Path directory, int level) {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .upgradeSettle(Duration.ZERO)
                .build();
        NqueueStorageFactory storage = new NqueueStorageFactory();
        NodeDependencies dependencies = new NodeDependencies(
                new NettyTransportFactory(),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                storage,
                () -> storage.disk(directory),
                new ThreadLanes(config.nodeId()),
                new Random(),
                level,
                InstantSource.system());
        return new RunningNode(config, dependencies);
    }
}
