package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * [C1] A voter that has fallen behind the start of the log receives a snapshot while the others keep serving. Its state
 * is checked after every event.
 */
class SnapshotTest {
    private static final long TIMEOUT = 20 * SimulatedCluster.SECOND;
    private static final long SEGMENT = 16 << 10;
    private static final long SLOW_WAKE = 10_000_000L;

    private final Random random = new Random(4);

    private static SimulatedCluster cluster(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
        cluster.nodes().forEach(node -> node.machine().segmentBytes = SEGMENT);
        return cluster;
    }

    /** Offers, polls and puts without waiting for the results. */
    private void work(SimulatedCluster cluster, int rounds) {
        for (int i = 0; i < rounds; i++) {
            GridClient client = cluster.awaitLeader().client();
            byte[] body = ByteBuffer.allocate(300).putInt(i).array();
            client.write(new QueueAction.Offer("orders", List.of(body, body)), TIMEOUT);
            client.write(new QueueAction.Poll("orders", 1), TIMEOUT);
            byte[] key = {(byte) random.nextInt(40)};
            client.write(new MapAction.Put("prices", key, body, MapAction.Condition.ALWAYS, 0), TIMEOUT);
            cluster.time().runFor(5_000_000);
        }
    }

    private void create(SimulatedCluster cluster) {
        GridClient client = cluster.awaitLeader().client();
        cluster.await(client.write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), TIMEOUT));
        cluster.await(client.write(new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")), TIMEOUT));
    }

    /** Cuts a node's power, and waits until its peers have noticed by timeout. */
    private static void cutPower(SimulatedCluster cluster, SimulatedNode lagging) {
        lagging.crash(Loss.RANDOM);
        cluster.time().runFor(5 * SimulatedCluster.SECOND);
    }

    private static void awaitEqual(SimulatedCluster cluster, SimulatedNode node) {
        cluster.time()
                .runUntil(
                        () -> {
                            GridState state = node.state();
                            return state != null
                                    && state.appliedIndex()
                                            == cluster.monitor().logs.committedIndex();
                        },
                        30 * SimulatedCluster.SECOND);
        GridState state = node.state();
        assertThat(state).isNotNull();
        cluster.monitor().states.applied(node.toString(), state, true);
        cluster.monitor().check();
    }

    @Test
    void H16_H17_H19_absentVoterConvergesUnderConstantLoad() {
        for (long seed = 1; seed <= 2; seed++) {
            SimulatedCluster cluster = cluster(seed);
            // Slow lanes, so that entries are applied between freezing a checkpoint and writing it.
            cluster.nodes().forEach(node -> node.machine().maxWakeNanos = SLOW_WAKE);
            cluster.startAll();
            create(cluster);
            SimulatedNode lagging = cluster.node(1);
            cutPower(cluster, lagging);
            work(cluster, 400);
            lagging.start();
            work(cluster, 400);
            awaitEqual(cluster, lagging);
            assertThat(cluster.monitor().logs.installs())
                    .as("H18: no repeated snapshots")
                    .isEqualTo(1);
        }
    }

    @Test
    @Tag("slow")
    void H16_convergesWhenReceiverCrashesDuringTransfer() {
        for (long seed = 10; seed <= 12; seed++) {
            SimulatedCluster cluster = cluster(seed);
            cluster.startAll();
            create(cluster);
            SimulatedNode lagging = cluster.node(1);
            cutPower(cluster, lagging);
            work(cluster, 600);
            for (int kill = 0; kill < 5; kill++) {
                lagging.start();
                cluster.time().runFor(random.nextLong(1_500_000_000L));
                work(cluster, 20);
                lagging.crash(Loss.values()[random.nextInt(3)]);
                work(cluster, 50);
            }
            lagging.start();
            awaitEqual(cluster, lagging);
            assertThat(cluster.monitor().logs.installs()).isGreaterThan(0);
        }
    }

    /** A cluster in which node-1 is down and lacks 800 KB, with snapshots limited to 128 KiB/s. */
    private SimulatedCluster throttledCluster() {
        SimulatedCluster cluster =
                new SimulatedCluster(3, 0, 5, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
        cluster.template().snapshotRate(128 << 10);
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = SEGMENT;
            cluster.add(machine, 50_000, 1_000_000);
        }
        cluster.startAll();
        create(cluster);
        cutPower(cluster, cluster.node(1));
        work(cluster, 100);
        for (int i = 0; i < 40; i++) {
            GridClient client = cluster.awaitLeader().client();
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[20_000])), TIMEOUT));
        }
        return cluster;
    }

    private static String note(SimulatedNode node) {
        return Objects.requireNonNull(node.status()).disk().note();
    }

    /** The transfer takes seconds, but delays no heartbeats and triggers no election. */
    @Test
    void H16_snapshotRespectsRateLimitWithoutDisruption() {
        SimulatedCluster cluster = throttledCluster();
        SimulatedNode lagging = cluster.node(1);
        lagging.start();
        int epochs = cluster.monitor().logs.epochsWithLeader();
        cluster.time().runFor(4 * SimulatedCluster.SECOND);
        assertThat(cluster.monitor().logs.installs())
                .as("800 KB take longer than 4 s")
                .isZero();
        assertThat(note(lagging)).matches("receiving a snapshot at .* from node-3, 0 of 0 MiB, about \\d s left");
        assertThat(note(cluster.node(3))).matches("sending a snapshot at .* to node-1, 0 of 0 MiB, about \\d s left");
        awaitEqual(cluster, lagging);
        assertThat(cluster.monitor().logs.installs()).isEqualTo(1);
        assertThat(cluster.monitor().logs.epochsWithLeader()).isEqualTo(epochs);
    }

    /** The transfer is abandoned after the last checkpoint of an idle cluster. */
    @Test
    void H40_senderDeletesConsumedSegmentsWhenTheTransferEnds() {
        SimulatedCluster cluster = throttledCluster();
        SimulatedNode leader = cluster.awaitLeader();
        cluster.node(1).start();
        cluster.time().runFor(3 * SimulatedCluster.SECOND);
        cluster.node(1).pause();
        cluster.await(leader.client().write(new QueueAction.Clear("orders"), TIMEOUT));

        cluster.time().runFor(45 * SimulatedCluster.SECOND);
        assertThat(queueBytes(leader)).as("pinned").isGreaterThan(700_000);
        cluster.time().runFor(45 * SimulatedCluster.SECOND);
        assertThat(queueBytes(leader)).isLessThan(2 * SEGMENT);
    }

    private static long queueBytes(SimulatedNode node) {
        return node.disk().files().stream()
                .filter(file -> file.contains("/queues/"))
                .mapToLong(file -> node.disk().content(file).length)
                .sum();
    }

    /** The node never stays up long enough to receive the whole snapshot. */
    @Test
    void H16_restartedVoterResumesTransfer() {
        SimulatedCluster cluster = throttledCluster();
        SimulatedNode lagging = cluster.node(1);
        for (int attempt = 0; cluster.monitor().logs.installs() == 0; attempt++) {
            assertThat(attempt).as("restarts").isLessThan(12);
            lagging.start();
            cluster.time().runFor(3 * SimulatedCluster.SECOND);
            lagging.crash(Loss.values()[attempt % Loss.values().length]);
        }
        lagging.start();
        awaitEqual(cluster, lagging);
        assertThat(cluster.monitor().logs.installs()).isEqualTo(1);
    }

    /** The next leader has a different checkpoint, so the transfer restarts from the beginning. */
    @Test
    @Tag("slow")
    void H16_convergesWhenLeaderCrashesDuringTransfer() {
        for (long seed = 20; seed <= 22; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(5, 0, seed);
            cluster.nodes().forEach(node -> node.machine().segmentBytes = SEGMENT);
            cluster.startAll();
            create(cluster);
            SimulatedNode lagging = cluster.node(1);
            cutPower(cluster, lagging);
            work(cluster, 400);
            lagging.start();
            cluster.time().runFor(random.nextLong(1_500_000_000L));
            SimulatedNode leader = cluster.awaitLeader();
            leader.crash(Loss.RANDOM);
            work(cluster, 100);
            leader.start();
            awaitEqual(cluster, lagging);
            assertThat(cluster.monitor().logs.installs()).isGreaterThan(0);
        }
    }

    /**
     * [D6] The leader has not read its corrupt segment since the damage, and learns of it from the snapshot's receiver.
     */
    @Test
    void H43_leaderRepairsItsCorruptSnapshot() {
        SimulatedCluster cluster = cluster(40);
        cluster.startAll();
        create(cluster);
        SimulatedNode lagging = cluster.node(1);
        cutPower(cluster, lagging);
        work(cluster, 400);
        SimulatedNode leader = cluster.awaitLeader();
        List<String> segments = leader.disk().files().stream()
                .filter(file -> file.contains("/queues/"))
                .sorted()
                .toList();
        String unread = segments.get(segments.size() / 2);
        String storage = leader.status().storageId();
        leader.markDamaged();
        leader.disk().flipBit(unread, leader.disk().content(unread).length / 2, 3);

        lagging.start();
        awaitEqual(cluster, lagging);

        assertThat(cluster.awaitLeader()).isSameAs(leader);
        assertThat(leader.integrity().repairedFiles()).isOne();
        assertThat(leader.status().storageId()).as("the storage was kept").isEqualTo(storage);
    }

    /** [D1], [C1] The voter stays up and connected but accepts nothing more. No node may retain its log for it. */
    @Test
    void H18_voterDegradedDuringSnapshotDoesNotPinLog() {
        SimulatedCluster cluster = throttledCluster();
        SimulatedNode lagging = cluster.node(1);
        lagging.diskFault(true);
        lagging.start();
        cluster.time().runFor(2 * SimulatedCluster.SECOND);
        lagging.disk().failForce(path -> path.contains("gen-2"), 1);
        cluster.time().runUntil(() -> lagging.is(NodeState.DEGRADED), 30 * SimulatedCluster.SECOND);
        for (int second = 0; second < 240; second++) {
            work(cluster, 2);
            cluster.time().runFor(SimulatedCluster.SECOND);
        }
        for (SimulatedNode node : List.of(cluster.node(2), cluster.node(3))) {
            long log = node.disk().files().stream()
                    .filter(file -> file.contains("/log/"))
                    .count();
            assertThat(log).as("segments of " + node).isLessThanOrEqualTo(15);
        }
    }

    /** The degraded node never responds to the next leader, which therefore does not know its position. */
    @Test
    @Tag("slow")
    void H38_degradedFormerLeaderDoesNotPinLog() {
        long segment = 1 << 20;
        int maxSegments = 16;
        SimulatedCluster cluster =
                new SimulatedCluster(3, 0, 31, Duration.ofSeconds(1), 32 << 20, Components.real(), null);
        cluster.template().replicationLagMax(maxSegments * segment);
        for (int i = 0; i < 3; i++) {
            SimulatedNode.Machine machine = new SimulatedNode.Machine();
            machine.segmentBytes = segment;
            cluster.add(machine, 50_000, 1_000_000);
        }
        cluster.startAll();
        create(cluster);
        SimulatedNode first = cluster.awaitLeader();
        first.diskFault(true);
        first.disk().failForce(path -> path.contains("/log/"), 1);
        cluster.awaitLeader().client().write(new QueueAction.Offer("orders", List.of(new byte[1])), TIMEOUT);
        cluster.time().runUntil(() -> first.is(NodeState.DEGRADED), 30 * SimulatedCluster.SECOND);
        for (int i = 0; i < 800; i++) { // three times the lag limit
            GridClient client = cluster.awaitLeader().client();
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[60_000])), TIMEOUT));
            cluster.await(client.write(new QueueAction.Poll("orders", 1), TIMEOUT));
        }
        cluster.time().runFor(40 * SimulatedCluster.SECOND); // wait for a checkpoint
        for (SimulatedNode node : cluster.nodes()) {
            long log = node.disk().files().stream()
                    .filter(file -> file.contains("/log/"))
                    .count();
            assertThat(node == first ? 0 : log).as("segments of " + node).isLessThanOrEqualTo(maxSegments + 4);
        }
    }

    /**
     * [D3] Node-1 has space for a checkpoint and for a snapshot of one value, but not for a log entry. It applies the
     * entries that the others have committed, and its checkpoint of them waits for its own log. The snapshot must not
     * wait for that checkpoint.
     */
    @Test
    void H16_stalledLogDoesNotBlockSnapshotInstall() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 50);
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        cluster.startAll();
        create(cluster);
        SimulatedNode full = cluster.node(1);
        long used = full.disk().files().stream()
                .mapToLong(path -> full.disk().content(path).length)
                .sum();
        full.disk().capacity(used + (30 << 10));
        Action large = new MapAction.Put("prices", new byte[1], new byte[120_000], MapAction.Condition.ALWAYS, 0);
        // too large for the log; overwritten in the state below
        cluster.await(cluster.awaitLeader().client().write(large, TIMEOUT));
        put(cluster, 150);
        cluster.time().runFor(40 * SimulatedCluster.SECOND);
        NodeStatus stalled = Objects.requireNonNull(full.status());
        assertThat(stalled.applied().index()).isGreaterThan(stalled.log().flushedIndex());
        assertThat(stalled.applied().checkpointIndex())
                .isLessThanOrEqualTo(stalled.log().flushedIndex());
        String published = String.format("/checkpoint-%012d", stalled.applied().checkpointIndex());
        assertThat(full.disk().files())
                .as("a newer checkpoint is pending")
                .anyMatch(path -> path.contains("/checkpoint-") && !path.endsWith(published));

        cut(cluster, full, true);
        cluster.time().runFor(5 * SimulatedCluster.SECOND);
        put(cluster, 400);
        cut(cluster, full, false);
        awaitEqual(cluster, full);

        assertThat(cluster.monitor().logs.installs()).isEqualTo(1);
        assertThat(full.disk().files()).noneMatch(path -> path.contains("/gen-1/"));
    }

    /** Overwrites one key repeatedly, so that the log grows but the state does not. */
    private static void put(SimulatedCluster cluster, int times) {
        for (int i = 0; i < times; i++) {
            byte[] value = ByteBuffer.allocate(1_000).putInt(i).array();
            Action put = new MapAction.Put("prices", new byte[1], value, MapAction.Condition.ALWAYS, 0);
            cluster.await(cluster.awaitLeader().client().write(put, TIMEOUT));
        }
    }

    private static void cut(SimulatedCluster cluster, SimulatedNode node, boolean cut) {
        for (SimulatedNode other : cluster.nodes()) {
            if (other != node) {
                for (Link link : List.of(
                        cluster.network().link(node.id(), other.id()),
                        cluster.network().link(other.id(), node.id()))) {
                    if (cut) {
                        link.cut();
                    } else {
                        link.heal();
                    }
                }
            }
        }
    }

    /** [C1] The log is not retained for an absent voter, so its size stays bounded. */
    @Test
    @Tag("slow")
    void H38_H40_compactsLogWithoutWaitingForAbsentVoter() {
        SimulatedCluster cluster = cluster(30);
        cluster.startAll();
        create(cluster);
        cluster.node(1).crash(Loss.NONE);
        work(cluster, 1_000);
        cluster.time().runFor(SimulatedCluster.SECOND);
        for (SimulatedNode node : List.of(cluster.node(2), cluster.node(3))) {
            long log = node.disk().files().stream()
                    .filter(file -> file.contains("/log/"))
                    .count();
            assertThat(log).as("segments of " + node).isLessThanOrEqualTo(6);
        }
    }
}
