package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.view.ClusterEvent;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade of three nodes to a higher feature level [U1]. */
class FeatureLevelTest {
    private static final int OLD = FeatureLevel.OLDEST_SERVED;
    private static final int NEW = FeatureLevel.LATEST;
    private static final Action NEWER = new RestoreAction.RaiseNumbers(1);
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
    void levelStaysWhileAnInstallationHoldsItsLockAcrossARestart() {
        start(1, OLD, Duration.ofHours(1), 1);
        offerOn(1, "one");
        long token = node(1).beginInstallation("next");
        assertThat(node(1).beginInstallation("other")).isZero();

        cluster.stop(1);
        start(1, NEW, Duration.ZERO, 1);
        offerOn(1, "two");

        assertThatThrownBy(() -> node(1).upgrade(true))
                .hasMessageContaining("stays at feature level " + OLD + ": node-1 is installing a release");
        await().during(Duration.ofMillis(500)).atMost(TIMEOUT).until(() -> level(1) == OLD);
        node(1).endInstallation(token);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW);
    }

    @Test
    void olderLearnerPostponesTheRaiseAndOnlyItIsDisconnectedByAForcedOne() {
        start(1, OLD, Duration.ZERO, 1);
        offerOn(1, "one");
        start(2, OLD, Duration.ZERO, 1);
        start(3, NEW, Duration.ZERO, 1);
        offerOn(2, "two");
        offerOn(3, "three");

        start(1, NEW, Duration.ofSeconds(10), 1);
        await().atMost(TIMEOUT)
                .until(() -> node(1).olderNodes().equals("the learner node-2 supports level " + OLD + ": upgrade it"));
        offerOn(2, "four");
        offerOn(3, "five");
        assertThat(engine(1).upgradeMillis()).isEqualTo(NodeReport.NO_UPGRADE);
        long reconnects = peer(3).reconnects();

        assertThat(node(1).upgrade(false)).endsWith("these learners are rejected until you upgrade them: node-2");

        await().atMost(TIMEOUT).until(() -> level(3) == NEW && !peer(2).connected());
        assertThat(peer(3).reconnects()).isEqualTo(reconnects);
        assertThat(node(1).olderNodes()).isEmpty();
        assertThat(level(2)).isEqualTo(OLD);
    }

    private NodeStatus.PeerView peer(int number) {
        return node(1).statusNow().peers().stream()
                .filter(peer -> peer.node().value().equals("node-" + number))
                .findAny()
                .orElseThrow();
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
                .untilAsserted(
                        () -> assertThatThrownBy(() -> node(1).parts.definitions.define(NEWER))
                                .isInstanceOf(NotExecutedException.class)
                                .hasMessageContainingAll("level " + NEW, "node-3", "level " + OLD));

        start(3, NEW);
        await().atMost(TIMEOUT).until(() -> node(3).state() == NodeState.LEADER);
        offerOn(3, "five"); // waits until it accepts writes
        await().atMost(TIMEOUT)
                .until(() -> node(1).leader().equals(Optional.of(node(3).id())) && node(1).epoch() == node(3).epoch());
        assertThat(((NodeView) node(1)).upgrade(false))
                .isEqualTo("the cluster goes from feature level " + OLD + " to " + NEW);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW && level(2) == NEW && level(3) == NEW);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node(1).events())
                        .extracting(ClusterEvent::action, ClusterEvent::result)
                        .contains(tuple("level-raised", "from " + OLD + " to " + NEW)));
        offerOn(3, "six");

        node(2).close();
        Map<String, Long> before = checksums(data(2));
        assertThatThrownBy(() -> start(2, OLD))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(
                        "at feature level " + NEW + ", but this version of NGrid supports at most level " + OLD)
                .hasMessageContaining("install a newer version");
        assertThat(checksums(data(2))).isEqualTo(before);
        start(2, NEW);
        assertThat(node(2).queue("q", Codecs.string()).pollBatch(10))
                .containsExactly("one", "two", "three", "four", "five", "six");
    }

    private record Reference(List<String> parts) {}

    private final Codec<Reference> keys = Codecs.kryo(getClass().getClassLoader(), Reference.class);
    private final Codec<List<String>> values = Codecs.kryo(getClass().getClassLoader());

    private DistributedMap<Reference, List<String>> prices(String name) {
        return node(1).map(name, keys, values);
    }

    private Action putAtFirstLevel(Reference key, List<String> value) {
        return new MapAction.Put(
                "old",
                keys.forKeys().encode(key, ReplayLevels.FIRST),
                values.encode(value, ReplayLevels.FIRST),
                MapAction.Condition.ALWAYS,
                0);
    }

    /** A map keeps its key encoding for life, while elements and values switch to the newer format immediately. */
    @Test
    void existingMapKeepsKeyFormatAndNewMapUsesNewerOne() throws Exception {
        Reference list = new Reference(List.of("a", "b"));
        Reference equal = new Reference(new ArrayList<>(List.of("a", "b")));
        OldData.create(
                cluster.config(1),
                ReplayLevels.FIRST,
                new CatalogAction.CreateMap(MapSettings.of("old", "kryo", "kryo")),
                putAtFirstLevel(list, List.of("1")),
                putAtFirstLevel(equal, List.of("2")));

        start(1, NEW, Duration.ZERO, 1);
        await().atMost(TIMEOUT).until(() -> level(1) == NEW);
        assertThat(prices("old").sizeAsLong())
                .as("the first format encodes equal lists differently")
                .isEqualTo(2);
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
