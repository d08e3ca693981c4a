package io.ngrid.node.loop.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.message.Heartbeat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** [M2] A single node with data is given a list of peers. */
class InitialVotersTest {
    private static final Member SELF = new Member(new NodeId("node-1"), new StorageId(new UUID(0, 1)));
    private static final Member PEER = new Member(new NodeId("node-2"), new StorageId(new UUID(0, 2)));

    @Test
    void theNodeThatAnswersAtAnAmbiguousAddressIsNotPromoted() {
        NGridConfig config = NGridConfig.builder().peers("balancer:7400").build();
        ConfiguredPeers peers = new ConfiguredPeers(config);
        InitialVoters initial = new InitialVoters(config, peers);
        Configuration alone = new Configuration(new ClusterId(new UUID(1, 1)), List.of(SELF), 0, FeatureLevel.LATEST);
        peers.resolved(config.peers().get(0), PEER);
        initial.onHeartbeat(PEER, heartbeatOfAFreshNode());

        assertThat(initial.choose(alone, false, true)).isNull();
        assertThat(initial.choose(alone, false, false))
                .isEqualTo(new VoterSet(List.of(SELF, PEER), config.replicationQuorum()));
    }

    private static Heartbeat heartbeatOfAFreshNode() {
        return new Heartbeat(
                1,
                null,
                new LogPosition(1, 1),
                0,
                0,
                List.of(),
                false,
                false,
                true,
                false,
                1,
                0,
                0,
                false,
                StateHash.NONE,
                false,
                0,
                null);
    }
}
