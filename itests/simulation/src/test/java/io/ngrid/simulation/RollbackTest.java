package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeState;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Disks are rolled back to older copies [M8]. */
class RollbackTest extends ThreeNodeFixture {
    private static String reason(SimulatedNode node) {
        NodeStatus status = node.status();
        return status == null ? "" : status.reason();
    }

    private static long lastIndex(SimulatedNode node) {
        return Objects.requireNonNull(node.status()).log().lastIndex();
    }

    private MemoryDisk copy(SimulatedNode node) {
        node.crash(Loss.NONE);
        MemoryDisk copy = node.backup();
        node.start();
        offer(node, 20);
        return copy;
    }

    private void rollBack(SimulatedNode node, MemoryDisk copy) {
        node.crash(Loss.NONE);
        node.restore(copy);
        node.start();
    }

    private void awaitNewStorage(int number, Member before) {
        cluster.time().runUntil(() -> !voter(number).equals(before), 30 * SECOND);
    }

    @Test
    void detectsRollbackAndRebuildsNode() {
        SimulatedNode leader = start();
        SimulatedNode old = cluster.node(1);
        Member before = voter(1);
        rollBack(old, copy(old));
        cluster.time().runUntil(() -> old.is(NodeState.DEGRADED), 10 * SECOND);
        assertThat(reason(old)).contains("older copy", "had reached epoch 2");
        awaitNewStorage(1, before);
        leader.crash(Loss.NONE);
        offer(old, 3);
    }

    /** On each new connection, node-1 forwards a history of the leader that is newer than those in transit to node-2. */
    @Test
    void announcementThatAForwardedHistoryOvertakesIsNoRollback() {
        SimulatedNode leader = start();
        SimulatedNode distant = cluster.node(2);
        Link link = cluster.network().link(leader.id(), distant.id());
        for (long delay = SECOND / 2; delay <= 3 * SECOND; delay += SECOND / 2) {
            link.minDelayNanos = delay;
            link.maxDelayNanos = delay;
            cluster.monitor().time.tolerateLoss(delay);
            cluster.time().runFor(2 * SECOND);
        }

        for (int step = 0; step < 200; step++) {
            if (step == 50) {
                cluster.network().sever(cluster.node(1).id(), distant.id());
            }
            offer(leader, 1);
            cluster.time().runFor(SECOND / 10);
            assertThat(distant.is(NodeState.FOLLOWER)).as(reason(distant)).isTrue();
        }
    }

    @Test
    void detectsRollbackAfterMigrationWithoutNewElection() throws IOException {
        RecordedCluster.read(ReplayLevels.FIRST).mountOn(cluster);
        start();
        // the highest ID leads, so there are no more leadership transfers
        cluster.time().runUntil(cluster.node(3)::isLeader, 30 * SECOND);
        cluster.time().runFor(2 * SECOND);
        long epoch = Objects.requireNonNull(cluster.awaitLeader().status()).epoch();
        SimulatedNode old = cluster.node(1);
        Member before = voter(1);
        MemoryDisk copy = copy(old);
        cluster.time().runFor(2 * SECOND);
        rollBack(old, copy);
        cluster.time().runUntil(() -> old.is(NodeState.DEGRADED), 10 * SECOND);
        assertThat(Objects.requireNonNull(cluster.awaitLeader().status()).epoch())
                .isEqualTo(epoch);
        awaitNewStorage(1, before);
    }

    /** Node-1 and node-3 acknowledge entries. Node-1 is then rolled back while no running node knows about them. */
    @Test
    void doesNotTruncateLastLogWithAcknowledgedEntries() {
        start();
        SimulatedNode old = cluster.node(1);
        SimulatedNode last = cluster.node(3);
        old.crash(Loss.NONE);
        MemoryDisk copy = old.backup();
        old.start();
        cluster.time().runUntil(() -> old.is(NodeState.FOLLOWER), 10 * SECOND);
        cluster.node(2).crash(Loss.NONE);
        offer(last, 20);
        cluster.time().runFor(12 * SECOND); // peer histories are saved every 10 s
        long end = lastIndex(last);
        last.crash(Loss.NONE);
        cluster.monitor().disable();
        rollBack(old, copy);
        cluster.node(2).start();
        offer(cluster.awaitLeader(), 5);

        last.start();
        cluster.time().runUntil(() -> last.is(NodeState.DEGRADED), 20 * SECOND);
        assertThat(reason(last)).contains("node-1", "had acknowledged", "may be the last log");
        assertThat(lastIndex(last)).isGreaterThanOrEqualTo(end);
    }

    /** A stopping leader makes the others vote once more, after which they may acknowledge nothing. */
    @Test
    void lostEndOfTheLogIsDetectedAfterALaterVoteAndARestart() {
        SimulatedNode leader = start();
        SimulatedNode voter = cluster.node(1);
        cluster.time().runFor(SECOND);
        String segment = voter.disk().files().stream()
                .filter(path -> path.startsWith("group-0/log/"))
                .min(String::compareTo)
                .orElseThrow();
        byte[] before = voter.disk().content(segment);
        offer(leader, 20);
        cluster.time().runFor(SECOND);
        byte[] vote = voter.disk().content("group-0/vote");
        leader.crash(Loss.NONE);
        cluster.time().runUntil(() -> !Arrays.equals(voter.disk().content("group-0/vote"), vote), 10 * SECOND);
        cluster.node(2).crash(Loss.NONE);
        for (int run = 0; run < 2; run++) {
            cluster.time().runFor(11 * SECOND); // histories are saved every 10 s
            voter.crash(Loss.NONE);
            if (run == 1) {
                cluster.monitor().disable();
                voter.disk()
                        .overwrite(
                                segment, 0, Arrays.copyOf(before, voter.disk().content(segment).length));
            }
            voter.start();
        }

        cluster.time().runUntil(() -> voter.is(NodeState.DEGRADED), 5 * SECOND);
        assertThat(reason(voter)).contains("has lost the end of its log");
    }

    @Test
    void rolledBackNodeStaysDegradedAfterPowerCut() {
        detectRollbackAndCutPower();
        cluster.node(1).start();
        cluster.time().runFor(2 * SECOND);
        assertThat(reason(cluster.node(1))).contains("older copy");
    }

    @Test
    void peerRemembersRollbackAfterPowerCut() {
        cluster.node(1).restore(detectRollbackAndCutPower());
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.time().runFor(2 * SECOND);
        assertThat(reason(cluster.node(1))).contains("older copy");
    }

    /**
     * Node-2 detects the rollback of node-1 while there is no leader, and both lose power before its next periodic
     * save. Returns another copy of the old disk.
     */
    private MemoryDisk detectRollbackAndCutPower() {
        start();
        SimulatedNode old = cluster.node(1);
        MemoryDisk secondCopy = old.backup();
        MemoryDisk copy = copy(old);
        cluster.time().runFor(2 * SECOND);
        cluster.node(3).crash(Loss.NONE);
        rollBack(old, copy);
        cluster.time().runUntil(() -> old.is(NodeState.DEGRADED), 10 * SECOND);
        cluster.time().runFor(SECOND / 2);
        old.crash(Loss.ALL);
        cluster.node(2).crash(Loss.ALL);
        return secondCopy;
    }
}
