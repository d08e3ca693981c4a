package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConfigurationTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(7, 8));
    private static final Configuration THREE = new Configuration(CLUSTER, List.of(member(10), member(9), member(1)), 2);

    private static Member member(int number) {
        return new Member(new NodeId("node-" + number), new StorageId(new UUID(number, number)));
    }

    /** The entry may come from a peer, so it is a malformed message rather than a configuration error. */
    @Test
    void rejectsInvalidVotersAsMalformed() {
        byte[] payload = THREE.encode();
        payload[17] = 1; // W >= 256; the field follows the version and cluster ID
        assertThatThrownBy(() -> Configuration.decode(payload))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("replication.quorum");
    }

    @Test
    void sortsVotersByNodeId() {
        assertThat(THREE.voters()).containsExactly(member(1), member(9), member(10));
    }

    @Test
    void identifiesVoterByNodeIdAndStorageId() {
        Member wiped = new Member(new NodeId("node-9"), new StorageId(new UUID(0, 0)));

        assertThat(THREE.isVoter(member(9))).isTrue();
        assertThat(THREE.isVoter(wiped)).isFalse();
        assertThat(THREE.voter(wiped.node())).isEqualTo(member(9));
        assertThat(THREE.voter(new NodeId("node-2"))).isNull();
    }

    @Test
    void roundTrips() {
        assertThat(Configuration.decode(THREE.encode())).isEqualTo(THREE);
    }

    @Test
    void usesVersion1AtFirstFeatureLevel() {
        byte[] first = THREE.encode();
        byte[] higher = THREE.atLevel(1).encode();

        assertThat(first).startsWith(1).hasSize(higher.length - 2);
        assertThat(higher).startsWith(2);
        assertThat(Configuration.decode(higher)).isEqualTo(THREE.atLevel(1));
    }

    @Test
    void rejectsTruncatedPayloadAndUnknownVersion() {
        byte[] payload = THREE.encode();
        for (int length = 0; length < payload.length; length++) {
            byte[] cut = Arrays.copyOf(payload, length);
            assertThatThrownBy(() -> Configuration.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
        payload[0] = 4;
        assertThatThrownBy(() -> Configuration.decode(payload))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("version 4");
    }

    @Test
    void jointConfigurationNeedsQuorumInBothSets() {
        VoterSet next = new VoterSet(List.of(member(1), member(2), member(3)), 3);
        Configuration joint = THREE.atLevel(2).changedTo(next, member(9));

        assertThat(joint.allVoters()).containsExactly(member(1), member(2), member(3), member(9), member(10));
        assertThat(joint.canElect(List.of(member(1), member(2))::contains)).isFalse();
        assertThat(joint.canElect(List.of(member(1), member(9))::contains)).isFalse();
        assertThat(joint.canElect(List.of(member(1), member(2), member(9))::contains))
                .isTrue();
        assertThat(joint.canCommit(List.of(member(2), member(3), member(9), member(10))::contains))
                .isTrue();
        assertThat(joint.canAcknowledge(List.of(member(1), member(2), member(9))::contains))
                .isFalse();
        assertThat(joint.canAcknowledge(List.of(member(1), member(2), member(3), member(9))::contains))
                .isTrue();
        assertThat(Configuration.decode(joint.encode())).isEqualTo(joint);

        assertThat(joint.settled()).isEqualTo(new Configuration(CLUSTER, next, null, List.of(member(9)), 2));
        assertThat(Configuration.decode(joint.settled().encode())).isEqualTo(joint.settled());
        assertThat(joint.reverted()).isEqualTo(THREE.atLevel(2));
    }

    @Test
    void keepsOnlyMostRecentlyRemovedNodes() {
        Configuration configuration = THREE.atLevel(2);
        for (int i = 100; i < 102 + Configuration.MAX_REMOVED; i++) {
            configuration = configuration.changedTo(THREE.current(), member(i));
        }
        assertThat(configuration.isJoint()).isFalse();
        assertThat(configuration.removed()).hasSize(Configuration.MAX_REMOVED).startsWith(member(102));
    }

    @Test
    void rejectsInvalidVoterSets() {
        assertThatThrownBy(() -> new Configuration(CLUSTER, List.of(), 0))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("at least one voter");
        assertThatThrownBy(() -> new Configuration(CLUSTER, List.of(member(1), member(1)), 0))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> new Configuration(CLUSTER, List.of(member(1)), 2))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("replication.quorum = 2");
    }
}
