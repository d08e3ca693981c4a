package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** How complete nodes react to disk faults [D1], [D2]. */
class StorageFaultTest {
    private static final long SECOND = SimulatedCluster.SECOND;
    private static final Predicate<String> LOG = path -> path.startsWith("group-0/log/");
    private static final Predicate<String> VOTE = path -> path.equals("group-0/vote");

    private final SimulatedCluster cluster = new SimulatedCluster(3, 0, 11);

    private SimulatedNode start() {
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        cluster.await(
                leader.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        return leader;
    }

    private List<SimulatedNode> others(SimulatedNode... without) {
        List<SimulatedNode> others = new ArrayList<>(cluster.nodes());
        others.removeAll(List.of(without));
        return others;
    }

    private static NodeStatus status(SimulatedNode node) {
        return Objects.requireNonNull(node.status());
    }

    private void awaitDegraded(SimulatedNode node, String reason) {
        cluster.time().runUntil(() -> node.status() != null && status(node).state() == NodeState.DEGRADED, 5 * SECOND);
        assertThat(status(node).reason()).contains(reason);
    }

    private CompletableFuture<GridClient.WriteResult> offer(SimulatedNode node) {
        return node.client().write(new QueueAction.Offer("orders", List.of(new byte[1])), 20 * SECOND);
    }

    private long size(SimulatedNode node) {
        GridClient.ReadResult read = cluster.await(node.client().read(new Query.QueueSize("orders"), 20 * SECOND));
        return ((Answer.Count) read.answer()).value();
    }

    /** [D1] A restart is safe, because recovery fsyncs everything that it relies on. */
    private static void assertAdvisesRestart(SimulatedNode node) {
        assertThat(status(node).reason()).contains("check the disk of ", "then restart the node");
    }

    /** The offset of the log record that contains a given byte of a segment. */
    private static long recordAt(byte[] segment, int at) {
        ByteBuffer bytes = ByteBuffer.wrap(segment);
        int start = 64; // after the header
        for (int next = start; next <= at; next += (56 + bytes.getInt(start + 4) + 7) / 8 * 8) {
            start = next;
        }
        return start;
    }

    /** Collects the paths that a node fsyncs from now on. */
    private static List<String> forcesOf(SimulatedNode node) {
        List<String> forced = new ArrayList<>();
        node.disk().onForce(forced::add);
        return forced;
    }

    @Test
    void H42_leaderStepsDownWithoutRetryWhenLogFsyncFails() {
        SimulatedNode leader = start();
        cluster.await(offer(leader));
        SimulatedNode caller = others(leader).get(0);
        leader.diskFault(true);
        leader.disk().failForce(LOG, 1);
        CompletableFuture<GridClient.WriteResult> inFlight = offer(caller);
        awaitDegraded(leader, "group-0/log");
        assertAdvisesRestart(leader);
        List<String> forced = forcesOf(leader);
        long failedAt = cluster.time().now();
        SimulatedNode next = cluster.awaitLeader();
        assertThat(next).isNotSameAs(leader);
        assertThat(cluster.time().now() - failedAt)
                .as("the leader announces immediately that it has stepped down")
                .isLessThan(SECOND / 2);
        cluster.await(inFlight);
        cluster.await(offer(caller));
        assertThat(size(caller)).isEqualTo(3);
        cluster.time().runFor(20 * SECOND);
        assertThat(forced).noneMatch(LOG);
        assertThat(status(leader).state()).isEqualTo(NodeState.DEGRADED);
    }

    @Test
    void neitherAcknowledgesNorVotesAfterLogFsyncFails() {
        SimulatedNode leader = start();
        SimulatedNode broken = others(leader).get(0);
        SimulatedNode healthy = others(leader, broken).get(0);
        broken.diskFault(true);
        broken.disk().failForce(LOG, 1);
        cluster.await(offer(leader));
        awaitDegraded(broken, "group-0/log");
        cluster.time().runFor(SECOND);
        long acknowledged = matchIndex(leader, broken);
        assertThat(acknowledged).isLessThan(status(leader).log().lastIndex());
        cluster.await(offer(leader));
        cluster.time().runFor(2 * SECOND);
        assertThat(matchIndex(leader, broken)).isEqualTo(acknowledged);
        healthy.crash();
        cluster.time().runUntil(() -> !leader.isLeader(), 5 * SECOND);
        cluster.time().runFor(20 * SECOND);
        assertThat(cluster.nodes()).as("a quorum would need its vote").noneMatch(SimulatedNode::isLeader);
        healthy.start();
        cluster.awaitLeader();
        assertThat(size(healthy)).isEqualTo(2);
    }

    private static long matchIndex(SimulatedNode leader, SimulatedNode follower) {
        return status(leader).peers().stream()
                .filter(peer -> peer.node().equals(follower.id()))
                .findFirst()
                .orElseThrow()
                .matchIndex();
    }

    @Test
    void H42_doesNotGrantVoteWhenFsyncFails() {
        SimulatedNode leader = start();
        SimulatedNode broken = others(leader).get(0);
        SimulatedNode candidate = others(leader, broken).get(0);
        broken.diskFault(true);
        broken.disk().failForce(VOTE, 1);
        leader.crash();
        awaitDegraded(broken, "group-0/vote");
        assertAdvisesRestart(broken);
        List<String> forced = forcesOf(broken);
        cluster.time().runFor(20 * SECOND);
        assertThat(candidate.isLeader()).isFalse();
        assertThat(forced).noneMatch(VOTE);
        leader.start();
        cluster.awaitLeader();
    }

    @Test
    void H42_degradesAndKeepsLogWhenCheckpointFsyncFails() {
        SimulatedNode leader = start();
        SimulatedNode broken = others(leader).get(0);
        cluster.await(offer(leader));
        broken.diskFault(true);
        broken.disk().failForce(path -> path.contains("/checkpoint-"), 1);
        cluster.time().runFor(35 * SECOND);
        awaitDegraded(broken, "checkpoint");
        assertAdvisesRestart(broken);
        assertThat(status(broken).applied().checkpointIndex()).isZero();
        assertThat(status(broken).log().firstIndex()).isEqualTo(1);
        cluster.await(offer(leader));
        assertThat(size(leader)).isEqualTo(2);
    }

    /** [D2] A bad record is followed by a good one, which proves that it was once durable. */
    @Test
    void H43_degradesAndReportsOffsetWhenLogIsCorrupt() {
        SimulatedNode leader = start();
        SimulatedNode broken = others(leader).get(0);
        for (int i = 0; i < 5; i++) {
            cluster.await(offer(leader));
            cluster.time().runFor(2 * SECOND); // let the entry be sealed
        }
        broken.crash();
        broken.diskFault(true);
        String log =
                broken.disk().files().stream().filter(LOG).sorted().findFirst().orElseThrow();
        long offset = recordAt(broken.disk().content(log), 300);
        broken.disk().flipBit(log, 300, 1);
        broken.start();
        awaitDegraded(broken, log + " is corrupt at offset " + offset + ": ");
        assertThat(status(broken).reason()).contains("Do not delete ", StorageReport.WAY_OUT_OF_SEVERAL);
        cluster.await(offer(leader));
        assertNeitherVotesNorAcknowledges(leader, broken);
    }

    /** [D2] A vote file without a valid slot must not be read as a default vote. */
    @Test
    void H24_degradesWhenVoteFileIsCorrupt() {
        SimulatedNode leader = start();
        SimulatedNode broken = others(leader).get(0);
        cluster.await(offer(leader));
        broken.crash();
        broken.diskFault(true);
        broken.disk().overwrite("group-0/vote", 0, new byte[64]);
        broken.disk().overwrite("group-0/vote", 4096, new byte[64]);
        broken.start();
        awaitDegraded(broken, "group-0/vote is corrupt at offset 0: ");
        assertThat(status(broken).reason()).contains("Do not delete ", StorageReport.WAY_OUT_OF_SEVERAL);
        assertNeitherVotesNorAcknowledges(leader, broken);
    }

    /** [D2] There is no peer to rebuild from, even though the peer list names the node itself. */
    @Test
    void singleNodeWithCorruptVoteRefusesToStartAndListsRemedies() {
        SimulatedCluster alone = new SimulatedCluster(1, 0, 12);
        alone.startAll();
        SimulatedNode node = alone.awaitLeader();
        node.crash();
        node.diskFault(true);
        node.disk().overwrite("group-0/vote", 0, new byte[64]);
        node.disk().overwrite("group-0/vote", 4096, new byte[64]);
        node.start();
        alone.time().runFor(SECOND);
        assertThat(node.refusedToStart())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("group-0/vote")
                .hasMessageContaining(StorageReport.WAY_OUT_OF_ONE);
    }

    private void assertNeitherVotesNorAcknowledges(SimulatedNode leader, SimulatedNode broken) {
        others(leader, broken).get(0).crash();
        cluster.time().runUntil(() -> !leader.isLeader(), 5 * SECOND);
        cluster.time().runFor(20 * SECOND);
        assertThat(cluster.nodes()).noneMatch(SimulatedNode::isLeader);
    }

    private static void limitFreeSpace(SimulatedNode node, long bytes) {
        long used = node.disk().files().stream()
                .mapToLong(path -> node.disk().content(path).length)
                .sum();
        node.disk().capacity(used + bytes);
    }

    /** [D3] */
    @Test
    void offersFailFastAndPollsFreeSpaceOnNearlyFullDisk() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        SimulatedNode leader = start();
        GridClient client = leader.client();
        byte[] body = new byte[1_000];
        for (int i = 0; i < 300; i++) {
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(body)), 20 * SECOND));
        }
        cluster.nodes().forEach(node -> limitFreeSpace(node, 30 << 10));
        cluster.time().runFor(2 * SECOND);
        CompletableFuture<GridClient.WriteResult> offer =
                client.write(new QueueAction.Offer("orders", List.of(body)), 20 * SECOND);
        cluster.time().runUntil(offer::isDone, SECOND);
        assertThat(offer.handle((done, error) -> error).join())
                .isInstanceOf(StorageFullException.class)
                .hasMessageContaining("storage full");
        assertThat(status(leader).disk().note()).contains("storage full");
        for (int i = 0; i < 300; i++) {
            cluster.await(client.write(new QueueAction.Poll("orders", 1), 20 * SECOND));
        }
        cluster.nodes().forEach(node -> limitFreeSpace(node, 100 << 10));
        cluster.time().runUntil(() -> status(leader).disk().note().isEmpty(), 20 * SECOND);
        // The queue's files shrink with the next checkpoint, within two seconds, and are measured once a second.
        cluster.time().runFor(3 * SECOND);
        cluster.await(client.write(new QueueAction.Offer("orders", List.of(body)), 20 * SECOND));
    }

    /** [D3] Offers are rejected long before the log runs out of space, so leadership must move at that point. */
    @Test
    void oneNearlyFullDiskDoesNotBlockOffers() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        SimulatedNode full = start();
        limitFreeSpace(full, 100 << 10);
        cluster.time().runUntil(() -> others(full).stream().anyMatch(SimulatedNode::isLeader), 5 * SECOND);
        SimulatedNode next = cluster.awaitLeader();
        cluster.await(offer(full));

        full.crash(Loss.NONE);
        limitFreeSpace(full, 100 << 10);
        full.start();
        cluster.time().runFor(20 * SECOND);

        assertThat(next.isLeader())
                .as("leadership does not return to the full node")
                .isTrue();
        cluster.await(offer(full));
    }

    /** [D3] Unlike [D1], the node recovers automatically once there is space again. */
    @Test
    void followerWithFullDiskStopsAcknowledgingAndCatchesUpLater() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        SimulatedNode leader = start();
        SimulatedNode full = others(leader).get(0);
        limitFreeSpace(full, 1_000);
        GridClient client = leader.client();
        for (int i = 0; i < 400; i++) {
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[1_000])), 20 * SECOND));
        }
        cluster.time().runFor(3 * SECOND);
        assertThat(status(full).state()).isEqualTo(NodeState.FOLLOWER);
        assertThat(status(full).log().flushedIndex()).isLessThan(300);
        assertThat(status(full).disk().note()).contains("storage full");
        full.disk().capacity(Long.MAX_VALUE);
        cluster.time()
                .runUntil(
                        () -> status(full).log().flushedIndex()
                                        == status(leader).log().lastIndex()
                                && status(full).disk().note().isEmpty(),
                        20 * SECOND);
        assertThat(size(full)).isEqualTo(400);
    }

    /** [D3] The reserve is recreated as soon as it fits on top of the minimum free space. */
    @Test
    void recoversFromFullDiskOnceReserveFitsAgain() {
        long segment = 64 << 10;
        cluster.nodes().forEach(node -> node.machine().segmentBytes = (int) segment);
        SimulatedNode leader = start();
        SimulatedNode full = others(leader).get(0);
        GridClient client = leader.client();
        cluster.time().runFor(40 * SECOND);
        assertThat(full.disk().files()).contains("group-0/reserve");
        limitFreeSpace(full, 1_000);
        for (int i = 0; i < 200; i++) { // there is no space for a checkpoint, so the log keeps all of these entries
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[1_000])), 20 * SECOND));
        }
        cluster.time().runFor(10 * SECOND);
        assertThat(full.disk().files()).doesNotContain("group-0/reserve");
        assertThat(status(full).disk().note()).contains("the log ran out of space, and no reserve is held");
        limitFreeSpace(full, 9 * segment / 2 + 10_000); // 5/4 of two segments, plus two segments for the reserve
        cluster.time().runUntil(() -> status(full).disk().note().isEmpty(), 20 * SECOND);
        assertThat(full.disk().files()).contains("group-0/reserve");
    }

    /** [D3] The reserve is created only after the first checkpoint. */
    @Test
    void doesNotReportReserveInUseIfNoneExisted() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        SimulatedNode leader = start();
        SimulatedNode full = others(leader).get(0);
        assertThat(full.disk().files()).doesNotContain("group-0/reserve");
        limitFreeSpace(full, 1_000);
        for (int i = 0; i < 200; i++) {
            cluster.await(
                    leader.client().write(new QueueAction.Offer("orders", List.of(new byte[1_000])), 20 * SECOND));
        }
        cluster.time().runFor(10 * SECOND);
        assertThat(status(full).disk().note()).doesNotContain("in use").contains("no reserve is held");
    }

    /** [D3] Only calls that need space fail, and only until a node with space is the leader. */
    @Test
    void leaderWithFullDiskTransfersLeadershipAndOffersContinue() {
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 10);
        SimulatedNode full = start();
        GridClient client = others(full).get(0).client();
        cluster.await(
                client.write(new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")), 20 * SECOND));
        limitFreeSpace(full, 1_000);
        for (int i = 0; i < 100 && full.isLeader(); i++) { // removals need space only in the log
            cluster.await(client.write(new MapAction.Remove("prices", new byte[10_000], null), 20 * SECOND));
            cluster.time().runFor(SECOND / 10);
        }
        cluster.time().runUntil(() -> others(full).stream().anyMatch(SimulatedNode::isLeader), 20 * SECOND);
        SimulatedNode next = cluster.awaitLeader();
        for (int i = 0; i < 100; i++) {
            cluster.await(client.write(new QueueAction.Offer("orders", List.of(new byte[1_000])), 20 * SECOND));
        }
        assertThat(next.isLeader()).isTrue();
        full.disk().capacity(Long.MAX_VALUE);
        cluster.time().runUntil(full::isLeader, 60 * SECOND);
        assertThat(size(full)).isEqualTo(100);
    }
}
