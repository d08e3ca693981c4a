package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Handback;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The recorded clusters of all earlier feature levels replay to their original states, and migrate [U2]. */
class MigrationTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final int PREVIOUS = FeatureLevel.OLDEST_SERVED - 1;

    static IntStream levels() {
        return IntStream.rangeClosed(0, FeatureLevel.OLDEST_SERVED);
    }

    /** A level is recorded as soon as it is released. */
    static IntStream recordedLevels() {
        return IntStream.rangeClosed(0, FeatureLevel.LATEST)
                .filter(level -> level <= FeatureLevel.OLDEST_SERVED || RecordedCluster.exists(level));
    }

    @ParameterizedTest
    @MethodSource("recordedLevels")
    void replayGivesTheRecordedHash(int level) throws IOException {
        RecordedCluster recorded = RecordedCluster.read(level);
        GridState state = GridState.EMPTY;
        for (LogEntry entry : recorded.committed()) {
            state = state.apply(entry).state();
        }

        assertThat(state.level()).isEqualTo(level);
        assertThat(state.hash()).isEqualTo(recorded.hash());
    }

    @ParameterizedTest
    @MethodSource("levels")
    void migratesDespiteFaults(int level) throws IOException {
        migrateWithFaults(RecordedCluster.read(level), 1_000L * level);
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("levels")
    void migratesWithManySeeds(int level) throws IOException {
        RecordedCluster recorded = RecordedCluster.read(level);
        for (int run = 1; run <= 20; run++) {
            migrateWithFaults(recorded, 1_000L * level + 40L * run);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "0, 2", "0, 3", "13, 1", "13, 2"})
    void quorumMigratesWithoutTheThirdVoter(int level, int absent) throws IOException {
        SimulatedCluster cluster = cluster(RecordedCluster.read(level), absent, Duration.ofHours(1));
        List<SimulatedNode> quorum = cluster.nodes().stream()
                .filter(node -> node != cluster.node(absent))
                .toList();
        quorum.forEach(SimulatedNode::start);

        cluster.await(create(quorum.get(0), "after"));

        assertThat(status(quorum.get(0)).featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
        cluster.startAll();
        checkElements(cluster);
    }

    @Test
    void noCallIsSentBeforeTheLevelHasRisen() throws IOException {
        SimulatedCluster cluster = cluster(RecordedCluster.read(0), 1, Duration.ofHours(1));
        cluster.nodes().forEach(node -> node.machine().setFsyncLatency(SECOND / 20));
        cluster.startAll();

        cluster.nodes().stream().map(node -> create(node, "early")).toList().forEach(cluster::await);

        assertThat(cluster.monitor().levels.committed()).isEqualTo(FeatureLevel.OLDEST_SERVED);
    }

    @Test
    void levelRisesWithoutAnAbsentVoter() throws IOException {
        quorumMigratesWithoutTheThirdVoter(PREVIOUS, 3);
    }

    @Test
    void nodeIsRefusedUntilAQuorumHasThisRelease() throws IOException {
        SimulatedCluster cluster = cluster(RecordedCluster.read(PREVIOUS), 1, Duration.ofSeconds(1));
        SimulatedNode earlier = cluster.node(1);
        SimulatedNode upgraded = cluster.node(3);
        earlier.version(FeatureLevel.OLDEST_SERVED);
        earlier.start();
        upgraded.start();
        cluster.time().runFor(20 * SECOND);

        assertThat(status(upgraded).state()).isEqualTo(NodeState.REFUSED);
        assertThat(status(upgraded).role()).isEqualTo(MemberRole.VOTER);
        assertThat(cluster.monitor().levels.committed()).isEqualTo(PREVIOUS);
        assertThatThrownBy(() -> cluster.await(upgraded.change(operations -> operations.forceRecover(null))))
                .hasMessageContaining("a recovery could split the cluster");

        cluster.node(2).start();
        checkElements(cluster);
        assertThat(cluster.monitor().levels.committed()).isEqualTo(FeatureLevel.OLDEST_SERVED);
    }

    @Test
    void refusalEndsWhenTheEarlierReleaseHasStopped() throws IOException {
        SimulatedCluster cluster = cluster(RecordedCluster.read(PREVIOUS), 1, Duration.ofSeconds(1));
        cluster.node(1).version(FeatureLevel.OLDEST_SERVED);
        cluster.node(1).start();
        cluster.node(3).start();
        cluster.time().runUntil(() -> cluster.node(3).is(NodeState.REFUSED), 20 * SECOND);

        cluster.node(1).crash(Loss.NONE);
        cluster.time().runFor(180 * SECOND);

        assertThat(status(cluster.node(3)).state()).isEqualTo(NodeState.ELECTING);
    }

    private static void migrateWithFaults(RecordedCluster recorded, long firstSeed) {
        Plan plan = LongStream.iterate(firstSeed, seed -> seed + 1)
                .mapToObj(seed -> Plan.of(seed, RecordedCluster.OPTIONS))
                .filter(each -> Collections.disjoint(each.meanIntervals().keySet(), RecordedCluster.DAMAGING))
                .findFirst()
                .orElseThrow();
        SimulatedCluster cluster = cluster(recorded, plan.seed(), Duration.ofSeconds(1));
        FaultInjector faults = new FaultInjector(cluster, plan);
        cluster.onCrash(faults::onCrash);
        cluster.startAll();
        faults.start();

        // A migration is short, so random times would miss most of its writes.
        SplittableRandom random = new SplittableRandom(plan.seed());
        for (int round = 0; round < 16; round++) {
            for (SimulatedNode node : cluster.nodes()) {
                if (node.isUp() && random.nextInt(3) == 0) {
                    node.crashAt(1 + random.nextInt(12), Loss.RANDOM);
                }
                if (node.isUp() && !node.isPaused()) {
                    var _ = create(node, "round-" + round);
                }
            }
            cluster.time().runFor(SECOND / 2);
        }
        faults.stop();

        cluster.time().runUntil(() -> cluster.monitor().levels.committed() == FeatureLevel.LATEST, 60 * SECOND);
        checkElements(cluster);
    }

    private static SimulatedCluster cluster(RecordedCluster recorded, long seed, Duration settle) {
        SimulatedCluster cluster = new SimulatedCluster(
                RecordedCluster.NODES, 0, seed, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
        cluster.template().upgradeSettle(settle).handback(Handback.OFF);
        for (int i = 0; i < RecordedCluster.NODES; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, SECOND / 1_000);
        }
        recorded.mountOn(cluster);
        return cluster;
    }

    private static CompletableFuture<GridClient.WriteResult> create(SimulatedNode node, String queue) {
        return node.client().write(new CatalogAction.CreateQueue(QueueSettings.of(queue, "bytes")), 20 * SECOND);
    }

    /** The monitors compare the logs and the states, which do not contain the bodies. Each node reads its own while it leads. */
    private static void checkElements(SimulatedCluster cluster) {
        cluster.time()
                .runUntil(
                        () -> cluster.nodes().stream().allMatch(node -> node.isLeader() || node.is(NodeState.FOLLOWER)),
                        60 * SECOND);
        StateMonitor states = cluster.monitor().states;
        for (SimulatedNode node : cluster.nodes()) {
            lead(cluster, node);
            int elements = 0;
            for (ReadOnlyQueue queue : states.latest().queues().values()) {
                GridClient.ReadResult page = cluster.await(
                        node.client().read(new Query.BrowseFrom(queue.settings().name(), 0, 1_000), 20 * SECOND));
                for (int i = 0; i < page.bodies().size(); i++, elements++) {
                    assertThat(Values.decode(Envelope.payload(page.bodies().get(i))))
                            .isEqualTo(states.value(
                                    queue.created(), page.sequences().get(i)));
                }
            }
            assertThat(elements).isPositive();
        }
        cluster.monitor().check();
    }

    private static void lead(SimulatedCluster cluster, SimulatedNode node) {
        cluster.time().runFor(3 * SECOND);
        SimulatedNode leader = cluster.awaitLeader();
        if (leader != node) {
            cluster.await(leader.change(
                    operations -> operations.transferLeadership(node.id()).thenApply(String::valueOf)));
            cluster.time().runUntil(node::isLeader, 20 * SECOND);
        }
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }
}
