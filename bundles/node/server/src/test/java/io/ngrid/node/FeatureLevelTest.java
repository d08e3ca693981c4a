package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueAdmin;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade of three nodes to a higher feature level [U1]. */
class FeatureLevelTest {
    private static final int OLD = ReplayLevels.FIRST;
    private static final int NEW = FeatureLevel.LATEST;
    private static final Duration TIMEOUT = Timeouts.HANG;

    @TempDir
    Path directory;

    private TestCluster cluster;

    /** The highest level that the next node to start supports. */
    private int nextKnownLevel;

    @BeforeEach
    void createCluster() {
        cluster = new TestCluster(directory, 3, this::startNode)
                .with(config -> config.heartbeat(Duration.ofMillis(50)).handbackDelay(Duration.ofMillis(500)));
    }

    @AfterEach
    void closeAll() {
        cluster.close();
    }

    private Path data(int number) {
        return directory.resolve("node-" + number);
    }

    private void start(int number, int knownLevel) {
        start(number, knownLevel, Duration.ofHours(1), 3);
    }

    private void start(int number, int knownLevel, Duration settle, int clusterSize) {
        nextKnownLevel = knownLevel;
        String[] peers = cluster.addresses(IntStream.rangeClosed(1, clusterSize).toArray());
        cluster.start(
                number, config -> config.peers(peers).insecure(clusterSize == 1).upgradeSettle(settle));
    }

    private RunningNode startNode(NGridConfig config) {
        NqueueStorageFactory storage = new NqueueStorageFactory();
        NodeDependencies dependencies = new NodeDependencies(
                new NettyTransportFactory(),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                storage,
                () -> storage.disk(config.dataDirectory()),
                new ThreadLanes(config.nodeId()),
                new Random(),
                nextKnownLevel,
                InstantSource.system());
        RunningNode node = new RunningNode(config, dependencies);
        node.start();
        return node;
    }

    private RunningNode node(int number) {
        return (RunningNode) cluster.node(number);
    }

    private NodeEngine engine(int number) {
        return node(number).parts.engine;
    }

    private int level(int number) {
        return Objects.requireNonNull(engine(number).state()).level();
    }

    private void offerOn(int number, String element) {
        assertThat(node(number).queue("q", Codecs.string()).offer(element)).isTrue();
    }

