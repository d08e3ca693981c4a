package io.ngrid.node.loop.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.loop.leader.LeaderScript;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Impairments;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumHealthTest {
    private static Configuration configuration(int voters, int replicationQuorum) {
        List<Member> all =
                IntStream.rangeClosed(1, voters).mapToObj(LeaderScript::member).toList();
        return new Configuration(new ClusterId(new UUID(1, 1)), all, replicationQuorum);
    }

    /** The view from node-1. */
    private static QuorumHealth health(Configuration configuration, Integer... reachable) {
        Map<Member, DiskHealth> disks = new HashMap<>(Map.of(LeaderScript.member(1), DiskHealth.FINE));
        List.of(reachable).forEach(number -> disks.put(LeaderScript.member(number), DiskHealth.FINE));
        return new QuorumHealth(configuration, disks, Impairments.NONE);
    }

    private static String describe(int voters, int replicationQuorum, Integer... reachable) {
        return health(configuration(voters, replicationQuorum), reachable).describe();
    }

    @Test
    void aJointConfigurationNeedsAQuorumOfBothSets() {
        Configuration joint = configuration(5, 0).changedTo(configuration(3, 0).current(), null);
        assertThat(health(joint, 2).hasQuorum()).isFalse();
        assertThat(health(joint, 2, 3).hasQuorum()).isTrue();
        assertThat(health(joint, 2, 3).faultTolerance()).isZero();
        assertThat(health(joint, 2, 3, 4).faultTolerance()).isEqualTo(1);
    }

    @Test
    void namesUnreachableVotersAndRemainingTolerance() {
        assertThat(describe(3, 0, 2, 3)).isEmpty();
        assertThat(describe(3, 0, 2)).isEqualTo("node-3 is unreachable: no other voter may fail");
        assertThat(describe(5, 0, 2, 3, 4)).isEqualTo("node-5 is unreachable: 1 more may fail");
        assertThat(describe(3, 0))
                .isEqualTo("node-2, node-3 are unreachable: writes need 2 of 3 voters, 1 is available");
    }

    @Test
    void oneUnreachableVoterBlocksWritesWhenAllAreRequired() {
        assertThat(describe(5, 5, 2, 3, 4))
                .isEqualTo("node-5 is unreachable: writes need 5 of 5 voters, 4 are available");
    }

    @Test
    void electionQuorumLimitsToleranceWhenReplicationQuorumIsLow() {
        assertThat(describe(5, 1, 2, 3, 4)).isEqualTo("node-5 is unreachable: no other voter may fail");
    }
}
