package io.ngrid.replication.core;

import static io.ngrid.replication.core.TestReplica.LAG;
import static io.ngrid.replication.core.TestReplica.LAG_TIMEOUT;
import static io.ngrid.replication.core.TestReplica.THREE;
import static io.ngrid.replication.core.TestReplica.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationView;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** [R7] Tests the leader's proposal budget while a connected voter lags. The lag bound is 64 entries of 100 bytes. */
class BackpressureTest {
    private static final int PAYLOAD = 36; // gives an entry of 100 bytes
    private static final int ENTRY = 100;
    private static final int LAG_ENTRIES = 110; // empty entries of 64 bytes

    /** The budget when only node-2, which is up to date, limits it. */
    private static final long FULL_BUDGET = LAG;

    private final TestReplica leader = new TestReplica(1);
    private long ackedByThree;

    /**
     * Node-1 leads epoch 2, and both followers have its no-op at index 2. Node-2 keeps up; the tests control node-3.
     */
    @BeforeEach
    void replicateNoOp() {
        leader.connect(TWO, THREE);
        leader.lead(2);
        leader.accept(TWO, 2, 1);
        leader.accept(THREE, 2, 1);
        commitUpTo(2);
        leader.accept(THREE, 2, 2);
        ackedByThree = 2;
        assertThat(leader.core.room()).isEqualTo(LAG);
    }

    private void commitUpTo(long index) {
        leader.flush();
        leader.accept(TWO, 2, index);
    }

    private void propose(int entries) {
        int[] sizes = new int[entries];
        Arrays.fill(sizes, PAYLOAD);
        leader.propose(sizes);
        commitUpTo(leader.log.last().index());
    }

    private void threeAcks(int entries) {
        ackedByThree += entries;
        leader.accept(THREE, 2, ackedByThree);
    }

    private ReplicationView.Progress three() {
        return leader.core.view().progress().get(1);
    }

    @Test
    void H18_slowestConnectedVoterLimitsBudget() {
        propose(10);
        assertThat(leader.core.room()).isEqualTo(LAG - 10 * ENTRY);
        propose(54);
        assertThat(leader.core.room()).as("64 entries behind").isZero();
        threeAcks(3);
        assertThat(leader.core.room()).isEqualTo(3 * ENTRY);
        propose(3);
        assertThat(leader.core.room()).isZero();
        assertThat(three().awaited()).isTrue();
    }

    /** Writes continue at half the follower's speed until its lag is within the bound. */
    @Test
    void H18_throttlesToHalfSpeedUntilLaggingVoterCatchesUp() {
        leader.handle(new ReplicationEvent.Disconnected(THREE));
        propose(200);
        assertThat(leader.core.room())
                .as("a disconnected voter does not throttle")
                .isEqualTo(FULL_BUDGET);
        leader.connect(THREE);
        leader.accept(THREE, 2, 2);
        assertThat(leader.core.room()).isZero();
        assertThat(three().awaited()).isTrue();
        int proposed = 0;
        for (int round = 0; three().awaited(); round++) {
            assertThat(round).as("rounds").isLessThan(40);
            leader.now += LAG_TIMEOUT / 2;
            threeAcks(10);
            int more = three().awaited() ? (int) (leader.core.room() / ENTRY) : 0;
            assertThat(more).as("half of the acknowledged entries").isLessThanOrEqualTo(5);
            propose(more);
            proposed += more;
        }
        assertThat(proposed).isBetween(120, 140); // it must make up 200 - 64 entries while writes run at half its speed
    }

    @Test
    void onlyVotersThatCanSlowTheWritesAreExemptFromTheCapOnRetention() {
        propose(70);
        assertThat(leader.core.view().boundedIndex()).isEqualTo(2);
        leader.now += LAG_TIMEOUT;
        leader.tick();
        leader.handle(new ReplicationEvent.SnapshotPinned(THREE, 3));
        assertThat(leader.core.view().releaseIndex()).isEqualTo(3);
        assertThat(leader.core.view().boundedIndex())
                .isEqualTo(leader.log.last().index());
    }

    /** The follower's disk hangs, but its heartbeats continue. */
    @Test
    void H18_abandonsStalledVoterUntilItMakesProgress() {
        propose(70);
        long applied = leader.log.last().index();
        assertThat(leader.core.room()).isZero();
        assertThat(leader.core.view().releaseIndex()).isEqualTo(2);
        leader.now += LAG_TIMEOUT - 1;
        leader.tick();
        assertThat(leader.core.room()).as("before the timeout").isZero();
        assertThat(leader.core.nextTickNanos()).isLessThanOrEqualTo(leader.now + 1);
        leader.now += 1;
        leader.tick();
        assertThat(leader.core.room()).isEqualTo(FULL_BUDGET);
        assertThat(three().awaited()).isFalse();
        assertThat(leader.core.view().releaseIndex())
                .as("no entries are retained for it")
                .isEqualTo(applied);
        propose(30);
        threeAcks(1);
        assertThat(leader.core.room()).as("it acknowledged 1/64 of the bound").isZero();
        assertThat(three().awaited()).isTrue();
        threeAcks(2);
        assertThat(leader.core.room()).isEqualTo(ENTRY);
    }

