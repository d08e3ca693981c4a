package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes join, leave and lose their disks [M2], [M3], [M4], [M5]. */
class MembersTest extends ThreeNodeFixture {
    /** The status that one node reports for a peer. */
    private static NodeStatus.PeerView peerView(SimulatedNode observer, SimulatedNode other) {
        return Objects.requireNonNull(observer.status()).peers().stream()
                .filter(peer -> peer.node().equals(other.id()))
                .findFirst()
                .orElseThrow();
    }

    private void awaitNewStorage(int number, Member previous) {
        cluster.time()
                .runUntil(() -> !configuration().isJoint() && !voter(number).equals(previous), 30 * SECOND);
    }

    @Test
    void wipedNodeCatchesUpAndBecomesVoterAgain() {
        SimulatedNode leader = start();
        SimulatedNode lost = cluster.node(2);
        Member before = voter(2);
        lost.crash(Loss.NONE);
        lost.wipe();
        lost.start();
        cluster.time().runUntil(() -> lost.is(NodeState.FOLLOWER), 10 * SECOND);
        offer(lost, 1); // it serves calls immediately
        assertThat(voter(2)).as("the old disk may still return").isEqualTo(before);
        cluster.time().runFor(SECOND);
        assertThat(peerView(leader, lost).role()).isEqualTo(MemberRole.LEARNER);
        assertThat(Objects.requireNonNull(lost.status()).role()).isEqualTo(MemberRole.LEARNER);
        assertThat(peerView(leader, lost).disk()).isEqualTo(DiskHealth.FINE);
        assertThat(peerView(leader, lost).lagBytes()).isZero();

        awaitNewStorage(2, before);
        cluster.time().runFor(SECOND);
        assertThat(peerView(leader, lost).role()).isEqualTo(MemberRole.VOTER);
        assertThat(peerView(leader, lost).storageId())
                .isEqualTo(voter(2).storage().toString());
        cluster.node(1).crash(Loss.ALL);
        offer(leader, 3);
        leader.crash(Loss.NONE);
        cluster.node(1).start();
        offer(lost, 3);
    }

    @Test
    void laggingNodeReportsCatchUpProgress() {
        // large segments, so that the log is never compacted
        cluster.nodes().forEach(node -> node.machine().segmentBytes = 64 << 20);
        SimulatedNode leader = start();
        SimulatedNode lagging = cluster.node(1);
        lagging.crash(Loss.NONE);
        for (int i = 0; i < 40; i++) {
            cluster.await(
                    leader.client().write(new QueueAction.Offer("orders", List.of(new byte[500_000])), 20 * SECOND));
        }
        lagging.machine().setFsyncLatency(SECOND / 6); // fast enough that the disk does not count as slow
        lagging.start();
        cluster.time()
                .runUntil(
                        () -> note(lagging).matches("catching up with node-3: .* entries, about .* left"), 20 * SECOND);
        lagging.machine().setFsyncLatency(SECOND / 1_000);
        cluster.time()
                .runUntil(
                        () -> note(lagging).isEmpty()
                                && peerView(leader, lagging).lagEntries() == 0,
                        20 * SECOND);
    }

    private static String note(SimulatedNode node) {
        NodeStatus status = node.status();
        return status == null ? "" : status.disk().note();
    }

    @Test
    void survivesRollingReplacementOfAllDisks() {
        start();
        for (int number = 1; number <= 3; number++) {
            Member before = voter(number);
            SimulatedNode node = cluster.node(number);
            node.crash(Loss.NONE);
            node.wipe();
            node.start();
            offer(node, 3);
            awaitNewStorage(number, before);
        }
        assertThat(cluster.monitor().members.changes()).isEqualTo(3);
        offer(cluster.awaitLeader(), 3);
    }

    @Test
    void nodeWithCorruptLogIsRebuiltFromPeers() {
        start();
        SimulatedNode damaged = cluster.node(1);
        Member before = voter(1);
        damaged.crash(Loss.NONE);
        damaged.markDamaged();
        ProvenLog.Range log = damaged.proven().ranges().get(0);
        damaged.disk().flipBit(log.path(), log.length() / 2, 3);
        damaged.start();
        awaitNewStorage(1, before);
        assertThat(damaged.is(NodeState.FOLLOWER)).isTrue();
    }

    @Test
    void changesReplicationQuorumUnderLoad() {
        SimulatedNode leader = start();
        for (int quorum : new int[] {3, 1, 0}) {
            CompletableFuture<String> change = leader.change(engine -> engine.replicationQuorum(quorum));
            offer(cluster.node(1), 2);
            assertThat(cluster.await(change)).contains("each write is on");
            assertThat(configuration().replicationQuorum()).isEqualTo(quorum);
        }
    }

    @Test
    void removedLeaderTransfersLeadershipAndIsNotified() {
        SimulatedNode leader = start();
        CompletableFuture<String> change = leader.change(engine -> engine.remove(leader.id()));
        offer(cluster.node(1), 3);
        cluster.time().runUntil(() -> leader.is(NodeState.REFUSED), 20 * SECOND);
        assertThat(change).isDone();
        assertThat(Objects.requireNonNull(leader.status()).reason()).contains("node-3 was removed");
        assertThat(configuration().voters()).hasSize(2);
        SimulatedNode next = cluster.awaitLeader();
        offer(next, 1);
        assertThat(cluster.await(next.change(engine -> engine.remove(leader.id()))))
                .isEqualTo("node-3 is removed");
        assertThat(configuration().removed()).as("after a repeated removal").hasSize(1);

        leader.crash(Loss.NONE);
        leader.replaceDisk();
        leader.start();
        cluster.time().runUntil(() -> leader.is(NodeState.FOLLOWER), 20 * SECOND);
        SimulatedNode current = cluster.awaitLeader();
        cluster.time().runFor(SECOND);
        assertThat(cluster.await(current.change(engine -> engine.promote(leader.id()))))
                .isEqualTo("node-3 is a voter now; voters: node-1, node-2, node-3");
    }

    @Test
    void reportsRevertedChangeToOperator() {
        SimulatedNode leader = start();
        Configuration before = configuration();
        CompletableFuture<String> change = leader.change(engine -> engine.remove(new NodeId("node-1")));
        cluster.node(2).crash(Loss.NONE);
        cluster.time().runUntil(change::isDone, 20 * SECOND);
        assertThat(change).isCompletedExceptionally();
        assertThatThrownBy(() -> cluster.await(change)).hasMessageContaining("the change was reverted");
        assertThat(configuration()).isEqualTo(before);
        cluster.time().runUntil(() -> cluster.node(1).is(NodeState.FOLLOWER), 20 * SECOND);
        offer(cluster.node(1), 1);
    }
}