    private static Map<String, Long> checksums(Path directory) throws IOException {
        Map<String, Long> sums = new HashMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                CRC32C sum = new CRC32C();
                sum.update(Files.readAllBytes(file));
                sums.put(file.toString(), sum.getValue());
            }
        }
        return sums;
    }

    @Test
    void elementOperationsWaitForTheLastNodeAtLevelSix() {
        start(1, NEW);
        start(2, NEW);
        start(3, ReplayLevels.ELEMENTS - 1);
        offerOn(1, "one");
        QueueAdmin<String> admin = node(1).queue("q", Codecs.string()).admin();

        assertThat(admin.isPaused()).isFalse();
        for (Runnable call : List.<Runnable>of(
                () -> admin.list(ElementState.READY, 0, 1),
                () -> admin.get(1),
                () -> admin.delete(1),
                () -> admin.retry(1),
                () -> admin.deliverNow(1),
                () -> admin.move(1, "q"),
                admin::pause,
                admin::resume)) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(call::run)
                            .isInstanceOf(NotExecutedException.class)
                            .hasMessageContaining(
                                    "lacks operations on single elements and pausing: node-3 supports level 6"));
        }
        assertThat(node(1).queue("q", Codecs.string()).poll()).isEqualTo("one");
    }

    @Test
    void levelStaysWhileAnInstallationHoldsItsLockAcrossARestart() {
        start(1, NEW - 1, Duration.ofHours(1), 1);
        offerOn(1, "one");
        long token = node(1).beginInstallation("next");
        assertThat(node(1).beginInstallation("other")).isZero();

        cluster.stop(1);
        start(1, NEW, Duration.ZERO, 1);
        offerOn(1, "two");

        assertThatThrownBy(() -> node(1).upgrade(true))
                .hasMessageContaining("stays at feature level " + (NEW - 1) + ": node-1 is installing a release");
        await().during(Duration.ofMillis(500)).atMost(TIMEOUT).until(() -> level(1) == NEW - 1);
        node(1).endInstallation(token);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW);
    }

    @Test
    void olderLearnerPostponesTheRaiseAndOnlyItIsDisconnectedByAForcedOne() {
        start(1, NEW - 1, Duration.ZERO, 1);
        offerOn(1, "one");
        start(2, NEW - 1, Duration.ZERO, 1);
        start(3, NEW, Duration.ZERO, 1);
        offerOn(2, "two");
        offerOn(3, "three");

        start(1, NEW, Duration.ofSeconds(10), 1);
        await().atMost(TIMEOUT)
                .until(() ->
                        node(1).olderNodes().equals("the learner node-2 supports level " + (NEW - 1) + ": upgrade it"));
        offerOn(2, "four");
        offerOn(3, "five");
        assertThat(engine(1).upgradeMillis()).isEqualTo(NodeReport.NO_UPGRADE);
        long reconnects = peer(3).reconnects();

        assertThat(node(1).upgrade(false)).endsWith("these learners are rejected until you upgrade them: node-2");

        await().atMost(TIMEOUT).until(() -> level(3) == NEW && !peer(2).connected());
        assertThat(peer(3).reconnects()).isEqualTo(reconnects);
        assertThat(node(1).olderNodes()).isEmpty();
        assertThat(level(2)).isEqualTo(NEW - 1);
    }

    private NodeStatus.PeerView peer(int number) {
        return node(1).statusNow().peers().stream()
                .filter(peer -> peer.node().value().equals("node-" + number))
                .findAny()
                .orElseThrow();
    }

    @Test
    void searchWorksAtLevelNineButItsActionsDoNot() {
        start(1, ReplayLevels.DIAGNOSIS - 1, Duration.ofHours(1), 1);
        offerOn(1, "one");
        ElementStore store = node(1).elements("q");

        assertThat(store.scan(Set.of(ElementState.READY), 0).entries()).hasSize(1);
        assertThatThrownBy(() -> store.change(ElementStore.Change.DELETE, "", List.of()))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("feature level 9, which lacks actions on all matches of a search");
    }

    @Test
    @Observes(events = "level-raised")
    void raisesLevelAfterLastUpgradeAndThenRejectsOlderVersions() throws Exception {
        for (int number = 1; number <= 3; number++) {
            start(number, OLD);
        }
        offerOn(1, "one");
        assertThat(level(1)).isEqualTo(OLD);

        start(1, NEW);
        start(2, NEW);
        offerOn(2, "two");
        start(2, OLD); // a downgrade works, because nothing newer has been written yet
        offerOn(2, "three");
        start(2, NEW);
        offerOn(1, "four");
        assertThat(level(1)).isEqualTo(OLD);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(
                                () -> node(1).queue("q", Codecs.string()).receive(Duration.ZERO, Duration.ofSeconds(1)))
                        .isInstanceOf(NotExecutedException.class)
                        .hasMessage("not executed: the cluster is at feature level 0, which lacks deliveries: "
                                + "node-3 supports level 0: upgrade it"));

        assertThatThrownBy(() -> ((NodeView) node(1)).upgrade(false))
                .hasMessageContaining("a release that cannot forward commands: run the command there");
        start(3, NEW);
        await().atMost(TIMEOUT).until(() -> node(3).state() == NodeState.LEADER);
        offerOn(3, "five"); // waits until it accepts writes
        await().atMost(TIMEOUT)
                .until(() -> node(1).leader().equals(Optional.of(node(3).id())) && node(1).epoch() == node(3).epoch());
        assertThat(((NodeView) node(1)).upgrade(false)).isEqualTo("the cluster goes from feature level 0 to " + NEW);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW && level(2) == NEW && level(3) == NEW);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node(1).events())
                        .extracting(ClusterEvent::action, ClusterEvent::result)
                        .contains(tuple("level-raised", "from 0 to " + NEW)));
        offerOn(3, "six");

        node(2).close();
        Map<String, Long> before = checksums(data(2));
        assertThatThrownBy(() -> start(2, OLD))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(
                        "at feature level " + NEW + ", but this version of NGrid supports at most level 0")
                .hasMessageContaining("install a newer version");
        assertThat(checksums(data(2))).isEqualTo(before);
        start(2, NEW);
        assertThat(node(2).queue("q", Codecs.string()).pollBatch(10))
                .containsExactly("one", "two", "three", "four", "five", "six");
    }

    private record Reference(List<String> parts) {}

    private DistributedMap<Reference, List<String>> prices(String name) {
        Codec<Reference> keys = Codecs.kryo(getClass().getClassLoader(), Reference.class);
        return node(1).map(name, keys, Codecs.kryo(getClass().getClassLoader()));
    }

    /** A map keeps its key encoding for life, while elements and values switch to the newer format immediately. */
    @Test
    void existingMapKeepsKeyFormatAndNewMapUsesNewerOne() throws Exception {
        Reference list = new Reference(List.of("a", "b"));
        Reference equal = new Reference(new ArrayList<>(List.of("a", "b")));
        start(1, OLD, Duration.ZERO, 1);
        prices("old").put(list, List.of("1"));
        prices("old").putAsync(equal, List.of("2")).get();
        assertThat(prices("old").sizeAsLong())
                .as("the first format encodes equal lists differently")
                .isEqualTo(2);

        start(1, NEW, Duration.ZERO, 1);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW);
        assertThat(prices("old").get(list)).isEqualTo(List.of("1"));
        assertThat(prices("old").getAsync(equal).get()).isEqualTo(List.of("2"));
        assertThat(prices("old").remove(list, List.of("1"))).isTrue();

        assertThat(prices("new").putAsync(list, List.of("1")).get())
                .as("the map does not exist locally yet")
                .isNull();
        assertThat(prices("new").put(equal, List.of("2"))).isEqualTo(List.of("1"));
        assertThat(prices("new").sizeAsLong()).isEqualTo(1);
        assertThat(prices("new").getLocal(list)).isEqualTo(List.of("2"));
    }

    @Test
    void newClusterFormsAtLatestLevel() {
        for (int number = 1; number <= 3; number++) {
            start(number, NEW);
        }
        offerOn(1, "one");
        assertThat(level(1)).isEqualTo(NEW);
        await().until(() -> node(3).state() == NodeState.LEADER);
        assertThat(engine(3).operations().upgrade(false).join()).contains("the highest that this version supports");
    }

    @Test
    void raisesLevelAutomaticallyAfterSettlePeriod() {
        start(1, OLD, Duration.ZERO, 1);
        offerOn(1, "one");
        start(1, NEW, Duration.ZERO, 1);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW);
    }

    @Test
    void nodesReportTheTimeLeftToDowngradeToEachOther() {
        start(1, OLD);
        start(2, NEW);
        start(3, NEW);
        offerOn(1, "formed");
        await().until(() -> engine(3).olderNodes().contains("node-1 supports"));
        assertThat(engine(3).upgradeMillis()).isEqualTo(NodeReport.NO_UPGRADE);

        cluster.stop(1);
        start(1, NEW, Duration.ofHours(2), 3);
        long hour = Duration.ofHours(1).toMillis();
        await().untilAsserted(() -> assertThat(node(1).reports())
                .filteredOn(report -> !report.node().equals("node-1"))
                .hasSize(2)
                .allSatisfy(report -> assertThat(report.upgradeMillis()).isBetween(1L, hour)));
    }
}