    /** The follower reports a slow disk, which would otherwise limit the whole cluster's throughput. */
    @Test
    void doesNotWaitForVoterWithDegradedDisk() {
        propose(70);
        assertThat(leader.core.room()).isZero();
        leader.handle(new ReplicationEvent.DiskReported(THREE, true, 0));
        assertThat(leader.core.room()).isEqualTo(FULL_BUDGET);
        threeAcks(2);
        assertThat(leader.core.room())
                .as("progress is ignored while the disk is degraded")
                .isEqualTo(FULL_BUDGET);
        leader.handle(new ReplicationEvent.DiskReported(THREE, false, 0));
        threeAcks(1);
        assertThat(three().awaited()).as("healthy disk and new progress").isTrue();
    }

    /** The whole node hangs, while its network stack keeps re-establishing connections. */
    @Test
    void waitsOnlyOnceForFlappingVoter() {
        propose(70);
        for (int round = 0; round < 2; round++) {
            leader.now += LAG_TIMEOUT / 2;
            leader.tick();
            leader.handle(new ReplicationEvent.Disconnected(THREE));
            assertThat(leader.core.room())
                    .as("a disconnected voter does not throttle")
                    .isEqualTo(FULL_BUDGET);
            leader.connect(THREE);
        }
        leader.tick();
        assertThat(leader.core.room()).isEqualTo(FULL_BUDGET);
        threeAcks(1);
        assertThat(three().awaited()).as("it made progress").isTrue();
    }

    /** The follower's disk hangs permanently, and writes wait for it only once. */
    @Test
    void H18_abandonedVoterStaysAbandonedAfterCompaction() {
        propose(70);
        leader.now += LAG_TIMEOUT;
        leader.tick();
        for (int round = 0; round < 5; round++) {
            long last = leader.log.last().index();
            leader.log.compact(last - 10);
            leader.tick();
            assertThat(leader.core.room()).isEqualTo(FULL_BUDGET);
            assertThat(leader.core.view().releaseIndex()).isEqualTo(last);
            propose(70);
            assertThat(leader.core.room()).as("it does not throttle").isEqualTo(FULL_BUDGET);
        }
    }

    /** The follower makes some progress, but less than 1/64 of the bound within the timeout. */
    @Test
    void H18_abandonsVoterWithNegligibleProgress() {
        TestReplica slow = new TestReplica(1);
        slow.connect(THREE);
        slow.lead(2);
        slow.accept(THREE, 2, 1);
        slow.accept(THREE, 2, 2);
        int[] tiny = new int[LAG_ENTRIES];
        slow.propose(tiny);
        assertThat(slow.core.room()).isZero();
        slow.now += LAG_TIMEOUT - 1;
        slow.accept(THREE, 2, 3); // 64 of the required 100 bytes
        slow.now += 1;
        slow.tick();
        assertThat(slow.core.room()).isEqualTo(Long.MAX_VALUE);
    }

    /** During a snapshot transfer, the log may grow by half of the bytes that the follower has received. */
    @Test
    void H18_snapshotTransferAllowsWritesAtHalfItsSpeed() {
        leader.handle(new ReplicationEvent.Disconnected(THREE));
        propose(100);
        leader.log.compact(50);
        leader.connect(THREE);
        leader.reject(THREE, 2, 3, 50);
        assertThat(leader.core.room()).as("no snapshot is pinned yet").isEqualTo(FULL_BUDGET);
        leader.handle(new ReplicationEvent.SnapshotPinned(THREE, 60));
        assertThat(leader.core.room()).isEqualTo(LAG - 42 * ENTRY);
        propose(22);
        assertThat(leader.core.room()).isZero();
        leader.handle(new ReplicationEvent.SnapshotProgressed(THREE, 10 * ENTRY));
        assertThat(leader.core.room()).isEqualTo(5 * ENTRY);
        propose(5);
        assertThat(leader.core.room()).isZero();
        leader.now += LAG_TIMEOUT;
        leader.tick();
        assertThat(leader.core.room()).as("the snapshot transfer has stalled").isEqualTo(FULL_BUDGET);
        assertThat(leader.core.view().releaseIndex())
                .as("the log after the snapshot is retained")
                .isEqualTo(60);
    }
}
