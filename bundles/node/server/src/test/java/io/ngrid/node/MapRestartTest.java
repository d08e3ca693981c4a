package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.NodeView;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import io.ngrid.transport.NettyTransportFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Local reads and listeners after a clean restart [L2] [L3]. */
class MapRestartTest {
    @TempDir
    Path directory;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private static DistributedMap<String, String> keys(NGridNode node) {
        return node.map("api-keys", Codecs.string(), Codecs.string());
    }

    private TestCluster cluster() {
        return new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION))
                .start()
                .awaitReady();
    }

    @Test
    void everyNodeKeepsItsLocalReadsWithoutAQuorum() {
        try (TestCluster cluster = cluster()) {
            keys(cluster.node(1)).put("old", "valid");
            ((NodeView) cluster.node(1)).backup(directory.resolve("backup"), progress -> {}); // takes a checkpoint
            keys(cluster.node(1)).remove("old");
            keys(cluster.node(1)).put("new", "valid");
            await().until(() ->
                    cluster.all().stream().allMatch(node -> keys(node).getLocal("new") != null));
            List.of(1, 3, 2).forEach(cluster::stop);

            for (int number : List.of(1, 2, 3, 1)) {
                DistributedMap<String, String> keys = keys(cluster.start(number));
                assertThat(keys.getLocal("old")).isNull();
                assertThat(keys.getLocal("new")).isEqualTo("valid");
                cluster.stop(number);
            }
        }
    }

    @Test
    @Tag("slow")
    void listenerThatIsAddedWithoutAQuorumReceivesOnlyNewChanges() throws InterruptedException {
        try (TestCluster cluster = cluster()) {
            keys(cluster.node(1)).put("old", "valid");
            await().until(() -> keys(cluster.node(1)).getLocal("old") != null);
            List.of(1, 2, 3).forEach(cluster::stop);

            keys(cluster.start(1)).addListener((key, value, index) -> events.add(key));
            keys(cluster.start(2)).put("new", "valid");

            assertThat(events.take()).isEqualTo("new");
        }
    }

    @Test
    void stopAbandonsACheckpointThatTakesTooLong() {
        AtomicBoolean slow = new AtomicBoolean();
        try (TestCluster cluster = new TestCluster(directory, 1, config -> startWithSlowCheckpoints(config, slow))
                .start()
                .awaitReady()) {
            keys(cluster.node(1)).put("new", "valid");
            slow.set(true);
            assertThat(LogCapture.during(() -> cluster.stop(1))).contains("checkpoint_skipped", "more than 10 s");
            slow.set(false);

            assertThat(keys(cluster.start(1)).get("new")).isEqualTo("valid");
        }
    }

    /** Once the flag is set, each creation of a checkpoint file advances the node's clock by minutes. */
    private static NGridNode startWithSlowCheckpoints(NGridConfig config, AtomicBoolean slow) {
        SkippingLanes lanes = new SkippingLanes(config.nodeId());
        StorageFactory storage = new NqueueStorageFactory();
        NodeDependencies.DiskSource source = () -> {
            Disk disk = storage.disk(config.dataDirectory());
            return (Disk) Proxy.newProxyInstance(
                    Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                        if (slow.get()
                                && method.getName().equals("open")
                                && arguments[0].toString().contains("checkpoint")) {
                            lanes.expireCalls();
                        }
                        try {
                            return method.invoke(disk, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        };
        RunningNode node = new RunningNode(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        storage,
                        source,
                        lanes,
                        new Random(1)));
        node.start();
        return node;
    }
}
