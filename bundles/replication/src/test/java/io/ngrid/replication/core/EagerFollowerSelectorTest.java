package io.ngrid.replication.core;

import static io.ngrid.replication.core.TestReplica.THREE;
import static io.ngrid.replication.core.TestReplica.TWO;
import static io.ngrid.replication.core.TestReplica.requests;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.Member;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which followers are sent entries immediately [R4]. */
class EagerFollowerSelectorTest {
    private static final long MILLI = 1_000_000L;
    private static final int SMALL = 100;

    private final TestReplica leader = new TestReplica(1);

    /** Sets up a leader that has selected node-2, some time after its election. */
    EagerFollowerSelectorTest() {
        leader.connect(TWO, THREE);
        leader.lead(2);
        leader.flush();
        leader.accept(TWO, 2, 2);
        leader.accept(THREE, 2, 2);
        leader.now += 200 * MILLI;
        commitFirstBy(TWO, 8);
    }

    private void commitFirstBy(Member first, int times) {
        for (int i = 0; i < times; i++) {
            leader.propose(SMALL);
            long index = leader.log.last().index();
            leader.flush();
            leader.accept(first, 2, index);
            leader.accept(first.equals(TWO) ? THREE : TWO, 2, index);
        }
    }

    private static List<Integer> sizes(List<ReplicationEffect> effects, Member to) {
        return requests(effects, to).stream()
                .map(ReplicationRequest::entries)
                .map(List::size)
                .toList();
    }

    private List<ReplicationEffect> commit() {
        List<ReplicationEffect> effects = leader.propose(SMALL);
        leader.flush();
        leader.accept(TWO, 2, leader.log.last().index());
        return effects;
    }

    @Test
    void batchesEntriesForUnselectedFollower() {
        List<ReplicationEffect> first = commit();
        assertThat(sizes(first, TWO)).containsExactly(1);
        assertThat(sizes(first, THREE)).isEmpty();
        leader.now += 4 * MILLI;
        assertThat(sizes(commit(), THREE)).isEmpty();
        assertThat(leader.core.nextTickNanos() - leader.now).isEqualTo(MILLI);
        leader.now += MILLI;
        assertThat(sizes(leader.tick(), THREE)).containsExactly(2);
    }

    @Test
    void doesNotDelayLargeBatch() {
        commit();
        assertThat(sizes(leader.propose(64 << 10), THREE)).containsExactly(1, 1);
    }

    @Test
    void sendsToAllWhenSelectedFollowerIsOverdue() {
        leader.propose(SMALL);
        leader.flush();
        assertThat(leader.core.nextTickNanos() - leader.now).isEqualTo(MILLI);
        leader.now += MILLI;
        assertThat(sizes(leader.tick(), THREE)).containsExactly(1);
        assertThat(sizes(leader.propose(SMALL), THREE)).containsExactly(1);
        leader.accept(THREE, 2, leader.log.last().index());
        leader.flush();
        assertThat(sizes(leader.propose(SMALL), THREE)).isEmpty();
    }

    @Test
    void replacesFollowerThatIsRepeatedlyOverdue() {
        for (int i = 0; i < 3; i++) {
            assertThat(sizes(leader.propose(SMALL), THREE)).isEmpty();
            leader.flush();
            leader.now += MILLI;
            leader.tick();
            leader.accept(THREE, 2, leader.log.last().index());
        }
        commitFirstBy(THREE, 8);
        List<ReplicationEffect> next = leader.propose(SMALL);
        assertThat(sizes(next, THREE)).containsExactly(1);
        assertThat(sizes(next, TWO)).isEmpty();
    }

    @Test
    void prefersBusiestNodeIfFastEnough() {
        leader.handle(new ReplicationEvent.BusiestNodeChanged(THREE));
        commitFirstBy(THREE, 2);
        commitFirstBy(TWO, 6);
        assertThat(sizes(leader.propose(SMALL), TWO)).isEmpty();
        leader.handle(new ReplicationEvent.BusiestNodeChanged(THREE));
        commitFirstBy(TWO, 8);
        assertThat(sizes(leader.propose(SMALL), THREE)).isEmpty();
    }

    @Test
    void announcesFlushedIndexAndIncludesItInReadIndex() {
        leader.propose(SMALL);
        long index = leader.log.last().index();
        assertThat(leader.flush())
                .containsExactly(new ReplicationEffect.Send(
                        TWO.node(), new ReplicationAck(2, TestReplica.SELF.storage(), true, index, 0)));
        leader.handle(new ReplicationEvent.ReadRequested(1, 5));
        assertThat(leader.handle(new ReplicationEvent.Echoed(TWO, 5)))
                .containsExactly(new ReplicationEffect.ReadConfirmed(1, index));
    }

    @Test
    void followerCommitsLocallyOnlyIfItsAckReportsIt() {
        commit();
        long index = leader.log.last().index();
        assertThat(leader.core.isKnownTo(TWO, index))
                .as("ack from an older version")
                .isFalse();
        ReplicationAck ack = new ReplicationAck(2, TWO.storage(), true, index, index);
        leader.handle(new ReplicationEvent.Acked(TWO, ack));
        assertThat(leader.core.isKnownTo(TWO, index)).isTrue();
        assertThat(leader.core.isKnownTo(TWO, index + 1)).isFalse();
        assertThat(leader.core.isKnownTo(THREE, index)).isFalse();
    }

    @Test
    void sendsImmediatelyToTransferTarget() {
        commit();
        assertThat(sizes(leader.handle(new ReplicationEvent.PrepareTransfer(THREE.node())), THREE))
                .containsExactly(1);
    }

    @Test
    void newLeaderDoesNotBatch() {
        TestReplica other = new TestReplica(1);
        other.connect(TWO, THREE);
        other.lead(2);
        other.flush();
        other.accept(TWO, 2, 2);
        other.accept(THREE, 2, 2);
        other.propose(SMALL);
        other.flush();
        other.accept(TWO, 2, 3);
        assertThat(sizes(other.propose(SMALL), THREE)).containsExactly(1);
    }
}
