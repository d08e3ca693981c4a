package io.ngrid.node.loop.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.Heartbeat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Five voters; the analysis runs on node-1. */
class QuorumLossAnalyzerTest {
    private static final long TIMEOUT = 1_000_000_000L;
    private static final long LATER = 10 * TIMEOUT;

    private final List<Member> voters = IntStream.rangeClosed(1, 5)
            .mapToObj(i -> new Member(new NodeId("node-" + i), new StorageId(new UUID(0, i))))
            .toList();
    private final Configuration configuration = new Configuration(new ClusterId(new UUID(1, 1)), voters, 0);
    private final Connections connections = new Connections();
    private final PeerTracker peers = new PeerTracker();
    private final QuorumLossAnalyzer analyzer = new QuorumLossAnalyzer(peers, connections, TIMEOUT, 0);

    private void heartbeat(int number, LogPosition last, @Nullable String leader, boolean healthy) {
        Member from = voters.get(number - 1);
        connections.connected(from);
        NodeId leaderId = leader == null ? null : new NodeId(leader);
        peers.connected(from);
        peers.onHeartbeat(
                from,
                new Heartbeat(
                        9,
                        leaderId,
                        last,
                        0,
                        0,
                        List.of(),
                        leaderId == null,
                        false,
                        healthy,
                        false,
                        1,
                        0,
                        0,
                        false,
                        StateHash.NONE,
                        false,
                        0,
                        null),
                0);
    }

    private QuorumLossAnalyzer.Analysis analyze(boolean isHealthy, long now) {
        LogPosition last = new LogPosition(4, 20);
        return analyzer.analyze(
                new QuorumLossAnalyzer.LocalNode(voters.get(0), configuration, last, 5, null, isHealthy), now);
    }

    @Test
    void comparesLogsByEpochBeforeIndex() {
        heartbeat(2, new LogPosition(5, 12), null, true);
        QuorumLossAnalyzer.Analysis analysis = analyze(true, LATER);
        assertThat(analysis.better()).isEqualTo(new NodeId("node-2"));
        assertThat(analysis.epoch()).isEqualTo(9);
        assertThat(analysis.last()).isEqualTo(new LogPosition(4, 20));
        assertThat(analysis.report().lines())
                .containsExactly(
                        "node-1: its log ends at entry 4:20 (this node)",
                        "node-2: its log ends at entry 5:12",
                        "node-3: not reachable",
                        "node-4: not reachable",
                        "node-5: not reachable",
                        "node-2 has the longest undamaged log: recover on that node.",
                        "May be lost: writes acknowledged after entry 5:12 and stored only on node-3, node-4, node-5.");
    }

    @Test
    void damagedNodeNeitherCountsTowardQuorumNorIsRecommended() {
        heartbeat(2, new LogPosition(4, 20), null, true);
        heartbeat(3, new LogPosition(4, 25), null, false);
        QuorumLossAnalyzer.Analysis analysis = analyze(true, LATER);
        assertThat(analysis.better()).isNull();
        assertThat(analysis.report())
                .contains("node-3: its log ends at entry 4:25, but it is damaged", "recover on this node")
                .endsWith("after entry 4:20 and stored only on node-3, node-4, node-5.");
        assertThat(analyze(false, LATER).better())
                .as("equal log, and undamaged")
                .isEqualTo(new NodeId("node-2"));

        heartbeat(3, new LogPosition(4, 25), null, true);
        assertThatThrownBy(() -> analyze(true, LATER)).hasMessageContaining("enough voters are reachable");
        assertThat(analyze(false, LATER).better()).as("this one is damaged").isEqualTo(new NodeId("node-3"));

        peers.disconnected(voters.get(2));
        connections.disconnected(voters.get(2));
        assertThat(analyze(true, LATER).report()).contains("node-3: not reachable");
    }

    @Test
    void rejectsWhenAnyPeerFollowsLeader() {
        heartbeat(2, new LogPosition(4, 20), "node-5", true);
        assertThatThrownBy(() -> analyze(false, LATER))
                .hasMessage("the cluster has a leader, node-5: recovery is not needed");
    }

    @Test
    void rejectsDuringStartupGracePeriod() {
        assertThatThrownBy(() -> analyze(true, LATER - 1))
                .hasMessageContaining("has just started")
                .hasMessageEndingWith("wait 1 s");
    }
}
