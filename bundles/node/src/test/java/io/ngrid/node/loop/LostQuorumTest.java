package io.ngrid.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeId;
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

/** Five voters, of which node-1 is asked. */
class LostQuorumTest {
    private static final long TIMEOUT = 1_000_000_000L;
    private static final long LATER = 10 * TIMEOUT;

    private final List<Member> voters = IntStream.rangeClosed(1, 5)
            .mapToObj(i -> new Member(new NodeId("node-" + i), new StorageId(new UUID(0, i))))
            .toList();
    private final Configuration configuration = new Configuration(new ClusterId(new UUID(1, 1)), voters, 0);
    private final Connections connections = new Connections();
    private final PeerBoard peers = new PeerBoard();
    private final LostQuorum lost = new LostQuorum(peers, TIMEOUT, 0);

    private void hear(int number, LogPosition last, @Nullable String leader, boolean isFit) {
        Member from = voters.get(number - 1);
        connections.connected(from);
        NodeId led = leader == null ? null : new NodeId(leader);
        peers.connected(from);
        peers.heard(
                from,
                new Heartbeat(
                        9,
                        led,
                        last,
                        0,
                        0,
                        List.of(),
                        led == null,
                        false,
                        isFit,
                        false,
                        1,
                        0,
                        0,
                        false,
                        StateHash.NONE),
                0);
    }

    private LostQuorum.Found look(boolean isSound, long now) {
        LogPosition last = new LogPosition(4, 20);
        return lost.look(new LostQuorum.Own(voters.get(0), configuration, last, 5, null, isSound), connections, now);
    }

    @Test
    void theNodeWithTheMostIsNamedByItsLastEpochFirst() {
        hear(2, new LogPosition(5, 12), null, true);
        LostQuorum.Found found = look(true, LATER);
        assertThat(found.better()).isEqualTo(new NodeId("node-2"));
        assertThat(found.epoch()).isEqualTo(9);
        assertThat(found.last()).isEqualTo(new LogPosition(4, 20));
        assertThat(found.report().lines())
                .containsExactly(
                        "node-1: its log ends at entry 4:20 (this node)",
                        "node-2: its log ends at entry 5:12",
                        "node-3: not reachable",
                        "node-4: not reachable",
                        "node-5: not reachable",
                        "node-2 has the most, or is the sound one: do it there.",
                        "May be lost: what was acknowledged after entry 5:12 and is only on node-3, node-4, node-5.");
    }

    @Test
    void aDamagedNodeIsNoReasonToWaitAndNotTheOneToGoOnWith() {
        hear(2, new LogPosition(4, 20), null, true);
        hear(3, new LogPosition(4, 25), null, false);
        LostQuorum.Found found = look(true, LATER);
        assertThat(found.better()).isNull();
        assertThat(found.report())
                .contains("node-3: its log ends at entry 4:25, but it is damaged", "do it here")
                .endsWith("after entry 4:20 and is only on node-3, node-4, node-5.");
        assertThat(look(false, LATER).better()).as("as much, and sound").isEqualTo(new NodeId("node-2"));

        hear(3, new LogPosition(4, 25), null, true);
        assertThatThrownBy(() -> look(true, LATER)).hasMessageContaining("enough voters can be reached");
        assertThat(look(false, LATER).better()).as("this one is damaged").isEqualTo(new NodeId("node-3"));

        peers.disconnected(voters.get(2));
        connections.disconnected(voters.get(2));
        assertThat(look(true, LATER).report()).contains("node-3: not reachable");
    }

    @Test
    void aLeaderThatAnotherNodeFollowsIsEnoughToRefuse() {
        hear(2, new LogPosition(4, 20), "node-5", true);
        assertThatThrownBy(() -> look(false, LATER)).hasMessage("the cluster has a leader, node-5: there is no need");
    }

    @Test
    void aNodeThatHasJustStartedWaitsForTheOthers() {
        assertThatThrownBy(() -> look(true, LATER - 1))
                .hasMessageContaining("has just started")
                .hasMessageEndingWith("wait 1 s");
    }
}
