package io.ngrid.node.loop.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.testkit.TestPeers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PeerTrackerTest {
    private static final Member ONE = member("node-1", 1);
    private static final Member TWO = member("node-2", 2);
    private static final Member NEW_TWO = member("node-2", 22);
    private static final Configuration BOTH =
            new Configuration(new ClusterId(new UUID(1, 1)), List.of(ONE, TWO), 0, ReplayLevels.MEMBERS);

    private final PeerTracker tracker = new PeerTracker();

    private static Member member(String node, long storage) {
        return new Member(new NodeId(node), new StorageId(new UUID(0, storage)));
    }

    private NodeStatus.PeerView two(Configuration configuration) {
        PeerStatus link = TestPeers.connected(new NodeInfo(TWO.node(), "h", 7400), 0);
        return tracker.views(0, List.of(link), List.of(), configuration, null).get(0);
    }

    private DiskHealth diskAfter(boolean forfeits, boolean fit, boolean full) {
        tracker.onHeartbeat(
                TWO,
                new Heartbeat(
                        1,
                        ONE.node(),
                        LogPosition.ZERO,
                        0,
                        0,
                        List.of(),
                        false,
                        forfeits,
                        fit,
                        full,
                        1,
                        0,
                        0,
                        false,
                        StateHash.NONE,
                        false,
                        0,
                        null),
                0);
        return two(BOTH).disk();
    }

    @Test
    void reportsDiskHealthFromLastHeartbeat() {
        tracker.connected(TWO);
        assertThat(two(BOTH).disk()).isEqualTo(DiskHealth.UNKNOWN);
        assertThat(diskAfter(false, true, false)).isEqualTo(DiskHealth.FINE);
        assertThat(diskAfter(false, true, true)).isEqualTo(DiskHealth.FULL_OR_SLOW);
        assertThat(diskAfter(true, true, true)).as("the peer stands aside").isEqualTo(DiskHealth.FINE);
        assertThat(diskAfter(false, false, false)).isEqualTo(DiskHealth.DAMAGED);
        tracker.disconnected(TWO);
        assertThat(two(BOTH).disk()).isEqualTo(DiskHealth.UNKNOWN);
    }

    @Test
    void voterWithNewStorageIsLearner() {
        assertThat(two(BOTH).role()).isEqualTo(MemberRole.VOTER);
        assertThat(two(BOTH).storageId()).isEqualTo(TWO.storage().toString());
        tracker.connected(NEW_TWO);
        assertThat(two(BOTH).role()).isEqualTo(MemberRole.LEARNER);
        assertThat(two(BOTH).storageId()).isEqualTo(NEW_TWO.storage().toString());
        assertThat(two(BOTH).voter()).as("kept for existing scripts").isTrue();
    }

    @Test
    void silenceIsNeverNegativeOnceFrameWasReceived() {
        assertThat(silentMillis(0)).as("nothing received yet").isEqualTo(-1);
        assertThat(silentMillis(3_000_000)).isEqualTo(7);
        assertThat(silentMillis(12_000_000))
                .as("received after the clock was read")
                .isZero();
    }

    /** The current time is 10 ms. */
    private long silentMillis(long receivedNanos) {
        PeerStatus link = TestPeers.connected(new NodeInfo(TWO.node(), "h", 7400), receivedNanos);
        return tracker.views(10_000_000, List.of(link), List.of(), BOTH, null)
                .get(0)
                .silentMillis();
    }

    @Test
    void aVoterLeavesAndIsRemoved() {
        tracker.connected(TWO);
        Configuration leaving = BOTH.changedTo(new VoterSet(List.of(ONE), 0), TWO);
        assertThat(two(leaving).role()).isEqualTo(MemberRole.LEAVING);
        assertThat(two(leaving.settled()).role()).isEqualTo(MemberRole.REMOVED);
        tracker.connected(NEW_TWO);
        assertThat(two(leaving.settled()).role()).as("it joins again").isEqualTo(MemberRole.LEARNER);
    }
}
